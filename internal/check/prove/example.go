package prove

// This file describes the examples of failed obligations, and records them as traces.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/budget"
	"mc/internal/base/sourcefs"
	"mc/internal/check/tlaload"
	"mc/internal/prover/proof"
	"mc/internal/report/document"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// An example has the variables of a failure in declaration order, before and after its step.
type example struct{ state, next []model.Field }

var obligations = map[proof.Obligation]string{proof.Initiation: document.Initiation, proof.Consecution: document.Consecution,
	proof.Implication: document.Implication, proof.Definedness: document.Definedness}

// addFailure describes f. sys is labelled.
func (r *Report) addFailure(sys *transition.System, f proof.Failure[transition.State]) {
	out := document.Failure{Obligation: obligations[f.Obligation], Formula: f.Formula, Action: f.Action, Step: f.Action, Reason: f.Reason}
	var x example
	if len(f.States) > 0 {
		x.state = sys.Source.Variables(f.States[0].Ptr())
	}
	if len(f.States) > 1 {
		x.next = sys.Source.Variables(f.States[1].Ptr())
		if label, found := r.labelOf(sys, f); found {
			out.Step, out.StepAt = label.Text, label.Location
		}
	}
	out.State, out.Next = valuesOf(x.state), valuesOf(x.next)
	out.File, out.Line = r.position(f.Location)
	if f.Err != nil {
		out.Error = f.Err.Error()
		if e, ok := errors.AsType[*tla.Error](f.Err); ok {
			out.File, out.Line = e.File, e.Line
		}
	}
	if out.File == "" {
		at := r.formula(cmp.Or(f.Formula, f.Action))
		out.File, out.Line = at.File, at.Line
	}
	r.Failures, r.examples = append(r.Failures, out), append(r.examples, x)
}

// labelOf finds the arguments of the step of f. If that exceeds the budget, it adds a warning.
func (r *Report) labelOf(sys *transition.System, f proof.Failure[transition.State]) (label transition.Label, found bool) {
	if r.labelsStopped != nil {
		return label, false
	}
	r.labelsStopped = sys.Optionally(func() {
		for i, rule := range sys.Rules {
			if rule.Name == f.Action && !found {
				sys.Source.StepsTo(f.States[0].Ptr(), i, f.States[1].Ptr(), func(a model.Action) bool {
					label, found = sys.Source.Label(a), true
					return true
				})
			}
		}
	})
	if r.labelsStopped != nil {
		r.request.Warnings.Warn("the arguments of some steps are omitted, because " + budget.Omission(r.labelsStopped))
	}
	return label, found && r.labelsStopped == nil
}

// findStep returns a step of the named action from s to the state with the given variables.
// It lists the steps as a replay does.
func findStep(sys *transition.System, s transition.State, action string, next []model.Field) (found transition.Transition, err error) {
	ok, stepper := false, sys.NewStepper(transition.Exact)
	err = stepper.Successors(s.Ptr(), func(step *transition.Step) {
		if sys.Rules[step.Action.Rule].Name == action && maps.Equal(valuesOf(sys.Source.Variables(step.State)), valuesOf(next)) {
			found, ok = transition.Transition{Action: step.Action, After: sys.State(step.State)}, true
			stepper.Abandon()
		}
	})
	switch {
	case ok:
		return found, nil
	case err != nil:
		return found, fmt.Errorf("a replay cannot list the steps from its state: %w", err)
	}
	return found, errors.New("a replay does not find its step")
}

func valuesOf(variables []model.Field) map[string]string {
	if variables == nil {
		return nil
	}
	values := map[string]string{}
	for _, v := range variables {
		values[v.Name] = v.Value
	}
	return values
}

// position converts a location such as "Module.tla:42" to a path and a line.
func (r *Report) position(location string) (file string, line int) {
	for _, f := range r.source.Files {
		if number, ok := strings.CutPrefix(location, sourcefs.Base(f.Path)+":"); ok {
			line, _ = strconv.Atoi(number) // Line 0 stands for the whole file.
			return f.Path, line
		}
	}
	return "", 0
}

