package matrix

import (
	"strings"
	"testing"

	"mc/model/profile/wording"
)

// A scenario that is fixed by moving to a later release also lists that release's other fixes as its own.
func TestFixCitesOnlyItsOwnTicket(t *testing.T) {
	fix := Turned{Key: "strict_min_isr_hw", Value: "on", Refs: []string{"KAFKA-15583"}, Whose: []string{"kafka-15241-search-broken"}}
	cell := Cell{Verdict: Violated, Credit: Other, Closed: &Closed{Keys: []Turned{fix}}}
	for _, text := range []string{cell.note(), footnote{wording.None}.closed(cell.Closed)} {
		if !strings.Contains(text, "KAFKA-15583") || strings.Contains(text, "15241") {
			t.Errorf("wrong tickets in %q", text)
		}
	}
}
