package releases

import (
	"strings"
	"testing"

	"mc/internal/check/registry"
	"mc/invariants/kafka"
)

// Both traces come from Kafka 3.5 with fixes. Without those, an ISR expansion takes two steps, and a stale response must be processed.
func TestEditsReproduceATraceOnTheRelease(t *testing.T) {
	set := map[string]string{"generation": "3.5", "power_failures": "1", "session_expirations": "2", "max_leader_epoch": "7", "fetch_response_hw": "after", "next_leader": "any"}
	for _, trace := range []string{
		"Produce b1 all, Fetch b2, Respond b2, ProposeShrink b1 b2, Fetch b2, Fetch b3, Respond b3, Fetch b3, AlterPartition b1 nobody, " +
			"Learn b1, Learn b2, Fetch b2, AlterPartitionAnswer b1, Fence b2 nobody, LossyCrash b2, Restart b2 nobody, Learn b2, Fetch b2, " +
			"SendExpand b1, AlterPartition b1 nobody, Fence b1 b2, Learn b2",
		"ProposeShrink b1 b2, AlterPartition b1 nobody, Fence b1 b3, LossyCrash b1, Restart b1 nobody, Learn b1, Learn b3, Fetch b1, " +
			"AlterPartition b3 nobody, AlterPartitionAnswer b3, Produce b3 all, Respond b1, Fetch b1, Learn b2, Fetch b2, Respond b1, " +
			"Learn b3, Fetch b1, AlterPartition b3 nobody, Fence b3 b2, Learn b2",
	} {
		session, err := registry.Of(*kafka.Template).Begin(set, nil)
		if err != nil {
			t.Fatal(err)
		}
		for edits, want := range map[int]bool{0: false, maxEdits: true} {
			if got := reachesViolation(session, strings.Split(trace, ", "), "committed-on-leader", edits); got != want {
				t.Errorf("with %d edits, got %v after %q", edits, got, session.Names())
			}
		}
	}
}
