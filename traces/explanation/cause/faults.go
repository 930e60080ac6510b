package cause

// This file names the faults that a trace uses.

import (
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/lazyregexp"
	"mc/traces"
)

// Faults returns a sentence that counts the faults in a trace of a model with an ISR, and otherwise "".
func Faults(f *traces.File) string {
	t := read(f)
	if !t.tracksISR() || t.length() == 0 {
		return ""
	}
	var kinds []string
	counts, anyStops := map[string]int{}, false
	for i := 1; i <= t.length(); i++ {
		anyStops = anyStops || t.stopsBroker(i)
		if kind := t.faultName(i); kind != "" {
			if counts[kind]++; counts[kind] == 1 {
				kinds = append(kinds, kind)
			}
		}
	}
	var items []string
	for _, kind := range kinds {
		items = append(items, count(counts[kind], kind))
	}
	if !anyStops {
		items = append(items, "no crash")
	}
	if items == nil {
		return ""
	}
	return "The trace uses " + english.List(items, "and") + "."
}

func count(n int, noun string) string {
	if n > 1 && strings.HasSuffix(noun, "sh") {
		noun += "e"
	}
	return english.Count(n, noun)
}

var wordBoundary = lazyregexp.New(`([a-z])([A-Z])`)

// faultName returns a noun for the fault in step i, or "". If the model does not name its
// faults, as a TLA+ module cannot, the change of state identifies them.
func (t *trace) faultName(i int) string {
	action := t.file.Steps[i-1].Rule
	if declared := traces.WordsOf(t.file).Diagram.Faults; declared != nil {
		return declared[action]
	}
	before, after := t.states[i-1], t.states[i]
	asksToShrink := func(name string) bool {
		was, is := t.around(i, name)
		return was.fields["pending"] == "" && is.fields.set("pending").has("remove")
	}
	switch {
	case t.stopsBroker(i):
		return strings.ToLower(wordBoundary.ReplaceAllString(action, "$1 $2"))
	case len(after.fenced) > len(before.fenced):
		return "expired session"
	case slices.ContainsFunc(t.names, asksToShrink):
		return "lag timeout"
	case before.leader != after.leader && before.leader != "" && slices.Equal(before.isr, after.isr):
		return "planned election"
	}
	return ""
}

func (t *trace) stopsBroker(i int) bool {
	return slices.ContainsFunc(t.names, func(name string) bool {
		before, after := t.around(i, name)
		return after.down && !before.down
	})
}
