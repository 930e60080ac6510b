package cause

// This file explains why the controller elects a replica, or keeps it as a candidate.

import "fmt"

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
	action := fmt.Sprintf("The controller elects %s, whose LEO is %d, %s.", name, after.replicas[name].leo(), t.electionReason(before, after, name))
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

func (t *trace) electionReason(before, after state, name string) string {
	restartsFromELR := before.elr.has(name) && before.replicas[name].down && !after.replicas[name].down
	aggressive := t.file.Constants["recovery"] == "aggressive" && t.file.Constants["aggressive_asks_all"] == "on"
	lastKnown := before.fields.set("last known")
	switch {
	case before.isr.has(name) && len(before.isr) == 1 && before.fenced.has(name):
		return "because it is the last member of the ISR, and the last member is never removed"
	case before.isr.has(name):
		return fmt.Sprintf("because it is in the ISR %s", before.isr)
	case before.elr.has(name) && !restartsFromELR:
		return fmt.Sprintf("because no ISR member is left and %s is in the ELR %s", name, before.elr)
	case aggressive:
		return "because aggressive recovery takes the best log among the unfenced replicas, and does not wait for a fenced one"
	case lastKnown.has(name) && len(after.elr) == 0:
		return fmt.Sprintf("as a last resort: the ISR and the ELR are empty, and the last known candidates are %s", lastKnown)
	case restartsFromELR:
		return fmt.Sprintf("because no ISR member is left and %s was in the ELR before its restart", name)
	case len(before.elr) > 0:
		return fmt.Sprintf("in an unclean election: it is in neither the ISR %s nor the ELR %s", before.isr, before.elr)
	}
	return fmt.Sprintf("in an unclean election: it is not in the ISR %s", before.isr)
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
	return decide(i, ordinary, action, fmt.Sprintf("It does not check what %s kept in the %s of step %d.", name, t.faultName(stopped), stopped))
}
