package dataloss

import (
	"math"
	"slices"
	"sort"

	"mc/internal/forensics/kafkalog"
)

// lapse is a time after which a replica's log may lack records that it had. Only
// a logged clean shutdown carries a log across a restart.
type lapse struct {
	*Event // the evidence, or nil if the logs do not show how the broker restarted
	broker int32
	what   string // the predicate of a sentence about the broker
	role   int    // the index of the broker's next role
}

// lapseSince returns the broker's latest lapse up to r, unless it precedes the
// role with the given index.
func (r *role) lapseSince(index int) *lapse {
	if r.lapse != nil && r.lapse.role >= index {
		return r.lapse
	}
	return nil
}

// findLapses sets the latest lapse of every role.
func (t *timeline) findLapses() {
	for _, r := range t.replicas {
		var latest *lapse
		openings := r.openings
		for _, role := range r.roles {
			n := 0
			for n < len(openings) && openings[n].roles <= role.index {
				n++
			}
			if l := t.lapseBefore(role, openings[:n]); l != nil {
				l.broker, l.role, latest = r.id, role.index, l
			}
			role.lapse, openings = latest, openings[n:]
		}
	}
}

// lapseBefore examines the time between a role and the broker's previous role.
func (t *timeline) lapseBefore(r *role, openings []*opening) *lapse {
	in := t.report.in
	n := in.nodes[r.Node]
	if !r.restarted && (n == nil || r.previous == nil || len(during(n.starts, r.previous.at, r.at)) == 0) {
		// A replica that stays in the ISR during an outage may have restarted unseen.
		if (r.Leader < 0 || len(r.ISR) == 1) && !in.hasServerLogAt(r.Event) {
			return &lapse{what: "has no server.log for the time of an election"}
		}
		return nil
	}
	if t.createdWithPartition(r, openings) {
		return nil
	}
	var since int64
	if r.previous != nil {
		since = r.previous.at
	}
	l, clean := in.diskLapse(r.Node, r.dir, since, r.at, openings)
	switch {
	case l != nil:
		return l
	case r.damaged():
		return &lapse{Event: r.Event, what: "started with an empty log"}
	case !clean:
		return &lapse{what: "restarted without a logged clean shutdown"}
	}
	return nil
}

// createdWithPartition reports whether r is the first role of an original replica.
func (t *timeline) createdWithPartition(r *role, openings []*opening) bool {
	if r.previous != nil || r.Offset > 0 || len(openings) > 1 {
		return false
	}
	if r.epoch == 0 && r.PartitionEpoch <= 0 {
		return true
	}
	// A slow broker skips the partition's first states.
	first, n := t.epochs, t.report.in.nodes[r.Node]
	return len(first) > 0 && first[0].number == 0 && first[0].dated && n != nil &&
		n.First.UnixMilli() <= first[0].at && len(during(n.disks, first[0].at, r.at)) == 0
}

// during returns the sorted events that are after from and not after to.
func during(events []*Event, from, to int64) []*Event {
	after := func(at int64) int { return sort.Search(len(events), func(i int) bool { return events[i].at > at }) }
	return events[after(min(from, to)):after(to)]
}

// diskLapse returns the evidence, if any, that a log in dir may have lost records
// between two times. It also reports whether the broker found a clean shutdown.
// An empty dir stands for any directory.
func (in *input) diskLapse(id int32, dir string, from, to int64, openings []*opening) (l *lapse, clean bool) {
	if n := in.nodes[id]; n != nil {
		for _, e := range during(n.disks, from, to) {
			switch {
			case e.Dir != "" && dir != "" && e.Dir != dir:
			case e.Kind == kafkalog.CleanStart:
				clean = true
			case e.Kind == kafkalog.LogDirFailed:
				return &lapse{Event: e, what: "had a failure of log directory " + e.Dir}, false
			case e.Kind == kafkalog.UncleanStart:
				l = &lapse{Event: e, what: "restarted after an unclean shutdown"}
			case e.Dir == dir || e.Dir == "":
				l = &lapse{Event: e, what: "started with an empty log directory"}
			}
		}
	}
	if i := slices.IndexFunc(openings, (*opening).short); i >= 0 && l == nil {
		l = &lapse{Event: openings[i].Event, what: "restarted with fewer records than it had"}
	}
	return l, clean
}

