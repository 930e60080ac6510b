package matrix

import (
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/model/profile/wording"
	"mc/model/view/display"
)

// Describe returns the setting with its tickets and scenarios, in the words of a model.
func (k Turned) Describe(vocab *wording.Vocabulary) string { return footnote{vocab}.setting(k) }

// setting is Turned.Describe for the footnote's model.
func (f footnote) setting(k Turned) string {
	words := display.Refs(k.Refs)
	if _, ok := f.finding(k); ok {
		words = []string{wording.FoundByMC}
	}
	if k.undoes() {
		return k.Key + "=" + k.Value + " (not a fix: it undoes " + english.List(k.Undoes, "and") + ")"
	}
	if k.Own {
		words = append([]string{"the fix that the scenario tests"}, words...)
	}
	about := slices.Clone(words)
	for _, spec := range k.Whose {
		name := display.Scenario(spec, nil)
		// If a scenario's fixed counterpart uses a later release, every setting that the release
		// changes counts as its fix. A setting's own tickets are therefore more reliable.
		if strings.HasPrefix(name, "KAFKA-") && len(display.Refs(k.Refs)) > 0 {
			continue
		}
		about = collect.AppendNew(about, "scenario "+name)
	}
	if len(about) > 0 {
		return k.Key + "=" + k.Value + " (" + strings.Join(about, ", ") + ")"
	}
	return k.Key + "=" + k.Value
}

// finding returns the bug found by mc that the key fixes.
func (f footnote) finding(k Turned) (wording.Finding, bool) {
	return f.vocab.FindingFixedBy(k.Key + "=" + k.Value)
}

// closed says which settings remove a violation.
func (f footnote) closed(c *Closed) string {
	text := "the violation disappears if you set " + f.listed(c.Keys, "together with")
	if len(c.Or) > 0 {
		text += ", or if you instead set " + f.listed(c.Or, "or")
	}
	switch {
	case c.Within:
		text += "; the search with these settings stopped at its state limit"
	case len(c.Waits) > 0:
		text += "; " + f.waiting(c.Waits)
	}
	return text
}

func (f footnote) listed(keys []Turned, last string) string {
	words := make([]string, len(keys))
	for i, k := range keys {
		words[i] = f.setting(k)
	}
	return english.List(words, last)
}

// Blame names, in a few words, whose a violation is that is not wholly the
// row's: the tickets of what closes it, or the keys that have none.
func (t *Table) Blame(c Cell) string {
	f := footnote{t.words()}
	var others []string
	for _, k := range c.Closed.keys() {
		if k.Own {
			continue
		}
		names := display.Refs(k.Refs)
		if _, ok := f.finding(k); ok {
			names = []string{k.Key + " [" + wording.FoundByMC + "]"}
		} else if len(names) == 0 {
			names = []string{k.Key}
		}
		others = collect.AppendNew(others, names...)
	}
	names := strings.Join(others, ", ")
	switch c.Credit {
	case Part, Other, Unowned:
		return names
	case Scenario:
		return "the scenario's setting of " + c.Closed.Keys[0].Key
	case Open:
		return "no later version fixes it"
	}
	return ""
}

// foreign reports whether a violation is known to be none of the row's.
func (c Cell) foreign() bool {
	return c.Credit == Other || c.Credit == Scenario || c.Credit == Open
}

// full is the cell with its note.
func (c Cell) full() string {
	if note := c.note(); note != "" {
		return c.shown() + " (" + note + ")"
	}
	return c.shown()
}
