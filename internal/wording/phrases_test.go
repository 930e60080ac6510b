package wording

import (
	"strings"
	"testing"
)

func TestPhrases(t *testing.T) {
	Constants["test"] = map[string]string{"kills": "crashes"}
	Events["test"] = map[string]Noun{"crashes": {"crash", "crashes"}}
	Behaviors["test"] = map[string]string{"crashes=0": "no node crashes"}
	Assumptions["test"] = map[string]string{"all": "nodes restart"}
	for _, c := range [][2]string{
		{Behavior("test", "kills", "0"), "No node crashes (crashes=0)."},
		{Behavior("test", "kills", "1"), "crashes=1"},
		{strings.Join(Counts("test", []string{"kills <= 1", "kills <= 2"}), ", "), "1 crash, 2 crashes"},
		{strings.Join(Counts("test", []string{"kills <= 1", "other <= 2"}), ", "), ""},
		{Assuming("test", "all"), "assuming that nodes restart (--fairness all)"},
		{Assuming("test", "none"), `under fairness assumption "none"`},
		{WhenOn("A node restarts."), "When on, a node restarts."},
		{WhenOn("Enables restarts."), "Enables restarts."},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
