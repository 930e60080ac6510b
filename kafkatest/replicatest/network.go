package replicatest

import "slices"

// maxNestedCalls limits a chain of calls in which each broker calls the next one while it handles a request.
const maxNestedCalls = 8

// route sends a call that a step has no special rule for. A call to the controller waits in a queue.
func (c *cluster) route(w *world, next call) {
	l := w.link(next.from)
	if next.to == Controller {
		l.requests = c.queues.push(l.requests, next)
		return
	}
	c.cancelResponses(l, next.to)
	c.transmit(w, next)
}

// transmit delivers a call between brokers, unless the current step delays or loses it.
func (c *cluster) transmit(w *world, sent call) {
	c.called |= only(sent.to)
	switch l := w.link(sent.from); {
	case !c.fault.to.has(sent.to):
		c.arrive(w, sent)
	case !c.fault.isLoss && !w.down.has(sent.to):
		l.late = c.queues.push(l.late, sent)
	}
}

// arrive delivers a call to a broker, and queues the response.
func (c *cluster) arrive(w *world, sent call) {
	if c.nesting++; c.nesting > maxNestedCalls {
		stop("%v and %v call each other without end; respond to a Request with Env.Reply", sent.from, sent.to)
	}
	if sent = c.request(w, sent, NoLeader); sent.response != 0 && !sent.isOrphan {
		l := w.link(sent.from)
		l.responses = c.queues.push(l.responses, sent)
	}
	c.nesting--
}

// cancelResponses ends the wait for all earlier calls to a broker.
func (c *cluster) cancelResponses(l *link, to ID) {
	c.removeCall(&l.responses, to)
	late := c.queues.items[l.late]
	l.late = 0
	for _, sent := range late {
		sent.isOrphan = sent.isOrphan || sent.to == to
		l.late = c.queues.push(l.late, sent)
	}
}

// findCall returns the index of the oldest call to a broker in a queue, or -1.
func (c *cluster) findCall(queue ref, to ID) int {
	return slices.IndexFunc(c.queues.items[queue], func(queued call) bool { return queued.to == to })
}

// removeCall removes the oldest call to a broker from a queue.
func (c *cluster) removeCall(queue *ref, to ID) (removed call, found bool) {
	i := c.findCall(*queue, to)
	if i < 0 {
		return call{}, false
	}
	return c.queues.remove(queue, i), true
}

// request delivers a call, and returns it with its response, if any.
func (c *cluster) request(w *world, sent call, preferred ID) call {
	if !w.down.has(sent.to) {
		sent.response = c.deliver(w, sent.to, input{kind: requestEvent, peer: sent.from, preferred: preferred, message: sent.request}).reply
	}
	return sent
}

// respond gives the caller its response, or a timeout if there is none.
func (c *cluster) respond(w *world, sent call) {
	if sent.response == 0 {
		c.deliver(w, sent.from, input{kind: timeoutEvent, request: sent.request})
		return
	}
	c.deliver(w, sent.from, input{kind: responseEvent, peer: sent.to, message: sent.response, request: sent.request})
}

// fetch lets a follower call its leader. The kind of step decides what happens to the messages.
func (c *cluster) fetch(w *world, s step) {
	l := w.link(s.broker)
	for _, next := range c.send(w, s.broker, input{kind: fetchEvent}).calls {
		if next.to == Controller {
			c.route(w, next)
			continue
		}
		c.cancelResponses(l, next.to)
		switch s.op {
		case opFetch:
			c.arrive(w, next)
		case opDelayFetch:
			c.removeCall(&l.delayed, next.to)
			l.delayed = c.queues.push(l.delayed, next)
		default:
			if next = c.request(w, next, NoLeader); next.response != 0 && s.op == opReplicate {
				c.respond(w, next)
			}
		}
	}
}

// takeRequest delivers or loses a broker's oldest call to the controller.
func (c *cluster) takeRequest(w *world, s step) {
	l := w.link(s.broker)
	sent := c.queues.remove(&l.requests, 0)
	if s.op == opAlterPartition {
		sent = c.request(w, sent, NoLeader)
	}
	if !sent.isOrphan {
		l.answers = c.queues.push(l.answers, sent)
	}
}
