package dataloss

import (
	"math"
	"slices"
	"sort"

	"mc/internal/forensics/kafkalog"
)

const (
	// A fetcher repeats its connection error at least this often, in milliseconds.
	retryInterval = 30 * second
	// Nodes that stop within this time, in milliseconds, stop together.
	shutdownWindow = 60 * second
)

// endOfPeriod returns the time at which the state of the cluster is judged.
func (r *Report) endOfPeriod() int64 {
	if r.Until.IsZero() {
		return math.MaxInt64
	}
	return r.Until.UnixMilli()
}

// noteUnreachable keeps the last time at which a fetcher could not reach its leader.
func (s *stream) noteUnreachable(leader int32, at int64) {
	const maxLeaders = 1000
	if s.unreachable == nil {
		s.unreachable = map[int32]int64{}
	}
	if leader >= 0 && len(s.unreachable) < maxLeaders {
		s.unreachable[leader] = max(s.unreachable[leader], at)
	}
}

// findSilentNodes marks the nodes that logged nothing after the controller
// fenced them or a follower failed to reach them.
func (r *Report) findSilentNodes() {
	in, end := r.in, r.endOfPeriod()
	suspected := map[int32]int64{}
	for _, s := range in.store.streams {
		for id, at := range s.unreachable {
			if at -= s.offset; at <= end && at+retryInterval >= min(end, r.Last.UnixMilli()) {
				suspected[id] = max(suspected[id], at)
			}
		}
	}
	// A starting controller repeats old records, which cannot undo a later fencing.
	replaying, fenced := map[int32]bool{}, map[int32]int64{}
	for _, e := range in.nodeEvents {
		switch replayed := replaying[e.Node] && !e.Metadata && e.BrokerEpoch >= 0; {
		case e.at > end:
		case e.startsController(), e.Kind == kafkalog.ControllerElected:
			replaying[e.Node] = e.startsController()
		case e.Kind == kafkalog.BrokerFenced:
			suspected[e.Broker] = max(suspected[e.Broker], e.at)
			if !replayed {
				fenced[e.Broker] = e.at
			}
		case e.Kind == kafkalog.BrokerUnfenced && suspected[e.Broker] <= e.at+minSkew:
			if !replayed {
				delete(fenced, e.Broker)
			}
			suspected[e.Broker] = fenced[e.Broker]
		case e.Kind == kafkalog.Started && suspected[e.Node] <= e.at+minSkew:
			delete(suspected, e.Node)
			delete(fenced, e.Node)
		}
	}
	first, last := int64(math.MaxInt64), int64(0)
	r.clusterStopped = len(in.nodes) > 0
	for id, n := range in.nodes {
		n.suspected = suspected[id]
		if e := latestAt(n.fencings, end); e != nil && e.isKRaftFencing() && !e.stream.alignedWith(n) {
			n.unalignedFencing = e
		}
		n.silent = n.lastNamed > 0 && suspected[id] >= n.lastNamed
		e := latestAt(n.lifecycle, end)
		// Lines after the period do not show that the node was running at its end.
		n.silent = n.silent || n.lastNamed > end && n.suspected > 0 && (e == nil || e.at < n.suspected)
		if e != nil && e.Kind != kafkalog.Starting {
			first, last = min(first, e.at), max(last, e.at)
		} else {
			r.clusterStopped = false
		}
	}
	r.clusterStopped = r.clusterStopped && last-first <= shutdownWindow
}

// isKRaftFencing reports whether a KRaft controller fences a broker in e. Unlike a
// ZooKeeper controller, it also logs the return of each broker.
func (e *Event) isKRaftFencing() bool {
	return e.Kind == kafkalog.BrokerFenced && (e.Template == nil || e.Template.Class != "KafkaController")
}

// silentAt reports whether other nodes had missed a silent node by the given time.
func (n *node) silentAt(at int64) bool { return n.silent && n.suspected <= at }

// stoppedBy reports whether the node had begun to shut down by the given time, and had not started again.
func (n *node) stoppedBy(at int64) bool {
	e := latestAt(n.lifecycle, at)
	return e != nil && e.Kind != kafkalog.Starting
}

