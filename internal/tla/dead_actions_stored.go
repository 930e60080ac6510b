package tla

// This file takes the census of inner actions on the stored states of a search.
//
// One goroutine examines a sample, which settles most callees and shows what the others cost for each
// portion of states. The workers then examine the portions in rounds. The estimated costs decide which
// callees take part in a round, because the real ones depend on how the workers share the states.

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"sync/atomic"

	"mc/internal/base/parallel"
	"mc/internal/tla/eval"
	"mc/model/transition"
)

const (
	// A census may take leastCensusWork, and censusFactor times the work of the search. That search may have used a compiled
	// model, which is much faster than a StepFinder, and may have skipped a disjunct whose evaluation never ends.
	leastCensusWork, censusFactor = 1 << 28, 3

	// sampledPortions is the number of portions on which a census measures the cost of a callee.
	sampledPortions = 16
)

// A storedCensus is a census that can read every state.
type storedCensus struct {
	*census
	owner   *worker
	search  transition.FinishedSearch
	starts  []uint64 // of the portions, in the order of their examination
	sampler *eval.Machine
	reader  stateReader // of the sampler
	takers  []*censusTaker
}

// A censusTaker examines portions for one goroutine.
type censusTaker struct {
	machine   *eval.Machine
	reader    stateReader
	finders   map[*eval.Callee]*eval.StepFinder
	abandonAt int64
}

// A candidate is a callee that has no step in the portions so far.
type candidate struct {
	callee *eval.Callee
	cost   int64 // for each portion

	// The first portion with a result settles the callee. This field has its position, and the lookResult in the lowest byte.
	settled atomic.Int64
}

func (w *worker) newStoredCensus(c *census, search transition.FinishedSearch) *storedCensus {
	x := &storedCensus{census: c, owner: w, search: search, starts: portionStarts(search.States), reader: w.spec.newStateReader(search)}
	x.sampler = x.newMachine(&c.abandonAt)
	c.workLeft = leastCensusWork
	for _, steps := range search.Fired {
		c.workLeft += censusFactor * storingWork * int64(steps)
	}
	if !search.Compiled {
		c.moreWork = func() int64 { return censusFactor * x.expansionWork() }
	}
	return x
}

// newMachine returns a Machine that stops when its work exceeds the current value of abandonAt.
func (x *storedCensus) newMachine(abandonAt *int64) *eval.Machine {
	quiet := &worker{spec: x.spec, skipped: x.owner.skipped, muted: true, silent: true}
	quiet.setInterrupt(func() bool { return quiet.work() > *abandonAt || x.search.Stop() })
	return quiet.machine(0)
}

// expansionWork estimates the work in which the evaluator generates the successors of all states.
func (x *storedCensus) expansionWork() int64 {
	n := min(x.search.States, 64)
	numbers := make([]uint64, n)
	for i := range n {
		numbers[i] = (2*i + 1) * x.search.States / (2 * n)
	}
	m := x.newMachine(new(int64(math.MaxInt64)))
	for state, err := range x.spec.newStateReader(x.search).states(1, numbers...) {
		if err == nil {
			_ = m.Next(state, func(int, eval.State) bool { return true }) // An error only lowers the estimate.
		}
	}
	return m.Work() / int64(n) * int64(x.search.States)
}

// decide settles each callee, unless a limit stops the examination.
func (x *storedCensus) decide(callees []*eval.Callee) {
	const largestSample = 256
	singles := samples(x.search.States, min(largestSample, x.search.States/16))
	callees = x.visit(x.sampler, x.reader.states(1, singles...), callees)

	before := map[*eval.Callee]int64{}
	for callee, finder := range x.finders {
		before[callee] = finder.Work()
	}
	done := min(sampledPortions, len(x.starts))
	var open []*candidate
	for _, callee := range x.visit(x.sampler, x.reader.states(portionStates, x.starts[:done]...), callees) {
		open = append(open, &candidate{callee: callee, cost: (x.finders[callee].Work() - before[callee]) / int64(done)})
	}
	slices.SortStableFunc(open, func(a, b *candidate) int { return cmp.Compare(a.cost, b.cost) })

	for done < len(x.starts) && len(open) > 0 {
		end := min(2*done, len(x.starts))
		open, done = x.examineRound(x.admit(open, done, end), done, end), end
	}
	for _, c := range open {
		x.dead[c.callee] = true
	}
}

