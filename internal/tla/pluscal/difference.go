package pluscal

// This file decides what to check if a module's translation differs from a fresh one.

import (
	"slices"
	"strings"
)

// Side is the algorithm or the translation of a module.
type Side int

// The sides.
const (
	Algorithm Side = iota
	Translation
)

func (s Side) String() string { return [...]string{"algorithm", "translation"}[s] }

// Other returns the opposite side.
func (s Side) Other() Side { return Translation - s }

// Difference describes a translation that differs from a fresh one.
type Difference struct {
	Text string // says where the two differ

	// Side is the side to check first. It is the only one unless IsAmbiguous is set.
	Side Side
	// IsAmbiguous reports whether the checksums leave open which side the user means.
	IsAmbiguous bool

	// Options is the list for an options statement with which the algorithm has the module's translation, or "".
	Options string
	// HasOptions reports whether the module already has such a statement, which that list must replace.
	HasOptions bool
	// Preparation says what the user must do before the algorithm can be translated. It is usually empty.
	Preparation string
	// OnlyInFairness reports whether those options change nothing but the fairness conditions.
	OnlyInFairness bool
}

// Comparer describes the first difference in meaning between a module's own translation
// and a fresh one, or returns "". It needs the parser of TLA+, which this package cannot import.
type Comparer func(stored, fresh string) string

// differenceFrom compares r with the translation in the text from which it was made. The result is nil if they mean the same.
func (r *Result) differenceFrom(text string, from int, compare Comparer) *Difference {
	m := splitModule(text, from)
	d := &Difference{Text: compare(m.stored(), r.translation())}
	if d.Text == "" {
		return nil
	}
	if _, err := translateFrom(text, from, Options{}); err != nil {
		d.Preparation = "add its missing labels or the option label"
	}
	added := r.reproducingOptions(text, from, compare)
	if added != nil {
		written, at := optionsStatement(text)
		d.HasOptions = at >= 0
		d.Options = strings.TrimLeft(strings.Join(strings.Fields(written), " ")+", "+strings.Join(added, ", "), ", ")
		d.OnlyInFairness = len(added) == 1 && slices.Contains(fairnessOptions, added[0])
	}
	switch {
	case m.isGenerated(): // Deleting the word fair can give the same file as an option does.
		d.IsAmbiguous = added != nil
	case r.hasAlgorithmOf(m):
		d.Side = Translation
		d.IsAmbiguous = !r.isRecordedIn(m) && behaviorOf(m.stored()) != behaviorOf(r.translation())
	default:
		d.IsAmbiguous = true
	}
	return d
}

// hasAlgorithmOf reports whether m has both checksums, and the first is that of this algorithm.
// The checksum omits the options, and all fair algorithms have the same one.
func (r *Result) hasAlgorithmOf(m module) bool {
	sums := checksumPattern().FindStringSubmatch(m.begin)
	return sums != nil && !r.fair && sums[1] == r.checksum && sums[2] != ""
}

// isRecordedIn reports whether m has the checksum of this translation, whatever text it now has.
func (r *Result) isRecordedIn(m module) bool {
	sums := checksumPattern().FindStringSubmatch(m.begin)
	return sums != nil && sums[2] == checksum(strings.Join(r.lines, ""))
}

// behaviorOf returns the definitions of a translation that depend on its options.
func behaviorOf(translation string) (keys string) {
	defs, _ := definitions(translation) // The parser reports an invalid translation.
	for _, d := range defs {
		if name := d.tokens[0].text; name == "Next" || name == "Spec" {
			keys += d.key + "\n"
		}
	}
	return keys
}

var fairnessOptions = []string{"wf", "sf", "wfNext", "nof"}

// reproducingOptions returns the options of pcal.trans with which the algorithm has the module's translation, or nil.
// It tries every combination of the options that change the meaning of a translation.
func (r *Result) reproducingOptions(text string, from int, compare Comparer) []string {
	stored := splitModule(text, from).stored()
	combinations := [][]string{nil}
	for _, choices := range [][]string{fairnessOptions, {"noDoneDisjunct"}, {"version 1.4"}, r.labelRootsIn(stored)} {
		earlier := combinations
		for _, choice := range choices {
			for _, list := range earlier {
				combinations = append(combinations, append(slices.Clip(list), choice))
			}
		}
	}
	for _, list := range combinations[1:] {
		opts := Options{AddLabels: true, fillsEmptyThen: r.Options.fillsEmptyThen}
		for _, option := range list {
			_, _ = opts.Set(strings.Fields(option)) // The options are valid.
		}
		if other, err := translateFrom(text, from, opts); err == nil && compare(stored, other.translation()) == "" {
			return list
		}
	}
	return nil
}

// maxLabelRoots limits the names that reproducingOptions tries. A generated translation has at most one.
const maxLabelRoots = 2

// labelRootsIn returns the option labelRoot for each new definition in a translation that could be the first added label.
func (r *Result) labelRootsIn(stored string) (options []string) {
	if len(r.AddedLabels) == 0 {
		return nil
	}
	number := strings.TrimPrefix(r.AddedLabels[0].Name, r.Options.LabelRoot)
	fresh, _ := definitions(r.translation())
	defs, _ := definitions(stored)
	for _, d := range defs {
		name := d.tokens[0].text
		isNew := !slices.ContainsFunc(fresh, func(f definition) bool { return f.tokens[0].text == name })
		if root, found := strings.CutSuffix(name, number); found && isNew && root != "" && isLetter(root[0]) {
			options = append(options, "labelRoot "+root)
		}
	}
	return options[:min(len(options), maxLabelRoots)]
}
