package wording

import (
	"strings"
	"testing"
)

func TestPhrases(t *testing.T) {
	v := &Vocabulary{Constants: map[string]string{"kills": "crashes"}, Events: map[string]Noun{"kills": {"crash", "crashes"}},
		Behaviors: map[string]string{"crashes=0": "no node crashes"}, Assumptions: map[string]string{"all": "nodes restart"}}
	for _, c := range [][2]string{
		{v.Behavior("kills", "0"), "No node crashes (crashes=0)."},
		{v.Behavior("kills", "1"), "crashes=1"},
		{strings.Join(v.Counts([]string{"kills <= 1", "kills <= 2"}), ", "), "1 crash, 2 crashes"},
		{strings.Join(v.Counts([]string{"kills <= 1", "other <= 2"}), ", "), ""},
		{v.Assuming("all"), "assuming that nodes restart (--fairness all)"},
		{v.Assuming("none"), `under fairness assumption "none"`},
		{v.Rules("v2 kills=1 skills=2"), "v2 crashes=1 skills=2"},
		{v.Conditions([]string{"kills or kills>1 or mode=kills|b"})[0], "crashes or crashes>1 or mode=kills|b"},
		{WhenOn("A node restarts."), "When on: A node restarts."},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
