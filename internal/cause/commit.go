package cause

// This file explains why a leader advances its high watermark too far.

import "fmt"

// commit describes step i if a leader commits a record that an electable replica lacks.
func (t *trace) commit(i int, name string) decision {
	before, leader := t.around(i, name)
	if !leader.leads || leader.hw <= before.hw || t.followsUncleanElection(i) {
		return decision{}
	}
	s, records := t.states[i], t.committed(i, i)
	for _, other := range t.names {
		missing := t.end().replicas[other].lacks(s.replicas[other].lacks(records))
		if missing == nil || !s.canElect(other) || t.lostInFault(i, other, missing[0]) {
			continue
		}
		action := fmt.Sprintf("%s advances its HW to %d and commits %s", name, leader.hw, names(records...))
		return decide(i, defect, action+t.whyNotAwaited(i, leader, s.replicas[other], missing[0]))
	}
	return decision{}
}

// whyNotAwaited completes the sentence on a commit that does not wait for a follower to get a record.
func (t *trace) whyNotAwaited(i int, leader, follower replica, x record) string {
	s, name := t.states[i], follower.name
	switch {
	case leader.maximalISR.has(name) && leader.recordedLEO(name) > x.offset:
		return fmt.Sprintf(", because %s. That value is stale: %s, and its LEO is now %d.",
			t.recordingClause(i, leader, name), t.absenceClause(i, name, x), follower.leo())
	case leader.maximalISR.has(name):
		return fmt.Sprintf(", although %s is in its maximal ISR %s and %s.", name, leader.maximalISR, t.absenceClause(i, name, x))
	case leader.isr.has(name):
		return fmt.Sprintf(" without waiting for %s, whose LEO is %d. %s has only asked to remove %[1]s, and the controller's ISR is %[4]s.",
			name, follower.leo(), leader.name, s.isr)
	case s.elr.has(name):
		return fmt.Sprintf(" with ISR %s%s %s is in the ELR, so the controller can elect it, but %s.",
			leader.isr, t.minISRClause(i, leader.name), name, t.absenceClause(i, name, x))
	}
	return fmt.Sprintf(", because it waits only for its maximal ISR %s. But the controller's ISR is %s, and %s.",
		leader.maximalISR, s.isr, t.absenceClause(i, name, x))
}

// minISRClause ends the sentence on a commit with a small ISR.
func (t *trace) minISRClause(i int, name string) string {
	before, leader := t.around(i, name)
	own, controllers := leader.fields.number("min ISR"), t.states[i].fields.number("min ISR")
	switch old := before.fields.number("min ISR"); {
	case old != unknown && old < own && old <= len(leader.isr):
		return fmt.Sprintf(", because its own min ISR is %d until it has applied the whole update. "+
			"The controller's min ISR is %d, so the controller assumes that the HW has stopped.", old, own)
	case own > len(leader.isr):
		return fmt.Sprintf(", although its min ISR is %d.", own)
	case own != unknown && own < controllers:
		return fmt.Sprintf(", because its own min ISR is %d. The controller's min ISR is %d, so the controller assumes that the HW has stopped.", own, controllers)
	}
	return "."
}

// recordingClause says when a leader stored the LEO that it has for a follower after step i.
func (t *trace) recordingClause(i int, leader replica, follower string) string {
	step := t.lastStepOf(leader.name, i, func(before, after replica) bool {
		return before.recordedLEO(follower) != after.recordedLEO(follower)
	})
	clause := fmt.Sprintf("it recorded LEO %d for %s", leader.recordedLEO(follower), follower)
	if step > 0 {
		clause += fmt.Sprintf(" in step %d", step)
	}
	if epoch := t.states[step].replicas[leader.name].epoch; epoch != leader.epoch {
		clause += fmt.Sprintf(", as the leader of epoch %d, and has kept that value in epoch %d", epoch, leader.epoch)
	}
	return clause
}

// keptOffsets describes step i if a re-elected leader keeps a follower's LEO that turns out wrong.
func (t *trace) keptOffsets(i int, name string) decision {
	before, leader := t.around(i, name)
	if !before.leads || !leader.leads || leader.epoch <= before.epoch+1 {
		return decision{}
	}
	for _, follower := range t.names {
		missing := t.end().replicas[follower].lacks(leader.below(leader.recordedLEO(follower)))
		if missing == nil || t.lostInFault(t.length(), follower, missing[0]) {
			continue
		}
		if removal := t.removal(t.length(), follower, missing[0]); t.states[removal].replicas[follower].epoch >= leader.epoch {
			continue // The value was right until this leader made the follower truncate.
		}
		return decide(i, defect,
			fmt.Sprintf("%s counts %s as having %s, because %s.", name, follower, names(missing...), t.recordingClause(i, leader, follower)),
			fmt.Sprintf("But %s missed epoch %d, and %s.", name, before.epoch+1, t.absenceClause(t.length(), follower, missing[0])))
	}
	return decision{}
}
