package resolve

import "testing"

func TestNearMisses(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"at-least-onse", "at-least-once"}: true,
		{"MaxRetrie", "MaxRetries"}:        true,
		{"maxRetries", "MaxRetries"}:       true,
		{"eagre", "eager"}:                 true,
		{"read_comited", "read_committed"}: true,
		{"at-most-once", "at-least-once"}:  false,
		{"server3", "server1"}:             false,
		{"async", "sync"}:                  false,
		{"unbounded", "bounded"}:           false,
		{"get", "set"}:                     false,
		{"eager", "eager"}:                 false,
	} {
		if got := isNearMiss(pair[0], pair[1]); got != want {
			t.Errorf("%q: got %t, want %t", pair, got, want)
		}
	}
}
