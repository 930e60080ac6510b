package reference

import (
	"cmp"
	"strings"
)

func sameReplicas(a, b controller) bool {
	return a.removed == b.removed && a.adding == b.adding && a.removing == b.removing && a.order == b.order
}

func (c *controller) reassigned() bool { return c.adding != 0 || c.removing != 0 }

// targets are the replicas that the reassignment leads to.
func (t *twin) targets(c *controller) set { return t.all &^ c.removed &^ c.removing }

// ended ends a reassignment if an ISR allows it, and returns what is left of the ISR.
func (t *twin) ended(c *controller, isr set) set {
	left := isr &^ c.removing
	waitsFor := t.targets(c)
	if t.on("completes_with_lagging_replica") {
		waitsFor = c.adding
		if c.adding.size() < c.removing.size() {
			waitsFor |= t.targets(c)
		}
	}
	if t.on("reassignment_waits_for_added_only") {
		waitsFor = c.adding
	}
	if !c.reassigned() || left == 0 || waitsFor&^left != 0 {
		return isr
	}
	c.removed |= c.removing
	t.setOrder(c, c.order)
	c.adding, c.removing = 0, 0
	return left
}

// raises reports whether the leader epoch rises with the change of the assignment.
func (t *twin) raises(was, is controller) bool {
	switch {
	case t.is("reassignment_raises_epoch", "always"):
		return !sameReplicas(was, is)
	case t.is("reassignment_raises_epoch", "removals"):
		return is.removed&^was.removed != 0
	}
	return false
}

// digits lists brokers in ascending order, as in "13".
func digits(x set) string { return only("12345", x) }

// only filters a list of brokers.
func only(list string, keep set) string {
	return strings.Map(func(r rune) rune {
		if keep.has(int(r - '0')) {
			return r
		}
		return -1
	}, list)
}

// orders returns all lists of the members of x, sorted.
func orders(x set) (all []string) {
	if x == 0 {
		return []string{""}
	}
	for _, b := range x.members() {
		for _, rest := range orders(x.without(b)) {
			all = append(all, digits(of(b))+rest)
		}
	}
	return all
}

func (t *twin) ordered() bool {
	return t.is("reassignment_requests", "any") && t.is("next_leader", "in-order")
}

// setOrder records the order that the current replicas have in a list.
func (t *twin) setOrder(c *controller, list string) {
	replicas := t.all &^ c.removed
	if c.order = only(list, replicas); !t.ordered() || c.order == digits(replicas) {
		c.order = ""
	}
}

// move requests a reassignment to the brokers in to, in the order of list.
func (t *twin) move(s *state, to set, list string) bool {
	was, c := s.ctl, &s.ctl
	if c.reassigned() && t.is("reassignment_requests", "simple") || !t.spend(s, "reassignments") {
		return false
	}
	from := t.all &^ c.removed
	rest := digits(from)
	if t.zookeeper() {
		from, rest = from&^c.adding, cmp.Or(c.order, rest)
		c.adding, c.removing = 0, 0
	}
	if to&^from != 0 {
		c.adding = to &^ from
	}
	if from&^to != 0 {
		c.removing = from &^ to
	}
	c.removed = t.all &^ from &^ to
	t.setOrder(c, list+only(rest, from&^to))
	unneeded := was.adding & c.removed
	if sameReplicas(was, *c) || unneeded != 0 && c.isr&^unneeded == 0 {
		return false
	}
	fits := t.changeSince(s, was, c.isr&^unneeded, 0)
	onlyNewAreActive := t.active(s)&^was.removed == 0
	if t.is("reassignment_requests", "any") && !t.zookeeper() && t.number("unclean_elections") > 0 &&
		!t.on("unclean_setting_ignored") && onlyNewAreActive && was.leader == 0 && c.leader != 0 {
		c.version++
	}
	t.askToStop(s, unneeded)
	return fits
}

func (t *twin) reassign(s state) (all []step) {
	for to := set(2); to <= t.all && t.reassigns(); to += 2 {
		if n := s; t.turned(func() bool { return t.move(&n, to, digits(to)) }) {
			all = append(all, step{"Reassign " + to.String() + t.whom(), n})
		}
	}
	return all
}

