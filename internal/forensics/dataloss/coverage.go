package dataloss

import (
	"maps"
	"math"
	"slices"

	"mc/internal/forensics/kafkalog"
)

// gap records missing evidence about an interval, if that meets the period.
func (t *timeline) gap(from, to int64, g Gap) {
	if t.report.overlaps(from, to) {
		t.partition.addGap(g)
	}
}

// checkCoverage records the places where a loss could have gone unseen.
func (t *timeline) checkCoverage() {
	active, deleted, unrecognized := false, false, false
	for _, e := range t.events {
		switch {
		case e.Kind == kafkalog.Unrecognized && !unrecognized && t.report.overlaps(e.at, e.at):
			unrecognized = true
			t.partition.addGap(gapUnrecognized(e))
		case e.Node < 0 && e.Kind == kafkalog.Truncated, e.Node < 0 && e.isRole():
			t.gap(e.at, e.at, gapUnattributed(e))
		case e.Metadata && e.Elected && e.LeaderEpoch < 0 && e.Leader >= 0 && t.afterLogOf(e.Leader, e.at):
			t.gap(e.at, e.at, gapElection(e.Leader))
		}
		if e.at == 0 && !e.Metadata && e.Kind != kafkalog.Unrecognized {
			t.partition.addGap(gapUntimed)
		}
		active = active || e.isRole()
		deleted = deleted || t.report.in.deletedTopics[e.TopicID] != nil
	}
	if deleted && !active {
		return
	}
	// A replayed record alone does not show that the partition stayed unchanged.
	if len(t.epochs) == 0 || !t.report.Metadata && !slices.ContainsFunc(t.replicas, func(r *replica) bool { return r.epoch >= 0 }) {
		t.partition.addGap(gapNoLeader)
		return
	}
	t.covered = t.firstCoveredEpoch()
	t.checkBrokerLogs()
	for i, ep := range t.epochs {
		if i > 0 {
			t.checkSkippedEpochs(t.epochs[i-1], ep)
		}
		if ep.start == nil && ep.leader != kafkalog.NoLeader {
			t.checkSilentLeader(ep)
		}
	}
	t.checkLastEpoch()
}

// beforeLogs reports whether ep began before the oldest line of any broker.
func (t *timeline) beforeLogs(ep *epoch) bool {
	return int64(ep.number) < t.covered
}

func (t *timeline) firstCoveredEpoch() int64 {
	first := int64(math.MaxInt64)
	for _, ep := range t.epochs {
		if ep.dated && ep.at >= t.report.in.brokersFrom {
			first = min(first, int64(ep.number))
		}
	}
	for _, r := range t.replicas {
		if len(r.roles) > 0 {
			first = min(first, int64(r.roles[0].epoch)+1)
		}
	}
	return first
}

func (t *timeline) afterLogOf(id int32, at int64) bool {
	n := t.report.in.nodes[id]
	return n == nil || at > n.Last.UnixMilli()
}

// hasLogs reports whether any INFO line of the broker was read.
func (t *timeline) hasLogs(id int32) bool {
	n := t.report.in.nodes[id]
	return n != nil && (n.Broker || len(n.serverLogs) > 0)
}

// checkBrokerLogs requires the logs of every broker that was a replica in the period.
func (t *timeline) checkBrokerLogs() {
	needed := map[int32]bool{}
	need := func(ids ...int32) {
		for _, id := range ids {
			needed[id] = true
		}
	}
	for i, ep := range t.epochs {
		if i+1 < len(t.epochs) && (t.beforeLogs(t.epochs[i+1]) || !t.report.overlaps(0, t.epochs[i+1].at)) || i > 0 && !t.report.overlaps(ep.at, 0) {
			continue
		}
		need(ep.leader)
		need(t.replicasAt(ep)...)
		if ep.isr != nil {
			need(ep.isr.ISR...)
		}
		if ep.start != nil {
			need(ep.start.ISR...)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(needed)) {
		switch {
		case id < 0:
		case !t.hasLogs(id):
			t.partition.addGap(gapBroker(id))
		case len(t.report.in.nodes[id].serverLogs) == 0:
			t.partition.addGap(gapServerLog(id))
		}
	}
}

// checkSilentLeader examines an epoch without a message from its leader. That is
// harmless if the leader was down or stalled for the whole epoch.
func (t *timeline) checkSilentLeader(ep *epoch) {
	if t.beforeLogs(ep) {
		if ep.unclean != nil {
			t.gap(ep.at, ep.at, gapUncleanNotCovered)
		}
		return
	}
	if ep.leader == unknown {
		if !t.nobodyLed(ep.number, ep) {
			t.gap(ep.at, ep.at, gapEpochs)
		}
		return
	}
	_, next := t.replica(ep.leader).around(ep.number)
	switch {
	case !t.hasLogs(ep.leader):
		t.gap(ep.at, ep.at, gapBroker(ep.leader))
	case ep.clean && t.stoppedBefore(ep.leader, ep):
	case next != nil && next.follows() && (ep.unclean == nil || next.restarted):
	case next != nil && next.restarted && next.previous != nil && ep.clean && next.previous.epoch == ep.number-1:
	default:
		t.gap(ep.at, ep.at, gapElection(ep.leader))
	}
}

// nobodyLed reports whether each replica's log shows that it did not lead the
// numbered epoch. The assignment is that of ep.
func (t *timeline) nobodyLed(number int32, ep *epoch) bool {
	for _, id := range t.replicasAt(ep) {
		last, next := t.replica(id).around(number)
		switch {
		case last != nil && last.epoch == number:
		case next != nil && next.follows():
		case next != nil && next.restarted && last != nil && t.isOutage(number):
			// The log rotated while the broker was down.
		case next == nil && last != nil && t.hasLogs(id) && t.afterLogOf(id, ep.at):
		default:
			return false
		}
	}
	return true
}

// checkSkippedEpochs examines the epochs between two known ones. Brokers skip an
// epoch when they receive two changes at once. During an outage, each replica
// can also be elected once before the controller notices that it is down.
func (t *timeline) checkSkippedEpochs(before, after *epoch) {
	skipped := int(after.number-before.number) - 1
	if skipped > 0 && int64(after.number) > t.covered && (skipped > len(t.replicasAt(after)) || !t.nobodyLed(before.number+1, after)) {
		t.gap(before.at, after.at, gapEpochs)
	}
}

// checkLastEpoch requires that the logs of the final ISR reach the last election.
func (t *timeline) checkLastEpoch() {
	ep := t.lastEpoch()
	if ep.leader < 0 || ep.isr == nil || t.beforeLogs(ep) {
		return
	}
	for _, id := range ep.isr.ISR {
		if r := t.replica(id); t.hasLogs(id) && (r == nil || r.epoch < ep.number) && !t.stoppedBefore(id, ep) {
			t.gap(ep.at, 0, gapElection(id))
		}
	}
}

// isOutage reports whether the numbered epoch looks like a time without a leader,
// because the logs show the leaders before and after it and the latter starts alone.
func (t *timeline) isOutage(number int32) bool {
	before, after := t.byNumber[number-1], t.byNumber[number+1]
	return before != nil && before.start != nil && after != nil && after.start != nil && len(after.start.ISR) == 1
}

// stoppedBefore reports whether a broker missed ep because it was shutting down
// for good, as when a whole cluster stops.
func (t *timeline) stoppedBefore(id int32, ep *epoch) bool {
	r := t.replica(id)
	return r != nil && r.epoch < ep.number && ep.predecessor != nil && r.epoch >= ep.predecessor.number-1 && t.report.in.shutDownAround(id, ep.at)
}
