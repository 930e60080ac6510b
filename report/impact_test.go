package report

import (
	"slices"
	"testing"
)

// TestKnownWords: violations that are the same failure are told together.
func TestKnownWords(t *testing.T) {
	one := []Known{{Specs: []string{"s"}, Refs: []string{"R1", "T-1"}, Keys: []Key{{"k", "on"}, {"l", "off"}}}}
	other := []Known{{Specs: []string{"u"}, Keys: []Key{{"m", "on"}}}, {Specs: []string{"v"}, Keys: []Key{{"n", "on"}}}}
	o := &Outcome{Properties: []Property{{Name: "a", Known: one}, {Name: "b"}, {Name: "c", Known: other},
		{Name: "d", Known: one}}}
	want := []string{"known bug: the violations of a and d match the bug described in T-1. The spec s reproduces that bug. In the model, k=on and l=off fixes it",
		"known bug: the violation of c matches a known bug. The spec u reproduces that bug. In the model, m=on fixes it. " +
			"The violation also matches a known bug. The spec v reproduces that bug. In the model, n=on fixes it"}
	if got := o.known(); !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}
