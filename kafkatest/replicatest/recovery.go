package replicatest

const (
	maxRounds      = 200
	maxQuietRounds = 12 // in which no node reports a new state
	quietWaits     = 4  // Slow code gets enough quiet rounds for this many of its longest waits.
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

// settle performs a recovery check. It stops the faults, and lets the brokers work in rounds. The held followers
// keep their sessions, but never fetch again. All others must join the ISR, a new write must then be acknowledged,
// and their logs must become equal.
//
// A write can end a stall, so opQuiesce postpones it until the leader has finished with the earlier writes.
// That can hide a bug of overlapping writes, so opSettle writes at once. The result says whether the write was postponed.
//
// If isKnown is not nil, it is asked before each early round whether the world is known to recover.
func (c *cluster) settle(w *world, s step, isKnown func(*world) bool) (hasWaited bool) {
	goal, held := recovers, brokerSet(s.arg)
	if held != 0 {
		goal = commitsWithoutLagging
	}
	waits := s.op == opQuiesce && !c.skips(commitsWithoutWrite)
	if c.skips(goal) && !waits || !w.isEnough(c.all&^held) {
		return false
	}
	var probe valueSet // the last write
	// A round has one tick, and a timer can fire several times in vain, as for an expansion that the controller rejects.
	slowdown := 1 + c.longestWait*quietWaits/maxQuietRounds
	lastRound := maxRounds * slowdown
	for round, quiet, probes := 1, 0, 0; w.violated == noViolation; round++ {
		if probe == 0 && !hasWaited && isKnown != nil && isKnown(w) {
			return false
		}
		before := c.viewsOf(w)
		c.journal.startRound(s)
		c.runRound(w, held, round)
		if quiet++; c.viewsOf(w) != before {
			quiet = 0
		}
		problem, b := c.findObstacle(w, held, probe)
		isStuck := quiet >= maxQuietRounds*slowdown || round >= lastRound
		wantsProbe := problem == lacksAck && (probe == 0 || isStuck) && probes < maxProbes
		if waits && isStuck && (problem == lacksAck || c.skips(goal)) {
			c.checkEarlierWrites(w)
		}
		switch {
		case problem == recovered:
			return hasWaited
		case waits && wantsProbe && !isStuck && c.findWaiting(w, b) != waitingRecords{}:
			hasWaited = true
		case c.skips(goal) && (isStuck || wantsProbe):
			return hasWaited
		case wantsProbe && (w.behind == 0 || isStuck) && w.records < maxRecords: // Heartbeats can keep a broker behind.
			if probe == 0 {
				lastRound = round + maxRounds*slowdown
			}
			probe, probes, quiet = 1<<w.records, probes+1, 0
			c.take(w, step{op: opProduce, broker: b})
		case isStuck && wantsProbe && probe == 0:
			stop("a run has %d writes, so the recovery check cannot add one. Remove a write from the steps or the trace", maxRecords)
		case isStuck:
			c.reportStall(w, goal, problem, b)
		}
	}
	return hasWaited
}

func (c *cluster) viewsOf(w *world) (views [maxBrokers + 1]view) {
	for id, state := range w.nodes {
		views[id] = c.views[state]
	}
	return views
}

func (c *cluster) runRound(w *world, held brokerSet, round int) {
	for _, b := range c.brokers {
		c.exchangeMessages(w, b, held)
		c.take(w, step{op: opTick, broker: b})
		// A shrink in every round could keep the leader from ever proposing an expansion.
		if lagging := held &^ only(b); lagging != 0 && round%2 == 0 {
			c.take(w, step{op: opShrink, broker: b, arg: uint8(lagging)})
		}
	}
}

// exchangeMessages gives a broker a session, delivers its messages, and lets it fetch unless it is held.
func (c *cluster) exchangeMessages(w *world, b ID, held brokerSet) {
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
	for _, to := range c.brokers { // The order of the queue can be that of a map.
		c.drain(w, step{op: opDeliverCall, broker: b, arg: uint8(to)}, l.late)
	}
	c.drain(w, step{op: opRespond, broker: b}, l.responses)
	if !held.has(b) {
		c.take(w, step{op: opReplicate, broker: b})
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
