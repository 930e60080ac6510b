package windows

import (
	"context"
	"hash/maphash"
	"slices"

	"mc/internal/forensics/dataloss"
	"mc/model"
	"mc/model/kafka"
)

// position is a model state together with the part of the logs that led to it.
type position struct {
	state   kafka.State
	version int // index of the last matched metadata version; first-1 at the start
	// unlogged counts the controller's changes since that version. Spare counts
	// the changes that the gap before that version still has room for.
	unlogged, spare int
	epochBase       int                   // real leader epoch of model epoch 0
	matched         [kafka.MaxBrokers]int // number of observations, per broker
	lostCommitted   bool
	lostAcked       bool
}

// node is a position and the way to it.
type node struct {
	position
	key     uint64 // hash of the position
	trail   *step
	unusual int // number of unusual moves on the way
}

// step is an action, or a log line that matches the preceding action.
type step struct {
	previous    *step
	action      model.Action
	observation *observation
	metadata    *metadata
}

// search looks for a run of the model that matches an interval.
type search struct {
	*interval
	*machine
	scenario     scenario
	observations [kafka.MaxBrokers][]observation
	exactEpochs  bool
	mustLose     bool // the logs prove a loss in this interval
	mayLose      bool // the logs show a possible loss in the partition
	// thorough adds the unusual moves, which no log line suggests.
	thorough bool

	states   int
	seen     map[uint64]bool
	children []*node
	scratch  node
	furthest *node
}

// unusualCost is the number of log lines that an unusual move must help to
// match before the search prefers it.
const unusualCost = 2

var seed = maphash.MakeSeed()

// run returns a node that matches the whole interval, or nil. It searches depth
// first, or best first if the search is thorough.
func (s *search) run(ctx context.Context, limit int) *node {
	for b, id := range s.scenario.brokers {
		s.observations[b] = s.observed(id)
	}
	s.mustLose = slices.ContainsFunc(s.findings, func(f dataloss.Finding) bool { return f.Class == dataloss.Committed })
	s.seen = map[uint64]bool{}
	s.furthest = &node{position: position{state: s.initial, version: s.first - 1}}
	stacks := [][]*node{{s.furthest}} // by priority
	for s.states < limit && ctx.Err() == nil {
		i := slices.IndexFunc(stacks, func(stack []*node) bool { return len(stack) > 0 })
		if i < 0 {
			break
		}
		n := stacks[i][len(stacks[i])-1]
		stacks[i] = stacks[i][:len(stacks[i])-1]
		if s.seen[n.key] {
			continue
		}
		s.seen[n.key] = true
		if s.remaining(n) < s.remaining(s.furthest) {
			s.furthest = n
		}
		if s.remaining(n) == 0 && (n.lostCommitted || !s.mustLose) {
			return n
		}
		s.children = s.children[:0]
		s.expand(n)
		for _, child := range slices.Backward(s.children) {
			priority := 0
			if s.thorough {
				priority = s.remaining(child) + unusualCost*child.unusual
			}
			for len(stacks) <= priority {
				stacks = append(stacks, nil)
			}
			stacks[priority] = append(stacks[priority], child)
		}
	}
	return nil
}

// took reports whether the way to n has an action of a rule.
func (s *search) took(n *node, rule string) bool {
	for at := n.trail; at != nil; at = at.previous {
		if at.observation == nil && at.metadata == nil && s.model.Rules[at.action.Rule].Name == rule {
			return true
		}
	}
	return false
}

// remaining counts the versions and observations that n has not matched.
func (s *search) remaining(n *node) int {
	count := s.last - n.version
	for b, list := range s.observations {
		count += len(list) - n.matched[b]
	}
	return count
}

// try adds the result of a move as a child of from, if the logs allow it.
func (s *search) try(from *node, usual bool, move func(n *node) bool) {
	if !usual && !s.thorough {
		return
	}
	n := &s.scratch
	*n = *from
	if !move(n) || n.state.Controller.Version != from.state.Controller.Version && !s.matchChange(n) {
		return
	}
	s.settle(n)
	if n.position == from.position {
		return
	}
	s.states++
	n.key = maphash.Comparable(seed, n.position)
	if s.seen[n.key] || n.lostCommitted && !s.mayLose && !s.thorough {
		return
	}
	child := *n
	if !usual {
		child.unusual++
	}
	s.children = append(s.children, &child)
}

// peek returns the transition of an action without taking it, or nil.
func (s *search) peek(n *node, rule string, args ...int) *model.Transition[kafka.State] {
	return s.apply(&n.state, rule, kafka.NodeOf(s.index(s.upcoming(n).leader)), args...)
}

// do takes an action and reports whether it was enabled.
func (s *search) do(n *node, rule string, args ...int) bool { return n.take(s.peek(n, rule, args...)) }

func (n *node) take(t *model.Transition[kafka.State]) bool {
	if t == nil {
		return false
	}
	n.state, n.trail = t.After, &step{previous: n.trail, action: t.Action}
	c, ghosts := &n.state.Controller, &n.state.Ghosts
	if c.Leader == kafka.Nobody {
		return true
	}
	if leader := &n.state.Brokers[c.Leader.Index()]; leader.Role == kafka.Leader && leader.Epoch == c.Epoch {
		missing := ghosts.AckedAll
		for _, r := range leader.Log.Records[:leader.Log.End] {
			missing &^= 1 << r.Value()
		}
		end := ghosts.Committed.End
		n.lostAcked = n.lostAcked || missing != 0
		n.lostCommitted = n.lostCommitted || !slices.Equal(ghosts.Committed.Records[:end], leader.Log.Records[:end])
	}
	return true
}
