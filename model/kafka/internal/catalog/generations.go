package catalog

import (
	"slices"

	"mc/model"
)

// Generations are the protocol versions, oldest first.
var Generations = []model.Variant{
	{Name: "hw-truncation", Doc: "A follower truncates to its own high watermark before it fetches from a new leader (Kafka " +
		"0.10.2 and earlier)."},
	{Name: "kip-101", Ref: "KIP-101", Doc: "A follower sends OffsetsForLeaderEpoch and truncates to the end offset that the " +
		"leader returns (Kafka 0.11 to 1.x)."},
	{Name: "kip-279", Ref: "KIP-279", Doc: "The OffsetsForLeaderEpoch response also names the epoch that its end offset belongs to. The follower can " +
		"therefore find the last epoch that both logs share (Kafka 2.0)."},
	{Name: "kip-320", Ref: "KIP-320", Doc: "Leaders reject follower requests from another leader epoch. A follower must reach" +
		" the first offset of the leader's epoch to join the ISR (KAFKA-7128; Kafka 2.1)."},
	{Name: "kip-497", Ref: "KIP-497", Doc: "Fetch responses report log divergence (KIP-595), and leaders change the ISR " +
		"through AlterPartition requests (Kafka 3.1)."},
	{Name: "kip-903", Ref: "KIP-903", Doc: "A broker that is fenced or has a stale broker epoch cannot join the ISR (KIP-841," +
		" KIP-903; Kafka 3.6)."},
	{Name: "kip-966", Ref: "KIP-966", Doc: "The high watermark does not advance while the ISR is smaller than min.insync.replicas. Eligible leader replicas " +
		"(ELR) can be elected when the ISR is empty (Kafka 4.1)."},
}

// truncationModes are the names that stored specs and runs may have for two versions. On a command line, they name the modes.
var truncationModes = []model.Variant{
	{Name: "legacy", Of: "hw-truncation", Doc: "only a stored spec or run can use this name for the version"},
	{Name: "epoch", Of: "kip-101", Doc: "only a stored spec or run can use this name for the version"},
}

// Variants lists the protocol versions and the Kafka releases.
var Variants = &model.Variants{
	Subject:  "Kafka's replication protocol",
	Constant: "generation",
	Families: []model.Family{
		{Name: "generations", One: "generation", List: withDefaults(Generations), Also: truncationModes},
		{Name: "releases", One: "release", Label: "Kafka", List: Releases, Also: otherReleases(), Versions: true},
	},
	Releases: &model.ReleaseTable{Version: versionKey, Mode: controllerKey, Uncorrected: uncorrected,
		Former: formerConstants, FixedIn: fixedIn},
}

// withDefaults adds the default of every switch to each generation.
func withDefaults(generations []model.Variant) []model.Variant {
	out := slices.Clone(generations)
	for i := range out {
		out[i].Set = map[string]string{}
		for k := range Switches {
			out[i].Set[Switches[k].Name] = Switches[k].cells[i]
		}
	}
	return out
}
