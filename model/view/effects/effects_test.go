package effects

import (
	"strings"
	"testing"
)

func TestMoves(t *testing.T) {
	// A state lists the members of the ISR, a slash, and the members of the ELR.
	has := func(state string) func(set, replica string) bool {
		isr, elr, _ := strings.Cut(state, "/")
		return func(set, replica string) bool {
			return strings.Contains(map[string]string{"ISR": isr, "ELR": elr}[set], replica)
		}
	}
	for _, c := range []struct{ before, after, elected, want string }{
		{"abc/", "abc/", "", ""},
		{"abc/", "a/", "", "b and c leave the ISR"},
		{"ab/c", "a/b", "", "b moves from the ISR to the ELR; c leaves the ELR"},
		{"a/", "ab/", "", "b joins the ISR"},
		{"a/b", "b/a", "b", "a moves from the ISR to the ELR"},
	} {
		moves := Moves([]string{"a", "b", "c"}, []string{"ISR", "ELR"}, c.elected, has(c.before), has(c.after))
		if got := strings.Join(Clauses(moves), "; "); got != c.want {
			t.Errorf("%s to %s: got %q, want %q", c.before, c.after, got, c.want)
		}
	}
}
