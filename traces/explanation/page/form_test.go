package page

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestEveryPartHasItsPlace(t *testing.T) {
	p := Page{Subject: "epoch mode", Answer: "1 of 1 guarantee holds", Status: OK, Exit: new(0),
		Checked: []string{"3 replicas", "2 records"}, Faults: []string{"1 crash", "2 expired sessions"},
		Rows:       []Row{{Verdict: Holds, Text: "No loss"}},
		NotChecked: []string{"power failures", "reassignments"}, Next: "Next: mc check\n"}
	const want = `epoch mode: 1 of 1 guarantee holds (exit 0)
Checked: 3 replicas, 2 records
Faults:  1 crash, 2 expired sessions

  holds  No loss

Not checked: power failures, reassignments
Next: mc check
`
	var got strings.Builder
	if err := p.Print(&got, false, 0); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got.String()); diff != "" {
		t.Error(diff)
	}
}
