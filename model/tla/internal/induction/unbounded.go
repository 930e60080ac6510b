package induction

// This file passes the obligations to package unbounded, and adds its result to the bounded one.

import (
	"errors"
	"slices"

	"mc/internal/proof"
	"mc/model/tla/internal/eval"
	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/source"
	"mc/model/tla/internal/unbounded"
	"mc/model/tla/internal/value"
)

// arbitraryConstants describes the constants that the expressions name.
func (p *prover) arbitraryConstants(names []*ir.Expr) (constants []unbounded.Constant, err error) {
	m, owners := newMachine(p.ctx, p.program), map[string]string{}
	h := m.Heap()
	for _, x := range names {
		c, v := unbounded.Constant{Def: x.Def}, p.constantValue(m, x)
		isSet := v != value.None && h.IsSet(v) && len(h.Items(v)) > 0 &&
			!slices.ContainsFunc(h.Items(v), func(element value.Value) bool { return !h.IsUntypedModel(element) })
		switch {
		case isSet:
			for _, element := range h.Items(v) {
				name := h.Text(element)
				if other := owners[name]; other != "" {
					return nil, source.Errorf(source.Configuration, source.Span{}, "%s and %s cannot both be arbitrary, because both contain %s", other, x.Def.Name, name).
						WithRemedy("give them different model values")
				}
				c.Elements, owners[name] = append(c.Elements, name), x.Def.Name
			}
		case v == value.None || h.Kind(v) != value.KindInt:
			return nil, source.Errorf(source.Configuration, source.Span{}, "%s cannot be arbitrary, because it is neither an integer nor a nonempty set of untyped model values", x.Def.Name).
				WithRemedy("give it a value such as 3 or {a, b, c}")
		}
		constants = append(constants, c)
	}
	return constants, nil
}

// constantValue returns the canonical value of a constant expression, or None.
func (p *prover) constantValue(m *eval.Machine, x *ir.Expr) value.Value {
	f, err := p.program.Formula(Computable(x))
	if err != nil || x.Level > ir.ConstantLevel || refuseEffects([]*ir.Expr{x}) != nil {
		return value.None
	}
	v, err := m.Value(f, nil, nil)
	if err != nil || value.Catch(func() { v = m.Heap().Intern(v) }) != nil {
		return value.None
	}
	return v
}

// assumptionsOn returns the conjuncts of the assumptions that use one of the constants. It keeps
// only those that hold for the configured values, so that a theorem always covers those values.
func (p *prover) assumptionsOn(constants []unbounded.Constant) (assumptions []*ir.Expr) {
	m := newMachine(p.ctx, p.program)
	for _, f := range p.spec.Assumptions {
		for _, conjunct := range Conjuncts(f.Expr) {
			uses := false
			ir.Walk(conjunct, func(x *ir.Expr) bool {
				uses = uses || slices.ContainsFunc(constants, func(c unbounded.Constant) bool { return c.Def == x.Def })
				return !uses
			})
			if uses && p.constantValue(m, conjunct) == value.True {
				assumptions = append(assumptions, conjunct)
			}
		}
	}
	return assumptions
}

// withoutBoundedStage returns a result in which nothing is decided.
func (p *prover) withoutBoundedStage() *Result {
	r := &Result{Stopped: source.Errorf(source.Unsupported, source.Span{}, "the bounded proof is turned off")}
	(&attempt{prover: p}).summarize(r, false)
	return r
}

// dropBounds tries to replace a bounded result that has no failures by a more general one.
func (p *prover) dropBounds(r *Result, arbitrary []unbounded.Constant) {
	d, isDiagnostic := errors.AsType[*source.Diagnostic](r.Stopped)
	isRefusal := isDiagnostic && (d.Class == source.Unsupported || d.Class == source.Limit)
	if len(r.Failures) > 0 || r.Stopped != nil && !isRefusal || p.ctx.Err() != nil {
		return
	}
	dependsOnBounds := isRefusal || r.UsesMaxInt || r.UsesMaxLength
	if r.Vacuous && !dependsOnBounds {
		return
	}
	if len(arbitrary) > 0 {
		if r.General = p.proveUnbounded(r, arbitrary); r.General.Proved() || p.options.Stages == proof.OnlyUnbounded {
			return
		}
	}
	if dependsOnBounds || p.options.Export != nil {
		r.Unbounded = p.proveUnbounded(r, nil)
	}
}

// proveUnbounded makes one attempt. If it succeeds, every obligation of r holds.
func (p *prover) proveUnbounded(r *Result, arbitrary []unbounded.Constant) *proof.Unbounded {
	e := newEncoder(p.ctx, p.spec, p.program)
	problem := unbounded.Problem{Spec: p.spec, Program: p.program, Arbitrary: arbitrary, Assumptions: p.assumptionsOn(arbitrary), Options: p.options}
	for _, c := range p.lemmas {
		problem.Lemmas = append(problem.Lemmas, c.Formula)
	}
	for _, c := range p.invariants {
		problem.Invariants = append(problem.Invariants, c.Formula)
	}
	for _, action := range r.Actions {
		problem.MaybeDisabled = append(problem.MaybeDisabled, action.Disabled || p.options.Stages == proof.OnlyUnbounded)
	}
	if !p.options.NoSymmetry {
		problem.Symmetric = namesOf(e.heap, findSymmetry(e.heap, p.spec.ModelValues, arbitrary, append([]*ir.Expr{p.invariant, p.spec.Next.Expr}, problem.Assumptions...)...))
	}
	found := unbounded.Prove(p.ctx, problem)
	for _, v := range found.Untyped {
		e.free[v] = true
	}
	if found.Stopped == nil {
		found.Stopped = e.checkSubscript()
	}
	boundedHasOne := !r.Vacuous && !slices.Contains(r.Initially, proof.Undecided)
	if found.Proved() && !boundedHasOne && !found.HasInitialState && !p.listsInitialState() {
		found.Stopped = source.Errorf(source.Unsupported, p.spec.Init.Span, "the proof without bounds found no initial state")
	}
	if found.Proved() {
		markProved(r, found.Disabled)
	}
	return &found.Unbounded
}

func namesOf(h *value.Heap, classes [][]value.Value) (names [][]string) {
	for i, class := range classes {
		names = append(names, nil)
		for _, v := range class {
			names[i] = append(names[i], h.Text(v))
		}
	}
	return names
}

// listsInitialState reports whether the evaluator finds an initial state.
func (p *prover) listsInitialState() (found bool) {
	if f, err := p.program.Enumerator(p.spec.Init.Expr, true); err == nil {
		// An error, such as a choice from Nat, only means that the evaluator cannot tell.
		_ = newMachine(p.ctx, p.program).Enumerate(f, nil, func(eval.State) bool {
			found = true
			return false
		})
	}
	return found
}

// markProved makes r say that every obligation holds without bounds.
func markProved(r *Result, disabled []bool) {
	allHold := func() []proof.Outcome { return slices.Repeat([]proof.Outcome{proof.Holds}, len(r.Lemmas)) }
	r.Initially = allHold()
	for i := range r.Actions {
		r.Actions[i].Preserves, r.Actions[i].Disabled = allHold(), disabled[i]
	}
	for i := range r.Invariants {
		r.Invariants[i].Implied = proof.Holds
	}
	r.Excesses, r.StaysInBounds, r.Vacuous, r.Stopped = nil, false, false, nil
}
