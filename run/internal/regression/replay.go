// Package regression replays and protects the counterexamples that a suite keeps as tests.
package regression

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/internal/core"
	"mc/model"
	"mc/report"
	"mc/run/internal/diagnose"
	"mc/run/internal/tlaload"
	"mc/run/registry"
	"mc/traces"
)

// Model loads the current form of the model of a trace.
func Model(ctx context.Context, models registry.Models, allowExec bool, f *traces.File) (registry.Entry, error) {
	if f.Source == nil {
		return diagnose.Owner(models, f)
	}
	return tlaload.Replay{AllowExec: allowExec}.Load(ctx, nil, f)
}

// ByStates reports whether the recorded states still end in the violation.
// The error is a *traces.Divergence if the model no longer produces them.
func ByStates(entry registry.Entry, f *traces.File) (*report.Outcome, error) {
	r, err := entry.Replay(f)
	if d, ok := errors.AsType[*traces.Divergence](err); ok && d.Kind == traces.NotBroken || err == nil && !r.Broken {
		return outcome(f, nil), nil
	} else if err != nil {
		return nil, err
	}
	f.Property.Witness = r.Witness
	return outcome(f, f), nil
}

// ByActions reports whether the recorded actions violate the property, whatever states they lead to.
// A fix may disable a step or open a cycle, and the witness then says so. An action that the model
// lacks is an error, because it may only have a new name.
func ByActions(entry registry.Entry, f *traces.File) (*report.Outcome, error) {
	builder, ok := entry.(interface {
		System(registry.Job) (*core.System, error)
	})
	if !ok {
		return ByStates(entry, f)
	}
	job := registry.Job{Without: f.Without}
	if f.Source == nil {
		job.Set = f.Constants
	}
	sys, err := builder.System(job)
	if err != nil {
		return nil, err
	}
	c, err := traces.FollowSystem(sys, f)
	switch {
	case err != nil:
		return nil, err
	case c.Broken[1]:
		counterexample, err := c.Counterexample()
		return outcome(f, cmp.Or(counterexample, f)), err
	case c.Caveat != "" && f.Loop == nil:
		return nil, errors.New(c.Caveat)
	}
	out := outcome(f, nil)
	out.Properties[0].Witness = c.Caveat
	for _, p := range slices.Backward(c.Pairs) {
		if p.Kind != traces.NotTaken {
			continue
		}
		step := &f.Steps[p.Step-1]
		if sys.Rule(step.Rule) < 0 {
			return nil, fmt.Errorf("%s has no action %s (step %d)", sys.Name, step.Rule, p.Step)
		}
		out.Script.Actions--
		out.Properties[0].Witness = fmt.Sprintf("step %d, %s, is no longer enabled", p.Step, step.Action)
	}
	return out, nil
}

// outcome returns the result of a replay of f. The counterexample is nil if the property holds.
func outcome(f, counterexample *traces.File) *report.Outcome {
	p := report.Property{Name: f.Property.Name, Kind: kindOf(f.Property), Verdict: model.Holds}
	if counterexample != nil {
		p.Verdict, p.Witness, p.Trace = model.Violated, counterexample.Property.Witness, counterexample
	}
	return &report.Outcome{Model: f.Model, Verdict: p.Verdict, Properties: []report.Property{p},
		Script: &report.Script{Steps: len(f.Steps), Actions: len(f.Steps), Trace: f}}
}

func kindOf(p traces.Property) model.Kind {
	if p.Name == model.DeadlockName {
		return model.Deadlock
	}
	for k := model.Always; k <= model.ReachableStep; k++ {
		if k.String() == p.Kind {
			return k
		}
	}
	return model.Always
}
