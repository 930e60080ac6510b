package kafka

import "unsafe"

var nextLeader = either("next_leader", func(p *Protocol) *bool { return &p.AnyLeader },
	"in-order | any", "in-order", "",
	"Selects which eligible replica the controller elects. With `in-order`, the controller elects the first "+
		"eligible replica in the assignment, as Kafka does. With `any`, the controller may elect any eligible replica. "+
		"With `any`, the search can be faster, because mc can skip states that differ only in broker names.").ofScenario()

// asymmetric says why the brokers of a run are not interchangeable; "" if they are. That
// runs start with b1 as leader is no reason: a run from a start with other names is a run
// of ours with other names, and no claim tells brokers apart.
func (p *Protocol) asymmetric() string {
	switch {
	case !p.AnyLeader:
		return "the controller elects replicas in assignment order, so brokers are not interchangeable; set next_leader=any"
	case p.HasReader && p.FetchFromFollower:
		return "the consumer shares a rack with the last broker, so brokers are not interchangeable; set fetch_from_follower=off"
	}
	return ""
}

// outcome is what a change of the partition comes to.
type outcome struct {
	fits bool // within max_leader_epoch

	// With next_leader: any, who could be elected in place of the one who is, and that
	// one; nobody if there was no election. If again is elected the epoch rises once
	// more, as the leader of a shrunken ISR is the same.
	from  Set
	again Node
}

// orElse makes of a step in which a leader was elected one for each who could be. What a
// step does depends on who that is only at the controller.
func (p *Protocol) orElse(n *State, out *steps, o outcome, args ...uint8) {
	if o.from == 0 {
		return
	}
	done := *n
	out.Drop()
	for b := range p.Brokers {
		if !o.from.Has(b) {
			continue
		}
		next := stepElecting(out, NodeOf(b), args)
		*next = done
		c := &next.Controller
		if c.Leader == NodeOf(b) {
			continue
		}
		c.leadInstead(b)
		if o.again == NodeOf(b) {
			c.Epoch++
		}
		if c.Epoch > p.maxLeaderEpoch {
			out.Drop()
			out.Stopped(ofEpochs) // for all that its rule does
		}
	}
}

// leadInstead makes broker b the leader in place of another who was elected from among
// several. Where he became the ISR alone, an ELR that is left is the one he came from.
func (c *Controller) leadInstead(b int) {
	if was := c.Leader.Index(); c.Isr == Of(was) {
		c.Isr = Of(b)
		if c.Elr != 0 {
			c.Elr = (c.Elr | Of(was)) &^ Of(b)
		}
	}
	c.Leader = NodeOf(b)
}

// Renaming gives each broker another name: To is by index, and has every index once.
type Renaming struct {
	to    [MaxBrokers]uint8
	from  [MaxBrokers]uint8 // the inverse of to
	sets  [1 << MaxBrokers]Set
	nodes [MaxBrokers + 1]Node
	moved Set // brokers whose name changes
}

// NewRenaming is the renaming of broker b to to[b]; who is not in to keeps his name.
func NewRenaming(to ...int) *Renaming {
	r := &Renaming{}
	for b := range MaxBrokers {
		r.to[b] = uint8(b)
		if b < len(to) {
			r.to[b] = uint8(to[b])
		}
		r.from[r.to[b]] = uint8(b)
		if int(r.to[b]) != b {
			r.moved |= Of(b)
		}
		r.nodes[NodeOf(b)] = NodeOf(int(r.to[b]))
	}
	for x := range r.sets {
		for b := range MaxBrokers {
			if Set(x).Has(b) {
				r.sets[x] |= Of(int(r.to[b]))
			}
		}
	}
	return r
}

// Apply makes of image what s is with other names.
func (r *Renaming) Apply(image, s *State) {
	*image = *s
	r.rename(image)
}

// rename gives the brokers of a state their other names.
func (r *Renaming) rename(s *State) {
	r.renameCurrent(s, MaxBrokers)
	r.renamePast(s)
}

