package replicatest

const (
	maxRounds      = 200
	maxQuietRounds = 12 // in which no node reports a new state
	maxProbes      = 3  // the writes that a recovery check tries
)

// obstacle is the first condition of a recovery that is not met.
type obstacle uint8

const (
	recovered obstacle = iota
	lacksLeader
	lacksISRMember
	lacksAck
	lacksEqualLog
)

// settle stops the faults, and lets the brokers work in rounds. The held followers keep their sessions,
// but never fetch again. All others must join the ISR, a new write must then be acknowledged, and their
// logs must become equal. A write can end a stall, so the leader must first finish with the earlier writes.
//
// If isKnown is not nil, it is asked before each early round whether the world is known to recover.
func (c *cluster) settle(w *world, held brokerSet, isKnown func(*world) bool) {
	goal := recovers
	if held != 0 {
		goal = commitsWithoutLagging
	}
	if c.skips(goal) && c.skips(commitsWithoutWrite) || !w.isEnough(c.all&^held) {
		return
	}
	var probe valueSet // the last write
	lastRound := maxRounds
	for round, quiet, probes := 1, 0, 0; w.violated == noViolation; round++ {
		if probe == 0 && isKnown != nil && isKnown(w) {
			return
		}
		before := c.viewsOf(w)
		c.runRound(w, held, round)
		if quiet++; c.viewsOf(w) != before {
			quiet = 0
		}
		problem, b := c.findObstacle(w, held, probe)
		isStuck := quiet >= maxQuietRounds || round >= lastRound
		wantsProbe := problem == lacksAck && (probe == 0 || isStuck) && probes < maxProbes
		if isStuck && (problem == lacksAck || c.skips(goal)) {
			c.checkEarlierWrites(w)
		}
		switch {
		case problem == recovered:
			return
		case !isStuck && c.awaitsEarlierWrites(w):
		case c.skips(goal) && (isStuck || wantsProbe):
			return
		case wantsProbe && w.behind == 0 && w.records < maxRecords:
			if probe == 0 {
				lastRound = round + maxRounds
			}
			probe, probes, quiet = 1<<w.records, probes+1, 0
			c.take(w, step{op: opProduce, broker: b})
		case isStuck:
			c.reportStall(w, goal, problem, b)
		}
	}
}

func (c *cluster) viewsOf(w *world) (views [maxBrokers + 1]view) {
	for id, state := range w.nodes {
		views[id] = c.views[state]
	}
	return views
}

func (c *cluster) runRound(w *world, held brokerSet, round int) {
	c.journal.startRound(held)
	for _, b := range c.brokers {
		l := w.link(b)
		if w.down.has(b) {
			c.take(w, step{op: opExpire, broker: b})
			c.take(w, step{op: opRestart, broker: b})
		}
		c.take(w, step{op: opReconnect, broker: b})
		c.drain(w, step{op: opAlterPartition, broker: b}, l.requests)
		if held != 0 { // The two kinds of recovery cover both orders of a response and the metadata.
			c.drain(w, step{op: opAnswer, broker: b}, l.answers)
		}
		c.take(w, step{op: opLearn, broker: b})
		c.drain(w, step{op: opAnswer, broker: b}, l.answers)
		for _, late := range c.queues.items[l.late] {
			c.take(w, step{op: opDeliverCall, broker: b, arg: uint8(late.to)})
		}
		c.drain(w, step{op: opRespond, broker: b}, l.responses)
		if !held.has(b) {
			c.take(w, step{op: opReplicate, broker: b})
		}
		c.take(w, step{op: opTick, broker: b})
		// A shrink in every round could keep the leader from ever proposing an expansion.
		if lagging := held &^ only(b); lagging != 0 && round%2 == 0 {
			c.take(w, step{op: opShrink, broker: b, arg: uint8(lagging)})
		}
	}
}

// drain takes a step once for each call in a queue.
func (c *cluster) drain(w *world, s step, queue ref) {
	for range c.queues.items[queue] {
		c.take(w, s)
	}
}

// findObstacle also returns the broker that the obstacle is about.
func (c *cluster) findObstacle(w *world, held brokerSet, probe valueSet) (obstacle, ID) {
	leader := c.currentLeader(w)
	if leader == NoLeader {
		return lacksLeader, c.view(w, Controller).leader
	}
	if outside := c.all &^ held &^ c.view(w, Controller).isr; outside != 0 {
		return lacksISRMember, outside.members()[0]
	}
	if w.acked&probe == 0 {
		return lacksAck, leader
	}
	for _, b := range c.brokers {
		if !held.has(b) && c.view(w, b).log != c.view(w, leader).log {
			return lacksEqualLog, b
		}
	}
	return recovered, NoLeader
}

func (c *cluster) reportStall(w *world, goal property, problem obstacle, b ID) {
	switch {
	case problem == lacksLeader && b == NoLeader:
		c.violate(w, goal, "every broker has a session, but the controller elects no leader")
	case problem == lacksLeader:
		c.violate(w, goal, "the controller has elected %v, which never reports that it is the leader", b)
	case problem == lacksISRMember:
		c.violate(w, goal, "%v never joins the controller's ISR", b)
	case problem == lacksAck:
		c.violate(w, goal, "leader %v never acknowledges a new write with Env.Ack", b)
	default:
		c.violate(w, goal, "the log of %v never equals that of the leader", b)
	}
}
