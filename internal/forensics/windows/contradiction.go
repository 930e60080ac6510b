package windows

import (
	"cmp"
	"fmt"
	"slices"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
)

// contradiction looks for statements that no Kafka cluster can make together.
// No rule depends on clocks, on settings or on the absence of a line.
func contradiction(stated []metadata, zooKeeper bool) *Result {
	if r := conflictingLeaders(stated); r != nil {
		return r
	}
	if zooKeeper { // That controller can send a cached ISR with a stale version.
		return nil
	}
	numbered := slices.DeleteFunc(slices.Clone(stated), func(m metadata) bool { return m.version < 0 })
	slices.SortStableFunc(numbered, func(a, b metadata) int { return cmp.Compare(a.version, b.version) })
	return cmp.Or(conflictingEpochs(numbered), conflictingISRs(numbered), ineligibleLeader(merge(numbered)))
}

func contradicted(reason string, by ...*metadata) *Result {
	r := &Result{Verdict: Contradicted, Reason: reason}
	for _, m := range by {
		r.Evidence = append(r.Evidence, m.evidence())
	}
	return r
}

func conflictingLeaders(stated []metadata) *Result {
	seen := map[int32]*metadata{}
	for i := range stated {
		m := &stated[i]
		if m.epoch < 0 || m.leader < 0 {
			continue
		}
		if o := seen[m.epoch]; o != nil && o.leader != m.leader {
			return contradicted(fmt.Sprintf("Leader epoch %d has two leaders, brokers %d and %d.", m.epoch, o.leader, m.leader), o, m)
		}
		seen[m.epoch] = m
	}
	return nil
}

func conflictingEpochs(sorted []metadata) *Result {
	var last *metadata
	for i := range sorted {
		m := &sorted[i]
		switch {
		case m.epoch < 0:
			continue
		case last == nil:
		case m.version == last.version && m.epoch != last.epoch:
			return contradicted(fmt.Sprintf("Partition epoch %d has two leader epochs, %d and %d.", m.version, last.epoch, m.epoch), last, m)
		case m.epoch < last.epoch:
			return contradicted(fmt.Sprintf("The leader epoch decreases from %d to %d.", last.epoch, m.epoch), last, m)
		case m.epoch-last.epoch > m.version-last.version:
			return contradicted(fmt.Sprintf("The leader epoch increases by %d, but the partition epoch increases by only %d.",
				m.epoch-last.epoch, m.version-last.version), last, m)
		}
		last = m
	}
	return nil
}

func conflictingISRs(sorted []metadata) *Result {
	var last *metadata
	for i := range sorted {
		m := &sorted[i]
		switch {
		case m.isr == nil:
			continue
		case m.leader >= 0 && !m.isr.has(m.leader):
			return contradicted(fmt.Sprintf("The leader, broker %d, is not in the ISR.", m.leader), m)
		case m.replicas != nil && !m.isr.within(m.replicas):
			return contradicted(fmt.Sprintf("The ISR %s contains a broker that is not one of the replicas %s.", m.isr, m.replicas), m)
		case last != nil && last.version == m.version && last.isr.differs(m.isr):
			return contradicted(fmt.Sprintf("Partition epoch %d has two ISRs, %s and %s.", m.version, last.isr, m.isr), last, m)
		}
		last = m
	}
	return nil
}

// ineligibleLeader finds a leader from outside the ISR that does not start as
// the only ISR member. Only the end of a reassignment can elect such a leader.
func ineligibleLeader(versions []metadata) *Result {
	for i := 1; i < len(versions); i++ {
		was, is := &versions[i-1], &versions[i]
		if is.version != was.version+1 || was.isr == nil || was.removing == nil || was.reassigning() {
			continue
		}
		if is.leader >= 0 && !was.isr.has(is.leader) && len(is.isr) > 1 {
			return contradicted(fmt.Sprintf("A clean election chose broker %d, which was not in the ISR.", is.leader), was, is)
		}
	}
	return nil
}

// recreated reports whether the events may belong to several topics with the
// same name. The epochs of different topics cannot be compared.
func recreated(events []dataloss.Event) bool {
	var id string
	epochs, created := map[int32]int32{}, map[int32]bool{}
	for i := range events {
		e := &events[i]
		if id = cmp.Or(id, e.TopicID); e.TopicID != "" && e.TopicID != id {
			return true
		}
		switch e.Kind {
		case kafkalog.LogCreated:
			created[e.Node] = true
		case kafkalog.BecomeLeader, kafkalog.BecomeFollower:
			if created[e.Node] && e.LeaderEpoch < epochs[e.Node] {
				return true
			}
			epochs[e.Node], created[e.Node] = e.LeaderEpoch, false
		}
	}
	return false
}
