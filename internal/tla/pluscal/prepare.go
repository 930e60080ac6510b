package pluscal

import (
	"regexp"
	"slices"
	"sort"
	"strings"
	"sync"
)

// Prepared is a module that contains an algorithm, in the form in which it is checked.
type Prepared struct {
	// Text is the module. It contains a fresh translation if its own is missing or has been replaced.
	Text string
	// Difference is nil unless the module's own translation differs from a fresh one.
	Difference *Difference
	// Side is the side that Text has if there is a Difference.
	Side Side
	// Termination reports whether the module has the option of that name.
	Termination bool
	// Warnings are those of a fresh translation.
	Warnings []Warning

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
	_, offset, translated = find(text)
	return offset, translated
}

// find also returns the offset from which the text is to be translated. It skips an algorithm above the
// module in favor of the module's own, unless the module has a translation, which pcal.trans made from the former.
func find(text string) (from, offset int, translated bool) {
	from, _ = hiddenAlgorithm(text)
	translated = splitModule(text, from).hasTranslation()
	if translated && splitModule(text, 0).before == splitModule(text, from).before && draftWarning(text) != nil {
		from = 0
	}
	from = skipProse(text, from)
	start, _ := findAlgorithm(text, from)
	if start < 0 || !translated && !algorithmPattern().MatchString(text[start:]) {
		return 0, -1, false
	}
	return from, strings.LastIndex(text[:start], "--"), translated
}

// skipProse moves an offset past the sentences that mention "--algorithm", if an algorithm
// and then its translation, if any, follow them.
func skipProse(text string, from int) int {
	for at := from; ; {
		start, _ := findAlgorithm(text, at)
		switch {
		case start < 0:
			return from
		case !algorithmPattern().MatchString(text[start:]):
			at = start
		case len(splitModule(text, from).before) < at:
			return from
		default:
			return at
		}
	}
}

var unmarkedPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`\(\*[\s*]*[-–—]*\s*(?i:(fair\s+)?algorithm)\s+\w+\s*(\{|(variables?|begin|process|fair)\b)`)
})

// MarkerHint returns a remedy if a comment looks like an algorithm without its two hyphens, and otherwise "".
func MarkerHint(text string) string {
	if at, _ := Find(text); at >= 0 || !unmarkedPattern().MatchString(text) {
		return ""
	}
	return "if the comment contains a PlusCal algorithm, start it with " + Keywords
}

// Prepare translates a module that has no translation, and otherwise compares the module's translation with a fresh
// one. If they differ, choose selects the side that the result has. The lines of text must end in "\n".
// The error is ErrNoAlgorithm or an *Error.
func Prepare(text string, compare Comparer, choose func(*Difference) Side) (*Prepared, error) {
	from, at, translated := find(text)
	if at < 0 {
		return nil, ErrNoAlgorithm
	}
	m := splitModule(text, from)
	// An existing translation may have been made with the option -label.
	r, err := translateFrom(text, from, Options{AddLabels: translated})
	if err != nil && translated {
		d := &Difference{Text: "the PlusCal algorithm has an error at " + err.Error(), IsAmbiguous: !m.isGenerated(), Preparation: "correct it"}
		if choose(d) == Translation {
			return &Prepared{Text: text, Difference: d, Side: Translation}, nil
		}
	}
	if err != nil {
		return nil, err
	}
	if former := r.formerTranslation(text, from); former != nil {
		r = former
	}
	p := &Prepared{Text: r.Text, Termination: r.Options.Termination, Warnings: r.Warnings, start: r.start, shift: len(r.Text) - len(text)}
	checked := r.translation()
	if translated {
		p.Side = Translation
		if p.Difference = r.differenceFrom(text, from, compare); p.Difference != nil {
			p.Side = choose(p.Difference)
		}
	}
	if p.Side == Translation {
		p.Text, p.start, p.shift, checked = text, len(m.before)+len(m.begin), 0, m.stored()
	}
	p.end = p.start + len(checked)
	stored, _ := definitions(checked)
	fresh, _ := definitions(r.translation())
	p.link(stored, fresh, r)
	return p, nil
}

// Range returns the offsets of the translation in Text.
func (p *Prepared) Range() (start, end int) { return p.start, p.end }

// InLaterModule reports whether the header of a module is between an offset of Text and the translation.
func (p *Prepared) InLaterModule(offset int) bool {
	return offset < p.start && headerPattern().MatchString(p.Text[offset:p.start])
}

func (r *Result) translation() string { return strings.Join(r.lines, "\n") }

// definition is a declaration or definition in a translation.
type definition struct {
	tokens []token
	// key is the same for definitions that have the same tokens, apart from the differences between versions of pcal.trans.
	key string
}

// definitions splits a translation before each token that starts a line.
func definitions(translation string) (defs []definition, err error) {
	defer catch(&err)
	for _, t := range newScanner(translation).all() {
		if t.pos.Col == 1 || len(defs) == 0 {
			defs = append(defs, definition{})
		}
		last := &defs[len(defs)-1]
		last.tokens = append(last.tokens, t)
	}
	for i := range defs {
		defs[i].key = keyOf(defs[i].tokens)
	}
	return defs, nil
}

// Before version 1.9, pcal.trans wrote the definition of Terminating inside Next.
var inlineTerminating = strings.NewReplacer(
	`( pc = "Done" /\ UNCHANGED vars )`, "Terminating",
	`( ( \A self \in ProcSet : pc [ self ] = "Done" ) /\ UNCHANGED vars )`, "Terminating")

func keyOf(tokens []token) string {
	name := tokens[0].text
	var words []string
	for i, t := range tokens {
		switch {
		case strings.HasPrefix(t.text, `"`+AssertionFailure):
			t.text = AssertionFailure // The line number moves with every edit above the algorithm.
		case t.kind == tokWord && i > 0 && tokens[i-1].text == "UNCHANGED" && t.text != "vars":
			words, t.text = words[:len(words)-1], t.text+" ' = "+t.text // Versions differ in which form they use.
		}
		words = append(words, t.text)
	}
	if name == "VARIABLES" || name == "vars" {
		slices.Sort(words[1:]) // Before version 1.12, pc came last.
	}
	return inlineTerminating.Replace(strings.Join(words, " "))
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
