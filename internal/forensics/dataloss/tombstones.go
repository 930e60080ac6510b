package dataloss

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"

	"mc/internal/forensics/kafkalog"
)

const missedTombstones = "It may have missed tombstones or transaction markers that compaction removed, and so serve deleted or aborted records."

// checkTombstones finds the replicas that rejoined a compacted partition after a lag of
// more than delete.retention.ms. The other replicas may have removed a tombstone or a
// transaction marker in that time, and replication never repairs the difference.
//
// The lag counts from the last time at which the logs show the replica to be current: it
// was in the ISR, its log was empty, or the leader had committed nothing beyond its log.
func (t *timeline) checkTombstones() {
	if !t.wasCompacted() || t.tombstoneRetention(0, math.MaxInt64) == math.MaxInt64 {
		return
	}
	p := t.partition
	events, bounds := t.chronology()
	if t.hasUnexplainedReturn(events) {
		p.Unsettled = true
		p.addGap(Gap{"A replica rejoined the ISR after an absence whose start the logs do not show. " + missedTombstones, "Add the earlier logs of the leader."})
	}
	for _, r := range t.replicas {
		a := t.lateReturn(r.id, events, bounds)
		if a == nil {
			continue
		}
		length := fmt.Sprintf("an absence that began at %s and exceeds", timeOf(a.since).Format("2006-01-02 15:04"))
		if a.since == 0 {
			length = "an absence whose start the logs do not show, and which may exceed"
		}
		summary := fmt.Sprintf("Broker %d rejoined the ISR after %s delete.retention.ms=%d. "+missedTombstones, r.id, length, t.tombstoneRetention(a.since, a.rejoined.at))
		p.stale, p.Unsettled = append(p.stale, r.id), true
		p.addGap(Gap{summary, "Compare the replicas' keys, and rebuild each replica that has such records."})
		p.Custody = append(p.Custody, Link{Broker: r.id, LeaderEpoch: a.epoch, Broken: true, Summary: summary, Evidence: []Evidence{
			{a.left.File, a.left.Line, a.left.Time, fmt.Sprintf("Broker %d is not in sync.", r.id)},
			{a.rejoined.File, a.rejoined.Line, a.rejoined.Time, fmt.Sprintf("Broker %d is in the ISR.", r.id)},
		}})
	}
}

// commitBound says that the committed records ended between the offsets low and high at a time.
type commitBound struct{ at, low, high int64 }

// chronology returns the events in order of time, without those that reflect obsolete
// metadata, and the ascending bounds that the leaders logged.
func (t *timeline) chronology() (events []*Event, bounds []commitBound) {
	var epoch, version, leader int32 = 0, 0, unknown
	bounds = []commitBound{{}}
	for _, e := range slices.SortedStableFunc(slices.Values(t.events), byTime) {
		if e.at == 0 || e.Future || e.mayBeReplayed() || !t.report.overlaps(e.at, 0) ||
			0 <= e.LeaderEpoch && e.LeaderEpoch < epoch || 0 <= e.PartitionEpoch && e.PartitionEpoch < version ||
			e.Kind == kafkalog.ISRShrink && leader != unknown && e.Node != leader {
			continue
		}
		events, epoch, version = append(events, e), max(epoch, e.LeaderEpoch), max(version, e.PartitionEpoch)
		if e.Kind == kafkalog.BecomeLeader || e.Kind == kafkalog.StayLeader {
			b := bounds[len(bounds)-1]
			leader, bounds = e.Node, append(bounds, commitBound{e.at, max(b.low, e.HighWatermark), max(b.high, e.HighWatermark, e.Offset)})
		}
	}
	return events, bounds
}

// hasUnexplainedReturn reports whether a leader adds an unidentified replica to the ISR, which the
// logs have not shown for longer than the tombstone retention.
func (t *timeline) hasUnexplainedReturn(events []*Event) bool {
	var previous, current *Event // the latest messages with the ISR of the last two partition epochs
	restarts := map[int32]int64{}
	for _, e := range events {
		if e.isRestart() {
			restarts[e.Node] = e.at
		}
		if e.ISR == nil {
			continue
		}
		if current != nil && current.PartitionEpoch != e.PartitionEpoch {
			previous = current
		}
		if current = e; e.Kind != kafkalog.ISRUpdated || e.follows(previous) {
			continue
		}
		since := cmp.Or(previous, &Event{}).at
		restarted := func(id int32) bool { return id != e.Node && restarts[id] > since }
		if !slices.ContainsFunc(e.ISR, restarted) && e.at-since > t.tombstoneRetention(since, e.at) {
			return true
		}
	}
	return false
}

// follows reports whether the partition epochs show no change between an earlier message, which may be nil, and e.
func (e *Event) follows(earlier *Event) bool {
	return earlier != nil && (earlier.PartitionEpoch < 0 || e.PartitionEpoch <= earlier.PartitionEpoch+1)
}

// absence is a time that a replica spent outside the ISR.
type absence struct {
	left, rejoined *Event // left is nil until a message shows that the replica is not in sync
	since          int64  // the last time at which the replica was in the ISR with this log, or 0
	emptied        int64  // the time at which the running broker began with an empty log, or 0
	end            int64  // a lower bound on its log end offset, or unknown if the next start gives it
	restarted      bool
	outdated       bool  // it restarted without records that were committed while it was in the ISR
	resumed        int64 // the last time at which it began to follow a leader, if it has restarted
	epoch          int32 // the leader epoch of the return
}