// currentLapse returns the lapse that has ended a holder's custody by the end of
// the period, or nil.
func (t *timeline) currentLapse(id int32) *lapse {
	r := t.replica(id)
	if r == nil {
		r = &replica{id: id}
	}
	if last := r.lastRole(); last != nil {
		if l := last.lapseSince(t.custody.holders[id]); l != nil {
			return l
		}
	}
	n := len(r.openings)
	for n > 0 && r.openings[n-1].roles == len(r.roles) {
		n--
	}
	l, clean := t.report.in.diskLapse(id, r.dir, t.lastActive(r), t.report.endOfPeriod(), r.openings[n:])
	switch {
	case l != nil:
	case r.deleted && r.deletion.isStray():
		l = &lapse{what: "renamed its log to a -stray folder"}
	case r.deleted:
		l = &lapse{what: "deleted its replica"}
	case r.restarted && !clean && len(r.roles) > 0:
		l = &lapse{what: "restarted without a logged clean shutdown"}
	default:
		return nil
	}
	l.broker = id
	return l
}

// lastActive returns the time after which the events of a broker's disks concern
// its replica, which may be nil.
func (t *timeline) lastActive(r *replica) int64 {
	if r != nil && len(r.roles) > 0 {
		return r.lastRole().at
	}
	if first := t.epochs[0]; first.number == 0 && first.dated {
		return first.at
	}
	return 0
}

// dirFailure returns the failure of the directory of r that has lasted until the
// end of the period, or nil. The replica may be nil.
func (t *timeline) dirFailure(n *node, r *replica) *Event {
	for _, e := range slices.Backward(during(n.disks, t.lastActive(r), t.report.endOfPeriod())) {
		if r == nil || r.dir == "" || e.Dir == r.dir {
			if e.Kind == kafkalog.LogDirFailed {
				return e
			}
			break
		}
	}
	return nil
}

// failedAt returns the time at which the logs show that a broker has crashed or
// lost its log, or 0 if it is running or shut down.
func (t *timeline) failedAt(id int32) int64 {
	n := t.report.in.nodes[id]
	if n == nil {
		return 0
	}
	if l := t.currentLapse(id); l != nil && l.Event != nil {
		return l.at
	}
	if r, ep := t.replica(id), t.lastEpoch(); t.downSince(id, r) == math.MaxInt64 {
		// In ZooKeeper mode, a deletion begins by taking the partition offline.
		if ep.leader < 0 && r != nil && r.epoch < ep.number && (!t.deleting || ep.at < t.report.endOfPeriod()-minSkew) {
			return ep.at // A running replica would have entered the epoch.
		}
		return 0
	}
	// One start logs several messages.
	restart := int64(0)
	for _, e := range slices.Backward(during(n.lifecycle, 0, t.report.endOfPeriod())) {
		if e.Kind != kafkalog.Starting && (restart == 0 || e.at >= t.lastActive(t.replica(id))) {
			return 0
		}
		if restart == 0 {
			restart = e.at
		}
	}
	if n.silentAt(t.report.endOfPeriod()) {
		return n.suspected
	}
	return restart
}

// outlived reports whether a broker was running after the given time, or had
// shut down by the end of the period.
func (r *Report) outlived(id int32, at int64) bool {
	n, end := r.in.nodes[id], r.endOfPeriod()
	if n == nil {
		return false
	}
	if e := latestAt(n.lifecycle, end); e != nil && e.Kind != kafkalog.Starting {
		return true
	}
	// A later start without a shutdown follows a crash at an unknown time.
	later := during(n.lifecycle, end, math.MaxInt64)
	return !n.silentAt(end) && n.lastNamed >= at && (len(later) == 0 || later[0].Kind != kafkalog.Starting)
}
