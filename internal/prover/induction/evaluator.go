package induction

// This file asks the ordinary evaluator about single states.

import (
	"context"
	"errors"
	"slices"

	"mc/internal/prover/proof"
	"mc/internal/tla/analysis"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// maxEnumerated limits the initial states or successors that the evaluator lists.
const maxEnumerated = 100_000

func newMachine(ctx context.Context, program *eval.Program) *eval.Machine {
	m, meter, counted := program.NewMachine(), meterOf(ctx), int64(0)
	m.Interrupt(func() bool {
		meter.spend(m.Work() - counted)
		counted = m.Work()
		return ctx.Err() != nil
	})
	m.Heap().Output = nil
	return m
}

// isFailure reports whether the result of an evaluation is an error in the model.
// It stops the job for any other error, such as a limit.
func (j *job) isFailure(err error) bool {
	d, ok := errors.AsType[*source.Diagnostic](err)
	switch {
	case err == nil:
		return false
	case j.ctx.Err() != nil:
		panic(stop{context.Cause(j.ctx)})
	case !ok || errors.Is(err, transition.ErrMemory) || d.Class != source.Evaluation && d.Class != source.Assertion:
		panic(stop{err})
	}
	return true
}

// record keeps a failure, unless this job or an earlier one has found one for the cell.
func (j *job) record(c cell, err error, states ...eval.State) {
	replaces := j.isProvisional(c)
	if j.hasFailed(c) && !replaces {
		return
	}
	if err != nil {
		j.refuseUnsupported(err)
	}
	f := ranked{proof.Failure[eval.State]{Obligation: c.kind, Err: err}, j.number}
	if d, ok := errors.AsType[*source.Diagnostic](err); ok {
		f.Overflow = d.Overflow
	}
	if j.initial {
		f.Obligation = proof.Initiation
	}
	if j.after != "" {
		f.Obligation, f.Action = proof.Consecution, j.after
	}
	for _, s := range states {
		f.States = append(f.States, slices.Clone(s))
	}
	if c.kind == proof.Consecution {
		f.Action = j.program.Actions()[c.action].Name
	}
	if c.claim != noClaim {
		f.Formula = j.claim(c).Name
	}
	if err == nil {
		f.Reason, f.Location = j.explain(j.machine, f.Formula, j.code[j.claim(c).Expr], states[len(states)-1])
	}
	j.locked(func() {
		if old, ok := j.failures[c]; !ok || old.job > j.number || replaces {
			j.failures[c] = f
		}
	})
}

// refuseUnsupported stops the job if the evaluator failed at a construct that the encoder lacks
// too, such as a quantifier over Nat. The model may well be right then.
func (j *job) refuseUnsupported(err error) {
	d, _ := errors.AsType[*source.Diagnostic](err)
	for _, n := range j.problem.notes {
		if n.infinite && n.at.Span.File == d.Span.File && n.at.Span.Start <= d.Span.Start && d.Span.End <= n.at.Span.End && j.query.holds(n.path) {
			panic(stop{n.refusal()})
		}
	}
}

// examine evaluates the claim of a cell in the last of the states, and reports whether it holds.
// It records a false claim, and an error if errors count.
func (j *job) examine(c cell, errorsCount bool, states ...eval.State) bool {
	holds, err := j.machine.Holds(j.code[j.claim(c).Expr], states[len(states)-1], nil)
	if j.isFailure(err) && errorsCount || err == nil && !holds && c.kind != proof.Definedness {
		j.record(c, err, states...)
	}
	return holds && err == nil
}

// satisfiesLemmas evaluates the inductive invariant, and records an error in it.
func (j *job) satisfiesLemmas(s eval.State) (holds, defined bool) {
	for i := range j.lemmas {
		if c := (cell{proof.Definedness, 0, i}); !j.examine(c, true, s) {
			return false, !j.hasFailed(c)
		}
	}
	return true, true
}

// examineLemmas records the lemmas that fail in the last of the states, and reports whether all hold.
func (j *job) examineLemmas(c cell, states ...eval.State) bool {
	ready := true
	for i := range j.lemmas {
		c.claim = i
		ready = j.examine(c, ready, states...) && ready
	}
	return ready
}

// examineInitial records the lemmas that fail in an initial state, or else the invariants. It returns true.
func (j *job) examineInitial(s eval.State) bool {
	return !j.examineLemmas(cell{proof.Initiation, 0, noClaim}, s) || j.examineInvariants(s)
}

// examineInvariants records the invariants that fail in the last of the states. It returns true.
func (j *job) examineInvariants(states ...eval.State) bool {
	for i := range j.invariants {
		j.examine(cell{proof.Implication, 0, i}, true, states...)
	}
	return true
}

// examineSteps records the failures of the steps of an action from a state of the inductive
// invariant, and reports whether it saw all those steps.
func (j *job) examineSteps(s eval.State, action int) bool {
	c := cell{proof.Consecution, action, noClaim}
	successors, complete := j.enumerate(c, j.actions[action], j.problem.stepCuts[action], s)
	for _, t := range successors {
		j.locked(func() { j.enabled[action] = true })
		j.examineLemmas(c, s, t)
	}
	return complete
}

// enumerate lists the states of the initial predicate, or the successors of a state under an
// action. It reports whether it found them all, and records an error.
func (j *job) enumerate(c cell, x *ir.Expr, cuts []cut, from ...eval.State) (states []eval.State, complete bool) {
	x = j.withWitnesses(x, cuts)
	var err error
	if j.enumerators[x] == nil {
		guarded := analysis.RewriteBinders(x, func(x *ir.Expr) *ir.Expr { return analysis.WithGuardedRanges(x, guardLevel(from == nil)) })
		j.enumerators[x], err = j.program.Enumerator(guarded, from == nil)
	}
	if err == nil {
		err = j.machine.Enumerate(j.enumerators[x], slices.Concat(from...), func(s eval.State) bool {
			states = append(states, slices.Clone(s))
			return len(states) < maxEnumerated
		})
	}
	if j.isFailure(err) {
		if len(j.problem.classes) > 0 && analysis.MayBeInfinite(x) { // The cuts may lack those of an instance that was skipped.
			panic(stop{errAsymmetric})
		}
		j.refuseSkippedChoice(x, err)
		j.record(c, err, from...)
	}
	return states, err == nil && cuts == nil && len(states) < maxEnumerated
}

// refuseSkippedChoice stops the job if an error in x may come from a choice without a cut.
// The encoder can skip what follows an unsupported construct. The evaluator then meets an
// infinite set, or a range whose guard assigns a variable through a parameter.
func (j *job) refuseSkippedChoice(x *ir.Expr, err error) {
	d, _ := errors.AsType[*source.Diagnostic](err)
	failedAt := func(part *ir.Expr) bool {
		isVariable := part.Op == ir.Var || part.Op == ir.Prime
		return part.Span == d.Span && (analysis.MayBeInfinite(part) || isVariable && analysis.RangesOverInfiniteSet(x))
	}
	if d == nil || !analysis.Contains(x, failedAt) {
		return
	}
	for _, n := range j.problem.notes {
		if n.construct != "" && !n.infinite && j.query.holds(n.when) && j.query.holds(n.path) &&
			analysis.Contains(x, func(part *ir.Expr) bool { return part.Span == n.at.Span }) {
			panic(stop{n.refusal()})
		}
	}
}

// satisfies reports whether the initial predicate or an action is true of a state or step.
// An error in another instance of the action does not contradict that; its own check reports it.
func (j *job) satisfies(x *ir.Expr, cuts []cut, s, t eval.State) bool {
	// The variables have their values, so only \E has to choose.
	f, err := j.program.Formula(analysis.Computable(j.withWitnesses(x, slices.DeleteFunc(slices.Clone(cuts), func(c cut) bool { return c.op != ir.Exists }))))
	holds := false
	if err == nil {
		holds, err = j.machine.Holds(f, s, t)
	}
	return j.isFailure(err) || holds
}

// withWitnesses returns a formula in which each choice from an infinite set is limited to the
// values that it has in the last solution.
func (j *job) withWitnesses(x *ir.Expr, cuts []cut) *ir.Expr {
	if len(cuts) == 0 {
		return x
	}
	h, witnesses := j.machine.Heap(), map[*ir.Expr][]value.Value{}
	for _, c := range cuts {
		var chosen []value.Value
		if j.query.holds(c.chosen.when) {
			if chosen = []value.Value{valueOf(h, c.chosen.term, j.query.holds)}; c.op == ir.SubsetEq {
				chosen = h.Items(chosen[0])
			}
		}
		witnesses[c.site] = append(witnesses[c.site], chosen...)
	}
	return ir.Rewrite(x, func(original, copied *ir.Expr) *ir.Expr {
		values, ok := witnesses[original]
		if !ok {
			return copied
		}
		listed := expressionOf(h, analysis.SortedSet(h, values), original.Span)
		return &ir.Expr{Op: ir.Intersect, Level: copied.Level, Span: copied.Span, Instance: copied.Instance, Args: []*ir.Expr{listed, copied}}
	})
}

// expressionOf returns an expression whose value is v.
func expressionOf(h *value.Heap, v value.Value, at source.Span) *ir.Expr {
	native := func(name string, args ...*ir.Expr) *ir.Expr {
		return &ir.Expr{Op: ir.Builtin, Text: name, Span: at, Args: args}
	}
	x := &ir.Expr{Op: ir.Tuple, Span: at}
	switch h.Kind(v) {
	case value.KindBool:
		x.Op, x.Int = ir.Bool, int32(bitOf(h.AsBool(v)))
	case value.KindInt:
		x.Op, x.Int = ir.Int, int32(h.AsInt(v))
	case value.KindString:
		x.Op, x.Text = ir.String, h.Text(v)
	case value.KindModel:
		x.Op, x.Text = ir.ModelValue, h.Text(v)
	case value.KindFunc:
		for i, key := range h.Items(h.Domain(v)) {
			x = native("TLC!@@", x, native("TLC!:>", expressionOf(h, key, at), expressionOf(h, h.Items(v)[i], at)))
		}
	default:
		if h.IsSet(v) {
			x.Op = ir.SetEnum
		}
		for _, item := range h.Items(v) {
			x.Args = append(x.Args, expressionOf(h, item, at))
		}
	}
	return x
}
