package induction

// This file checks whether an initial state or a step leaves the bounds.
//
// The obligations cover the candidate states. If every initial state and every successor is a
// candidate again, and no choice was cut, then they cover every execution.

import (
	"slices"

	"mc/internal/prover/proof"
	"mc/internal/tla/eval"
)

// maxSuspects limits the states of one outcome that exceed a type condition and are candidates
// nevertheless. At the limit, the outcome counts as leaving the bounds.
const maxSuspects = 200

// A boundsCheck runs after all obligations hold. It runs alone, so it may extend the circuit.
type boundsCheck struct {
	*job
	candidates *query       // decides whether a state is a candidate
	excess     proof.Excess // of the initial predicate or action that is being checked
	exceeded   bool
}

// checkBounds adds the excesses to the result, and checks the invariants after each step that leaves the bounds.
func (a *attempt) checkBounds(r *Result) {
	b := &boundsCheck{job: a.newJob(a.ctx, 0), candidates: newQuery(a.ctx, &a.problem.circuit, false)}
	finish := func(action string) {
		if b.excess.Action = action; b.exceeded {
			r.Excesses = append(r.Excesses, b.excess)
		}
		b.excess, b.exceeded = proof.Excess{}, false
	}
	b.checkInitialStates()
	finish("")
	for i, action := range a.program.Actions() {
		b.checkAction(i)
		finish(action.Name)
	}
	switch {
	case len(a.failures) > 0:
	case r.Excesses == nil:
		r.StaysInBounds, r.UsesMaxInt, r.UsesMaxLength = true, false, false
	case len(a.enabled) == 0:
		r.Vacuous = true
	}
}

func (b *boundsCheck) checkInitialStates() {
	for _, s := range b.initialStates {
		b.checkState(s)
	}
	if o := &b.problem.initiation; b.initialStates == nil {
		b.assume(yes)
		b.checkOutcome(cell{proof.Initiation, 0, noClaim}, o, b.problem.and(o.when, b.problem.mayExceed(o.state)))
	}
}

func (b *boundsCheck) checkAction(action int) {
	p, c := b.problem, cell{proof.Consecution, action, noClaim}
	before := p.definedness.state
	evaluate := func(s eval.State) bool {
		successors, complete := b.enumerate(c, b.actions[action], p.stepCuts[action], s)
		for _, t := range successors {
			b.checkState(t)
			b.examineInvariants(s, t)
		}
		return complete
	}
	b.after = b.program.Actions()[action].Name
	b.assume(p.hypothesis)
	for _, s := range b.doubtedStates {
		evaluate(s) // checkCandidate has found the list of successors to be complete.
	}
	for i := range p.steps {
		o := &p.steps[i]
		if o.action != action {
			continue
		}
		beyond := p.and(o.when, o.doubt.not())
		if b.evaluated.Load() == 0 { // The solver has shown that the step preserves the lemmas, and need not repeat that.
			beyond = p.and(beyond, p.satisfied(*o))
		} else if !b.resolve(c, o, before, evaluate, o.doubt) {
			return
		}
		if beyond != no {
			beyond = p.and(beyond, p.mayExceed(o.state))
		}
		if b.checkOutcome(c, o, beyond); !b.exceeded || !b.possible(c, beyond) {
			continue
		}
		invariants := p.obligation(instance{outcome: outcome{beyond, o.state}}, b.invariants, false)
		b.checkGoals(cell{proof.Implication, 0, noClaim}, &invariants, before, evaluate, func(c cell) { b.confirmStep(c, o) })
	}
}

// checkOutcome looks for a choice that the bounds cut, and for a state that is not a candidate.
// The bit suspect is true wherever o has such a state.
func (b *boundsCheck) checkOutcome(c cell, o *obligation, suspect bit) {
	p := b.problem
	for _, choice := range o.cuts {
		if !b.exceeded && b.possible(c, choice.omits) {
			b.excess, b.exceeded = proof.Excess{Variable: choice.name, Choice: true}, true
		}
	}
	for n := 0; !b.exceeded && b.possible(c, suspect); n++ {
		s := b.stateOf(o.state, b.query.holds)
		if b.checkState(s); n == maxSuspects {
			b.blame(p.constantState(s))
		}
		suspect = p.and(suspect, p.sameState(o.state, p.constantState(s)).not())
	}
}

