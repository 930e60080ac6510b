package tla

// This file describes steps for generated tests.

import (
	"cmp"
	"fmt"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/model"
	"mc/model/transition"
)

// forTests implements transition.Source.ForTests.
func (w *worker) forTests() (*transition.TestSource, error) {
	names, err := w.spec.program.InnerActions()
	t := &transition.TestSource{Names: names, Calls: map[model.Action]transition.Call{}, Fields: w.spec.recordFields()}
	t.Next = func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		defer w.endExpansion()
		var tooLong error
		err := publicError(w.beginExpansion().DescribeInner(w.state(s), func(step eval.Step, successor eval.State) bool {
			var a model.Action
			if a, tooLong = w.addCalls(t.Calls, step); tooLong == nil {
				emit(a, pointerTo(successor))
			}
			return tooLong == nil
		}))
		return cmp.Or(tooLong, err)
	}
	return t, publicError(err)
}

// addCalls describes the outer and the inner action of a step, and returns the inner one.
func (w *worker) addCalls(calls map[model.Action]transition.Call, step eval.Step) (model.Action, error) {
	outer := w.spec.labels.add(uint16(step.Action), w.labelOf(step))
	isOuter := step.Subaction == nil || step.Subaction.Name == step.Name && len(step.Subaction.Args) == len(step.Args)
	if err := w.addCall(calls, outer, outer, step); err != nil || isOuter {
		return outer, err
	}
	label := w.labelOf(*step.Subaction)
	label.Location += fmt.Sprint(outer.Args) // An inner action has one outer action.
	inner := w.spec.labels.add(outer.Rule, label)
	return inner, w.addCall(calls, inner, outer, *step.Subaction)
}

func (w *worker) addCall(calls map[model.Action]transition.Call, a, outer model.Action, step eval.Step) error {
	calls[a] = transition.Call{Name: step.Name, Outer: outer}
	return w.keepArguments(a, step)
}

// recordFields returns the names that the formulas use in the syntax of records.
func (s *Spec) recordFields() map[string]bool {
	fields := map[string]bool{}
	for _, f := range s.resolved.Formulas() {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			for _, name := range e.Fields {
				fields[name] = true
			}
			if e.Op == ir.Field {
				fields[e.Text] = true
			}
			return true
		})
	}
	return fields
}
