package dataloss

import (
	"cmp"
	"slices"
	"sort"

	"mc/internal/forensics/kafkalog"
)

// replay is a controller's reading of the metadata log, from its start until it
// becomes active. The controller logs every topic that it reads.
type replay struct {
	start, activation *Event
	topics            map[string]bool // by topic id
}

func (e *Event) startsController() bool {
	return e.Kind == kafkalog.Starting && e.Template != nil && e.Template.Class == "ControllerServer"
}

// findReplays keeps the replays that one file shows completely.
func (in *input) findReplays() {
	open := map[int32]*replay{}
	for _, e := range in.nodeEvents {
		switch r := open[e.Node]; {
		case e.startsController():
			open[e.Node] = &replay{start: e, topics: map[string]bool{}}
		case e.Kind == kafkalog.TopicCreated && r != nil:
			r.topics[e.TopicID] = true
		case e.Kind == kafkalog.TopicDeleted && r != nil:
			delete(r.topics, e.TopicID)
		case e.Kind == kafkalog.ControllerElected && r != nil:
			if s := e.stream; s.fromStart || s.first-s.offset <= r.start.at+minSkew {
				r.activation, in.replays = e, append(in.replays, r)
			}
			delete(open, e.Node)
		}
	}
}

// omission returns the first activation, between two times, of a controller
// whose metadata lacks the topic. It returns nil if there is none.
func (t *timeline) omission(from, to int64) *Event {
	i := slices.IndexFunc(t.events, func(e *Event) bool { return e.TopicID != "" })
	if i < 0 || t.report.ZooKeeper {
		return nil
	}
	for _, r := range t.report.in.replays {
		if from < r.activation.at && r.activation.at <= to && !r.topics[t.events[i].TopicID] {
			return r.activation
		}
	}
	return nil
}

// checkRollback handles a history that one metadata log cannot have produced. The
// chain of custody is then void, because it orders the events by their epochs.
func (t *timeline) checkRollback() {
	earlier, later := t.findConflict()
	deletion, revival := t.findRevival()
	if revival == nil {
		deletion, revival = t.findRevivalOnBrokers()
	}
	if later == nil || revival != nil && revival.at < later.at {
		earlier, later = deletion, revival
	}
	if later == nil {
		return
	}
	p := t.partition
	p.Custody = append(p.Custody, Link{Broker: later.Node, LeaderEpoch: max(later.LeaderEpoch, 0), Broken: true, Summary: doubtRollback, Evidence: cite(earlier, later)})
	p.doubt = doubtRollback
	p.addGap(Gap{doubtRollback, compareRecords})

	// A high watermark after the rollback says nothing about a leader before it,
	// and the records from before a deletion were removed on request.
	t.findings = slices.DeleteFunc(t.findings, func(f finding) bool {
		reversed := f.removal == nil && f.cause.start != nil && f.cause.start.at < later.at && later.at <= f.held.at
		return reversed || revival != nil && f.held.at < revival.at
	})
	until := later.at
	if revival != nil {
		until = min(until, deletion.at)
		for i, f := range t.findings {
			if f.class == Committed { // A broker that missed the deletion still had those records.
				t.findings[i].class = Possible
			}
		}
	}
	before := t.before(until)
	before.findLosses()
	t.findings = append(t.findings, before.findings...)
	t.keepLossesBefore(until, until)
}

// findRevival returns the controller's deletion of the topic and the first role
// after a controller has started with the topic again. Both are nil unless both exist.
func (t *timeline) findRevival() (deletion, revival *Event) {
	i := slices.IndexFunc(t.events, func(e *Event) bool { return t.report.in.deletedTopics[e.TopicID] != nil })
	if i < 0 {
		return nil, nil
	}
	deletion = t.report.in.deletedTopics[t.events[i].TopicID]
	replays := t.report.in.replays
	i = slices.IndexFunc(replays, func(r *replay) bool { return r.start.at > deletion.at && r.topics[deletion.TopicID] })
	if i < 0 {
		return nil, nil
	}
	for _, r := range t.replicas {
		for _, role := range r.roles {
			if role.at > replays[i].start.at && t.report.overlaps(role.at, 0) && (revival == nil || role.at < revival.at) {
				revival = role.Event
			}
		}
	}
	if revival == nil || deletion.at == 0 {
		return nil, nil
	}
	return deletion, revival
}

