package dataloss

import (
	"cmp"
	"maps"
	"slices"

	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
)

// Durations in milliseconds.
const (
	second = 1000
	hour   = 3600 * second
	// Every time zone is a multiple of zoneStep away from UTC.
	zoneStep = hour / 4
	// A smaller skew cannot be told from the delay of a metadata update.
	minSkew = 5 * second
	// A controller has replayed the metadata log this long after its start.
	maxReplay = 120 * second
)

// clock identifies the timestamps that need the same correction.
type clock struct {
	metadata bool
	node     int32
	kind     logbundle.Clock
}

func clockOf(s *stream) clock { return clock{s.metadata, s.node, s.clock} }

// sightings holds the time of one election on each clock that recorded it.
type sightings map[clock]int64

// alignClocks estimates the offset of each clock from the elections that it
// shares with clocks already aligned. The reference is the metadata log if
// there is one, and otherwise the most informative clock.
func (in *input) alignClocks() {
	elections := in.sampleElections()
	pending := slices.SortedFunc(maps.Keys(elections), func(a, b clock) int {
		return cmp.Or(cmp.Compare(b.kind, a.kind), cmp.Compare(a.node, b.node))
	})
	offsets, groups, group := map[clock]int64{}, map[clock]int{}, 0
	byKind := map[logbundle.Clock]int64{}
	for len(pending) > 0 {
		next, offset := -1, byKind[pending[0].kind]
		for i, c := range pending {
			if estimate, ok := estimateOffset(c, elections[c], offsets); ok {
				next, offset = i, estimate
				break
			}
		}
		if next < 0 {
			next, group = 0, group+1
		}
		c := pending[next]
		offsets[c], groups[c] = offset, group
		if _, ok := byKind[c.kind]; !ok {
			byKind[c.kind] = nearestZone(offset)
		}
		pending = slices.Delete(pending, next, next+1)
	}
	for _, s := range in.store.streams {
		offset, ok := offsets[clockOf(s)]
		if !ok {
			offset = byKind[s.clock]
		}
		s.offset, s.clockGroup = offset, groups[clockOf(s)]
	}
}

// alignedWith reports whether the times of s can be compared with those of a node's log.
func (s *stream) alignedWith(n *node) bool {
	return s.node == n.ID || slices.Contains(n.clockGroups, s.clockGroup)
}

// isUnalignedDeletion reports whether e dates the deletion of a topic by a clock that is not aligned with every broker's.
func (in *input) isUnalignedDeletion(e *Event) bool {
	if e.Kind != kafkalog.TopicDeleted {
		return false
	}
	for _, n := range in.nodes {
		if n.Broker && !e.stream.alignedWith(n) {
			return true
		}
	}
	return false
}

func nearestZone(offset int64) int64 {
	if offset < 0 {
		return -nearestZone(-offset)
	}
	return (offset + zoneStep/2) / zoneStep * zoneStep
}

func estimateOffset(c clock, elections []sightings, offsets map[clock]int64) (int64, bool) {
	var differences []int64
	for _, seen := range elections {
		earliest, found := int64(0), false
		for other, at := range seen {
			if offset, ok := offsets[other]; ok && (!found || at-offset < earliest) {
				earliest, found = at-offset, true
			}
		}
		if found {
			differences = append(differences, seen[c]-earliest)
		}
	}
	if len(differences) == 0 {
		return 0, false
	}
	// A stalled broker logs an election late. Only a difference that most
	// elections share is skew.
	slices.Sort(differences)
	n := len(differences) - 1
	zone := nearestZone(differences[n/2])
	switch low, high := differences[n/4], differences[n-n/4]; {
	case low-zone >= minSkew:
		return low, true
	case zone-high >= minSkew:
		return high, true
	}
	return zone, true
}

// sampleElections returns elections from an evenly spaced sample of partitions.
func (in *input) sampleElections() map[clock][]sightings {
	const samplePartitions, perPartition, maxClocks = 400, 100, 1000
	keys := slices.SortedFunc(maps.Keys(in.store.partitions), func(a, b partitionKey) int {
		return cmp.Or(cmp.Compare(a.topic, b.topic), cmp.Compare(a.index, b.index))
	})
	result := map[clock][]sightings{}
	starts, boots := map[int32][]*Event{}, map[clock][]*Event{}
	for _, e := range slices.SortedFunc(slices.Values(in.nodeEvents), byTime) {
		if e.Kind == kafkalog.Starting {
			starts[e.Node] = append(starts[e.Node], e)
		}
		switch e.Kind {
		case kafkalog.Starting, kafkalog.CleanStart, kafkalog.UncleanStart, kafkalog.EmptyStart:
			boots[clockOf(e.stream)] = append(boots[clockOf(e.stream)], e)
		}
	}
	var events []Event
	for i := 0; i < len(keys); i += 1 + len(keys)/samplePartitions {
		events = in.store.decode(in.store.partitions[keys[i]], events)
		epochs := map[int32]sightings{}
		entered := map[clock]*Event{}
		ordered := orderByNode(events)
		recreated := slices.ContainsFunc(segments(ordered), (*segment).recreates)
		for _, e := range ordered {
			if e.mayBeReplayed() {
				if start := latestAt(starts[e.Node], e.at); start != nil && e.at-start.at < maxReplay {
					continue
				}
			}
			c := clockOf(e.stream)
			if !datesElection(e, c, entered, boots[c]) || recreated && e.LeaderEpoch > 0 || result[c] == nil && len(result) >= maxClocks {
				continue
			}
			seen := epochs[e.LeaderEpoch]
			if seen == nil {
				if len(epochs) >= perPartition {
					continue
				}
				seen = sightings{}
				epochs[e.LeaderEpoch] = seen
			}
			if _, ok := seen[c]; !ok {
				result[c] = append(result[c], seen)
			}
			// A re-created topic repeats epochs, so only its latest creation counts.
			seen[c] = max(seen[c], e.at)
		}
	}
	return result
}

// datesElection reports whether e was logged when its leader epoch began.
// It tracks in entered each clock's last message about a role or a restart.
// The boots are the clock's messages about starts of the process.
func datesElection(e *Event, c clock, entered map[clock]*Event, boots []*Event) bool {
	previous := entered[c]
	loaded := previous != nil && previous.Kind == kafkalog.LogLoaded
	if e.isRole() || e.isRestart() && (!loaded || e.Kind != kafkalog.ReplicaCreated) {
		entered[c] = e
	}
	switch {
	case e.at == 0 || e.LeaderEpoch < 0:
		return false
	case !e.isRole():
		return e.isElection()
	case loaded: // Even epoch 0 began before the restart.
		return false
	case e.LeaderEpoch == 0:
		created := previous != nil && previous.Kind == kafkalog.LogCreated
		return e.Offset == 0 && (e.PartitionEpoch == 0 || e.PartitionEpoch == unknown && created)
	}
	if boot := latestAt(boots, e.at); boot != nil && !previous.notBefore(boot) {
		return false // The broker learns of the election when it starts.
	}
	return e.PreviousLeaderEpoch != -1 && (previous == nil || previous.isRole() && previous.LeaderEpoch != e.LeaderEpoch)
}