// formula returns the lemma, action or invariant with the given name, or the zero Formula.
func (r *Report) formula(name string) document.Formula {
	for _, l := range r.Lemmas {
		if l.Name == name {
			return l.Formula
		}
	}
	for _, a := range r.Actions {
		if a.Name == name {
			return a.Formula
		}
	}
	for _, i := range r.Invariants {
		if i.Name == name {
			return i.Formula
		}
	}
	return document.Formula{}
}

// Trace returns the example of failure i as a trace, or nil if the failure has no state.
// It loads the specification again, as a replay does, so the trace is known to replay.
func (r *Report) Trace(i int) (f *traces.File, err error) {
	failure := r.Failures[i]
	if r.examples[i].state == nil {
		return nil, nil
	}
	ctx, stop := r.resumeBudget()
	defer stop()
	ctx, stopOptional := budget.StartOptional(ctx)
	defer stopOptional()
	// A trace names its property by a definition, and a lemma need not be one.
	if failure.Error == "" {
		for _, property := range slices.Concat([]string{failure.Formula}, r.Inductive) {
			if f, err = r.record(ctx, i, property); err == nil && f.Property.Witness != "" {
				return f, nil
			}
		}
	}
	if f, err = r.record(ctx, i, ""); err != nil {
		if stopped := budget.Err(ctx); stopped != nil {
			err = errors.New(budget.Omission(stopped))
		}
		return nil, fmt.Errorf("cannot save the example of failure %d as a trace: %w", i+1, err)
	}
	return f, nil
}

// record records the example of failure i as a violation of property, which may be "".
func (r *Report) record(ctx context.Context, i int, property string) (*traces.File, error) {
	failure, x, spec := r.Failures[i], r.examples[i], r.request.Spec
	o := tla.Options{Config: spec.Config, Library: spec.Library, Set: maps.Clone(spec.Set), Check: []string{}, Context: ctx}
	meta := traces.Meta{MC: r.MC, Spec: traces.Spec{Name: spec.Name, Title: headline(failure)}, Constants: r.Constants,
		Property: property, Verdict: model.Inconclusive}
	if failure.Obligation != document.Initiation {
		meta.Spec.Title += " (from a state that may be unreachable)"
	}
	if property != "" {
		o.Check, meta.Verdict = []string{property}, model.Violated
	}
	var conjuncts []string
	for _, v := range x.state {
		conjuncts = append(conjuncts, v.Name+" = "+parenthesized(v.Value))
	}
	o.Set[transition.StartSetting] = strings.Join(conjuncts, ` /\ `)
	module, err := tlaload.Load(spec.Model, o, spec.Limits.Time)
	if err != nil {
		return nil, err
	}
	sys, path := module.System().Labelled(), new(transition.Path)
	sys.StopWith(ctx)
	same := false
	err = sys.NewStepper(transition.Exact).Initial(func(s *transition.Step) {
		path.Start, same = sys.State(s.State), maps.Equal(valuesOf(sys.Source.Variables(s.State)), failure.State)
	})
	if err != nil || !same {
		return nil, cmp.Or(err, errors.New("the text of its state has another meaning in the module"))
	}
	if x.next != nil {
		step, err := findStep(sys, path.Start, failure.Action, x.next)
		if err != nil {
			return nil, err
		}
		path.Steps = append(path.Steps, step)
	}
	f, err := traces.RecordSystem(sys, path, meta)
	if err == nil && failure.Obligation == document.Initiation { // The state is an initial state.
		delete(f.Source.Set, transition.StartSetting)
	}
	return f, err
}

// parenthesized protects a value from the operators around it.
func parenthesized(value string) string {
	if strings.Contains(value, " ") && !strings.ContainsAny(value[:1], `(<[{"`) {
		return "(" + value + ")"
	}
	return value
}
