package windows

import (
	"fmt"
	"slices"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
	"mc/model/kafka"
)

// An interval that exceeds one of these sizes also ends where the ISR is not full.
const (
	preferredEpochs   = 4
	preferredVersions = 12
)

// maxLines limits the versions and observations of an interval that is searched.
const maxLines = 500

// interval is the part of a history that one window covers. Its first version
// is the last version of the previous interval.
type interval struct {
	*history
	first, last int
	brokers     ids                // the initial replicas, then the added ones
	offsets     []int64            // the real offset of each model offset
	findings    []dataloss.Finding // committed or possibly acknowledged records that were removed
}

// split divides the history into intervals.
func (h *history) split(findings []dataloss.Finding) (list []*interval) {
	for first := 0; ; {
		last := h.endOfInterval(first)
		list = append(list, h.interval(first, last, findings))
		if first = last; last == len(h.versions)-1 {
			return list
		}
	}
}

func (h *history) endOfInterval(first int) int {
	fallback := 0
	for i := first + 1; i < len(h.versions); i++ {
		m := &h.versions[i]
		if fallback > 0 && (m.epoch-h.versions[first].epoch > preferredEpochs || i-first > preferredVersions) {
			return fallback
		}
		if !h.stable(i) {
			continue
		}
		if m.assigned.within(m.isr) {
			return i
		}
		fallback = i
	}
	return len(h.versions) - 1
}

// stable reports whether every ISR member of a version is in its leader epoch
// and goes on to replicate all records that the members have logged so far.
func (h *history) stable(version int) bool {
	m := &h.versions[version]
	if m.leader < 0 || m.isr == nil || m.moving || !m.elr.within(m.assigned) {
		return false
	}
	common := h.commonOffset(version)
	for _, id := range m.assigned {
		before, after := h.around(id, version)
		n := len(before)
		current := n > 0 && h.versions[before[n-1].first].epoch == m.epoch
		switch {
		case m.isr.has(id) && n > 1 && before[n-2].kind == restart && before[n-2].first == version:
			return false // The controller has not noticed the restart yet.
		case len(after) == 0:
		case !m.isr.has(id):
			if !current && after[0].end > common {
				return false // The replica has records of an earlier leader.
			}
			if slices.ContainsFunc(after[:min(4, len(after))], func(o observation) bool { return o.kind == truncation && o.end <= common }) {
				return false // The replica's log has already diverged.
			}
		case n > 0 && !current:
			return false
		case after[0].kind == roleChange && !after[0].newLog && after[0].end < common:
			return false
		}
	}
	return true
}

// commonOffset returns the highest offset that an ISR member has logged in the
// leader epoch of a version, or -1.
func (h *history) commonOffset(version int) int64 {
	common, m := int64(-1), &h.versions[version]
	for _, id := range m.isr {
		if before, _ := h.around(id, version); len(before) > 0 {
			if o := before[len(before)-1]; h.versions[o.first].epoch == m.epoch && (id == m.leader || h.serverLogs.has(id)) {
				common = max(common, o.end)
			}
		}
	}
	return common
}

func (h *history) interval(first, last int, findings []dataloss.Finding) *interval {
	v := &interval{history: h, first: first, last: last}
	v.brokers = v.initialReplicas()
	for i, m := range h.versions[first : last+1] {
		if v.brokers = v.brokers.with(m.assigned...).with(m.elr...); i > 0 {
			v.offsets = append(v.offsets, m.offsets...)
		}
	}
	for _, id := range v.brokers {
		for _, o := range v.observed(id) {
			v.offsets = append(v.offsets, o.end)
		}
	}
	for _, f := range findings {
		if f.Class == dataloss.Uncommitted || f.Election == nil || f.First < 0 || f.Last < f.First {
			continue
		}
		if at := h.firstOfEpoch(int64(f.Election.LeaderEpoch)); (first < at || first == 0) && at <= last {
			v.findings = append(v.findings, f)
			v.offsets = append(v.offsets, f.First, f.Last+1)
			v.markShortened(&f)
		}
	}
	if common := h.commonOffset(first); len(v.offsets) == 0 || common > slices.Min(v.offsets) {
		v.offsets = append(v.offsets, max(common, 0))
	}
	slices.Sort(v.offsets)
	v.offsets = slices.Compact(v.offsets)
	return v
}

// markShortened marks the restart in which the new leader itself may have lost
// the records of a finding. A follower that wins an unclean election never had them.
func (v *interval) markShortened(f *dataloss.Finding) {
	list, _ := v.around(f.Election.Leader, v.last)
	for i := 1; i < len(list); i++ {
		o, wasLeader := &list[i], list[i-1].source.Kind == kafkalog.BecomeLeader
		if o.kind == restart && o.shutdown != cleanShutdown && o.end == f.First && (wasLeader || !f.Election.Unclean) {
			o.shortened = true
		}
	}
}

func (v *interval) initialReplicas() ids {
	return v.versions[v.first].assigned.without(v.versions[v.first].adding)
}

// observed returns a broker's observations in the interval.
func (v *interval) observed(id int32) []observation {
	list, _ := v.around(id, v.last)
	if v.first == 0 {
		return list
	}
	earlier, _ := v.around(id, v.first)
	return list[min(len(earlier), len(list)):]
}

// rank converts a real offset. The model keeps only the record at each of
// v.offsets, so the rank is the number of kept records below the offset.
func (v *interval) rank(offset int64) kafka.Offset {
	i, _ := slices.BinarySearch(v.offsets, offset)
	return kafka.Offset(i)
}

// exceedsModel returns the reason why the interval does not fit in the model, or "".
func (v *interval) exceedsModel(exactEpochs bool) string {
	lines := v.last - v.first
	for _, id := range v.brokers {
		lines += len(v.observed(id))
	}
	switch {
	case lines > maxLines:
		return fmt.Sprintf("The logs show no stable ISR for more than %d changes, which is the limit of the search.", maxLines)
	case len(v.brokers) > kafka.MaxBrokers:
		return fmt.Sprintf("The partition uses %d brokers, but the model has at most %d.", len(v.brokers), kafka.MaxBrokers)
	case exactEpochs && v.versions[v.last].epoch-v.versions[v.first].epoch > kafka.MaxLeaderEpoch:
		return fmt.Sprintf("The logs show no stable ISR for more than %d leader epochs, which is the model's limit.", kafka.MaxLeaderEpoch)
	case len(v.offsets) > kafka.Capacity:
		return fmt.Sprintf("The logs show no stable ISR for more than %d logged offsets, which is the model's limit.", kafka.Capacity)
	}
	return ""
}