// toleratedLag is the default replica.lag.time.max.ms. A follower that rejoins this soon after it
// resumes fetching counts as current from then on, because an ISR member may lag for as long.
const toleratedLag = 30 * second

// isLate reports whether an absence that ends at the given time exceeds the tombstone retention.
func (t *timeline) isLate(a *absence, at int64, bounds []commitBound) bool {
	retention := t.tombstoneRetention(a.since, at)
	if at-a.resumed <= toleratedLag {
		at = a.resumed
	}
	i := sort.Search(len(bounds), func(i int) bool { return bounds[i].high > max(a.end, 0) })
	return at-max(a.since, bounds[i-1].at) > retention
}

// lateReturn returns a broker's first absence with too long a lag, or nil. It omits the
// absence if the broker discarded that log before it led.
func (t *timeline) lateReturn(id int32, events []*Event, bounds []commitBound) (late *absence) {
	a, led, deleted := &absence{end: unknown}, false, false
	var last *Event // the latest message with the ISR
	var epoch int32
	for _, e := range events {
		epoch = max(epoch, e.LeaderEpoch)
		switch {
		case e.Node != id:
		// A reset in the ISR belongs to a copy that is moving between log directories.
		case e.Kind == kafkalog.LogCreated, e.Kind == kafkalog.LogReset && a.left != nil, e.Kind == kafkalog.LogLoaded && e.Offset == 0:
			a = &absence{left: a.left, since: a.since, emptied: e.at}
		case e.Kind == kafkalog.LogDeleted:
			deleted = true
		case e.Kind == kafkalog.LogLoaded: // The disk need not be the one that the broker last used.
			a.left, a.restarted, a.emptied = cmp.Or(a.left, e), true, 0
			if i := sort.Search(len(bounds), func(i int) bool { return bounds[i].low > e.Offset }); e.Offset > 0 && i < len(bounds) && bounds[i].at <= a.since {
				a.since, a.outdated = bounds[i].at, true
			}
			fallthrough
		case e.Kind == kafkalog.Truncated && a.left != nil:
			if a.end == unknown || e.Offset < a.end {
				a.end = e.Offset
			}
		case e.Kind == kafkalog.BecomeFollower && a.restarted:
			a.resumed = e.at
		}
		if e.ISR == nil {
			continue
		}
		if stops, fenced := t.report.in.leavesAt(id, e.at); a.left == nil && stops {
			a = &absence{since: e.at, end: unknown, emptied: a.emptied}
		} else if a.left == nil && fenced || !a.outdated && e.follows(last) && slices.Contains(last.committedISR(), id) {
			a = &absence{since: e.at, emptied: a.emptied}
		}
		if last = e; !slices.Contains(e.committedISR(), id) {
			a.left = cmp.Or(a.left, e)
			continue
		}
		if a.since, deleted = max(a.since, a.emptied), false; a.emptied != 0 && !led {
			late = nil
		}
		if late == nil && a.left != nil && t.isLate(a, e.at, bounds) {
			late, a.rejoined, a.epoch = a, e, epoch
		}
		a, led = &absence{since: e.at, end: unknown}, led || late != nil && e.Leader == id
	}
	if deleted && a.left != nil && !led {
		return nil
	}
	return late
}

// committedISR returns the ISR that is in effect after e. A leader only proposes to shrink it.
func (e *Event) committedISR() []int32 {
	if e.Kind == kafkalog.ISRShrink {
		return e.PreviousISR
	}
	return e.ISR
}

// leavesAt reports whether a broker began to shut down, and whether it was fenced, shortly before a time.
// A fenced broker may still be running, so its next start does not show where its log ended.
func (in *input) leavesAt(id int32, at int64) (stops, fenced bool) {
	leaves := func(events []*Event, kind kafkalog.Kind) bool {
		return slices.ContainsFunc(during(events, at-shutdownWindow, at+minSkew), func(e *Event) bool { return e.Kind == kind })
	}
	n := in.nodes[id]
	return n != nil && leaves(n.lifecycle, kafkalog.Stopping), n != nil && leaves(n.fencings, kafkalog.BrokerFenced)
}

// wasCompacted reports whether the input shows that the topic was compacted at any time.
func (t *timeline) wasCompacted() bool {
	r, p := t.report, t.partition
	compacts := func(policy string) bool { return strings.Contains(strings.ToLower(policy), "compact") }
	return p.Topic == "__consumer_offsets" || p.Topic == "__transaction_state" || r.in.cleaned[p.Topic] || r.in.disks.Cleaned(p.Topic, p.Index) ||
		slices.ContainsFunc(r.valuesDuring(p.Topic, policySetting, 0, math.MaxInt64), compacts)
}

// tombstoneRetention returns the lowest delete.retention.ms in an interval.
func (t *timeline) tombstoneRetention(from, to int64) int64 {
	lowest := int64(math.MaxInt64)
	for _, value := range t.report.valuesDuring(t.partition.Topic, tombstoneSetting, from, to) {
		n, err := strconv.ParseInt(value, 10, 64)
		if err != nil {
			n = day.Milliseconds() // Kafka's default
		}
		lowest = min(lowest, n)
	}
	return lowest
}
