package tla

// This file evaluates a model after its search. It uses a new copy of the model, so its findings depend
// neither on the number of workers nor on the order in which they created values.

import (
	"math/rand/v2"
	"slices"
	"time"

	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/model/transition"
)

const (
	// phaseWork limits each phase of a probe.
	phaseWork = 1 << 25
	// maxSentence is the length of a finding that fits two lines.
	maxSentence = 165
	// A probe's values may use a share of the memory limit, within these bounds.
	probeShare, minProbeBytes, maxProbeBytes = 16, 12 << 20, 48 << 20
)

// A probe is a copy of a model with some states of its search. Its evaluations print nothing, and their errors are ignored.
type probe struct {
	*worker
	ending transition.SearchEnd
	states []eval.State // the latest first
	random *rand.Rand
	bytes  int64 // by which one phase may enlarge the table of values
	extra  int64 // the work outside the machines
}

// newProbe returns nil if another evaluation of the model could have effects or other results.
func newProbe(s *Spec, e transition.SearchEnd) *probe {
	used, _ := s.program.Uses()
	isRepeatable := used&^(effect.Read|effect.Print) == 0 && s.effects == nil && s.canReadDataAgain()
	if !isRepeatable || len(s.resolved.Variables) == 0 {
		return nil
	}
	p := &probe{worker: &worker{skipped: transition.AbsentRules(e.Rules), muted: true}, ending: e, random: rand.New(rand.NewPCG(1, 2)), bytes: maxProbeBytes / 3}
	if e.Memory > 0 {
		p.bytes = int64(min(max(e.Memory/probeShare, minProbeBytes), maxProbeBytes)) / 3
	}
	o, isOver := s.options, p.limit(phaseWork)
	o.Print, o.Warn, o.Memory = nil, nil, uint64(p.bytes)
	var err error
	if p.spec, err = s.copyWith(o, isOver); err != nil {
		return nil
	}
	p.spec.program.LimitCaches(p.bytes)
	if len(e.States) > 0 {
		p.importStates(s, isOver)
	} else {
		p.walkFromInitialStates()
	}
	return p
}

// limit returns a function that reports whether a phase that begins now must end.
func (p *probe) limit(work int64) (isOver func() bool) {
	work += p.work() + p.extra
	deadline := time.Now().Add(p.ending.PhaseTime)
	return func() bool {
		isLate := p.ending.PhaseTime > 0 && time.Now().After(deadline)
		return p.work()+p.extra > work || isLate || p.ending.Context.Err() != nil
	}
}

// beginPhase limits the following evaluations, and returns a function that reports whether they must end.
func (p *probe) beginPhase(work int64) (isOver func() bool) {
	table, isSpent := p.spec.program.Table(), p.limit(work)
	bytes := table.Bytes() + p.bytes
	table.SetLimit(bytes + p.bytes/4)
	isOver = func() bool { return table.Bytes() > bytes || isSpent() }
	p.setInterrupt(isOver)
	return isOver
}

// importStates copies as many states of the search as fit.
func (p *probe) importStates(searched *Spec, isOver func() bool) {
	from, to := (&worker{spec: searched}).newCodec(), p.newCodec()
	for _, state := range p.ending.States {
		words, err := to.Decode(from.Append(nil, state), nil)
		if err != nil {
			return
		}
		if p.states = append(p.states, p.state(transition.PtrOf(&words[0]))); isOver() {
			return
		}
	}
}

// walkFromInitialStates finds states at about the last depth of a search that has supplied none.
func (p *probe) walkFromInitialStates() {
	const walks = 64
	isOver := p.beginPhase(phaseWork / 2)
	var initial []eval.State
	_ = p.machine(1).Init(func(state eval.State) bool {
		if p.allows(p.spec.constraints, state, nil) {
			initial = append(initial, slices.Clone(state))
		}
		return len(initial) < walks
	})
	for i := 0; i < walks && initial != nil && !isOver(); i++ {
		state := initial[i%len(initial)]
		for depth := 1; depth < p.ending.Depth && !isOver(); depth++ {
			next := p.step(state, func(eval.State) bool { return false })
			if next == nil {
				break
			}
			state = next
		}
		p.states = append(p.states, state)
	}
}

// step returns a random successor that the search could keep, or nil. It chooses among those that it prefers, if there are any.
func (p *probe) step(state eval.State, prefers func(eval.State) bool) (chosen eval.State) {
	const maxSuccessors, afterPreferred = 1024, 16
	remaining, candidates, hasPreferred := maxSuccessors, 0, false
	err := p.machine(1).Next(state, func(_ int, next eval.State) bool {
		remaining--
		if slices.Equal(next, state) {
			return remaining > 0
		}
		if !p.allows(p.spec.constraints, next, nil) || !p.allows(p.spec.actionConstraints, state, next) {
			return remaining > 0
		}
		isPreferred := prefers(next)
		if isPreferred && !hasPreferred {
			remaining, candidates, hasPreferred = min(remaining, afterPreferred), 0, true
		}
		if isPreferred == hasPreferred {
			if candidates++; p.random.IntN(candidates) == 0 {
				chosen = append(chosen[:0], next...)
			}
		}
		return remaining > 0
	})
	if err != nil { // A value that exceeds a limit takes long to build, and counts as little work.
		p.extra += phaseWork / 16
	}
	return chosen
}

// allows reports whether some constraints hold without an error.
func (p *probe) allows(constraints []formula, state, next eval.State) bool {
	return !slices.ContainsFunc(constraints, func(f formula) bool {
		holds, err := p.machine(0).Holds(f.code, state, next)
		return !holds || err != nil
	})
}
