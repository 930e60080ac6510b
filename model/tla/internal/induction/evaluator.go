package induction

// This file asks the ordinary evaluator about single states.

import (
	"context"
	"errors"
	"slices"

	"mc/internal/core"
	"mc/internal/proof"
	"mc/model/tla/internal/eval"
	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/source"
	"mc/model/tla/internal/value"
)

// maxEnumerated limits the initial states or successors that the evaluator lists.
const maxEnumerated = 100_000

func newMachine(ctx context.Context, program *eval.Program) *eval.Machine {
	m := program.NewMachine()
	m.Interrupt(func() bool { return ctx.Err() != nil })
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
	case !ok || errors.Is(err, core.ErrMemory) || d.Class != source.Evaluation && d.Class != source.Assertion:
		panic(stop{err})
	}
	return true
}

// record keeps a failure, unless this job or an earlier one has found one for the cell.
func (j *job) record(c cell, err error, states ...eval.State) {
	if j.hasFailed(c) {
		return
	}
	if err != nil {
		j.refuseUnsupported(err)
	}
	f := ranked{proof.Failure[eval.State]{Obligation: c.kind, Err: err}, j.number}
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
		if old, ok := j.failures[c]; !ok || old.job > j.number {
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

// examineLemmas records the lemmas that fail in the last of the states.
func (j *job) examineLemmas(c cell, states ...eval.State) {
	ready := true
	for i := range j.lemmas {
		c.claim = i
		ready = j.examine(c, ready, states...) && ready
	}
}

// examineInvariants records the invariants that fail in a state of the inductive invariant. It returns true.
func (j *job) examineInvariants(s eval.State) bool {
	for i := range j.invariants {
		j.examine(cell{proof.Implication, 0, i}, true, s)
	}
	return true
}

// examineSteps records the failures of the steps from a state of the inductive invariant, and
// reports whether it saw all steps. It ascribes an error of the next-state relation to the given action.
func (j *job) examineSteps(s eval.State, action int) bool {
	type step struct {
		action int
		next   eval.State
	}
	var steps []step
	add := func(action int, t eval.State) bool {
		steps = append(steps, step{action, slices.Clone(t)})
		return len(steps) < maxEnumerated
	}
	var err error
	if cuts := j.problem.stepCuts; cuts == nil {
		err = j.machine.Next(s, add)
	} else {
		err = j.machine.Enumerate(j.withWitnesses(j.spec.Next.Expr, cuts), s, func(eval.State) bool { return true })
	}
	if j.isFailure(err) {
		j.record(cell{proof.Consecution, max(action, 0), noClaim}, err, s)
	}
	for _, step := range steps {
		j.locked(func() { j.enabled[step.action] = true })
		j.examineLemmas(cell{proof.Consecution, step.action, noClaim}, s, step.next)
	}
	return err == nil && j.problem.stepCuts == nil && len(steps) < maxEnumerated
}

// initialStates lists the initial states, and reports whether it found them all. It records an error.
func (j *job) initialStates(cuts []cut) (states []eval.State, complete bool) {
	err := j.machine.Enumerate(j.withWitnesses(j.spec.Init.Expr, cuts), nil, func(s eval.State) bool {
		states = append(states, slices.Clone(s))
		return len(states) < maxEnumerated
	})
	if j.isFailure(err) {
		j.record(cell{proof.Initiation, 0, noClaim}, err)
	}
	return states, err == nil && cuts == nil && len(states) < maxEnumerated
}

// satisfies reports whether the initial predicate or the next-state relation is true of a state or step.
// An error in another action does not contradict that; the check of that action reports it.
func (j *job) satisfies(x *ir.Expr, s, t eval.State) bool {
	f, err := j.program.Formula(x)
	holds := false
	if err == nil {
		holds, err = j.machine.Holds(f, s, t)
	}
	return j.isFailure(err) || holds
}

// withWitnesses returns a formula in which each choice from an infinite set is limited to the
// values that it has in the last solution.
func (j *job) withWitnesses(x *ir.Expr, cuts []cut) *ir.Expr {
	if cuts == nil {
		return x
	}
	h, witnesses := j.machine.Heap(), map[*ir.Expr][]value.Value{}
	for _, c := range cuts {
		var chosen []value.Value
		if j.query.holds(c.chosen.when) {
			if chosen = []value.Value{valueOf(h, c.chosen.term, j.query.holds)}; c.subset {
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
		listed := expressionOf(h, sortedSet(h, values), original.Span)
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
