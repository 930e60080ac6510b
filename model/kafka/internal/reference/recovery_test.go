package reference

import (
	"testing"

	"mc/internal/test/testtier"
)

// Two replicas reach a recovery with a tie. Three reach a planned election below min ISR.
func TestKeepLastKnownElr(t *testing.T) {
	testtier.Long(t)
	for replicas, depth := range map[string]int{"2": 9, "3": 5} {
		r := run{name: "balanced recovery", depth: depth, set: map[string]string{"generation": "kip-966", "replicas": replicas,
			"min_insync_replicas": replicas, "records": "0", "session_expirations": "2", "session_recoveries": "0", "lag_timeouts": "0", "process_crashes": "2",
			"planned_elections": "1", "max_leader_epoch": "4", "next_leader": "any", "recovery": "balanced", "keep_last_known_elr": "on"}}
		if r.compare(t).fired["Elect"] == 0 {
			t.Error("Elect was never compared")
		}
	}
}

// With min ISR 1, two lag timeouts leave two candidates outside the ISR and the ELR.
func TestAggressiveRecovery(t *testing.T) {
	testtier.Long(t)
	for _, minIsr := range []string{"1", "2"} {
		r := run{name: "aggressive recovery", depth: testtier.Pick(6, 7), set: map[string]string{"generation": "kip-966", "replicas": "3",
			"min_insync_replicas": minIsr, "records": "1", "session_expirations": "2", "session_recoveries": "1", "lag_timeouts": "2", "process_crashes": "0",
			"planned_elections": "0", "max_leader_epoch": "3", "next_leader": "any", "recovery": "aggressive", "aggressive_asks_all": "on"}}
		if r.compare(t).fired["Fence"] == 0 {
			t.Error("Fence was never compared")
		}
	}
}