// fencedBy reports whether the node has an unalignedFencing that is not after the given time.
func (n *node) fencedBy(at int64) bool {
	return n.unalignedFencing != nil && n.unalignedFencing.at <= at
}

// mayHaveCrashed reports whether a broker that had not shut down by the end of
// the period was missed by then. A crash takes up to a session timeout to show,
// so a fencing or a start within that time also counts.
func (t *timeline) mayHaveCrashed(id int32) bool {
	r := t.report
	n, end := r.in.nodes[id], r.endOfPeriod()
	if n == nil || n.stoppedBy(end) {
		return false
	}
	controllerEnd := end
	if t.deleting && t.loggedDeletion != never {
		controllerEnd = t.loggedDeletion
	}
	if missed := n.silentAt(end) || n.fencedBy(controllerEnd); missed || r.Until.IsZero() {
		return missed
	}
	limit := end + r.sessionTimeout()
	later := during(n.lifecycle, end, math.MaxInt64)
	restarts := len(later) > 0 && later[0].Kind == kafkalog.Starting
	if len(later) > 0 && later[0].at <= limit {
		return restarts
	}
	fenced := func(e *Event) bool { return e != nil && e.Kind == kafkalog.BrokerFenced }
	fencedAfter := func(at int64) bool { return slices.ContainsFunc(during(n.fencings, at, at+r.sessionTimeout()), fenced) }
	// A controller that replays a deletion logs it late, so an earlier end counts too.
	return fencedAfter(controllerEnd) || fencedAfter(min(end, controllerEnd)) || restarts && fenced(latestAt(n.fencings, end))
}

// downSince returns the time since which a broker's replica has been closed, or
// math.MaxInt64 if the logs suggest that it is open. The replica may be nil.
func (t *timeline) downSince(id int32, r *replica) int64 {
	n := t.report.in.nodes[id]
	if n == nil {
		return math.MaxInt64
	}
	if e := t.dirFailure(n, r); e != nil {
		return e.at
	}
	var opened, active *Event
	if r != nil && r.lastOpening() != nil {
		opened, active = r.lastOpening().last, r.lastOpening().last
	}
	if r != nil && r.lastRole() != nil && r.lastRole().notBefore(active) {
		active = r.lastRole().Event
	}
	switch e := latestAt(n.lifecycle, t.report.endOfPeriod()); {
	case e != nil && e.Kind != kafkalog.Starting && e.notBefore(opened):
		return e.at
	case e != nil && e.Kind == kafkalog.Starting && !active.notBefore(e):
		return e.at // The broker has not loaded the log yet.
	case n.silentAt(t.report.endOfPeriod()):
		return min(n.lastNamed, n.suspected)
	}
	return math.MaxInt64
}

// closedWith reports whether e gives the final log end offset of a broker that
// is still stopped or starting at the given time. Closing a log writes a producer
// snapshot, and loading it again would replace e as the latest evidence.
func (in *input) closedWith(e *Event, at int64) bool {
	n := in.nodes[e.Node]
	if n == nil || e.Kind != kafkalog.LogEndSeen {
		return false
	}
	stopped := false
	for _, x := range slices.Backward(n.lifecycle) {
		switch {
		case x.at > at, x.Kind == kafkalog.Starting && !stopped && !e.notBefore(x):
		case x.Kind == kafkalog.Starting:
			return false
		case x.Kind == kafkalog.Stopped:
			stopped = true
		case e.notBefore(x):
			return stopped
		}
	}
	return false
}

// startOfKind returns a broker's last message of the given kind about a log
// directory between two times, or nil. A message without a directory applies to all.
func (in *input) startOfKind(id int32, kind kafkalog.Kind, dir string, from, to int64) *Event {
	n := in.nodes[id]
	if n == nil {
		return nil
	}
	last := sort.Search(len(n.starts), func(i int) bool { return n.starts[i].at > to })
	for _, e := range slices.Backward(n.starts[max(0, last-maxScan):last]) {
		if e.at < from {
			break
		}
		// One empty directory says nothing about a log whose directory is unknown.
		if e.Kind == kind && (e.Dir == "" || e.Dir == dir || dir == "" && kind != kafkalog.EmptyStart) {
			return e
		}
	}
	return nil
}
