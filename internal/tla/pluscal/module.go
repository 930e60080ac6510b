package pluscal

import (
	"fmt"
	"regexp"
	"strings"
	"sync"
)

// Result is a module with a fresh translation of its algorithm.
type Result struct {
	// Text is the whole module. Only the translation and its checksums differ from the input.
	Text string
	// Options are the options in effect, including those of the module's options statement.
	Options Options
	// AddedLabels lists the labels that the translator added.
	AddedLabels []AddedLabel
	// Renamed reports whether a name was changed to keep all names distinct.
	Renamed bool
	// UsesDefault reports whether the translation declares the constant defaultInitValue.
	UsesDefault bool
	// Handwritten reports whether the translation replaced text that no checksum proves to be generated.
	Handwritten bool
	// Warnings lists the places where the translation changes the meaning of the algorithm.
	Warnings []Warning

	lines    []string // the translation
	origins  [][]origin
	start    int // the offset of the translation in Text
	fair     bool
	checksum string // of the algorithm
}

// Translate translates the algorithm in the text of a module. The error is
// ErrNoAlgorithm or an *Error.
func Translate(text string, opts Options) (*Result, error) { return translateFrom(text, 0, opts) }

// translateFrom ignores any algorithm and translation before the offset from.
func translateFrom(text string, from int, opts Options) (*Result, error) {
	start, fair := findAlgorithm(text, from)
	if start < 0 {
		return nil, ErrNoAlgorithm
	}
	m := splitModule(text, from)
	r := &Result{fair: fair, Handwritten: !m.isGenerated()}
	// Reported positions count the lines of the old translation.
	line := func(pos Pos) int {
		if m.end != "" && start > len(m.before) && pos.Offset >= start {
			return pos.Line + len(m.translation)
		}
		return pos.Line
	}
	correct := func(p *Place) { p.Line, p.Call.Line = line(p.Pos), line(p.Call) }
	if e, ok := r.translate(m, text, start, opts, line).(*Error); ok {
		correct(&e.Place)
		for i := range e.Others {
			correct(&e.Others[i])
		}
		return nil, e
	}
	for i := range r.AddedLabels {
		correct(&r.AddedLabels[i].At)
	}
	for i, w := range r.Warnings {
		r.Warnings[i].Line = line(w.Pos)
	}
	r.Warnings = append(draftWarning(text), r.Warnings...)
	return r, nil
}

// translate translates the algorithm whose name starts at the given offset.
func (r *Result) translate(m module, text string, start int, opts Options, line func(Pos) int) (err error) {
	defer catch(&err)
	m.checkMarkers(text, start)
	r.Options = opts.inModule(text)
	a := &algorithm{pos: positionOf(text, strings.LastIndex(text[:start], "--")), fair: r.fair, gotos: map[string]bool{}, version: r.Options.Version}
	var spent budget
	p := parser{scanner: scanner{text[start:], positionOf(text, start)}, alg: a, macros: map[string]*macro{}, budget: &spent}
	if start > len(m.before) {
		// The positions that a translation quotes must not depend on its own length.
		p.pos.Line -= len(m.translation)
	}
	p.algorithm()
	if m.begin == "" {
		m.insertMarkers(p.last.pos.Offset + len(p.last.text))
	}

	r.AddedLabels = addLabels(a, r.Options, &spent)
	c := newChecker(a, line, &spent)
	comments := rename(a, &spent)
	if a.main == nil {
		closeCalls(a, &spent)
	}
	applyFairnessOption(a, r.Options.Fairness)
	c.check(text[:start], r.Options.Fairness)
	c.checkRenamedLabels(m, text)
	if _, inner := hiddenAlgorithm(text); inner == 0 || start >= inner { // Otherwise draftWarning applies.
		c.checkSecondAlgorithm(text, p.last.pos.Offset)
	}
	for _, u := range a.units() {
		u.body.splitSteps()
	}
	g := emitter{alg: a, opts: r.Options, checker: c}
	g.needsPC, g.canTerminate = controlFlow(a)
	lower(a, g.needsPC, &spent)
	g.translation(comments)

	r.Renamed, r.UsesDefault = len(comments) > 0, a.usesDefault
	r.lines, r.origins, r.Warnings = g.lines, g.origins, c.result()
	r.checksum = algorithmChecksum(a)
	head := m.before + withChecksums(m.begin, r.checksum, checksum(strings.Join(g.lines, "")))
	r.start, r.Text = len(head), head+strings.Join(g.lines, m.eol)+m.eol+m.end+m.after
	return nil
}

// findAlgorithm returns the offset after the first "--algorithm" or "--fair" from an offset onwards, or -1.
func findAlgorithm(text string, from int) (start int, fair bool) {
	for rest, found := text[from:], true; found; {
		_, rest, found = strings.Cut(rest, "--")
		rest = strings.TrimLeft(rest, "-")
		if after, ok := strings.CutPrefix(rest, "algorithm"); ok {
			return len(text) - len(after), false
		}
		if after, ok := strings.CutPrefix(rest, "fair"); ok && span(after, isWordByte) == 0 {
			return len(text) - len(after), true
		}
	}
	return -1, false
}

var headerPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`----[ \t]*MODULE`) })

// hiddenAlgorithm returns the offset of the module's header and that of the algorithm in the
// module, if text above the header hides that algorithm from pcal.trans. Otherwise both are 0.
func hiddenAlgorithm(text string) (header, inner int) {
	first, _ := findAlgorithm(text, 0)
	at := headerPattern().FindStringIndex(text)
	if first < 0 || at == nil || at[0] < first {
		return 0, 0
	}
	if inner, _ = findAlgorithm(text, at[1]); inner < 0 || !algorithmPattern().MatchString(text[inner:]) {
		return 0, 0
	}
	return at[0], inner
}

// draftWarning reports an algorithm above the module that pcal.trans translates instead of the module's own.
func draftWarning(text string) []Warning {
	first, _ := findAlgorithm(text, 0)
	_, inner := hiddenAlgorithm(text)
	if inner == 0 || !algorithmPattern().MatchString(text[first:]) {
		return nil
	}
	return []Warning{{Pos: positionOf(text, strings.LastIndex(text[:first], "--")), Msg: fmt.Sprintf(
		"the PlusCal translator writes the translation of this algorithm, which is above the module, and not of the algorithm at line %d; remove this algorithm or its two hyphens",
		positionOf(text, inner).Line)}}
}

func positionOf(text string, offset int) Pos {
	s := newScanner(text)
	s.advance(offset)
	return s.pos
}
