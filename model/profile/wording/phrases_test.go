package wording

import (
	"strings"
	"testing"
)

func TestPhrases(t *testing.T) {
	v := &Vocabulary{Events: map[string]Noun{"crashes": {"crash", "crashes"}},
		Behaviors: map[string]string{"crashes=0": "no node crashes"}, Assumptions: map[string]string{"all": "nodes restart"}}
	for _, c := range [][2]string{
		{v.Behavior("crashes", "0"), "No node crashes (crashes=0)."},
		{v.Behavior("crashes", "1"), "crashes=1"},
		{strings.Join(v.Counts([]string{"crashes <= 1", "crashes <= 2"}), ", "), "1 crash, 2 crashes"},
		{strings.Join(v.Counts([]string{"crashes <= 1", "other <= 2"}), ", "), ""},
		{v.Assuming("all"), "assuming that nodes restart (--fairness all)"},
		{v.Assuming("none"), `under fairness assumption "none"`},
		{WhenOn("A node restarts."), "When on: A node restarts."},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
