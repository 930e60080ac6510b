package kafkalog

import (
	"cmp"
	"maps"
	"slices"
	"sort"
)

// ResolveMetadata orders the records of any number of files by offset and drops
// duplicates. It then replays them to fill in topic names, epochs, unchanged
// fields and Previous fields. After a gap in the log, a partition's epochs are
// Unknown until a snapshot states them.
//
// ResolveMetadata modifies the records, so call it only once for them.
func ResolveMetadata(records []*Record) []*Record {
	covered := coverage(records)
	records = distinct(records)
	names := map[string]string{}
	for _, r := range records {
		if r.Kind == TopicCreated {
			names[r.TopicID] = r.Topic
		}
	}
	topics := map[string]map[int32]*Event{} // by topic id and partition
	ids := map[string]string{}              // the current topic id of each name
	last := int64(-1)
	for _, r := range records {
		if r.MetadataOffset > last {
			if r.AfterGap = !covers(covered, last+1, r.MetadataOffset); r.AfterGap {
				clear(topics)
			}
			last = r.MetadataOffset
		}
		if r.TopicID != "" {
			r.Topic = names[r.TopicID]
			ids[r.Topic] = r.TopicID
		}
		if r.Snapshot && r.MetadataOffset == Unknown {
			continue // Later changes may precede this state.
		}
		switch r.Kind {
		case PartitionCreated, PartitionState, PartitionChanged:
			if topics[r.TopicID] == nil {
				topics[r.TopicID] = map[int32]*Event{}
			}
			if old := topics[r.TopicID][r.Partition]; old != nil && r.Kind == PartitionChanged {
				r.applyTo(old)
			}
			topics[r.TopicID][r.Partition] = &r.Event
		case ELRCleared:
			if r.Topic != "" {
				clearELRs(topics[ids[r.Topic]])
				continue
			}
			for _, partitions := range topics {
				clearELRs(partitions)
			}
		}
	}
	return records
}

// applyTo completes a change as PartitionRegistration.merge does.
func (r *Record) applyTo(old *Event) {
	r.setPrevious(old)
	if old.ELR != nil { // An unknown ELR may have held the new leader.
		r.Unclean = isUnclean(&r.Event, old.Adding)
	}
	r.PartitionEpoch = nextEpoch(old.PartitionEpoch)
	switch {
	case r.LeaderEpoch != Unknown:
	case r.Elected:
		r.LeaderEpoch = nextEpoch(old.LeaderEpoch)
	default:
		r.LeaderEpoch = old.LeaderEpoch
	}
	if !r.Elected {
		r.Leader = old.Leader
	}
	if !r.setsRecovery {
		r.Recovering = old.Recovering
	}
	for i, list := range r.lists() {
		if *list == nil {
			*list = *old.lists()[i]
		}
	}
}

// clearELRs increments the partition epoch of each partition that it changes, as
// the controller does.
func clearELRs(partitions map[int32]*Event) {
	for i, old := range partitions {
		if len(old.ELR)+len(old.LastKnownELR) > 0 {
			state := *old
			state.ELR, state.LastKnownELR, state.PartitionEpoch = []int32{}, []int32{}, nextEpoch(old.PartitionEpoch)
			partitions[i] = &state
		}
	}
}

func nextEpoch(epoch int32) int32 {
	if epoch == Unknown {
		return Unknown
	}
	return epoch + 1
}

// distinct sorts the records. It drops copies, and uncommitted records that a
// later Raft leader replaced. A snapshot follows the last record that it covers.
func distinct(records []*Record) []*Record {
	rank := func(r *Record) int64 {
		if r.Snapshot {
			return 1
		}
		return -r.raftEpoch
	}
	records = slices.Clone(records)
	slices.SortStableFunc(records, func(a, b *Record) int {
		return cmp.Or(cmp.Compare(a.MetadataOffset, b.MetadataOffset), cmp.Compare(rank(a), rank(b)))
	})
	type identity struct {
		snapshot             bool
		kind                 Kind
		topic, topicID, name string
		partition, broker    int32
	}
	lastOffset := map[identity]int64{}
	var raftEpoch int64
	kept := records[:0]
	for _, r := range records {
		id := identity{r.Snapshot, r.Kind, r.Topic, r.TopicID, r.Name, r.Partition, r.Broker}
		offset, seen := lastOffset[id]
		if seen && offset == r.MetadataOffset && offset != Unknown || r.raftEpoch > 0 && r.raftEpoch < raftEpoch {
			continue
		}
		lastOffset[id], raftEpoch = r.MetadataOffset, max(raftEpoch, r.raftEpoch)
		kept = append(kept, r)
	}
	return kept
}

// coverage returns the sorted, disjoint ranges that the records' readers saw.
func coverage(records []*Record) []offsetRange {
	ranges := map[offsetRange]bool{}
	for _, r := range records {
		if r.covered != nil {
			ranges[*r.covered] = true
		}
	}
	var merged []offsetRange
	for _, r := range slices.SortedFunc(maps.Keys(ranges), func(a, b offsetRange) int { return cmp.Compare(a.first, b.first) }) {
		if n := len(merged); n > 0 && r.first <= merged[n-1].last+1 {
			merged[n-1].last = max(merged[n-1].last, r.last)
		} else {
			merged = append(merged, r)
		}
	}
	return merged
}

func covers(ranges []offsetRange, first, last int64) bool {
	i := sort.Search(len(ranges), func(i int) bool { return ranges[i].last >= last })
	return i < len(ranges) && ranges[i].first <= first
}
