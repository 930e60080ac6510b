package windows

import (
	"slices"
	"testing"

	"mc/internal/forensics/dataloss"
)

// A search of every window is the reference. Omitted events give windows that
// differ only slightly, and windows that the model does not explain.
func TestReuseKeepsResults(t *testing.T) {
	reference, report, _ := stock(t, Options{MaxStates: 1 << 30})
	reusing, _, _ := stock(t, Options{MaxStates: 1 << 30, NoTraces: true})
	for _, p := range report.Partitions {
		all := report.History(p)
		for _, omitted := range []int{0, len(all) / 3, len(all) / 2} {
			events := slices.Concat(all[:omitted], all[omitted+2:])
			want, got := reference.check(t.Context(), p, events), reusing.check(t.Context(), p, events)
			same := func(a, b Window) bool {
				return a.Verdict == b.Verdict && a.Reason == b.Reason && slices.Equal(a.Evidence, b.Evidence)
			}
			if !slices.EqualFunc(got.Windows, want.Windows, same) {
				t.Errorf("%s: got %s, want %s", p.Name(), describe(got), describe(want))
			}
			if p.Verdict == dataloss.Lost {
				continue
			}
			for i := range events {
				events[i].Offset = max(events[i].Offset, 7*events[i].Offset)
				events[i].HighWatermark = max(events[i].HighWatermark, 7*events[i].HighWatermark)
			}
			before := reusing.States()
			if r := reusing.check(t.Context(), p, events); r.Verdict != want.Verdict || reusing.States() != before {
				t.Errorf("%s with other offsets: %d more states, %s", p.Name(), reusing.States()-before, describe(r))
			}
		}
	}
}
