package dataloss

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"mc/internal/forensics/kafkalog"
)

// maxExcerpt is the number of messages up to which the input counts as an excerpt.
const maxExcerpt = 500

// reconcileUntimed handles lines without a timestamp beside a broker's real log,
// as in a file of notes. Such a line has no place in the history. It is dropped
// if it quotes a line of the log, and is otherwise unrecognized.
func reconcileUntimed(events []Event) []Event {
	untimed := false
	for i := range events {
		untimed = untimed || events[i].at == 0 && !events[i].Metadata
	}
	if !untimed {
		return events
	}
	var timed []Event
	for _, e := range events {
		if e.at != 0 && !e.Metadata {
			timed = append(timed, e)
		}
	}
	kept, examined := events[:0], 0
	for _, e := range events {
		if e.at == 0 && !e.Metadata && len(timed) > 0 {
			examined++
			quotes := func(original Event) bool {
				original.Node, original.Role = e.Node, e.Role
				return original.Kind == e.Kind && reflect.DeepEqual(&original.Event, &e.Event)
			}
			conflicts := func(other Event) bool { return other.Node == e.Node && other.stream.file != e.stream.file }
			switch {
			case examined <= maxScan && slices.ContainsFunc(timed, quotes):
				continue
			case examined > maxScan || slices.ContainsFunc(timed, conflicts):
				e.Kind = kafkalog.Unrecognized
			}
		}
		kept = append(kept, e)
	}
	return kept
}

// ordered reports whether the logs show the order of two messages of a broker.
func ordered(a, b *Event) bool {
	return a.at != 0 && b.at != 0 || a.stream.source == b.stream.source
}

// checkSingleLines applies the rules that need only one message, and that
// therefore work without knowing which broker wrote it.
func (t *timeline) checkSingleLines() {
	var previous *Event
	for _, e := range t.events {
		found := func(f finding) bool { return f.class != Uncommitted && f.from <= e.Offset && e.Offset < f.to }
		warning := e.Kind == kafkalog.TruncatedBelowHighWatermark || lowersByTruncation(previous, e)
		switch {
		case e.Future, e.Kind != kafkalog.AheadOfLeader && (!warning || e.Node >= 0):
		case slices.ContainsFunc(t.findings, found), slices.ContainsFunc(t.losses, found):
		case e.Template.ID == "truncation-refused":
			t.addRefusedTruncation(e)
		case e.Kind == kafkalog.AheadOfLeader:
			t.add(Possible, e.Offset, e.EndOffset, nil, e, e)
		case t.report.warnsReliably(e):
			t.addLoss(e.Offset, nil, e, e)
		default:
			t.addDoubtfulWarning(e.Offset, e, e)
		}
		if e.Kind != kafkalog.LogEndSeen {
			previous = e
		}
	}
}

// lowersByTruncation reports whether e says that a truncation passed the high watermark.
func lowersByTruncation(truncation, e *Event) bool {
	return e.Kind == kafkalog.HighWatermarkLowered && truncation != nil && truncation.Kind == kafkalog.Truncated &&
		truncation.Offset == e.Offset && truncation.stream.source == e.stream.source
}

// addRefusedTruncation handles a follower that exits instead of deleting the
// records that its leader lacks, as releases up to 2.0.0 do.
func (t *timeline) addRefusedTruncation(e *Event) {
	if p := t.partition; e.Node >= 0 && t.report.overlaps(e.at, 0) {
		holders := []int32{e.Node}
		p.Risk = &Risk{First: e.Offset, Last: e.EndOffset - 1, Holders: holders, Evidence: cite(e),
			Summary: fmt.Sprintf("Broker %d has records that the leader lacks, and exits instead of deleting them. The logs do not show whether they were committed.", e.Node)}
		p.Cause = "The leader has a shorter log than a follower. A power failure or an unclean election can cause that."
		p.preserve(holders)
		p.addAction(actionPreserve(holders))
	} else {
		t.add(Possible, e.Offset, e.EndOffset, nil, e, e)
	}
}

func (t *timeline) addDoubtfulWarning(from int64, warning, removal *Event) {
	t.add(Possible, from, warning.HighWatermark, nil, warning, removal)
	t.gap(warning.at, warning.at, gapWarning)
}

// warnsReliably reports whether a warning about truncation below the high
// watermark proves a loss. From 2.8.0 until KAFKA-14704 was fixed in 3.4.1, a
// follower raised its high watermark over divergent records just before removing them.
func (r *Report) warnsReliably(e *Event) bool {
	if e.Template.Class == "UnifiedLog" && e.Kind == kafkalog.TruncatedBelowHighWatermark {
		return true // This wording is newer than the fix.
	}
	version := r.versionAt(e.Node, e.at)
	return version != nil && (slices.Compare(version, []int{2, 8, 0}) < 0 || slices.Compare(version, []int{3, 4, 1}) >= 0)
}

// addNoticedPartitions lists the partitions of an excerpt that has only notices.
func (in *input) addNoticedPartitions() {
	if in.messages > maxExcerpt || len(in.store.partitions) > 0 {
		return
	}
	for _, e := range in.notices {
		in.partition(partitionKey{e.Topic, e.Partition})
	}
}

// observe lists what an excerpt shows about a partition without a finding.
func (p *Partition) observe(events []Event, notices []*Event) {
	var shown []*Event
	for _, e := range notices {
		if e.Topic == p.Topic && e.Partition == p.Index {
			e.locate()
			shown = append(shown, e)
		}
	}
	for i := range events {
		if e := &events[i]; describe(e) != "" {
			shown = append(shown, e)
		}
	}
	// The lines that matter most must survive the limit on evidence.
	slices.SortStableFunc(shown, func(a, b *Event) int {
		return cmp.Or(cmp.Compare(b.concern(), a.concern()), strings.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	p.Observed = cite(shown...)
	if len(shown) > 0 && shown[0].isUnclean() && shown[0].Leader >= 0 {
		p.Cause = cmp.Or(p.doubt, causeUnclean(shown[0].Leader))
		p.addAction(actionPreserveOthers(shown[0].Leader))
	}
}

// concern is higher for a message that suggests a loss more strongly.
func (e *Event) concern() int {
	switch {
	case e.isUnclean():
		return 2
	case e.Kind == kafkalog.Truncated, e.Kind == kafkalog.LogReset, e.Kind == kafkalog.LogCorrupt, e.Kind == kafkalog.HighWatermarkLowered:
		return 1
	}
	return 0
}
