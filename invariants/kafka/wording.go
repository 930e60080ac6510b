package kafka

import "mc/internal/wording"

func init() {
	wording.Impacts["kafka"] = map[string]string{
		ackedLost:     "acknowledged data loss",
		committedLost: "data loss or log divergence",
		readGone:      "consumed records disappear",
		readTwice:     "duplicate or reordered reads",
		ackedOneLost:  "data loss with acks=1",
		unavailable:   "unavailability",
		refused:       "rejected writes",
		delayed:       "delays or stale offsets",
		inside:        "inconsistent internal state",
	}
	wording.Families["kafka"] = map[string]string{
		"what clients see":       "client guarantees",
		"what a leader believes": "the leader's state",
		"where logs begin":       "log start offsets",
		"where progress ends":    "stalled replication",
	}
}
