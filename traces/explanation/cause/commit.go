package cause

// This file explains why a leader advances its high watermark too far.

import (
	"cmp"
	"fmt"

	"mc/model"
)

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
		return decide(i, defect, action+t.commitValues(i, leader, s.replicas[other], missing[0]))
	}
	return decision{}
}

// commitBelowMinISR describes the commit of a record that faults destroy, if the leader's ISR
// was smaller than min ISR and no other replica had the record. Step loss removes the last copy.
func (t *trace) commitBelowMinISR(x record, loss int) Cause {
	c := t.ledger.Find(x.offset, x.Cell)
	s := t.states[c.Step]
	leader, holders := s.replicas[c.By], t.holders(s, x)
	if c.Step == 0 || len(holders) > len(leader.isr) {
		return Cause{}
	}
	minISR := t.minISRClause(c.Step, leader.name)
	if minISR == "" {
		return Cause{}
	}
	return Cause{c.Step, fmt.Sprintf("%s advances its HW to %d and commits %s with ISR %s%s. A %s destroys the last copy in step %d.",
		leader.name, leader.hw, names(x), leader.isr, minISR, cmp.Or(t.faultName(loss), "failure"), loss)}
}

// commitValues completes the sentence on a commit that does not wait for a follower to get a record.
func (t *trace) commitValues(i int, leader, follower replica, x record) string {
	s, name := t.states[i], follower.name
	absence := t.absenceClause(i, name, x)
	isCounted := leader.maximalISR.has(name) && leader.recordedLEO(name) > x.offset
	switch {
	case isCounted && t.recordingStep(i, leader, name) < t.removal(i, name, x):
		return fmt.Sprintf(", because %s. That value is stale: %s, and its LEO is now %d.", t.recordingClause(i, leader, name), absence, follower.leo())
	case isCounted:
		return fmt.Sprintf(", because %s. But %s.", t.recordingClause(i, leader, name), absence)
	case leader.maximalISR.has(name):
		return fmt.Sprintf(", although %s is in its maximal ISR %s and %s.", name, leader.maximalISR, absence)
	case leader.isr.has(name) && leader.fields.set("pending").has(name):
		return fmt.Sprintf(" without waiting for %s, whose LEO is %d. %s has only asked to remove %[1]s, and the controller's ISR is %[4]s.",
			name, follower.leo(), leader.name, s.isr)
	case s.elr.has(name):
		return fmt.Sprintf(" with ISR %s%s. %s is in the ELR, so the controller can elect it, but %s.", leader.isr, t.minISRClause(i, leader.name), name, absence)
	}
	return fmt.Sprintf(" with maximal ISR %s%s. But the controller's ISR is %s, and %s.", leader.maximalISR, t.minISRClause(i, leader.name), s.isr, absence)
}

// minISRClause gives the values of min ISR if a leader commits with a smaller ISR in step i. Otherwise it returns "".
func (t *trace) minISRClause(i int, name string) string {
	before, leader := t.around(i, name)
	own, controllers := leader.fields.number("min ISR"), t.states[i].fields.number("min ISR")
	switch old, size := before.fields.number("min ISR"), len(leader.isr); {
	case own == unknown:
		return t.reason(i, model.Commit)
	case size >= max(own, controllers):
		return ""
	case size >= own:
		return fmt.Sprintf(", while its own min ISR is %d and the controller's min ISR is %d", own, controllers)
	case old != unknown && size >= old && own == controllers:
		return fmt.Sprintf(". Until this step, its own min ISR is %d, while the controller's min ISR is %d", old, controllers)
	}
	return fmt.Sprintf(", although its min ISR is %d", own)
}

// recordingStep returns the step in which a leader stored the LEO that it has for a follower after step i.
func (t *trace) recordingStep(i int, leader replica, follower string) int {
	return t.lastStepOf(leader.name, i, func(before, after replica) bool {
		return before.recordedLEO(follower) != after.recordedLEO(follower)
	})
}

// recordingClause says when a leader stored the LEO that it has for a follower after step i.
func (t *trace) recordingClause(i int, leader replica, follower string) string {
	step := t.recordingStep(i, leader, follower)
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
