package induction

// This file passes the obligations to package unbounded, and adds its result to the bounded one.

import (
	"errors"
	"slices"

	"mc/internal/prover/proof"
	"mc/internal/prover/unbounded"
	"mc/internal/tla/analysis"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// maxConstantDepth is the nesting of a set of subsets, such as a set of quorums.
const maxConstantDepth = 2

// arbitraryConstants describes the constants that the expressions name.
func (p *prover) arbitraryConstants(names []*ir.Expr) ([]unbounded.Constant, error) {
	m := newMachine(p.ctx, p.program)
	h, constants := m.Heap(), make([]unbounded.Constant, len(names))
	values, atoms := make([]value.Value, len(names)), make([][]string, len(names))
	var sets []int // of model values
	for i, x := range names {
		constants[i].Def, values[i] = x.Def, p.constantValue(m, x)
		if atoms[i], constants[i].Depth = modelValuesOf(h, values[i]); atoms[i] != nil && constants[i].Depth == 1 {
			sets = append(sets, i)
		}
	}
	// A set stands for new model values, unless larger sets have its elements.
	slices.SortStableFunc(sets, func(i, k int) int { return len(atoms[k]) - len(atoms[i]) })
	owners := map[string]int{}
	isNew := func(name string) bool { _, owned := owners[name]; return !owned }
	for _, i := range sets {
		shared := slices.IndexFunc(atoms[i], func(name string) bool { return !isNew(name) })
		if shared < 0 {
			constants[i].Elements = atoms[i]
			for _, name := range atoms[i] {
				owners[name] = i
			}
		} else if other := owners[atoms[i][shared]]; slices.ContainsFunc(atoms[i], isNew) || values[other] == values[i] {
			return nil, source.Errorf(source.Configuration, source.Span{}, "%s and %s cannot both be arbitrary, because both contain %s", names[other].Def.Name, names[i].Def.Name, atoms[i][shared]).
				WithRemedy("give them different model values, or make one a proper subset of the other")
		}
	}
	for i, v := range values {
		switch c := &constants[i]; {
		case c.Elements != nil || v != value.None && h.Kind(v) == value.KindInt:
		case atoms[i] == nil || c.Depth > maxConstantDepth || slices.ContainsFunc(atoms[i], isNew):
			return nil, source.Errorf(source.Configuration, source.Span{}, "%s cannot be arbitrary, because it is neither an integer nor a nonempty set of untyped model values, "+
				"nor an element, a subset or a set of subsets of another arbitrary set", c.Def.Name).WithRemedy("give it a value such as 3 or {a, b, c}, or also name the set that has its model values")
		default:
			for _, name := range atoms[i] {
				c.Bases = append(c.Bases, owners[name])
			}
			slices.Sort(c.Bases)
			c.Bases = slices.Compact(c.Bases)
		}
	}
	return constants, nil
}

// modelValuesOf lists the untyped model values in v, and the number of sets around each.
// The list is nil unless v consists of sets and of such values at one depth.
func modelValuesOf(h *value.Heap, v value.Value) (names []string, depth int) {
	if v == value.None {
		return nil, 0
	}
	level := []value.Value{v}
	for ; len(level) > 0 && !slices.ContainsFunc(level, func(v value.Value) bool { return !h.IsSet(v) }); depth++ {
		var items []value.Value
		for _, s := range level {
			items = append(items, h.Items(s)...)
		}
		level = items
	}
	for _, v := range level {
		if !h.IsUntypedModel(v) {
			return nil, 0
		}
		names = append(names, h.Text(v))
	}
	return names, depth
}

// constantValue returns the canonical value of a constant expression, or None.
func (p *prover) constantValue(m *eval.Machine, x *ir.Expr) value.Value {
	f, err := p.program.Formula(analysis.Computable(x))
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
		for _, conjunct := range analysis.Conjuncts(f.Expr) {
			if unbounded.Uses(conjunct, constants) && p.constantValue(m, conjunct) == value.True {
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
	if len(r.Failures) > 0 || !isRefusal && r.Stopped != nil {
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
		var definitions []*ir.Def
		for _, c := range arbitrary {
			definitions = append(definitions, c.Def)
		}
		problem.Symmetric = namesOf(e.heap, analysis.FindSymmetry(e.heap, p.spec.ModelValues, definitions, append([]*ir.Expr{p.invariant, p.spec.Next.Expr}, problem.Assumptions...)...))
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