// moveBrokers permutes the brokers in place, one cycle of the permutation at a time.
func (r *Renaming) moveBrokers(brokers *[MaxBrokers]Broker) {
	for todo := r.moved; todo != 0; todo = todo.rest() {
		start := todo.lowest()
		saved, b := brokers[start], start
		for next := int(r.from[b]); next != start; b, next = next, int(r.from[next]) {
			brokers[b] = brokers[next]
			todo &^= Of(next)
		}
		brokers[b] = saved
	}
}

// reorder permutes an array that is indexed by broker.
func reorder[T any](a *[5]T, from *[MaxBrokers]uint8) {
	a[0], a[1], a[2], a[3], a[4] = a[from[0]], a[from[1]], a[from[2]], a[from[3]], a[from[4]]
}

// renameCurrent renames everything except Published and Outlived in a state with n brokers.
func (r *Renaming) renameCurrent(s *State, n int) {
	r.moveBrokers(&s.Brokers)
	for b := range n {
		r.broker(&s.Brokers[b])
	}
	c := &s.Controller
	reorder(&c.Incarnations, &r.from)
	c.Leader, c.Isr, c.Elr, c.LastKnown = r.nodes[c.Leader], r.sets[c.Isr], r.sets[c.Elr], r.sets[c.LastKnown]
	c.Fenced, c.ShuttingDown, c.Removed, c.Adding = r.sets[c.Fenced], r.sets[c.ShuttingDown], r.sets[c.Removed], r.sets[c.Adding]
	c.Removing, c.Offline = r.sets[c.Removing], r.sets[c.Offline]
	c.Decided.Leader, c.Decided.Isr = r.nodes[c.Decided.Leader], r.sets[c.Decided.Isr]
	s.Ghosts.Suspects, s.Reader.From = r.sets[s.Ghosts.Suspects], r.nodes[s.Reader.From]
	if s.Alter.namesBrokers() {
		r.request(&s.Alter)
	}
}

// renamePast renames the brokers in Published and Outlived.
func (r *Renaming) renamePast(s *State) {
	for i := range s.Published {
		if v := &s.Published[i]; *v != (News{}) {
			v.Leader, v.Isr, v.Removed = r.nodes[v.Leader], r.sets[v.Isr], r.sets[v.Removed]
		}
	}
	for v, w := range s.Outlived {
		if w != 0 {
			s.Outlived[v] = NewWait(r.nodes[w.At()], w.End())
		}
	}
}

// broker renames those whom a broker speaks of.
func (r *Renaming) broker(x *Broker) {
	x.Leader, x.Response.From = r.nodes[x.Leader], r.nodes[x.Response.From]
	if !x.tracksOthers() {
		return
	}
	x.Isr, x.Change.Brokers, x.Gone = r.sets[x.Isr], r.sets[x.Change.Brokers], r.sets[x.Gone]
	x.Sessions, x.Failed, x.Starved = r.sets[x.Sessions], r.sets[x.Failed], r.sets[x.Starved]
	reorder(x.remoteWords(), &r.from)
	r.request(&x.Request)
}

func (r *Renaming) request(a *Alter) {
	a.From, a.Isr = r.nodes[a.From], r.sets[a.Isr]
	reorder(&a.Incarnations, &r.from)
}

// tracksOthers reports whether any field other than Leader and Response.From refers to
// a broker. The result is false for most followers.
func (x *Broker) tracksOthers() bool {
	r := x.remoteWords()
	return x.Isr|x.Change.Brokers|x.Gone|x.Sessions|x.Failed|x.Starved != 0 || r[0]|r[1]|r[2]|r[3]|r[4] != 0 ||
		x.Request.namesBrokers()
}

// remoteWords returns Remotes with one word per follower. It fails to compile if Remote changes size.
func (x *Broker) remoteWords() *[MaxBrokers]uint32 {
	return (*[unsafe.Sizeof(x.Remotes) / 4]uint32)(unsafe.Pointer(&x.Remotes))
}

// namesBrokers reports whether any field refers to a broker.
func (a *Alter) namesBrokers() bool {
	return a.From != Nobody || a.Isr != 0 || a.Incarnations != [MaxBrokers]Known[Incarnation]{}
}