// findRevivalOnBrokers is like findRevival for logs without the controller's
// messages. The whole ISR deleted its logs on request, and the next role is that
// of a reopened log. In a reassignment, a running replica takes over at once.
func (t *timeline) findRevivalOnBrokers() (deletion, revival *Event) {
	var at int64
	for _, r := range t.replicas {
		for _, retired := range r.retired {
			if retired > at && t.reopenedAfter(retired) != nil {
				at = retired
			}
		}
	}
	if at == 0 || t.report.ZooKeeper {
		return nil, nil
	}
	revival = t.reopenedAfter(at)
	before := t.before(revival.at)
	var isr []int32
	for _, ep := range before.epochs {
		if ep.isr != nil {
			isr = ep.isr.ISR
		}
	}
	// The partition may have moved to brokers whose logs are missing.
	if len(isr) == 0 || revival.Leader >= 0 && before.replica(revival.Leader) == nil {
		return nil, nil
	}
	d := before.findDisappearance(nil)
	forgotten := cmp.Or(d.reset, d.omission, before.unsettledRefusal())
	for _, id := range isr {
		r := before.replica(id)
		if r == nil || !before.deletedWithTopic(r) || forgotten != nil && forgotten.at <= r.deletion.at {
			return nil, nil
		}
		if deletion == nil || r.deletion.at < deletion.at {
			deletion = r.deletion
		}
	}
	return deletion, revival
}

// reopenedAfter returns the first role after the given time if it is in the
// period and its broker has just opened the log. Otherwise it returns nil.
func (t *timeline) reopenedAfter(at int64) *Event {
	var first *role
	for _, r := range t.replicas {
		i := sort.Search(len(r.roles), func(i int) bool { return r.roles[i].at > at })
		if i < len(r.roles) && (first == nil || r.roles[i].at < first.at) {
			first = r.roles[i]
		}
	}
	if first == nil || !first.restarted || !t.report.overlaps(first.at, 0) {
		return nil
	}
	return first.Event
}

// findConflict returns the first two states whose epochs went back or were reused.
func (t *timeline) findConflict() (earlier, later *Event) {
	conflict := func(a, b *Event) {
		if a.at > b.at {
			a, b = b, a
		}
		if (later == nil || b.at < later.at) && a.at != 0 && t.report.overlaps(b.at, 0) {
			earlier, later = a, b
		}
	}
	leaders, isrs := map[int32]*Event{}, map[int32]*Event{} // by leader epoch and by partition epoch
	var last, beforeRestart *Event                          // states of the current broker
	for _, e := range t.events {
		if e.isRestart() {
			beforeRestart = last
		}
		if e.Node < 0 || !e.isRole() && e.Kind != kafkalog.ISRUpdated && e.Kind != kafkalog.StayFollower && e.Kind != kafkalog.StayLeader {
			continue
		}
		if b := beforeRestart; b != nil && b.Node == e.Node &&
			(0 <= e.LeaderEpoch && e.LeaderEpoch < b.LeaderEpoch || 0 <= e.PartitionEpoch && e.PartitionEpoch < b.PartitionEpoch) {
			conflict(b, e)
		}
		last, beforeRestart = e, nil
		if e.isRole() && e.Leader != unknown {
			if other := leaders[e.LeaderEpoch]; other != nil && other.Leader != e.Leader {
				conflict(other, e)
			}
			leaders[e.LeaderEpoch] = e
		}
		if len(e.ISR) > 0 && e.PartitionEpoch >= 0 {
			if other := isrs[e.PartitionEpoch]; other != nil && !sameBrokers(other.ISR, e.ISR) {
				conflict(other, e)
			}
			isrs[e.PartitionEpoch] = e
		}
	}
	return earlier, later
}

func sameBrokers(a, b []int32) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(id int32) bool { return !slices.Contains(b, id) })
}