// checkState records an excess if a state that satisfies the lemmas is not a candidate.
func (b *boundsCheck) checkState(values eval.State) {
	if b.exceeded {
		return
	}
	p := b.problem
	if s := p.constantState(values); p.mayExceed(s) != no && !b.candidates.possible(p.isCandidate(s)) {
		b.blame(s)
	}
}

// blame records an excess for the first variable that exceeds its type condition in a state of constants.
func (b *boundsCheck) blame(s *state) {
	b.exceeded = true
	for _, t := range b.problem.cutTypes {
		if b.problem.omittedBy(t, s) != no {
			b.excess.Variable = t.name
			return
		}
	}
}

func (e *encoder) constantState(values eval.State) *state {
	s := e.emptyState()
	for i := range s.variables {
		s.variables[i] = option{yes, e.constant(values[i])}
	}
	return s
}

// sameState compares the variables that are not free.
func (e *encoder) sameState(s, t *state) bit {
	all := yes
	for i, v := range e.spec.Variables {
		if !e.free[v] {
			all = e.and(all, e.same(s.variables[i].term, t.variables[i].term))
		}
	}
	return all
}

// isCandidate returns the condition that the inputs make s the candidate state.
func (p *problem) isCandidate(s *state) bit {
	return p.and(p.definedness.when, p.sameState(p.definedness.state, s))
}

// mayExceed returns a bit that is true if s satisfies the lemmas and is not a candidate.
// It may be true in other states too.
func (e *encoder) mayExceed(s *state) (found bit) {
	for _, t := range e.cutTypes {
		found = e.or(found, e.omittedBy(t, s))
	}
	return found
}

// omittedBy returns a bit that is true if s satisfies a type condition, but not within the bounds.
func (e *encoder) omittedBy(t cutType, s *state) (omitted bit) {
	if t.condition == nil && t.derived == nil {
		return yes
	}
	doubt := e.capture(func() {
		if t.derived != nil {
			omitted = e.canPick(s.variables[t.variable.Index].term, t.derived).not()
			return
		}
		e.within(s, nil, func() {
			x, set := e.eval(t.condition.Args[0], t.scope), e.allowedBy(t.condition, t.scope)
			omitted = e.both(e.member(x, set), func() bit { return e.canPick(x, set).not() })
		})
	})
	return e.or(omitted, doubt)
}

// canPick returns whether pick can return x, which must be an element of s.
func (e *encoder) canPick(x, s *term) bit {
	if !needsCut(s) {
		return yes
	}
	all := func(parts []option, s *term) bit {
		result := yes
		for _, part := range parts {
			result = e.and(result, e.provided(part.when, func() bit { return e.canPick(part.term, s) }))
		}
		return result
	}
	result := no
	switch r := s.rule; r.form {
	case naturals, integers:
		n, limit := e.integerPart(x), min(e.maxInt, maxListed)
		return e.and(e.atLeast(n, -limit), e.atLeast(n, limit+1).not())
	case sequences:
		return e.and(e.entryOf(x, e.integer(min(e.maxLength, maxListed)+1)).when.not(), all(valuesOf(x), r.base))
	case subsets:
		return all(x.elements, r.base)
	case functions:
		return all(valuesOf(x), r.base)
	case filter:
		return e.canPick(x, r.base)
	case product:
		result = yes
		for _, part := range r.parts {
			result = e.and(result, all([]option{e.entryOf(x, part.key)}, part.term))
		}
	case union:
		for _, part := range r.parts {
			inPart := e.both(e.and(part.when, result.not()), func() bit { return e.member(x, part.term) })
			result = e.or(result, e.both(inPart, func() bit { return e.canPick(x, part.term) }))
		}
	}
	return result
}

// needsCut reports whether a choice from s may depend on the bounds.
func needsCut(s *term) bool {
	if s == nil || s.rule == nil {
		return false
	}
	r := s.rule
	return r.form == naturals || r.form == integers || r.form == sequences || needsCut(r.base) ||
		slices.ContainsFunc(r.parts, func(part entry) bool { return needsCut(part.term) })
}
