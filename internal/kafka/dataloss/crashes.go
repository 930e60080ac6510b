package dataloss

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/kafka/kafkalog"
)

// checkUnreplicatedTail examines a previous leader that crashed as the only
// member of the ISR. If it lost records that it alone had acknowledged, no
// replica truncates, and Kafka lowers the checkpointed high watermark silently.
// Only the broker's other partitions can show that the crash lost writes.
func (t *timeline) checkUnreplicatedTail(ep *epoch) {
	before := ep.predecessor
	if before == nil || before.isr == nil || len(before.isr.ISR) != 1 || len(t.replicasAt(ep)) < 2 {
		return
	}
	back := ep.recovery
	if before.leader != ep.leader {
		_, back = t.replica(before.leader).around(before.number)
	}
	if back == nil || back.truncated || back.damaged() { // Other rules report these.
		return
	}
	r := t.report
	switch back = t.recovery(back); {
	case back == nil || !r.overlaps(ep.at, ep.at) || !r.acknowledgedAlone(t.partition.Topic, before.at):
	case r.in.lostWrites(before.leader, before.at, back.at):
		t.partition.addGap(gapUnreplicatedTail(before.leader))
	default:
		t.partition.CrashedAlone = true
	}
}

// lostWrites reports whether a broker loaded a corrupt or shortened log of any
// partition between two times.
func (in *input) lostWrites(id int32, from, to int64) bool {
	if in.shortenedLogs == nil {
		in.shortenedLogs = in.findShortenedLogs()
	}
	times := in.shortenedLogs[id]
	i, _ := slices.BinarySearch(times, from)
	return i < len(times) && times[i] <= to
}

func (in *input) findShortenedLogs() map[int32][]int64 {
	found := map[int32][]int64{}
	var events []Event
	for _, list := range in.store.partitions {
		events = in.store.decode(list, events)
		ends := map[int32]int64{} // a lower bound of each broker's log end offset
		for _, e := range orderByNode(events) {
			switch {
			case e.Future:
			case e.Kind == kafkalog.LogCorrupt, e.Kind == kafkalog.LogLoaded && e.Offset < ends[e.Node]:
				found[e.Node], ends[e.Node] = append(found[e.Node], e.at), e.Offset
			case e.isRole(), e.Kind == kafkalog.ISRShrink, e.Kind == kafkalog.Truncated, e.Kind == kafkalog.LogCreated:
				ends[e.Node] = e.Offset
			case e.Kind == kafkalog.StayLeader:
				ends[e.Node] = max(ends[e.Node], e.HighWatermark)
			}
		}
	}
	for _, times := range found {
		slices.Sort(times)
	}
	return found
}

// describeCrashes names the partitions whose verdict assumes that a crash lost no writes.
func (r *Report) describeCrashes() {
	const maxNamed = 5
	var names []string
	for _, p := range r.Partitions {
		if p.CrashedAlone && p.Verdict == NoLossSeen {
			names = append(names, p.Name())
		}
	}
	if len(names) == 0 {
		return
	}
	list := strings.Join(names[:min(len(names), maxNamed)], ", ")
	if len(names) > maxNamed {
		list += fmt.Sprintf(" and %d more", len(names)-maxNamed)
	}
	r.Caveats = append(r.Caveats, "The only in-sync replica of "+list+" crashed. "+
		"mc assumes that the machine kept running, so no unflushed records were lost. If the machine lost power, acknowledged records may have been lost.")
}