func (t *twin) reassignOrdered(s state) (all []step) {
	for to := set(2); to <= t.all && t.reassigns() && t.ordered(); to += 2 {
		for _, list := range orders(to)[1:] {
			if n := s; t.move(&n, to, list) {
				all = append(all, step{"ReassignOrdered b" + list[:1] + " b" + strings.Join(strings.Split(list[1:], ""), "+b"), n})
			}
		}
	}
	return all
}

func (t *twin) completeReassignment(s state) []step {
	return t.once(s, "CompleteReassignment", func(to *state) bool {
		was := to.ctl
		if !t.zookeeper() || !was.reassigned() || t.targets(&was)&^was.isr != 0 {
			return false
		}
		fits := t.changeSince(to, was, t.ended(&to.ctl, was.isr), 0)
		t.askToStop(to, was.removing)
		return fits
	})
}

func (t *twin) cancelReassignment(s state) []step {
	return t.once(s, "CancelReassignment", func(to *state) bool {
		was, c := to.ctl, &to.ctl
		left := was.isr &^ was.adding
		if !was.reassigned() || left == 0 || !t.spend(to, "reassignment_cancellations") {
			return false
		}
		c.removed |= was.adding
		t.setOrder(c, c.order)
		c.adding, c.removing = 0, 0
		fits := t.changeSince(to, was, left, 0)
		t.askToStop(to, was.adding)
		return fits
	})
}

func (t *twin) askToStop(s *state, who set) {
	for _, b := range who.members() {
		if t.zookeeper() && s.brokers[b].role != down {
			s.brokers[b].stopAsked = s.ctl.epoch
		}
	}
}

func (t *twin) stopReplica(s state) []step {
	return t.each(s, "StopReplica", func(to *state, b int) bool {
		x := &to.brokers[b]
		asked := x.stopAsked
		if asked == none {
			return false
		}
		x.stopAsked = none
		if t.on("stop_replica_without_epoch") || asked >= x.epoch {
			t.deleteReplica(to, b)
		}
		return true
	})
}

// deleteReplica deletes the replica of b, whose process goes on.
func (t *twin) deleteReplica(s *state, b int) {
	x := s.brokers[b]
	s.brokers[b] = asFresh(broker{cache: noCache(), clean: x.clean, boot: x.boot, deadThreads: x.deadThreads,
		starved: x.starved})
	s.brokers[b].request = x.request
}

// learnAssignment is what b learns of who is no replica.
func (t *twin) learnAssignment(s *state, b int, n news) {
	x := &s.brokers[b]
	leadsOn := x.role == leader && n.leader == b
	switch {
	case t.reassigns() && n.leader != b:
		x.gone = 0
	case t.reassigns() && leadsOn && t.on("leader_keeps_old_assignment"):
		x.gone &= n.removed
	default:
		x.gone = n.removed
	}
}

// turnsAway reports whether l gives f nothing, because it is no replica.
func (t *twin) turnsAway(s *state, l, f int) bool {
	if !t.reassigns() {
		return s.ctl.removed.has(f) && !s.ctl.isr.has(f)
	}
	return (s.brokers[l].gone.has(f) || s.brokers[f].starved.has(l)) && !t.is("unassigned_fetch", "answered")
}

func (t *twin) otherLeaves(s state) []step {
	return t.each(s, "OtherLeaves", func(to *state, f int) bool {
		x := &to.brokers[f]
		if !t.reassigns() || !t.is("unassigned_fetch", "fails") || !x.fetcherRuns() || x.starved.has(x.leader) {
			return false
		}
		x.starved = x.starved.with(x.leader)
		return t.spend(to, "fetcher_failures")
	})
}

func (t *twin) otherStopped(s state) []step {
	return t.pairs(s, "OtherStopped", func(to *state, f, l int) bool {
		told := to.brokers[f].starved.has(l)
		to.brokers[f].starved = to.brokers[f].starved.without(l)
		return told
	})
}
