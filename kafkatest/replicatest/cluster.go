package replicatest

import "slices"

// world is the state of the nodes, the network and the clients.
type world struct {
	nodes [maxBrokers + 1]ref // in store.views
	links [maxBrokers]link

	metadata  ref // the last message that the controller has published
	committed ref // the longest log that has been below a leader's high watermark
	consumed  ref // the longest sequence of values that has been readable
	acked     valueSet
	owed      valueSet // the writes to the current leader that it has had no reason to reject, until it acknowledges them
	outsiders outsiders

	behind, down, expired brokerSet // A broker is behind until it gets the latest metadata.
	records, faults       uint8
	stops, powerFailures  uint8 // A stop is a crash or a power failure.
	minISR, minISRChanges uint8
	violated              property
	Padding               [2]uint8 // The engine compares worlds byte by byte.
}

// link has the calls of one broker that are in flight. Each field is a queue in store.queues.
type link struct {
	delayed, late     ref // to other brokers: from a Fetch event, and from any other event
	responses         ref // from other brokers
	requests, answers ref // with the controller; an answer without a response is a timeout
}

func (w *world) link(b ID) *link { return &w.links[b-1] }

// isEnough reports whether a set has at least min ISR members.
func (w *world) isEnough(brokers brokerSet) bool { return brokers.size() >= int(w.minISR) }

// cluster defines the steps of a world.
type cluster struct {
	*store
	config  Config
	minISR  int // at the start of a run
	brokers []ID
	all     brokerSet
	nodes   nodes

	longestWait int // the result of measureWait, in ticks

	witness string   // describes the last violation
	journal *journal // may be nil

	// These fields are about the current step.
	fault   callFault
	called  brokerSet // the receivers of the calls to which a fault can apply
	nesting int
}

// newCluster returns a cluster of live nodes.
func newCluster(config Config, minISR int) *cluster {
	if minISR != config.MinISR[0] {
		config.Crashes, config.PowerFailures = 0, 0
	}
	all := firstBrokers(config.Brokers)
	c := &cluster{store: newStore(), config: config, minISR: minISR, all: all, brokers: all.members()}
	c.nodes = c.newLiveNodes()
	return c
}

func (c *cluster) newLiveNodes() *liveNodes {
	return &liveNodes{newNode: c.config.New, env: Env{Brokers: c.config.Brokers, MinISR: c.minISR, store: c.store}}
}

func (c *cluster) view(w *world, id ID) *view { return &c.views[w.nodes[id]] }

// start returns the initial world, with new nodes. The fault applies to the calls of Config.New and of the first metadata.
func (c *cluster) start(fault callFault) (w world) {
	w.minISR = uint8(c.minISR)
	c.fault, c.called = fault, 0
	c.send(&w, Controller, input{})
	var calls []call
	for _, b := range c.brokers {
		calls = append(calls, c.send(&w, b, input{}).calls...)
	}
	c.boot(&w, calls, NoLeader) // Every receiver now exists.
	if w.metadata == 0 && w.violated == noViolation {
		stop("the controller publishes no metadata; call Env.Publish in Config.New")
	}
	for _, b := range c.brokers {
		c.perform(&w, step{op: opLearn, broker: b})
	}
	c.fault = callFault{}
	c.checkState(&w)
	return w
}

// isEnabled reports whether a step can occur. The code may still refuse it.
func (c *cluster) isEnabled(w *world, s step) bool {
	b := s.broker
	switch {
	case w.violated != noViolation, s.fault.to != 0 && c.config.NoLateFetches:
		return false
	case s.op == opSetMinISR:
		isNewValue := s.arg != w.minISR && slices.Contains(c.config.MinISR, int(s.arg))
		return isNewValue && int(w.minISRChanges) < c.config.MinISRChanges && w.powerFailures == 0
	case !c.all.has(b):
		return false
	}
	l := w.link(b)
	switch s.op { // These steps do not need a running broker.
	case opAlterPartition:
		return l.requests != 0
	case opLoseRequest:
		return l.requests != 0 && !c.config.NoControllerTimeouts
	case opExpire:
		return !w.expired.has(b)
	case opRestart:
		return w.down.has(b) && w.expired.has(b)
	}
	if w.down.has(b) {
		return false
	}
	switch s.op {
	case opProduce:
		return w.records < maxRecords
	case opRespond:
		return l.responses != 0
	case opLoseResponse:
		return l.responses != 0 && !c.config.NoLateFetches
	case opDeliverFetch:
		return l.delayed != 0
	case opDeliverCall:
		return c.findCall(l.late, ID(s.arg)) >= 0
	case opLearn:
		return w.behind.has(b)
	case opAnswer:
		return l.answers != 0
	case opLoseAnswer:
		return l.answers != 0 && !c.config.NoControllerTimeouts
	case opReconnect:
		return w.expired.has(b)
	case opShrink:
		return c.view(w, b).leader == b && brokerSet(s.arg)&^c.all == 0
	case opFetch:
		return !c.config.NoLateFetches
	case opDelayFetch:
		return l.delayed == 0 && !c.config.NoLateFetches
	case opKill:
		return int(w.stops) < c.config.PowerFailures || w.powerFailures == 0 && int(w.stops) < c.config.Crashes
	case opPowerFailure:
		return int(w.stops) < c.config.PowerFailures && w.minISRChanges == 0 && int(s.arg) <= c.view(w, b).leo
	}
	return true
}

