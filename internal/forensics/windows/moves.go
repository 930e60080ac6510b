package windows

import (
	"cmp"
	"slices"

	"mc/internal/forensics/kafkalog"
	"mc/model/kafka"
)

// expand tries every move from a node. A move is a short sequence of actions.
// The search prefers earlier moves, which give the more natural traces.
func (s *search) expand(from *node) {
	each := func(moves func(from *node, b int)) {
		for b := range s.brokers {
			moves(from, b)
		}
	}
	if from.version < s.first {
		s.try(from, true, s.advance)
	}
	leader := from.state.Controller.Leader.Index()
	if leader >= 0 {
		s.observationMoves(from, leader)
	}
	each(func(from *node, b int) {
		if b != leader {
			s.observationMoves(from, b)
		}
	})
	each(func(from *node, b int) {
		target, required := s.target(from, b)
		lastChance := b == leader && s.index(s.upcoming(from).leader) != b && required && from.state.Brokers[b].Log.End < target
		if lastChance || s.commitsNext(from, b) {
			s.try(from, true, func(n *node) bool { return s.produce(n, b) })
		}
	})
	s.minISRMoves(from)
	each(s.registrationMoves)
	s.try(from, true, s.advance)
	if from.version < s.last && !s.awaited(from) || from.spare > 0 {
		s.electionMoves(from)
		s.reassignmentMoves(from)
		each(s.joinMoves)
		s.shrinkMoves(from)
		each(s.departureMoves)
	}
	each(s.replicationMoves)
}

// observationMoves match the next observation of a broker.
func (s *search) observationMoves(from *node, b int) {
	o, c := s.pending(from, b), &from.state.Controller
	switch {
	case o == nil:
	case o.kind == truncation:
		s.try(from, true, func(n *node) bool { return s.replicate(n, b, fetchOptions{once: true}) })
	case o.kind == restart && o.first <= from.version && (o.first == o.last || !c.Isr.Has(b)):
		s.restartMoves(from, b)
	case o.kind == roleChange && o.first <= from.version && from.unlogged == 0:
		s.try(from, true, func(n *node) bool { return s.changeRole(n, b, o) })
	}
}

func (s *search) changeRole(n *node, b int, o *observation) bool {
	x := &n.state.Brokers[b]
	if x.Log.End != s.rank(o.end) || n.state.Ghosts.Committed.End < s.rank(o.hw) {
		return false
	}
	s.do(n, "Learn", b)
	s.consume(n, b)
	role := kafka.Follower
	if o.source.Kind == kafkalog.BecomeLeader {
		role = kafka.Leader
	}
	if role == kafka.Leader && x.Boot == kafka.Starting {
		return true // The broker serves no requests before it registers, so the model omits this role.
	}
	return x.Role == role && x.Epoch == n.state.Controller.Epoch
}

func (s *search) restartMoves(from *node, b int) {
	o := s.pending(from, b)
	start := func(n *node) bool {
		if !s.do(n, "Start", b) {
			return false
		}
		s.consume(n, b)
		return true
	}
	for _, how := range []shutdown{cleanShutdown, uncleanShutdown} {
		s.try(from, o.shutdown == how || o.shutdown == unknownShutdown, func(n *node) bool {
			return (n.state.Brokers[b].Down() || s.stop(n, b, how)) && start(n)
		})
	}
	// An ELR member that returns without its log may have lost only one of its directories.
	if o.newLog && s.protocol.LostDirKeepsCleanShutdown && from.state.Controller.Elr.Has(b) {
		s.try(from, true, func(n *node) bool { return s.stopCleanly(n, b) && s.do(n, "LoseLogDir", b) && start(n) })
	}
}

// stop ends a broker's process and leaves the log that its pending restart loads.
func (s *search) stop(n *node, b int, how shutdown) bool {
	o, x := s.pending(n, b), &n.state.Brokers[b]
	switch end := s.rank(o.end); {
	case o.newLog:
		return s.do(n, "ReplaceDisk", b)
	case x.Log.End < end:
		return false
	case x.Log.End > end:
		return s.do(n, "PartialCrash", b, int(end)) || s.do(n, "LossyCrash", b) && x.Log.End == end
	case how == cleanShutdown:
		return s.stopCleanly(n, b)
	}
	return s.do(n, "Kill", b)
}

