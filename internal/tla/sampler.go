package tla

// This file samples the states of a search, to infer a layout.

import (
	"math/rand/v2"
	"slices"

	"mc/internal/tla/compiler"
	"mc/internal/tla/eval"
	"mc/model/transition"
)

// sampler evaluates the model beside a search. Its evaluations print nothing and have no effects, and their errors are ignored.
type sampler struct {
	recoder *recoder
	worker  *worker
	// rival is the evaluator of the trials. Random walks would teach it to turn its caches off.
	rival     *worker
	evaluator *transition.System // of rival
	profile   *compiler.Profile
	random    *rand.Rand
	observed  int64 // values
	limit     int64 // of the work; 0 if there is none
	cost      int64 // of the last layout
}

func (r *recoder) newSampler() *sampler {
	skipped := transition.AbsentRules(r.original.Rules)
	s := &sampler{recoder: r, worker: &worker{spec: r.spec, skipped: skipped, muted: true, silent: true}, random: rand.New(rand.NewPCG(1, 2))}
	s.rival = &worker{spec: r.spec, skipped: skipped, muted: true, silent: true}
	s.evaluator = s.rival.system()
	if r.original.Key == nil {
		s.evaluator.Key, s.evaluator.KeyWords = nil, 0
	}
	// An evaluation beyond the first violation may never end.
	s.worker.setInterrupt(func() bool { return s.limit > 0 && s.work() > s.limit+minBudget })
	s.profile = compiler.NewProfile(s.worker.heap(), len(r.spec.resolved.Variables), r.symmetry())
	return s
}

// work returns the work that s has done.
func (s *sampler) work() int64 {
	const observationWork = 20 // for each variable
	return s.worker.work() + s.observed*observationWork
}

func (s *sampler) observe(state eval.State) {
	s.observed += int64(len(state))
	s.profile.Observe(state)
}

// reader returns a function that gives the state with a rank, in the original encoding.
// The search holds its states in the encoding of c, which may be nil.
func (s *sampler) reader(p transition.Progress, c *compilation) func(rank uint64) eval.State {
	var decoder *flatWorker
	var words []uint64
	if c != nil {
		decoder, words = c.newWorker(nil), make([]uint64, c.program.Layout().Words)
	}
	return func(rank uint64) eval.State {
		state := s.recoder.spec.newState()
		if c == nil {
			p.State(rank, pointerTo(state))
		} else {
			p.State(rank, transition.PtrOf(&words[0]))
			decoder.machine.Decode(state, words)
		}
		return state
	}
}

// An effort limits the extension of a sample.
type effort struct {
	stored uint64 // about half the number of states that are taken from the search
	steps  uint64 // of random walks
	work   int64  // 0 if there is no limit
}

// effortWithin returns the effort for a search that can afford the given work. A larger sample
// may save a compilation, so it can always take half the work of one.
func (r *recoder) effortWithin(budget int64, p transition.Progress) effort {
	const stored, minSteps = 2048, 500
	var share int64
	if r.current != nil {
		share = r.current.program.Cost() / 2
	} else {
		share = r.cost / 2
	}
	return effort{stored, max(minSteps, p.States/64, uint64(share/max(1, r.perState))), max(budget, share)}
}

// layout extends the sample, and returns a layout for it or nil.
func (s *sampler) layout(p transition.Progress, c *compilation, e effort, v compiler.Variation) *compiler.Layout {
	const walkLength = 100
	read, previous := s.reader(p, c), (*compiler.Layout)(nil)
	inFrontier := func() eval.State { return read(p.States - 1 - s.random.Uint64N(p.Frontier)) }
	var starts []eval.State
	if c != nil {
		previous, starts = c.program.Layout(), c.recentMisfits(s.worker.heap())
	}
	for _, state := range append(starts, inFrontier()) {
		s.observe(state)
	}
	began := s.work()
	if s.limit = 0; e.work > 0 {
		s.limit = began + e.work
	}
	for rank := uint64(0); rank < p.States; rank += 1 + s.random.Uint64N(1+p.States/e.stored) {
		s.observe(read(rank))
	}
	// Random walks reach values that the search will meet only much later. They ignore a limit on the
	// depth and any constraint with effects, so they can also reach far larger values.
	var state eval.State
	hasMemory := s.recoder.spec.program.Table().Allowance()
	mayContinue := func() bool { return (s.limit == 0 || s.work() < s.limit) && hasMemory() && !p.IsHalted() }
	for step := uint64(0); step < e.steps && mayContinue(); step++ {
		if state == nil || step%walkLength == 0 {
			if state = inFrontier(); len(starts) > 0 && s.random.IntN(2) == 0 {
				state = starts[s.random.IntN(len(starts))]
			}
		}
		state = s.step(state)
	}
	s.cost = s.work() - began
	return s.profile.Layout(previous, v)
}

// step observes the successors of a state. It returns a random one within the constraints, or nil.
func (s *sampler) step(state eval.State) (chosen eval.State) {
	const maxObserved = 256
	spec, observed, candidates := s.recoder.spec, 0, 0
	allHold := func(formulas []formula, s1, s2 eval.State) bool {
		return !slices.ContainsFunc(formulas, func(f formula) bool {
			if f.code.HasEffects() {
				return false
			}
			holds, _ := s.worker.machine(0).Holds(f.code, s1, s2)
			return !holds
		})
	}
	_ = s.worker.machine(1).Next(state, func(_ int, next eval.State) bool {
		s.observe(next)
		if !slices.Equal(next, state) && allHold(spec.constraints, next, nil) && allHold(spec.actionConstraints, state, next) {
			if candidates++; s.random.IntN(candidates) == 0 {
				chosen = append(chosen[:0], next...)
			}
		}
		observed++
		return observed < maxObserved
	})
	return chosen
}
