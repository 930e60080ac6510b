package cause

// This file explains the ISR changes that a leader requests and the controller accepts.

import "fmt"

// expansion describes step i if a follower's leader decides to add that follower to the ISR.
func (t *trace) expansion(i int, name string) decision {
	follower, _ := t.around(i, name)
	before, leader := t.around(i, follower.follows)
	if !startsAdding(before, leader, name) || t.states[i-1].isr.has(name) {
		return decision{}
	}
	action := fmt.Sprintf("%s decides to add %s to the ISR, because %[2]s's LEO (%[3]d) has reached %[1]s's HW (%[4]d).",
		leader.name, name, follower.leo(), before.hw)
	if follower.leo() < before.hw {
		action = fmt.Sprintf("%s decides to add %s to the ISR, although %[2]s's LEO (%[3]d) is below %[1]s's HW (%[4]d).",
			leader.name, name, follower.leo(), before.hw)
	}
	for _, x := range t.missing(t.length(), name) {
		committedEarlier := t.ledger.Find(x.offset, x.Cell).Step <= i
		if !leader.has(x) || follower.has(x) || !committedEarlier && x.Epoch >= leader.epoch {
			continue
		}
		stale := ""
		if before.hw < leader.epochStart() {
			stale = fmt.Sprintf("%s's HW is below the offset at which its epoch starts (%d).",
				leader.name, leader.epochStart())
		}
		return decide(i, defect, action, t.lacksCommitted(i, name, x), stale)
	}
	lag := ""
	if follower.leo() < leader.leo() {
		lag = fmt.Sprintf("But %s is behind %s's LEO (%d).", name, leader.name, leader.leo())
	}
	return decide(i, ordinary, action, lag, t.states[i].ineligibility(name))
}

func startsAdding(before, after replica, follower string) bool {
	return staysLeader(before, after) && !before.maximalISR.has(follower) && after.maximalISR.has(follower)
}

// ineligibility returns a sentence if the controller's metadata rules out a replica as an ISR member.
func (s state) ineligibility(name string) string {
	switch assigned := s.fields.set("replicas"); {
	case s.fenced.has(name):
		return fmt.Sprintf("But %s is fenced.", name)
	case s.fields.set("shutting down").has(name):
		return fmt.Sprintf("But %s is shutting down.", name)
	case len(assigned) > 0 && !assigned.has(name):
		return fmt.Sprintf("But %s is no longer a replica: the controller's assignment is %s.", name, assigned)
	}
	return ""
}

// forgottenExpansion describes step i if a leader stops waiting for a follower that the
// controller adds to the ISR at the leader's request.
func (t *trace) forgottenExpansion(i int, name string) decision {
	before, leader := t.around(i, name)
	if !staysLeader(before, leader) {
		return decision{}
	}
	for _, follower := range before.maximalISR {
		if before.isr.has(follower) || leader.maximalISR.has(follower) {
			continue
		}
		ignoresMember := func(s state) bool { return s.isr.has(follower) && !s.replicas[name].maximalISR.has(follower) }
		accepted := i
		for accepted < t.length() && !t.states[accepted].isr.has(follower) {
			accepted++
		}
		fallsBehind := t.end().replicas[follower].lacks(t.end().replicas[name].records()) != nil
		matters := fallsBehind || ignoresMember(t.end()) || t.missing(t.length(), follower) != nil
		if s := t.states[accepted]; s.epoch != leader.epoch || !ignoresMember(s) || !matters {
			continue
		}
		asked := t.lastStepOf(name, i, func(before, after replica) bool { return startsAdding(before, after, follower) })
		acceptance := fmt.Sprintf("the controller accepts that request in step %d", accepted)
		if accepted == i {
			acceptance = "the controller has accepted that request"
		}
		return decide(i, defect,
			fmt.Sprintf("%s resets its maximal ISR from %s to %s, which drops %s.", name, before.maximalISR, leader.maximalISR, follower),
			fmt.Sprintf("But %s started a request to add %s to the ISR in step %d, and %s.", name, follower, asked, acceptance))
	}
	return decision{}
}

// admission describes step i if the controller accepts a request that adds a follower to the ISR.
func (t *trace) admission(i int, name string) decision {
	before, after := t.states[i-1], t.states[i]
	if before.isr.has(name) || !after.isr.has(name) || after.leader == name || before.leader != after.leader {
		return decision{}
	}
	asked := t.lastStep(i, func(before, after state) bool {
		leader := before.replicas[name].follows
		return startsAdding(before.replicas[leader], after.replicas[leader], name)
	})
	if asked == 0 || asked == i {
		return decision{}
	}
	then := t.states[asked-1].replicas[name]
	leader := after.replicas[then.follows]
	action := fmt.Sprintf("The controller accepts %s's request to add %s to the ISR, which rests on %[2]s's fetch from offset %[3]d in step %[4]d.",
		leader.name, name, then.leo(), asked)

	if missing := t.missing(i, name); missing != nil && !t.followsUncleanElection(i) {
		rank := defect
		if after.replicas[name].down {
			rank = ordinary // The controller cannot know of the failure yet.
		}
		return decide(i, rank, action, t.lacksCommitted(i, name, missing[0]), t.restartSince(asked, i, name))
	}
	if leader.leads && !leader.maximalISR.has(name) {
		return decide(i, defect, action, t.restartSince(asked, i, leader.name),
			fmt.Sprintf("%s's maximal ISR is now %s, without %s.", leader.name, leader.maximalISR, name))
	}
	if objection := after.ineligibility(name); objection != "" {
		return decide(i, ordinary, action, objection)
	}
	return decision{}
}

// restartSince returns a sentence if a broker restarted between two steps.
func (t *trace) restartSince(first, last int, name string) string {
	step := t.lastStepOf(name, last, func(before, after replica) bool { return before.down && !after.down })
	if step <= first {
		return ""
	}
	return fmt.Sprintf("%s has restarted since then, in step %d.", name, step)
}

// shrink describes step i if a leader drops an ISR member that has the leader's whole log.
func (t *trace) shrink(i int, name string) decision {
	s := t.states[i-1]
	before, leader := t.around(i, s.leader)
	drops := before.isr.has(name) && !leader.isr.has(name) && s.isr.has(name)
	if !staysLeader(before, leader) || !drops || before.recordedLEO(name) != before.leo() {
		return decision{}
	}
	return decide(i, ordinary,
		fmt.Sprintf("%s removes %s from the ISR.", leader.name, name),
		fmt.Sprintf("But %s lacks nothing: it last fetched from offset %d, which is %s's LEO.", name, before.leo(), leader.name))
}
