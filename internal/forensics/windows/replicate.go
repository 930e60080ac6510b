package windows

import "mc/model/kafka"

// target returns the log end offset that a broker may reach before its next
// observation, and whether that observation requires the offset.
func (s *search) target(n *node, b int) (end kafka.Offset, required bool) {
	switch o := s.pending(n, b); {
	case o == nil, o.shortened, o.newLog && (o.kind == restart || n.version < o.first && n.version >= s.first):
		return kafka.Offset(len(s.offsets) - 1), false
	default:
		return s.rank(o.end), true
	}
}

// settle takes the actions that need no choice: leaders apply ISR changes, and
// ISR members replicate as far as their next observations allow.
func (s *search) settle(n *node) {
	c := &n.state.Controller
	for b := range s.brokers {
		x := &n.state.Brokers[b]
		if s.protocol.StageOf(&n.state, b) == kafka.Answered {
			s.do(n, "AlterPartitionAnswer", b)
		}
		if x.StopReplica.Known() {
			s.do(n, "StopReplica", b)
		}
		staysLeader := x.Role == kafka.Leader && x.Epoch == c.Epoch && x.MinIsr == c.MinIsr
		silent := s.pending(n, b) == nil && c.Isr.Has(b) && !c.Fenced.Has(b) && x.Epoch != c.Epoch
		if (staysLeader || silent || c.Removed.Has(b) && x.Role != kafka.Leader) && s.protocol.HasNews(&n.state, b) {
			s.do(n, "Learn", b)
		}
	}
	for b := range s.brokers {
		if s.keepsUp(n, b) {
			s.replicate(n, b, fetchOptions{})
		}
	}
}

// keepsUp reports whether a follower replicates without a move of the search.
func (s *search) keepsUp(n *node, b int) bool {
	x, next, id := &n.state.Brokers[b], s.upcoming(n), s.scenario.brokers[b]
	if x.Role != kafka.Follower || x.Leader == kafka.Nobody || !n.state.Brokers[x.Leader.Index()].Isr.Has(b) {
		return false
	}
	if next.isr != nil && !next.isr.has(id) && (next.byLeader || s.thorough) {
		return false // The follower may have to lag.
	}
	// The logs do not say how much an unobserved future leader has replicated.
	return s.pending(n, b) != nil || next.leader != id
}

type fetchOptions struct {
	join    bool // the leader may propose to add the follower to the ISR
	once    bool // the follower processes at most one response
	unbound bool // the follower may pass its target, or truncate without a log line
}

// replicate lets a follower fetch until it reaches its target or its leader's
// log end offset. It reports whether the follower took any action.
func (s *search) replicate(n *node, b int, o fetchOptions) bool {
	x, start := &n.state.Brokers[b], n.trail
	for range 2 * kafka.Capacity {
		if x.Response.Kind == kafka.NoResponse && !s.fetch(n, b, o) || !s.respond(n, b, o) || o.once {
			break
		}
	}
	return n.trail != start
}

// fetch sends a Fetch request, unless the request would make no progress.
func (s *search) fetch(n *node, b int, o fetchOptions) bool {
	x := &n.state.Brokers[b]
	if x.Role != kafka.Follower || x.Leader == kafka.Nobody {
		return false
	}
	l := x.Leader.Index()
	leader := &n.state.Brokers[l]
	target, _ := s.target(n, b)
	behind := x.Log.End < leader.Log.End && (x.Log.End < target || o.unbound)
	diverged := x.Log.End > 0 && x.Log.Records[x.Log.End-1] != leader.Log.Records[x.Log.End-1]
	unreported := leader.HW < x.Log.End && !leader.Remotes[b].End.Is(x.Log.End)
	if !behind && !diverged && !unreported && !(o.join && leader.Change.Kind == kafka.NoChange) {
		return false
	}
	t := s.peek(n, "Fetch", b)
	return t != nil && (o.join || o.unbound || t.After.Brokers[l].Change == leader.Change) && n.take(t)
}

// respond processes a Fetch response, if the follower's next observation allows the result.
func (s *search) respond(n *node, b int, o fetchOptions) bool {
	t := s.peek(n, "Respond", b)
	if t == nil {
		return false
	}
	was, is := n.state.Brokers[b].Log.End, t.After.Brokers[b].Log.End
	target, _ := s.target(n, b)
	switch next := s.pending(n, b); {
	case is > was && is > target && !o.unbound:
		return false
	case is >= was || next == nil:
	case next.kind == truncation && is == target:
		n.take(t)
		s.consume(n, b)
		return true
	case s.serverLogs.has(s.scenario.brokers[b]) && !o.unbound:
		return false
	}
	return n.take(t)
}

// produce appends one record, with acks=all if the leader accepts that.
func (s *search) produce(n *node, b int) bool {
	// Older releases commit nothing until a failed follower exceeds the lag time.
	// Without that step, a replay on them would seem to avoid the loss.
	for f := range s.brokers {
		if len(s.findings) > 0 && !s.protocol.HeldBack(&n.state, b, f) {
			s.do(n, "LagTimeout", b, f)
		}
	}
	return int(n.state.Brokers[b].Log.End) < len(s.offsets)-1 &&
		(s.do(n, "Produce", b, int(kafka.AcksAll)) || s.do(n, "Produce", b, int(kafka.AcksOne)))
}

// commitsNext reports whether the logs require another record from a leader,
// and the whole ISR can replicate that record now.
func (s *search) commitsNext(n *node, l int) bool {
	leader, needed := &n.state.Brokers[l], false
	if leader.Role != kafka.Leader || leader.Isr.Len() < s.protocol.KnownMinIsr(leader) {
		return false
	}
	for b := range s.brokers {
		if !leader.Isr.Has(b) {
			continue
		}
		target, required := s.target(n, b)
		if target <= leader.Log.End || b != l && !s.keepsUp(n, b) {
			return false
		}
		needed = needed || required
	}
	return needed
}
