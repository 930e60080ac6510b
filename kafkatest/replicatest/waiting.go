package replicatest

// This file checks the property commitsWithoutWrite.
//
// Kafka's leader recomputes its high watermark after a write, a fetch with a new offset, and a change of the
// partition's leader or ISR. It also waits for an unfenced follower outside the ISR that is about to join, and it does not
// recompute when that follower's time is over or the controller rejects it (Partition.maybeIncrementLeaderHW).
// The property therefore applies only if the leader had no such follower whenever it has recomputed since the last change.
// Kafka does not recompute after a change of min ISR either, so the property then needs a full ISR.

// outsiders tracks whether the leader can be waiting for a follower outside the ISR. The zero value says that it can.
type outsiders struct {
	// absent has the followers that have called no broker since a Lag event named them,
	// or since the leader epoch began without them.
	absent brokerSet
	// fenced has the followers that have had no session and called no broker since an Expire event removed them from the ISR.
	fenced brokerSet
	// areIgnored says that all followers outside the ISR were absent or fenced at the last change of the leader or the ISR,
	// and at each later event on which the leader recomputes its high watermark.
	areIgnored bool
	// awaitsMetadata says that the leader has got no metadata since that change.
	awaitsMetadata bool
}

func (o *outsiders) includes(followers brokerSet) bool { return followers&^o.absent&^o.fenced == 0 }

// noteInput updates the records that the leader must acknowledge, and the followers that it can be waiting for.
// The node has not yet got the input.
func (c *cluster) noteInput(w *world, id ID, in input) {
	o, controller := &w.outsiders, c.view(w, Controller)
	o.fenced &= w.expired
	if id == Controller {
		return
	}
	if in.kind == requestEvent {
		o.absent &^= only(in.peer)
		o.fenced &^= only(in.peer)
		o.areIgnored = o.areIgnored && controller.isr.has(in.peer)
	}
	if id != controller.leader {
		return
	}
	isNewMetadata := in.kind == metadataEvent && o.awaitsMetadata
	if isNewMetadata || in.kind == produceEvent || in.kind == requestEvent || in.kind == responseEvent {
		o.areIgnored = o.areIgnored && o.includes(c.all&^controller.isr)
	}
	switch {
	case isNewMetadata:
		o.awaitsMetadata = false
	case in.kind == crashEvent || in.kind == powerFailureEvent:
		w.owed = 0 // The producers have lost their connections.
	case in.kind == lagEvent && id == c.currentLeader(w):
		o.absent |= brokerSet(in.n)
	case in.kind == produceEvent && !w.behind.has(id) && w.isEnough(controller.isr):
		w.owed |= 1 << in.n
	}
}

// notePartition does the same after an input of the controller.
func (c *cluster) notePartition(w *world, in input, before, after *view) {
	o := &w.outsiders
	if in.kind == expireEvent {
		o.fenced |= only(in.peer) & before.isr &^ after.isr
	}
	isNewEpoch := before.leader != after.leader || before.epoch != after.epoch
	if isNewEpoch {
		o.absent = c.all &^ after.isr
	}
	if isNewEpoch || before.isr != after.isr {
		o.areIgnored, o.awaitsMetadata = o.includes(c.all&^after.isr), true
	}
	if isNewEpoch || !w.isEnough(after.isr) {
		w.owed = 0 // The leader may respond with an error, such as NOT_ENOUGH_REPLICAS_AFTER_APPEND.
	}
}

// waitingRecords has the records that a leader has not finished with.
type waitingRecords struct {
	unacknowledged valueSet // of the leader's epoch, with a producer that still waits
	unreadable     valueSet // of the leader's epoch, or acknowledged
}

func (c *cluster) findWaiting(w *world, leader ID) waitingRecords {
	v := c.view(w, leader)
	var ofEpoch, readable valueSet
	for offset, record := range c.logs.items[v.log] {
		if record.Epoch == v.epoch {
			ofEpoch |= valueSetOf(record.Value)
		}
		if offset < v.hw && w.consumed == 0 { // The code may not report State.Readable.
			readable |= valueSetOf(record.Value)
		}
	}
	for _, value := range c.values.items[v.readable] {
		readable |= valueSetOf(value)
	}
	return waitingRecords{ofEpoch & w.owed, (ofEpoch | w.acked) &^ readable}
}

// checkEarlierWrites checks a world in which nothing changes any more.
func (c *cluster) checkEarlierWrites(w *world) {
	leader, isr := c.currentLeader(w), c.view(w, Controller).isr
	mustHaveRecomputed := isr == c.all || w.outsiders.areIgnored && w.minISRChanges == 0
	if leader == NoLeader || !w.isEnough(isr) || !mustHaveRecomputed {
		return
	}
	replicated := c.view(w, leader).has
	for _, b := range isr.members() {
		replicated &= c.view(w, b).has
	}
	waiting := c.findWaiting(w, leader)
	if records := waiting.unacknowledged & replicated; records != 0 {
		c.violate(w, commitsWithoutWrite, "the whole ISR has record %s, but leader %v never acknowledges it with Env.Ack", records.names()[0], leader)
	}
	if records := waiting.unreadable & replicated; records != 0 {
		c.violate(w, commitsWithoutWrite, "the whole ISR has record %s, but a consumer can never read it from leader %v", records.names()[0], leader)
	}
}