// stopCleanly completes a controlled shutdown. It starts one only if that leaves the ISR unchanged.
func (s *search) stopCleanly(n *node, b int) bool {
	c := &n.state.Controller
	keepsISR := !c.Isr.Has(b) || c.Fenced.Has(b)
	isShuttingDown := c.ShuttingDown.Has(b) || keepsISR && s.do(n, "ShutDown", b)
	return isShuttingDown && s.do(n, "Stop", b)
}

func (s *search) registrationMoves(from *node, b int) {
	if from.state.Brokers[b].Boot == kafka.Starting {
		s.try(from, true, func(n *node) bool {
			return (n.state.Controller.Fenced.Has(b) || s.do(n, "Fence", b)) && s.do(n, "Register", b)
		})
	}
}

// minISRMoves apply the next logged change of min.insync.replicas.
func (s *search) minISRMoves(from *node) {
	done := int(from.state.Used.MinIsrChanges)
	if done == len(s.scenario.minISRs) || from.version < s.first {
		return
	}
	next := s.scenario.minISRs[done]
	due := next.dueAt(s.upcoming(from))
	value := cmp.Or(positive(next.value), s.protocol.ControllerMinIsr(&from.state.Controller))
	s.try(from, due, func(n *node) bool { return s.do(n, "ChangeMinIsr", min(value, len(s.brokers))) })
}

// electionMoves make the upcoming leader available and elect it.
func (s *search) electionMoves(from *node) {
	c, next := &from.state.Controller, s.index(s.upcoming(from).leader)
	for b := range s.brokers {
		if o := s.pending(from, b); b == next && c.Leader == kafka.Nobody && o != nil && o.kind == restart && o.first <= from.version+1 {
			s.restartMoves(from, b) // The broker that ends an outage usually returns first.
		}
		switch {
		case c.Fenced.Has(b):
			s.try(from, b == next, func(n *node) bool { return s.do(n, "Unfence", b) })
		case c.Leader != kafka.Nobody:
			s.try(from, b == next, func(n *node) bool { return s.do(n, "Elect", b) })
		case b == next:
			s.try(from, !c.LastKnown.Has(b) || from.version >= s.first && len(s.versions[from.version].elr) > 0,
				func(n *node) bool { return s.do(n, "ElectUnclean") })
		}
	}
}

func (s *search) reassignmentMoves(from *node) {
	c, next := &from.state.Controller, s.upcoming(from)
	if c.Adding|c.Removing != 0 {
		s.try(from, true, func(n *node) bool { return s.do(n, "CompleteReassignment") })
		s.try(from, c.Adding&s.set(next.isr) == 0, func(n *node) bool { return s.do(n, "CancelReassignment") })
	}
	stated := next // A follower's role change does not show a reassignment.
	for i := from.version + 2; stated.adding == nil && i <= s.last; i++ {
		stated = &s.versions[i]
	}
	if target := s.set(stated.assigned) &^ s.set(stated.removing); target != s.protocol.Staying(c) {
		s.try(from, true, func(n *node) bool { return s.do(n, "Reassign", int(target)) })
	}
	if isr := s.set(next.isr); next.replicas == nil && isr != 0 {
		s.try(from, false, func(n *node) bool { return s.do(n, "Reassign", int(isr)) })
	}
}

// joinMoves add a follower to the ISR.
func (s *search) joinMoves(from *node, b int) {
	c, next, id := &from.state.Controller, s.upcoming(from), s.scenario.brokers[b]
	if c.Leader == kafka.Nobody || c.Isr.Has(b) || c.Removed.Has(b) {
		return
	}
	l := c.Leader.Index()
	s.try(from, next.isr.has(id) || next.isr == nil, func(n *node) bool {
		if c.Fenced.Has(b) && !s.do(n, "Unfence", b) && s.protocol.EligibleNotFenced {
			return false
		}
		if s.pending(n, b) == nil {
			s.do(n, "Learn", b)
		}
		s.replicate(n, b, fetchOptions{join: true})
		s.do(n, "SendExpand", l)
		return s.do(n, "AlterPartition", l)
	})
}

