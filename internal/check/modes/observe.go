package modes

// This file evaluates the guarantees along the run of a script.

import (
	"slices"

	"mc/explorer"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model"
	"mc/model/schedule"
	"mc/traces"
)

// Observe returns the result that decides each guarantee along a trace, in the order of the catalog.
// The permitted loss follows if it occurs. Observe returns nil if the model no longer allows the steps.
func (c *Catalog) Observe(e *registry.Entry, f *traces.File) ([]report.Property, error) {
	sc := schedule.Script{Init: f.Init}
	for i := range f.Steps {
		action := []schedule.Arg{{Values: []string{f.Steps[i].Action}}}
		sc.Steps = append(sc.Steps, schedule.Step{Command: schedule.Command{Name: "do", Args: action}})
	}
	s := &Scenario{Catalog: c, Values: c.parameters(Values(e, f.Constants))}
	properties := append(c.AllProperties(e, f.Constants), c.Permitted.Property)
	out, err := e.Play(registry.Job{Spec: f.Spec, Version: f.MC, Set: f.Constants, Without: f.Without, Options: explorer.Options{Check: properties}}, sc)
	if err != nil || out.Script.Actions != len(f.Steps) {
		return nil, err
	}
	var results []report.Property
	for _, g := range c.Guarantees {
		i := slices.IndexFunc(out.Properties, func(p report.Property) bool { return p.Name == s.Property(g) })
		if i < 0 { // The program has registered the model without its properties.
			return nil, nil
		}
		p := DecideGuarantee(c.Profile.Conjuncts, out.Properties, out.Properties[i])
		if p.Trace != nil {
			p.Trace.Label(f.Labels)
			p.Witness = p.Trace.Property.Witness
		}
		results = append(results, p)
	}
	if i := slices.IndexFunc(out.Properties, func(p report.Property) bool { return p.Verdict == model.Reached }); i >= 0 {
		results = append(results, report.Property{Name: c.Permitted.Property, Verdict: model.Reached})
	}
	return results, nil
}

// IsScriptRun reports whether f is the whole run of a script of the catalog's model. The run may end at a failed step.
func (c *Catalog) IsScriptRun(f *traces.File) bool {
	hasEnded := f.Verdict == model.Holds || f.Verdict == model.Violated
	return c != nil && f.Spec.Hash != "" && f.Property.Name == "" && hasEnded
}

// FirstViolation returns the counterexample of the first violated guarantee among the results of Observe, or nil.
func FirstViolation(results []report.Property) *traces.File {
	for _, p := range results {
		if p.Verdict == model.Violated {
			return p.Trace
		}
	}
	return nil
}
