package reference

import "strconv"

// twin is the protocol under one configuration: the constants as specs write
// them.
type twin struct {
	text map[string]string
	n    int // brokers
	all  set

	spare state // in which each and pairs try their steps

	// Where anybody may be elected a rule is tried once for each broker, and once for
	// nobody: whose turn it is, and who was elected.
	turns      bool
	turn, held int

	byAdmin bool // an operator requested the current election
}

func newTwin(text map[string]string) *twin {
	t := &twin{text: text}
	t.n = t.number("replicas")
	for b := 1; b <= t.n; b++ {
		t.all = t.all.with(b)
	}
	return t
}

func (t *twin) on(key string) bool        { return t.text[key] == "on" }
func (t *twin) is(key, value string) bool { return t.text[key] == value }

func (t *twin) number(key string) int {
	n, err := strconv.Atoi(t.text[key])
	if err != nil {
		panic("twin: no number in " + key)
	}
	return n
}

func (t *twin) byController() bool { return t.is("isr_update", "alter-partition") }
func (t *twin) onFetch() bool      { return t.is("truncation", "on-fetch") }
func (t *twin) reassigns() bool    { return t.is("reassignment", "process") }
func (t *twin) zookeeper() bool    { return t.is("reassigned_by", "zookeeper") }

// What is kept of a state: "Unused fields" in docs/internals/protocol.md.

func (t *twin) someStop() bool {
	halts := t.number("failed_appends") > 0 && !t.on("append_after_failed_append") ||
		t.number("dir_failures") > 0 && !t.on("broker_survives_dir_failure")
	return halts || t.number("process_crashes")+t.number("power_failures")+t.number("controlled_shutdowns")+t.number("disk_replacements") > 0
}
func (t *twin) countsIncarnations() bool { return t.byController() && t.someStop() }
func (t *twin) recordsIncarnations() bool {
	return t.on("isr_join_checks_broker_epoch") && t.someStop()
}
func (t *twin) keepsLagBit() bool     { return t.on("hw_waits_for_caught_up") }
func (t *twin) keepsLeaderEnd() bool  { return t.keepsLagBit() && t.on("caught_up_by_previous_fetch") }
func (t *twin) keepsCheckpoint() bool { return t.number("checkpoints") > 0 }
func (t *twin) keepsSessions() bool   { return t.on("fence_fetch") && t.on("fetch_session_omits_epoch") }
func (t *twin) keepsLogStart() bool {
	return t.number("retentions") > 0 || t.number("deletes") > 0 && t.on("log_start_replicated") || t.tiered()
}
func (t *twin) tiered() bool           { return t.number("remote_segment_copies") > 0 && t.on("remote_storage") }
func (t *twin) tellsLogStart() bool    { return t.keepsLogStart() && t.on("log_start_replicated") }
func (t *twin) keepsStartOnDisk() bool { return t.tellsLogStart() && t.keepsCheckpoint() }
func (t *twin) asksForRange() bool {
	return t.keepsLogStart() || t.is("out_of_range_list_offsets", "in-steps")
}
func (t *twin) derived() bool                 { return t.is("epoch_cache", "derived") }
func (t *twin) keepsCache() bool              { return !t.derived() && !t.truncatesToHW() }
func (t *twin) registersAcks(how string) bool { return t.is("track_acks", how) }

func (t *twin) keepsRecoveryPoint() bool {
	return t.on("torn_writes") && t.on("recovery_point_at_end_after_recovery")
}

func (t *twin) keepsFlushed() bool {
	return t.number("power_failures")+t.number("power_failures_during_load") > 0 &&
		(t.number("flushes") > 0 || t.number("controlled_shutdowns") > 0 || t.on("fsync_each_write"))
}

func (t *twin) keepsStart() bool {
	return t.on("isr_join_needs_epoch_start") || t.derived() || t.on("offset_not_available") && t.number("reads") > 0
}

// budgets are the counters of a state, in the order of its field used.
var budgets = [...]string{"records", "process_crashes", "power_failures", "session_expirations", "session_recoveries", "planned_elections", "unclean_elections",
	"controlled_shutdowns", "min_isr_changes", "lag_timeouts", "checkpoints", "flushes", "lost_isr_responses", "reads",
	"produce_timeouts", "log_dir_moves", "reassignments", "fetcher_failures", "controller_errors", "retries",
	"reassignment_cancellations", "transaction_markers", "early_checkpoints", "power_failures_during_load", "failed_appends", "dir_failures",
	"controller_failovers", "deletes", "retentions", "remote_segment_copies", "admin_unclean_elections", "disk_replacements"}

func counter(key string) int {
	for i, b := range budgets {
		if b == key {
			return i
		}
	}
	panic("twin: no budget " + key)
}

func (t *twin) counted(key string) bool {
	switch key {
	case "planned_elections", "unclean_elections":
		return t.number(key) < t.number("max_leader_epoch")
	case "session_recoveries":
		return t.number(key) < t.number("session_expirations") || t.number("controlled_shutdowns") > 0
	case "lag_timeouts":
		return t.number(key) != 15
	}
	return true
}

// spend takes one of a budget, if one is left.
func (t *twin) spend(s *state, key string) bool {
	limit := t.number(key)
	if !t.counted(key) {
		return limit > 0
	}
	if key == "records" && t.is("counter_normalization", "sliding") {
		limit += int(t.settled(s))
	}
	used := &s.used[counter(key)]
	if int(*used) >= limit {
		return false
	}
	*used++
	return true
}

// settled returns the lowest high watermark that a broker has, or can get from its checkpoint or a response.
func (t *twin) settled(s *state) int8 {
	lowest := s.ghosts.committed.end
	for _, b := range s.brokers[1 : t.n+1] {
		if lowest = min(lowest, b.hw); t.keepsCheckpoint() {
			lowest = min(lowest, b.checkpoint)
		}
		if b.answer.kind == records {
			lowest = min(lowest, b.answer.hw)
		} else if b.answer.kind != nothing {
			lowest = min(lowest, b.answer.end)
		}
	}
	return lowest
}

func (t *twin) truncatesToHW() bool {
	return t.is("truncation", "high-watermark") || t.is("truncation", "fenced-high-watermark")
}
