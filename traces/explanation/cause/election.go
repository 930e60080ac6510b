package cause

// This file explains why the controller elects a replica, or keeps it as a candidate.

import (
	"cmp"
	"fmt"

	"mc/internal/base/english"
	"mc/model"
)

// election describes step i if it makes a replica the leader.
func (t *trace) election(i int, name string) decision {
	before, after := t.states[i-1], t.states[i]
	reelected := after.epoch != before.epoch && t.registers(i, name)
	if after.leader != name || before.leader == name && !reelected {
		return decision{}
	}
	if after.replicas[name].down && before.canElect(name) {
		return decision{} // A stopped broker does no harm. The controller decides again when it restarts.
	}
	reason := cmp.Or(t.reason(i, model.Election), ". Before this step, "+before.candidatesClause())
	action := fmt.Sprintf("The controller elects %s, whose LEO is %d%s.", name, after.replicas[name].leo(), reason)
	missing := t.missing(i, name)
	if missing == nil && !before.canElect(name) { // The old leader can still commit without this replica.
		missing = after.replicas[name].lacks(t.missing(t.length(), name))
	}
	if missing != nil {
		return decide(i, hazard, action, t.lacksCommitted(i, name, missing[0]))
	}
	if objection := after.ineligibility(name); objection != "" {
		return decide(i, ordinary, action, objection)
	}
	return decision{}
}

// candidatesClause lists the sets from which the controller can choose a leader.
func (s state) candidatesClause() string {
	items := []string{"the ISR is " + s.isr.String()}
	if len(s.elr) > 0 {
		items = append(items, "the ELR is "+s.elr.String())
	}
	if lastKnown := s.fields.set("last known"); len(lastKnown) > 0 {
		items = append(items, "the last known candidates are "+lastKnown.String())
	}
	if len(s.fenced) > 0 {
		items = append(items, "the fenced brokers are "+s.fenced.String())
	}
	return english.List(items, "and")
}

// followsUncleanElection reports whether an election before step i chose a replica that lacks
// committed records. The ISR then guarantees nothing, so a later decision is not at fault.
func (t *trace) followsUncleanElection(i int) bool {
	for step := 1; step < i; step++ {
		if leader := t.states[step].leader; leader != "" && t.election(step, leader).blame == hazard {
			return true
		}
	}
	return false
}

func (t *trace) registers(i int, name string) bool {
	before, after := t.around(i, name)
	return !before.isRegistered() && after.isRegistered()
}

// registration describes step i if a restarted broker stays a candidate for leader.
func (t *trace) registration(i int, name string) decision {
	s := t.states[i]
	if !t.registers(i, name) || !s.canElect(name) {
		return decision{}
	}
	candidates := "ISR " + s.isr.String()
	if s.elr.has(name) {
		candidates = "ELR " + s.elr.String()
	}
	action := fmt.Sprintf("The controller keeps %s in the %s when %[1]s restarts with LEO %[3]d.", name, candidates, s.replicas[name].leo())
	for _, x := range t.missing(t.length(), name) {
		if t.lostInFault(i, name, x) && !s.replicas[name].has(x) {
			return decide(i, hazard, action, t.lacksCommitted(i, name, x))
		}
	}
	stopped := t.lastStepOf(name, i, func(before, after replica) bool { return !before.down && after.down })
	if stopped == 0 || t.faultName(stopped) == "" {
		return decision{}
	}
	return decide(i, ordinary, action, fmt.Sprintf("But %s stopped in the %s of step %d.", name, t.faultName(stopped), stopped))
}
