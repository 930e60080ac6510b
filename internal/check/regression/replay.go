// Package regression replays and protects the counterexamples that a suite keeps as tests.
package regression

import (
	"errors"

	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// ByStates reports whether the recorded states still end in the violation.
// The error is a *traces.Divergence if the model no longer produces them.
func ByStates(entry *registry.Entry, f *traces.File) (*report.Outcome, error) {
	r, err := entry.Replay(f)
	d, diverges := errors.AsType[*traces.Divergence](err)
	violationIsGone := diverges && d.Kind == traces.NotViolated
	replaysWithoutViolation := err == nil && !r.Broken
	if violationIsGone || replaysWithoutViolation {
		return Passed(f, ""), nil
	} else if err != nil {
		return nil, err
	}
	f.Property.Witness = r.Witness
	return Failed(entry, f, f), nil
}

// Passed returns the result of a saved trace whose bug is gone.
func Passed(f *traces.File, evidence string) *report.Outcome {
	return outcome(f, report.Property{Name: f.Property.Name, Kind: kindOf(f.Property), Verdict: model.Holds, Witness: evidence})
}

// Failed returns the result of a saved trace whose bug remains. The counterexample may have other steps.
// The entry is its model, or nil.
func Failed(entry *registry.Entry, f, counterexample *traces.File) *report.Outcome {
	p := counterexample.Property
	return outcome(f, report.Property{Name: p.Name, Kind: kindOf(p), Part: violatedPart(entry, counterexample),
		Verdict: model.Violated, Witness: p.Witness, Trace: counterexample})
}

// violatedPart returns the kind of the conjunct of a TLA+ PROPERTY that f violates, or "". It decides the exit code.
func violatedPart(entry *registry.Entry, f *traces.File) string {
	module := entry.Module()
	if module == nil {
		return ""
	}
	sys := module.System()
	replayed, err := traces.ReplaySystem(sys, f)
	if err != nil {
		return ""
	}
	if p := sys.PartAt(f.Property.Name, replayed.Path); p != nil {
		return sys.PartKind(p)
	}
	return ""
}

func outcome(f *traces.File, p report.Property) *report.Outcome {
	return &report.Outcome{Model: f.Model, Verdict: p.Verdict, Properties: []report.Property{p},
		Script: &report.Script{Steps: len(f.Steps), Actions: len(f.Steps), Trace: f}}
}

func kindOf(p traces.Property) model.Kind {
	if p.Name == model.DeadlockName {
		return model.Deadlock
	}
	for k := model.Always; k <= model.TemporalFormula; k++ {
		if k.String() == p.Kind {
			return k
		}
	}
	return model.Always
}
