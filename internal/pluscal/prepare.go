package pluscal

import (
	"fmt"
	"regexp"
	"slices"
	"sort"
	"strings"
	"sync"
)

// Prepared is a module that contains an algorithm, in the form in which it is checked.
type Prepared struct {
	// Text is the module. If the module had no translation, Text contains a fresh one.
	Text string
	// Stale is empty, unless the module's own translation does not match the
	// algorithm. It then says how the two differ.
	Stale string
	// Invalid is set if the translation is stale because the algorithm has an error.
	Invalid bool
	// Termination reports whether the module has the option of that name.
	Termination bool

	start, end int // the translation's range in Text
	shift      int // the number of bytes that Text has more than the input
	sources    []tokenSource
}

// tokenSource links a token of the translation to the algorithm. If the translator
// generated the token, from and to are both the start of its statement.
type tokenSource struct{ offset, from, to int }

var algorithmPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^\s*(algorithm\s+)?\w+\s*(\{|\(\*|\\\*|(variables?|define|macro|procedure|fair|process|begin)\b)`)
})

// Find returns the offset of the algorithm in a module, or -1, and reports whether
// the module has a translation. Without a translation, prose that only mentions
// "--algorithm" does not count as an algorithm.
func Find(text string) (offset int, translated bool) {
	start, _ := findAlgorithm(text)
	if start < 0 {
		return -1, false
	}
	translated = slices.ContainsFunc(splitModule(text).translation, func(line string) bool {
		line = strings.TrimSpace(line)
		return line != "" && !strings.HasPrefix(line, `\*`) && !strings.HasPrefix(line, "(*") && !strings.HasPrefix(line, "====")
	})
	if !translated && !algorithmPattern().MatchString(text[start:]) {
		return -1, false
	}
	return strings.LastIndex(text[:start], "--"), translated
}

var unmarkedPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`\(\*[\s*]*-?(fair\s+)?algorithm\s+\w+\s*(\{|(variables?|begin|process|fair)\b)`)
})

// MarkerHint returns a remedy if a comment looks like an algorithm without its two hyphens, and otherwise "".
func MarkerHint(text string) string {
	if at, _ := Find(text); at >= 0 || !unmarkedPattern().MatchString(text) {
		return ""
	}
	return "if the comment contains a PlusCal algorithm, start it with --algorithm or --fair algorithm"
}

// Prepare translates a module that has no translation, and otherwise compares the
// module's translation with a fresh one. The lines of text must end in "\n". The
// error is ErrNoAlgorithm, or an *Error if the module has no translation.
func Prepare(text string) (*Prepared, error) {
	at, translated := Find(text)
	if at < 0 {
		return nil, ErrNoAlgorithm
	}
	// An existing translation may have been made with the option -label.
	r, err := Translate(text, Options{AddLabels: translated})
	if err != nil && translated {
		return &Prepared{Text: text, Stale: "the algorithm has an error at " + err.Error(), Invalid: true}, nil
	} else if err != nil {
		return nil, err
	}
	fresh, _ := definitions(r.lines)
	p := &Prepared{Text: r.Text, Termination: r.Options.Termination, start: r.start, shift: len(r.Text) - len(text)}
	lines, stored := r.lines, fresh
	if translated {
		m := splitModule(text)
		p.Text, p.start, p.shift, lines = text, len(m.before)+len(m.begin), 0, m.translation
		if stored, err = definitions(lines); err != nil {
			p.Stale = "the translation is not valid TLA+"
		} else if !r.checksumsMatch(m, text) {
			if p.Stale = difference(stored, fresh); strings.HasSuffix(p.Stale, " Spec") {
				p.Stale += fairnessOption(text, stored)
			}
		}
	}
	p.end = p.start + len(strings.Join(lines, "\n"))
	p.link(stored, fresh, r)
	return p, nil
}

// checksumsMatch reports whether the checksums prove that neither the algorithm nor
// its translation has changed, even if another version or other options made the translation.
// The checksums cover neither a fair algorithm nor an options statement.
func (r *Result) checksumsMatch(m module, text string) bool {
	sums := checksumPattern().FindStringSubmatch(m.begin)
	_, options := optionsStatement(text)
	return sums != nil && !r.fair && options < 0 && sums[1] == r.sum && sums[2] != "" && !r.Edited
}

// definition is a declaration or definition in a translation.
type definition struct {
	tokens []token
	// key is the same for definitions that differ only in ways that cannot change a verdict.
	key string
}

// definitions splits a translation before each token that starts a line.
func definitions(lines []string) (defs []definition, err error) {
	defer catch(&err)
	for _, t := range newScanner(strings.Join(lines, "\n")).all() {
		if t.pos.Col == 1 || len(defs) == 0 {
			defs = append(defs, definition{})
		}
		last := &defs[len(defs)-1]
		last.tokens = append(last.tokens, t)
	}
	for i := range defs {
		defs[i].key = keyOf(defs[i].tokens)
	}
	// Before version 1.9, pcal.trans wrote the definition of Terminating inside Next.
	return slices.DeleteFunc(defs, func(d definition) bool {
		return d.key == `Terminating == pc = "Done" /\ UNCHANGED vars` ||
			d.key == `Terminating == /\ \A self \in ProcSet : pc [ self ] = "Done" 16 /\ UNCHANGED vars`
	}), nil
}

var inlineTerminating = strings.NewReplacer(
	`( pc = "Done" /\ UNCHANGED vars )`, "Terminating",
	`( ( \A self \in ProcSet : pc [ self ] = "Done" ) /\ UNCHANGED vars )`, "Terminating")

func keyOf(tokens []token) string {
	name := tokens[0].text
	var words []string
	for i, t := range tokens {
		switch {
		case strings.HasPrefix(t.text, `"`+assertionFailure):
			t.text = assertionFailure // The line number moves with every edit above the algorithm.
		case t.kind == tokWord && i > 0 && tokens[i-1].text == "UNCHANGED" && t.text != "vars":
			words, t.text = words[:len(words)-1], t.text+" ' = "+t.text // Versions differ in which form they use.
		case i > 0 && t.pos.Line > tokens[i-1].pos.Line && name != "Next" && strings.Contains(`/\ \/ ∧ ∨`, t.text):
			words = append(words, fmt.Sprint(t.pos.Col)) // The column of a bullet is significant.
		}
		words = append(words, t.text)
	}
	if name == "VARIABLES" || name == "vars" {
		slices.Sort(words[1:]) // Before version 1.12, pc came last.
	}
	return inlineTerminating.Replace(strings.Join(words, " "))
}

// difference describes the first difference between two translations, or returns "".
func difference(stored, fresh []definition) string {
	for i, d := range fresh {
		if i < len(stored) && stored[i].key == d.key {
			continue
		}
		switch name := d.tokens[0].text; name {
		case "CONSTANT", "VARIABLE", "VARIABLES", "vars":
			return "the algorithm and the translation declare different variables"
		default:
			return "the algorithm and the translation differ at " + name
		}
	}
	if len(stored) > len(fresh) {
		return "the algorithm and the translation differ at " + stored[len(fresh)].tokens[0].text
	}
	return ""
}

// fairnessOption names the option, if any, with which the algorithm has the stored
// translation. The user either passed it to pcal.trans or has since removed "fair".
func fairnessOption(text string, stored []definition) string {
	for _, f := range []Fairness{WeakFairness, StrongFairness, FairNext, NoFairness} {
		if r, err := Translate(text, Options{AddLabels: true, Fairness: f}); err == nil {
			if fresh, _ := definitions(r.lines); difference(stored, fresh) == "" {
				return fmt.Sprintf(" (to keep the translation's fairness, add the comment (* PlusCal options (%s) *))", f)
			}
		}
	}
	return ""
}

// link finds the source of each token of the checked translation. A definition
// that the fresh translation does not have is its own source.
func (p *Prepared) link(checked, fresh []definition, r *Result) {
	byKey := map[string][]token{}
	for _, d := range fresh {
		byKey[d.key] = d.tokens
	}
	for _, d := range checked {
		same := byKey[d.key]
		for i, t := range d.tokens {
			offset := p.start + t.pos.Offset
			s := tokenSource{offset, offset, offset + len(t.text)}
			if same != nil {
				at := same[min(i, len(same)-1)].pos
				origins := r.origins[at.Line-1]
				o := origins[max(0, sort.Search(len(origins), func(i int) bool { return origins[i].col >= at.Col })-1)]
				s.from, s.to = o.pos.Offset, o.pos.Offset+o.copied
			}
			p.sources = append(p.sources, s)
		}
	}
}

// Locate converts a range of bytes in Text to the range that the user wrote in the
// input. For a part of the translation, that is the corresponding part of the algorithm.
func (p *Prepared) Locate(start, end int) (from, to int) {
	i := sort.Search(len(p.sources), func(i int) bool { return p.sources[i].offset > start }) - 1
	switch {
	case start >= p.end:
		return max(0, start-p.shift), max(0, end-p.shift)
	case i < 0:
		size := len(p.Text) - p.shift
		return min(start, size), min(end, size)
	}
	from, to = p.sources[i].from, p.sources[i].to
	for ; i < len(p.sources) && p.sources[i].offset < end; i++ {
		to = max(to, p.sources[i].to)
	}
	return from, to
}
