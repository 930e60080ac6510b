package dataloss

import (
	"cmp"
	"slices"

	"mc/internal/forensics/kafkalog"
)

const (
	maxEvidence = 12
	// Every leader change under load truncates some records. A partition
	// keeps the evidence of only its latest such findings.
	maxRoutineWithEvidence = 3
)

// finding is one broker's evidence that the offsets [from, to) were removed.
type finding struct {
	class    Class
	from, to int64
	cause    *epoch // may be nil
	held     *Event // shows that the broker had the records
	removal  *Event // may be nil
	// opening is the restart that removed the records without an election, or nil.
	opening *opening
	// ongoing reports that the loss can still be undone when the logs end.
	ongoing bool
}

func (f finding) epoch() int32 {
	if f.cause == nil {
		return unknown
	}
	return f.cause.number
}

// interval returns the times of the election and of the removal.
func (f finding) interval() (from, to int64) {
	switch {
	case f.cause == nil:
		return f.removal.at, f.removal.at
	case f.removal == nil:
		return f.cause.at, f.cause.at
	}
	return min(f.cause.at, f.removal.at), max(f.cause.at, f.removal.at)
}

// add records a finding. Either cause or removal may be nil.
func (t *timeline) add(class Class, from, to int64, cause *epoch, held, removal *Event) {
	t.record(finding{class: class, from: from, to: to, cause: cause, held: held, removal: removal})
}

// addLoss records the loss of the offsets up to the high watermark of proof.
func (t *timeline) addLoss(from int64, cause *epoch, proof, removal *Event) {
	t.add(Committed, from, proof.HighWatermark, cause, proof, removal)
}

// record keeps a finding that is not empty and is in the period.
func (t *timeline) record(f finding) {
	first, last := f.interval()
	if f.class == Committed {
		t.spent[watermark{f.held.Node, f.to}] = true
		t.spent[watermark{unknown, f.to}] = true
	}
	if f.class != Uncommitted && f.from < f.to {
		f.from = max(f.from, t.logStart(f.held, first))
		f.ongoing = f.ongoing || len(t.holders(f)) > 0
	}
	if f.from >= f.to {
		return
	}
	if f.class == Committed && len(t.losses) < maxScan {
		t.losses = append(t.losses, f)
	}
	if f.cause != nil && f.removal != nil && f.removal.isRestart() {
		first = last // Until the election, checkSurvivors reports the restart.
	}
	if f.ongoing {
		last = 0
	}
	if t.report.overlaps(first, last) {
		t.findings = append(t.findings, f)
	} else if f.class == Committed && t.report.overlaps(first, 0) {
		t.partition.LostEarlier = true
	}
}

// mergedFindings joins the overlapping findings of each election. An offset
// appears only in the most severe class that any broker's evidence supports.
func (t *timeline) mergedFindings() []Finding {
	slices.SortStableFunc(t.findings, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.epoch(), b.epoch()), slices.Index(classOrder, a.class)-slices.Index(classOrder, b.class), cmp.Compare(a.from, b.from))
	})
	var merged []Finding
	var parts [][]finding
	first := 0 // the first merged finding of the current election
	for i, f := range t.findings {
		if i > 0 && f.epoch() != t.findings[i-1].epoch() {
			first = len(merged)
		}
		for _, m := range merged[max(first, len(merged)-maxScan):] {
			switch {
			case m.Class == f.class:
			case m.First <= f.from:
				f.from = max(f.from, m.Last+1)
			case f.to <= m.Last+1:
				f.to = min(f.to, m.First)
			}
		}
		if f.from >= f.to {
			continue
		}
		n := len(merged) - 1
		if n < first || merged[n].Class != f.class || f.from > merged[n].Last+1 {
			at, _ := f.interval()
			merged = append(merged, Finding{Class: f.class, First: f.from, Election: f.cause.election(), Time: timeOf(at)})
			parts = append(parts, nil)
			n++
		}
		merged[n].Last = max(merged[n].Last, f.to-1)
		if f.held.Node >= 0 {
			merged[n].Brokers = append(merged[n].Brokers, f.held.Node)
		}
		parts[n] = append(parts[n], f)
	}
	routine := 0
	for i := range slices.Backward(merged) {
		m := &merged[i]
		slices.Sort(m.Brokers)
		m.Brokers = slices.Compact(m.Brokers)
		if m.Class == Uncommitted {
			if routine++; routine > maxRoutineWithEvidence {
				continue
			}
		}
		if f := parts[i][0]; m.Class != Uncommitted {
			m.opening, m.Cause, m.Holders = t.rootCause(f), t.describeCause(f), t.holders(f)
			m.AtLeast = m.Class == Committed && !t.isExact(m, parts[i])
		}
		m.Evidence = t.evidenceOf(parts[i], m.opening)
	}
	return merged
}

func (ep *epoch) election() *Election {
	if ep == nil {
		return nil
	}
	at := ep.at
	if ep.unclean != nil && ep.unclean.at-at < minSkew {
		at = ep.unclean.at // the time in the cited line
	}
	return &Election{Leader: max(ep.leader, -1), LeaderEpoch: ep.number, Unclean: ep.unclean != nil, Time: timeOf(at)}
}

// evidenceOf cites the election and each broker's strongest evidence.
func (t *timeline) evidenceOf(parts []finding, root *opening) []Evidence {
	var events []*Event
	if root != nil && parts[0].cause != nil && root.Node != parts[0].cause.leader {
		events = append(events, root.Event)
	}
	if ep := parts[0].cause; ep != nil {
		events = append(events, ep.unclean)
		if ep.recovery != nil {
			// The crash is the cause only if the leader was in sync before it.
			if ep.unclean == nil || ep.predecessor != nil && ep.predecessor.leader == ep.leader {
				events = append(events, t.report.in.startBefore(ep.recovery, kafkalog.UncleanStart))
			}
			events = append(events, ep.recovery.damage)
		}
		if ep.start != nil {
			events = append(events, ep.start.Event)
		}
	}
	slices.SortStableFunc(parts, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.held.Node, b.held.Node), cmp.Compare(b.to, a.to))
	})
	for i, f := range parts {
		if i == 0 || f.held.Node != parts[i-1].held.Node {
			events = append(events, f.held)
		}
		events = append(events, f.removal)
	}
	return cite(events...)
}
