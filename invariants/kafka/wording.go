package kafka

import (
	"cmp"
	"fmt"
	"unicode"

	"mc/internal/wording"
	"mc/internal/wording/versions"
	"mc/model/kafka"
)

func init() {
	versions.Kinds["kafka"] = map[string]string{"generation": "version"}
	versions.Setups["kafka"] = describeSetup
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

// describeSetup summarizes the main constants as Kafka settings.
func describeSetup(values map[string]string) string {
	version := values["generation"]
	if version == "" {
		return ""
	}
	if !unicode.IsDigit(rune(version[0])) {
		version = withRelease(version)
	}
	return fmt.Sprintf("Kafka %s, replication.factor=%s, min.insync.replicas=%s", version, values["replicas"], values["min_insync_replicas"])
}

// withRelease names a protocol version with the release that matches it, or else
// with the first release that is based on it.
func withRelease(version string) string {
	near := ""
	for _, v := range kafka.Variants.All() {
		if v.Of != version {
			continue
		}
		if len(v.Set) == 0 {
			return v.Name + " (" + version + ")"
		}
		near = cmp.Or(near, " (close to release "+v.Name+")")
	}
	return "protocol " + version + near
}
