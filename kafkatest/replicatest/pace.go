package replicatest

// maxHandshake is the most round trips that a follower may need after new metadata, before its first real fetch.
const maxHandshake = 2

// pace has the steps that a design needs, beyond Kafka's, to make the same progress.
type pace struct {
	handshake int // the round trips before a broker's first fetch after new metadata
	wait      int // the ticks after each step, in which the timers fire that the step has started

	// isEager is for designs that learn their ISR only from metadata, or have no broker sessions.
	isEager bool
}

// paces returns every pace for the code. Each trace and schedule runs with all of them, because the design is unknown.
func (c *cluster) paces() (all []pace) {
	kinds := []pace{{}, {wait: max(c.longestWait, 1), isEager: true}} // A tick can matter without progress, as for a checkpoint.
	if c.longestWait > 0 {
		kinds = append(kinds, pace{wait: c.longestWait})
	}
	for _, p := range kinds {
		for p.handshake = range maxHandshake + 1 {
			all = append(all, p)
		}
	}
	return all
}

// recovery returns the last step of a trace or schedule. The paces divide the two kinds of recovery check among them.
func (p pace) recovery() step {
	if p.isEager {
		return step{op: opQuiesce}
	}
	return step{op: opSettle}
}

// take takes a step of a trace or schedule, and the steps that the pace adds.
func (f *follower) take(s step) bool {
	if isTaken := f.takeAndWait(s); !isTaken || !f.isEager {
		return isTaken
	}
	switch leader := f.view(Controller).leader; {
	case s.op == opExpire:
		f.leaving |= only(s.broker)
	case s.op == opElect && leader != s.broker: // Without sessions, an expiration is an election that keeps the ISR.
		f.run.take(step{op: opExpire, broker: leader, arg: uint8(s.broker)})
		f.run.take(step{op: opReconnect, broker: leader})
	}
	f.shrinkWithoutSessions()
	return true
}

// takeAndWait takes a step, and waits for the timers of its broker and of the leaders.
// An eager pace delivers the metadata with a response of the controller.
func (f *follower) takeAndWait(s step) bool {
	if !f.run.take(s) {
		return false
	}
	if f.isEager && s.op == opAnswer {
		f.run.take(step{op: opLearn, broker: s.broker})
	}
	var involved brokerSet
	for _, b := range f.brokers {
		if b == s.broker || f.view(b).leader == b {
			involved |= only(b)
		}
	}
	f.tick(involved, f.wait)
	return true
}

// shrinkWithoutSessions lets the leader remove the brokers that have stayed in the ISR after an Expire event.
// It waits until the leader knows of its election, and has no other call to the controller.
func (f *follower) shrinkWithoutSessions() {
	leader := f.currentLeader(&f.world)
	f.leaving &= f.view(Controller).isr &^ only(leader)
	if f.leaving == 0 || leader == NoLeader {
		return
	}
	if l := f.world.link(leader); l.requests == 0 && l.answers == 0 {
		f.takeAndWait(step{op: opShrink, broker: leader, arg: uint8(f.leaving)})
		f.takeAndWait(step{op: opAlterPartition, broker: leader})
		f.takeAndWait(step{op: opAnswer, broker: leader})
		f.leaving = 0
	}
}