// shrinkMoves let the leader remove lagging followers from the ISR.
func (s *search) shrinkMoves(from *node) {
	c, next := &from.state.Controller, s.upcoming(from)
	lagging, l := c.Isr&^s.set(next.isr), c.Leader.Index()
	if l >= 0 && next.isr != nil && lagging != 0 {
		s.try(from, next.byLeader, func(n *node) bool {
			return s.do(n, "ProposeShrink", l, int(lagging&^kafka.Of(l))) && s.do(n, "AlterPartition", l)
		})
	}
}

// departureMoves let the controller remove a broker from the ISR.
func (s *search) departureMoves(from *node, b int) {
	c, next, id := &from.state.Controller, s.upcoming(from), s.scenario.brokers[b]
	if !c.Isr.Has(b) {
		// Otherwise, the controller would elect this broker when the leader fails.
		if next.leader == kafkalog.NoLeader || s.room(from) > 0 {
			s.try(from, c.Elr.Has(b) || s.protocol.UncleanAllowed(), func(n *node) bool { return s.do(n, "Fence", b) })
		}
		return
	}
	if next.byLeader && s.room(from) <= 0 {
		return
	}
	rest := s.observations[b][from.matched[b]:]
	i := slices.IndexFunc(rest, func(o observation) bool { return o.kind == restart })
	usual := !next.isr.has(id) || c.Leader.Index() == b && (next.leader != id || c.Isr.Len() == 1) || i >= 0 && rest[i].first <= from.version+1
	if i >= 0 && rest[i].shutdown != uncleanShutdown {
		s.try(from, usual, func(n *node) bool { return s.do(n, "ShutDown", b) })
	}
	if i == 0 && rest[0].shutdown != cleanShutdown {
		s.try(from, usual, func(n *node) bool { return s.stop(n, b, uncleanShutdown) && s.do(n, "Fence", b) })
	}
	s.try(from, usual, func(n *node) bool { return s.do(n, "Fence", b) })
}

// replicationMoves are the actions of a broker that no log line asks for yet.
func (s *search) replicationMoves(from *node, b int) {
	x, c, o := &from.state.Brokers[b], &from.state.Controller, s.pending(from, b)
	restarts := o != nil && o.kind == restart
	switch x.Role {
	case kafka.Leader:
		if target, _ := s.target(from, b); x.Log.End < target || restarts {
			s.try(from, x.Log.End < target, func(n *node) bool { return s.produce(n, b) })
		}
		for f := range s.brokers {
			if !x.Isr.Has(f) && x.HW < x.Log.End && s.protocol.HeldBack(&from.state, b, f) {
				s.try(from, true, func(n *node) bool { return s.do(n, "LagTimeout", b, f) })
			}
		}
	case kafka.Follower:
		s.try(from, true, func(n *node) bool { return s.replicate(n, b, fetchOptions{once: true}) })
		s.try(from, false, func(n *node) bool { return s.replicate(n, b, fetchOptions{once: true, unbound: true}) })
	}
	logged := o != nil && o.kind == roleChange && x.Epoch != c.Epoch && from.version >= s.first &&
		s.versions[o.first].epoch == s.versions[from.version].epoch
	if !logged && s.protocol.HasNews(&from.state, b) {
		usual := x.Role == kafka.Leader && (x.Epoch == c.Epoch || c.Removed.Has(b)) || from.matched[b] == 0 && s.first == 0 && s.versions[0].epoch > 0
		s.try(from, usual, func(n *node) bool { return s.do(n, "Learn", b) })
	}
	if s.protocol.StageOf(&from.state, b) == kafka.Requested {
		s.try(from, true, func(n *node) bool { return s.do(n, "AlterPartition", b) })
	}
	if x.Change.Kind == kafka.ExpandDecided {
		s.try(from, true, func(n *node) bool { return s.do(n, "SendExpand", b) })
	}
	if restarts && (o.first <= from.version+1 || c.Elr.Has(b)) {
		s.restartMoves(from, b)
	}
	if c.Elr.Has(b) && !restarts && (o == nil || !s.serverLogs.has(s.scenario.brokers[b])) {
		s.try(from, false, func(n *node) bool { return s.do(n, "Kill", b) && s.do(n, "Start", b) && s.do(n, "Register", b) })
	}
}
