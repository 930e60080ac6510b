package catalog

import (
	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// StateReduction names the constant that changes only how a search runs.
const StateReduction = "state_reduction"

// Options are the constants that add detail to the environment. They are the same in every version.
var Options = declare(model.OfScenario, []Entry{
	{
		Name:    "acks",
		Doc:     "The acks setting of Produce requests. With `any`, each request can use acks=all, acks=1 or acks=0.",
		Field:   choiceFunc(setAcks, "all", "1", "0", "any"),
		Default: "all",
		Spelled: map[string]string{"-1": "all"},
	},
	{
		Name: "track_acks",
		Doc: "Selects how the model tracks acknowledgments of acks=all writes. With `off`, the model does not track " +
			"acknowledgments. With `with-hw`, the leader acknowledges a write in the same step that advances the high " +
			"watermark. With `separate`, the leader commits a write in one step and acknowledges the write in a later step.",
		Field:   choice(func(p *config) *protocol.AckTracking { return &p.TrackAcks }, "off", "with-hw", "separate"),
		Default: "off",
	},
	{
		Name: "counter_normalization",
		Doc: "Selects whether the model renumbers partition epochs and offsets to keep them small. Without renumbering, " +
			"endless writes or ISR changes produce infinitely many states, and a liveness check cannot finish. With `kept`, " +
			"the model does not renumber epochs or offsets. With `renumbered`, the model maps partition epochs to small " +
			"numbers and preserves their order. With `sliding`, the model renumbers partition epochs and also forgets the " +
			"oldest records. The model discards a record once every replica's high watermark has passed it. The limit on the " +
			"number of records ignores discarded records, so producers can keep writing.",
		Field:   choice(func(p *config) *protocol.Normalization { return &p.Numbers }, "kept", "renumbered", "sliding"),
		Default: "kept",
	},
	{
		Name: "same_min_isr",
		Doc: "An operator can set min.insync.replicas to its current value. Kafka treats that request as a change if it " +
			"sets the cluster's default, or if it adds a topic override.",
		Field:   onOff(func(p *config) *bool { return &p.SameMinIsr }),
		Default: "off",
		Needs:   []string{"min_isr_changes"},
	},
	{
		Name: StateReduction,
		Doc: "Lets a search merge states that differ only in details that its properties cannot observe. The verdicts and the " +
			"lengths of counterexamples stay the same, and only the number of states falls. mc ignores this constant where " +
			"another constant, a property or a flag needs those details.",
		Field:   onOff(func(p *config) *bool { return &p.Bounds().StateReduction }),
		Default: "off",
	},
	{
		Name: "consumer",
		Doc: "Adds one consumer to the model, which polls the partition and tracks its own offset. The consumer is in the same " +
			"rack as the last broker (b3 in a cluster of three). If fetching from followers is enabled, the consumer prefers " +
			"to read from the broker in its rack.",
		Field:   onOff(func(p *config) *bool { return &p.HasReader }),
		Default: "off",
	},
	{
		Name:    "auto_offset_reset",
		Doc:     "Selects where the consumer resumes reading after an out-of-range error.",
		Field:   either(func(p *config) *bool { return &p.ResetToLatest }, "earliest", "latest"),
		Default: "earliest",
		Needs:   []string{"consumer=on"},
	},
	{
		Name: "track_restarts",
		Doc: "Makes the model record which brokers are still catching up after a power failure. The property " +
			"`unclean-restart-excluded` needs this tracking.",
		Field:   onOff(func(p *config) *bool { return &p.TrackRestarts }),
		Default: "off",
		Needs:   []string{"power_failures or power_failures_during_load or disk_replacements"},
	},
	{
		Name:    "restart_before_fence",
		Doc:     "A broker may restart before its session expires.",
		Field:   onOff(func(p *config) *bool { return &p.RestartBeforeFence }),
		Default: "off",
		Needs:   []string{withRestartsOrHalts},
	},
	{
		Name: "stop_includes_expiration",
		Doc: "The session of a stopped broker expires without counting against `session_expirations`, so that bound cannot keep " +
			"the broker from being replaced. The liveness check of a mode or a release turns this constant on.",
		Field:   onOff(func(p *config) *bool { return &p.Bounds().StopIncludesExpiration }),
		Default: "off",
		Needs:   []string{withRestartsOrHalts},
	},
	{
		Name: "torn_writes",
		Doc: "A power failure corrupts unflushed records. The broker detects the corruption only if it runs log recovery. When " +
			"off, a power failure deletes unflushed records instead of corrupting them.",
		Field:   onOff(func(p *config) *bool { return &p.TornWrites }),
		Default: "off",
		Needs:   []string{"power_failures or power_failures_during_load or process_crashes or failed_appends or dir_failures or out_of_range=halt"},
	},
	{
		Name:    "partial_loss",
		Doc:     "Some unflushed records may survive a power failure.",
		Field:   onOff(func(p *config) *bool { return &p.PartialLoss }),
		Default: "off",
		Needs:   []string{"power_failures"},
	},
})

// setAcks selects one acks setting, or all three for the value "any".
func setAcks(p *config, v int) {
	b := p.Bounds()
	b.FirstAcks, b.LastAcks = uint8(v), uint8(v)
	if b.FirstAcks > protocol.AcksNone {
		b.FirstAcks, b.LastAcks = protocol.AcksAll, protocol.AcksNone
	}
}
