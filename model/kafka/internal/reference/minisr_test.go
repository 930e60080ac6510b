package reference

import "testing"

// TestFencedMinIsrChange compares the proposed fix for min ISR changes, which
// random configurations rarely enable.
func TestFencedMinIsrChange(t *testing.T) {
	r := run{name: "fenced min ISR change", depth: 6, set: map[string]string{"generation": "kip-966", "replicas": "2",
		"min_insync_replicas": "1", "records": "1", "session_expirations": "1", "lag_timeouts": "1", "min_isr_changes": "2",
		"metadata": "any-newer", "fence_min_isr_change": "on"}}
	if r.compare(t).fired["ChangeMinIsr"] == 0 {
		t.Error("ChangeMinIsr was never compared")
	}
}

// TestMinIsrChangeWhileOffline compares changes, also to the current value, that reach an offline partition.
func TestMinIsrChangeWhileOffline(t *testing.T) {
	for _, keep := range []string{"off", "on"} {
		r := run{name: "offline min ISR change", depth: 5, set: map[string]string{"generation": "4.1", "replicas": "2",
			"min_insync_replicas": "2", "records": "0", "session_expirations": "2", "session_recoveries": "1", "lag_timeouts": "0", "min_isr_changes": "2",
			"same_min_isr": "on", "keep_last_known_leader": keep}}
		if r.compare(t).fired["ChangeMinIsr"] == 0 {
			t.Error("ChangeMinIsr was never compared")
		}
	}
}
