package report

import "testing"

func TestKnownString(t *testing.T) {
	for want, k := range map[string]Known{
		"the bug described in T-1. The spec s reproduces that bug. In the model, k=on and l=off fixes it": {
			Specs: []string{"s"}, Refs: []string{"R1", "T-1"}, Keys: []Key{{"k", "on"}, {"l", "off"}}},
		"a known bug. The spec u reproduces that bug. In the model, m=on fixes it": {Specs: []string{"u"}, Keys: []Key{{"m", "on"}}},
	} {
		if got := k.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
