package driver

import (
	"errors"
	"hash/maphash"

	"mc/internal/base/digraph"
	"mc/model"
	"mc/model/kafka"
	"mc/model/transition"
)

// mostStates is how many states may come up before nothing new can; a plan in which
// more do is passed over.
const mostStates = 20000

var seed = maphash.MakeSeed()

// sum is a number by which sets of states are told apart, whatever their order.
func sum(states []kafka.State) (n uint64) {
	for i := range states {
		n += maphash.Comparable(seed, states[i])
	}
	return n
}

// settled are the states in which a cluster can be when all that happens by itself has
// happened: those that come up again and again, whatever was done in which order.
func (p *plan) settled(n *node, from []kafka.State) (states []kafka.State, ok bool) {
	key := [2]uint64{sum(from), uint64(n.held)<<8 | uint64(n.asked)}
	if known, found := p.memo[key]; found {
		return known, known != nil
	}
	states = p.terminalStates(n, from)
	p.memo[key], p.kept = states, p.kept+len(states)
	return states, states != nil
}

// terminalStates searches the silent steps breadth first and returns the states of
// the terminal strongly connected components. It returns nil if the search is incomplete.
func (p *plan) terminalStates(n *node, from []kafka.State) (states []kafka.State) {
	seen := p.system.NewSet()
	for i := range from {
		seen.Add(transition.PtrOf(&from[i]), -1, model.Action{})
	}
	var successors [][]int
	for i := 0; i < seen.Len(); i++ {
		s := transition.As[kafka.State](seen.At(i))
		var next []int
		visit := func(st *transition.Step) {
			if p.rule(st.Action).runs(n, s, st.Action) {
				j, _ := seen.Add(st.State, i, st.Action)
				next = append(next, j)
			}
		}
		for _, rule := range p.silentRules {
			if !p.successors(rule, s, visit) || seen.Len() > mostStates {
				return nil
			}
		}
		successors = append(successors, next)
	}
	component, terminal := digraph.New(successors).Components()
	for i, c := range component {
		if terminal[c] {
			states = append(states, *transition.As[kafka.State](seen.At(i)))
		}
	}
	return states
}

// successors visits the steps of a rule and reports whether it visited them all.
func (p *plan) successors(rule int, s *kafka.State, visit func(*transition.Step)) bool {
	err := p.stepper.RuleSuccessors(rule, transition.PtrOf(s), visit)
	if fault, ok := errors.AsType[*transition.Error](err); ok && fault.Overflow {
		p.overflow = fault.Detail
	} else if p.err == nil {
		p.err = err
	}
	return err == nil
}

// successor returns the first state that an action leads to.
func (p *plan) successor(s *kafka.State, a model.Action) (after kafka.State, enabled bool) {
	p.successors(int(a.Rule), s, func(st *transition.Step) {
		if !enabled && st.Action == a {
			after, enabled = *transition.As[kafka.State](st.State), true
		}
	})
	return after, enabled
}