// take performs a step if it is enabled, and checks the properties after it.
func (c *cluster) take(w *world, s step) bool {
	if !c.isEnabled(w, s) {
		return false
	}
	nodes, acked, behind := w.nodes, w.acked, w.behind
	c.fault, c.called = s.fault, 0
	c.perform(w, s)
	c.fault, s.fault = callFault{}, s.fault.within(c.called)
	if w.nodes != nodes || w.acked != acked || w.behind != behind {
		c.checkState(w)
	}
	c.journal.addStep(s, w)
	return true
}

func (c *cluster) perform(w *world, s step) {
	if s.op == opSetMinISR {
		w.minISR, w.minISRChanges = s.arg, w.minISRChanges+1
		c.send(w, Controller, input{kind: minISREvent, n: s.arg})
		return
	}
	b, l := s.broker, w.link(s.broker)
	switch s.op {
	case opProduce:
		w.records++
		c.deliver(w, b, input{kind: produceEvent, n: w.records - 1})
	case opReplicate, opLoseFetchResponse, opFetch, opDelayFetch:
		c.fetch(w, s)
	case opRespond:
		c.respond(w, c.queues.remove(&l.responses, 0))
	case opDeliverFetch:
		c.request(w, c.queues.remove(&l.delayed, 0), NoLeader) // The caller no longer waits for the response.
	case opLoseResponse:
		c.queues.remove(&l.responses, 0)
	case opDeliverCall:
		sent, _ := c.removeCall(&l.late, ID(s.arg))
		c.transmit(w, sent)
	case opLearn:
		w.behind &^= only(b)
		c.deliver(w, b, input{kind: metadataEvent, message: w.metadata})
	case opAlterPartition, opLoseRequest:
		c.takeRequest(w, s)
	case opAnswer:
		c.respond(w, c.queues.remove(&l.answers, 0))
	case opLoseAnswer:
		answer := c.queues.remove(&l.answers, 0)
		answer.response = 0
		c.respond(w, answer)
	case opTick:
		c.deliver(w, b, input{kind: tickEvent})
	case opShrink:
		c.deliver(w, b, input{kind: lagEvent, n: s.arg})
	case opExpire:
		w.expired |= only(b)
		c.send(w, Controller, input{kind: expireEvent, peer: b, preferred: ID(s.arg)})
	case opReconnect:
		w.expired &^= only(b)
		c.send(w, Controller, input{kind: reconnectEvent, peer: b, preferred: ID(s.arg)})
	case opElect:
		c.send(w, Controller, input{kind: electEvent, peer: b})
	case opKill, opPowerFailure:
		c.crash(w, s)
	case opRestart:
		w.down &^= only(b)
		w.expired &^= only(b)
		w.behind |= only(b)
		c.boot(w, c.send(w, b, input{kind: restartEvent}).calls, ID(s.arg))
	}
}

// send gives a node an input. The caller must route the calls of the outcome.
func (c *cluster) send(w *world, id ID, in input) *outcome {
	if w.violated != noViolation {
		return &outcome{}
	}
	c.noteInput(w, id, in)
	before := w.nodes[id]
	o := c.nodes.handle(id, before, in)
	c.journal.addInput(id, in, o)
	if o.panicked != "" {
		c.violate(w, noPanic, "%s", o.panicked)
		return o
	}
	w.nodes[id] = o.state
	w.acked |= o.acked
	w.owed &^= o.acked
	if id == Controller {
		c.notePartition(w, in, &c.views[before], &c.views[o.state])
	}
	if o.published != 0 && o.published != w.metadata {
		w.metadata, w.behind = o.published, c.all
	}
	c.checkTransition(w, id, &c.views[before], &c.views[o.state])
	return o
}

// deliver gives a node an input, and routes its calls.
func (c *cluster) deliver(w *world, id ID, in input) *outcome {
	o := c.send(w, id, in)
	for _, next := range o.calls {
		c.route(w, next)
	}
	return o
}

// boot routes the calls of brokers that start. The controller answers at once, so a broker is registered before it acts.
func (c *cluster) boot(w *world, calls []call, preferred ID) {
	for _, next := range calls {
		if next.to != Controller {
			c.route(w, next)
		} else if next = c.request(w, next, preferred); next.response != 0 {
			c.respond(w, next)
		}
	}
}

func (c *cluster) crash(w *world, s step) {
	b, in := s.broker, input{kind: crashEvent}
	if s.op == opPowerFailure {
		in = input{kind: powerFailureEvent, n: s.arg}
		w.powerFailures++
	}
	c.send(w, b, in)
	w.stops++
	w.down |= only(b)
	var orphans ref
	for _, sent := range c.queues.items[w.link(b).requests] {
		sent.isOrphan = true
		orphans = c.queues.push(orphans, sent)
	}
	*w.link(b) = link{requests: orphans}
	for _, other := range c.brokers {
		l := w.link(other)
		c.removeCall(&l.delayed, b)
		for found := true; found; {
			_, found = c.removeCall(&l.late, b)
		}
	}
}