// admit charges the work of a round, and abandons the candidates for which too little is left.
func (x *storedCensus) admit(open []*candidate, from, to int) (admitted []*candidate) {
	for _, c := range open {
		work, reserve := c.cost*int64(to-from), int64(0)
		if to < len(x.starts) {
			reserve = work // for the later rounds of cheaper candidates
		}
		if work+reserve > x.workLeft {
			x.raiseLimit()
		}
		if work+reserve > x.workLeft {
			x.abandoned[c.callee] = true
			continue
		}
		x.workLeft, admitted = x.workLeft-work, append(admitted, c)
	}
	return admitted
}

var errRoundEnded = errors.New("a limit has stopped the round")

// examineRound divides a range of the portions among the workers. It returns the candidates that remain.
func (x *storedCensus) examineRound(open []*candidate, from, to int) []*candidate {
	const leastShare = 4 // the portions that repay starting a worker
	workers := max(1, min(x.search.Workers, (to-from)/leastShare))
	for len(x.takers) < workers {
		t := &censusTaker{reader: x.spec.newStateReader(x.search), finders: map[*eval.Callee]*eval.StepFinder{}}
		t.machine = x.newMachine(&t.abandonAt)
		x.takers = append(x.takers, t)
	}
	for _, c := range open {
		c.settled.Store(int64(to) << 8)
	}
	err := parallel.Do(workers, to-from, func(worker, i int) error { return x.examinePortion(x.takers[worker], open, from+i) })
	for _, c := range open {
		x.record(c.callee, lookResult(c.settled.Load()&0xff))
	}
	if err != nil {
		x.isStopped = true
		return nil
	}
	return slices.DeleteFunc(open, func(c *candidate) bool { return x.isSettled(c.callee) })
}

// examinePortion looks for a step of each candidate that no earlier portion has settled.
func (x *storedCensus) examinePortion(t *censusTaker, open []*candidate, position int) error {
	const mostFactor = 16 // A portion may exceed the estimate by this factor.
	var states []eval.State
	for _, c := range open {
		if c.settled.Load()>>8 < int64(position) {
			continue
		}
		if states == nil {
			states = make([]eval.State, 0, portionStates)
			for state, err := range t.reader.states(portionStates, x.starts[position]) {
				if err != nil {
					return err
				}
				states = append(states, state)
			}
		}
		if t.finders[c.callee] == nil {
			t.finders[c.callee] = x.finders[c.callee].Fork()
		}
		t.abandonAt = t.machine.Work() + leastCensusWork/2 + mostFactor*c.cost
		switch result := t.look(t.finders[c.callee], states); result {
		case lookStopped:
			return errRoundEnded
		case lookFoundStep, lookTooCostly:
			c.settle(int64(position)<<8 | int64(result))
		case lookFoundNothing:
		}
	}
	return nil
}

// look returns the first result other than lookFoundNothing, if there is one.
func (t *censusTaker) look(finder *eval.StepFinder, states []eval.State) lookResult {
	for _, state := range states {
		if result := lookForStep(finder, t.machine, state, t.abandonAt); result != lookFoundNothing {
			return result
		}
	}
	return lookFoundNothing
}

// settle lowers c.settled to the given value.
func (c *candidate) settle(value int64) {
	for old := c.settled.Load(); value < old && !c.settled.CompareAndSwap(old, value); {
		old = c.settled.Load()
	}
}
