package simulate

// This file chooses the rule of a step before it evaluates any. Each rule draws a rank, and
// the walk tries the rules in the order of their ranks. A rank depends only on one random number
// and the rule. Skipping the rules that the model refutes therefore does not change a walk.

import (
	"math"
	"slices"
)

// An ActionChoice says which walks of a TLA+ model evaluate only the actions that they draw.
// The steps have the same probabilities either way, but a seed gives other walks. Such a walk
// misses the errors and excluded states of the other actions. A Go model always works this way.
type ActionChoice uint8

// The choices.
const (
	// MostlyActionFirst chooses the action first in most walks. The first round and every 32nd
	// walk evaluate every action. So does each walk of a model that prints or has other effects.
	MostlyActionFirst ActionChoice = iota
	// ActionFirst chooses the action first in every walk.
	ActionFirst
	// EveryAction evaluates every action in each step.
	EveryAction
)

// thoroughInterval is the distance between the walks of MostlyActionFirst that evaluate every rule.
const thoroughInterval = 32

// choosesActionFirst reports whether a walk evaluates only the rules that it draws.
// The number of the walk decides, so the walk can be repeated alone.
func (w *walker) choosesActionFirst(number uint64) bool {
	if w.m.NextOf == nil || w.o.Actions == EveryAction {
		return false
	}
	thorough := number < Round || number%thoroughInterval == 0
	return w.o.Actions == ActionFirst || !thorough && w.m.Pure
}

// reportDiscarding calls Options.Discarding when it is due.
func (s *simulation) reportDiscarding() {
	const minUnused, unusedPerStep = 100_000, 10
	var used, unused uint64
	for _, w := range s.walkers {
		used, unused = used+w.tally.used, unused+w.tally.unused
	}
	applies := s.o.Discarding != nil && s.m.NextOf != nil && s.o.Actions == MostlyActionFirst && !s.m.Pure
	if _, steps := s.totals(); applies && unused > max(minUnused, used, unusedPerStep*steps) {
		s.o.Discarding()
		s.o.Discarding = nil
	}
}

// stepActionFirst is step for a walk that chooses the action first.
func (w *walker) stepActionFirst() bool {
	if !w.stay.continues {
		w.enter()
	}
	for key := w.source.Uint64(); len(w.drawn) > 0; {
		i := w.firstRanked(key)
		switch rule := w.drawn[i].rule; {
		case w.redraw(rule):
			w.arrive(true)
			return true
		case w.drawForRule(rule):
			w.checkAlternatives(rule)
			w.arrive(false)
			return true
		}
		w.drawn[i] = w.drawn[len(w.drawn)-1]
		w.drawn = w.drawn[:len(w.drawn)-1]
	}
	w.checkEnd()
	return false
}

// enter prepares to draw a step from a state of which nothing is known.
func (w *walker) enter() {
	w.generated = 0
	w.stay.number++
	if w.pending.clear(); w.m.Refute != nil {
		w.m.Refute(w.state, w.refuted)
	}
	drawn, n := slices.Grow(w.drawn[:0], len(w.own))[:len(w.own)], 0
	for _, d := range w.own { // This form needs no branch, which the processor would often mispredict.
		if drawn[n] = d; !w.refuted[d.rule] {
			n++
		}
	}
	w.drawn = drawn[:n]
}

// firstRanked returns the index in w.drawn of the rule with the least rank. With weights, a rank
// has an exponential distribution, so that a rule comes first in proportion to its weight.
func (w *walker) firstRanked(key uint64) (first int) {
	weighted, least := w.o.Swarm || len(w.o.Weights) > 0, uint64(math.MaxUint64)
	for i, d := range w.drawn {
		rank := splitMix(key, uint64(d.rule))
		if weighted { // The bits of non-negative numbers have the order of those numbers.
			rank = math.Float64bits(math.Abs(math.Log(float64(rank>>11+1)/(1<<53))) / float64(d.weight))
		}
		if rank < least {
			first, least = i, rank
		}
	}
	return first
}

// splitMix returns output n of the generator SplitMix64 with a seed.
func splitMix(seed, n uint64) uint64 {
	x := seed + (n+1)*0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
