package dataloss

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"mc/internal/forensics/kafkalog"
)

// Event is a log message or metadata record with its place in the input. Node
// is Unknown for a metadata record and for a line that could not be attributed.
type Event struct {
	kafkalog.Event
	Time time.Time // on the reference clock
	File string
	Line int // 0 in a binary file
	// InEpoch is the highest leader epoch that the node has logged so far.
	InEpoch int32
	// Metadata marks a metadata record. See kafkalog.Record for the other two.
	Metadata, Snapshot, Elected bool

	at     int64 // Unix milliseconds, or 0
	stream *stream
}

func (e *Event) isRole() bool {
	return e.Kind == kafkalog.BecomeLeader || e.Kind == kafkalog.BecomeFollower
}

// isRestart reports whether the broker is opening its replica.
func (e *Event) isRestart() bool {
	switch e.Kind {
	case kafkalog.ReplicaCreated, kafkalog.LogLoaded, kafkalog.LogCreated, kafkalog.LogCorrupt:
		return !e.Future
	}
	return false
}

// isStray reports whether the broker is renaming its log to a -stray folder.
func (e *Event) isStray() bool { return e.Kind == kafkalog.LogDeleted && e.Value != "" }

// isElection reports whether a controller is starting a leader epoch.
func (e *Event) isElection() bool {
	return e.Kind == kafkalog.PartitionCreated && !e.Snapshot ||
		e.Kind == kafkalog.PartitionChanged && (e.Elected || !e.Metadata && e.LeaderEpoch >= 0)
}

// mayBeReplayed reports whether e is a message that a KRaft controller logs
// again, with a new timestamp, when it restarts.
func (e *Event) mayBeReplayed() bool {
	return !e.Metadata && e.Role == kafkalog.ControllerRole && e.TopicID != ""
}

// notBefore reports whether e may have been logged after other. A nil event
// precedes all others.
func (e *Event) notBefore(other *Event) bool {
	switch {
	case e == nil || other == nil:
		return e != nil
	case e.at == other.at && e.stream.source == other.stream.source:
		return e.Line >= other.Line
	}
	return e.at >= other.at
}

func byTime(a, b *Event) int { return cmp.Compare(a.at, b.at) }

func (e *Event) isUnclean() bool { return e.Unclean || e.Kind == kafkalog.UncleanElection }

// History returns the events of p up to the end of the period, without
// duplicates. It keeps each node's order, and merges the nodes by leader epoch
// and then by time. If the topic was re-created, it returns the first
// incarnation that lost records, or else the latest.
func (r *Report) History(p *Partition) []Event {
	all := incarnations(orderByNode(r.in.store.decode(p.events, nil)))
	if len(all) == 0 {
		return nil
	}
	events := all[p.incarnation]
	epochs := map[int32]int32{}
	for _, e := range events {
		e.InEpoch = e.LeaderEpoch
		if epoch, ok := epochs[e.Node]; ok {
			e.InEpoch = max(e.InEpoch, epoch)
		}
		epochs[e.Node] = e.InEpoch
	}
	slices.SortStableFunc(events, func(a, b *Event) int {
		return cmp.Or(cmp.Compare(a.InEpoch, b.InEpoch), cmp.Compare(a.at, b.at))
	})
	return r.untilEnd(events)
}

// NodeEvents returns the events that concern no single partition, by time, up
// to the end of the period.
func (r *Report) NodeEvents() []Event { return r.untilEnd(r.in.nodeEvents) }

func (r *Report) untilEnd(events []*Event) []Event {
	result := make([]Event, 0, len(events))
	for _, e := range events {
		if r.overlaps(e.at, 0) {
			result = append(result, *e)
		}
	}
	return result
}

// orderByNode sorts a partition's events by node and time, without duplicates.
func orderByNode(events []Event) []*Event {
	events = reconcileUntimed(events)
	attributeTruncations(events)
	sorted := make([]*Event, len(events))
	for i := range events {
		sorted[i] = &events[i]
	}
	slices.SortStableFunc(sorted, func(a, b *Event) int {
		if a.Node != b.Node {
			return cmp.Compare(a.Node, b.Node)
		}
		return cmp.Compare(a.at, b.at)
	})
	for i := 0; i < len(sorted); {
		j, mixed := i+1, false
		for ; j < len(sorted) && sorted[j].at == sorted[i].at && sorted[j].Node == sorted[i].Node; j++ {
			mixed = mixed || sorted[j].stream.source != sorted[i].stream.source
		}
		if mixed {
			slices.SortStableFunc(sorted[i:j], func(a, b *Event) int { return a.phase() - b.phase() })
		}
		i = j
	}
	return dropDuplicates(sorted)
}

// phase orders lines of different files that have the same timestamp. A broker
// opens a log, takes a role and then truncates.
func (e *Event) phase() int {
	switch {
	case e.isRestart() || e.Kind == kafkalog.HighWatermarkLoaded:
		return 0
	case e.isRole():
		return 1
	}
	return 2
}

// attributeTruncations handles files in which several brokers' lines are mixed
// without a prefix. The log's truncation message names no broker, but the
// fetcher's message before it does.
func attributeTruncations(events []Event) {
	type key struct {
		source *source
		offset int64
	}
	planned := map[key][]*Event{}
	for i := range events {
		e := &events[i]
		if e.stream.source.anonymous == nil || e.stream.source.anonymous.node != unknown {
			continue
		}
		k := key{e.stream.source, e.Offset}
		switch queue := planned[k]; {
		case e.Kind == kafkalog.TruncationPlanned:
			planned[k] = append(queue, e)
		case (e.Kind == kafkalog.Truncated || e.Kind == kafkalog.TruncationNoop) && len(queue) > 0:
			plan := queue[len(queue)-1]
			e.Node, e.at, e.Time, planned[k] = plan.Node, plan.at, plan.Time, queue[:len(queue)-1]
		}
	}
}

// dropDuplicates removes the copies of a message from events sorted by time.
// Copies in different files may differ in the precision of their timestamps.
func dropDuplicates(events []*Event) []*Event {
	const lookBack = 32
	kept := events[:0]
next:
	for _, e := range events {
		for i := len(kept) - 1; i >= max(0, len(kept)-lookBack) && e.at-kept[i].at < second; i-- {
			k := kept[i]
			if k.Kind == e.Kind && k.Node == e.Node && k.Offset == e.Offset && k.PartitionEpoch == e.PartitionEpoch && k.Topic == e.Topic &&
				!e.Metadata && (k.at == e.at || k.stream != e.stream) && reflect.DeepEqual(&k.Event, &e.Event) {
				continue next
			}
		}
		kept = append(kept, e)
	}
	return kept
}
