package compare

// This file compares an edited TLA+ module with its original.

import (
	"context"
	"maps"
	"slices"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check"
	"mc/internal/check/incident"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
	"mc/model"
	"mc/traces/explanation/page"
)

// LoadModule is Load for a table that was planned with the catalog of a module. If original
// is not "", each cell also gets the same cell of that module.
func (t Table) LoadModule(ctx context.Context, host load.Host, search explorer.Options, module, original string) error {
	loader := load.New(host, load.Request{Search: search})
	configured, err := loader.Spec(ctx, specfile.ForModule(module))
	if err != nil {
		return err
	}
	defaults := configured.Entry.Module().Constants()
	resolve := func(c *Cell, file string) (err error) {
		c.Target, err = loader.Spec(ctx, c.ModuleSpec(file))
		if err != nil {
			return err
		}
		c.Module, c.Target.Job.Options.StopAtFirst = file, false
		c.Target.Module = c.moduleTrials(host)
		return nil
	}
	for _, c := range t.Cells() {
		if err := resolve(c, module); err != nil {
			return err
		}
		c.Settings = maps.Clone(c.Target.Spec.Set)
		maps.DeleteFunc(c.Settings, func(name, value string) bool { return defaults[name] == value })
		if original != "" {
			c.Original = &Cell{Scenario: c.Scenario}
			if err := resolve(c.Original, original); err != nil {
				return err
			}
		}
	}
	return nil
}

// loadVariant loads a further spec of the cell's module, with the limits of the cell.
func (c *Cell) loadVariant(ctx context.Context, host load.Host, spec *specfile.Spec) (load.Target, error) {
	host.Warnings = new(warning.Log) // The cell's own search has warned.
	o := c.Target.Job.Options
	return load.New(host, load.Request{Search: explorer.Options{Workers: o.Workers, MaxStates: o.MaxStates, Memory: o.Memory}}).Spec(ctx, spec)
}

// checkProgress searches an edited module for the catalog's Progress. Unless it finds
// such a state, the guarantees that hold count as vacuous.
func (c *Cell) checkProgress(ctx context.Context, host load.Host, checker *check.Checker) {
	goal, spec := c.Catalog.Progress, c.ModuleSpec(c.Module)
	spec.Check, spec.Symmetry = []string{}, c.Target.Spec.Symmetry
	spec.Ask(true, "", goal, "")
	target, err := c.loadVariant(ctx, host, spec)
	found := model.Inconclusive
	if err == nil {
		if r, err := checker.Check(ctx, target.Undiagnosed()); err == nil {
			i := slices.IndexFunc(r.Outcome.Properties, func(p report.Property) bool { return p.Name == spec.Questions[0].Name })
			found = r.Outcome.Properties[i].Verdict
		}
	}
	const doubt = ", so the guarantees may hold only because it makes no progress."
	if found == model.Unreachable {
		c.stalled = "The edit never reaches " + goal + doubt
	} else if found != model.Reached {
		c.stalled, c.unfinished = "mc could not decide whether the edit reaches "+goal+doubt, budget.Err(ctx) != nil
		c.mayProgress = true
	}
}

// checkRecovery gives the events of each counterexample that an edit removes to the edited module.
// If they can leave it without a leader, the guarantees that hold count as vacuous.
func (c *Cell) checkRecovery(ctx context.Context, host load.Host) {
	for _, g := range c.Guarantees() {
		removed := c.Original.Result(g).Trace
		if removed == nil || !c.Changed(g) {
			continue
		}
		switch stalls, err := incident.Stalls(ctx, host.Suite.Specs.Files, c.Target.Entry.Module(), removed, c.Target.Job.TimingStates()); {
		case err != nil:
			c.stalled = "mc could not decide whether the edit recovers from the faults of the original's counterexample: " + page.OneLine(err.Error())
			c.mayProgress, c.unfinished = true, budget.Err(ctx) != nil
		case stalls:
			c.stalled = "The faults of the original's counterexample can leave the edit without a leader, so the guarantees may hold only because it stays offline."
		}
	}
}

// Changed reports whether the module and its original have opposite verdicts on a guarantee.
func (c *Cell) Changed(g modes.Guarantee) bool {
	if c.Original == nil {
		return false
	}
	now, before := c.Result(g).Verdict, c.Original.Result(g).Verdict
	return now == model.Holds && before == model.Violated || now == model.Violated && before == model.Holds
}

// JudgeEdit returns the code for the guarantees that the module breaks or makes vacuous.
// A violation that the original has too is what the user expects.
func (t Table) JudgeEdit() judge.Code {
	code := judge.OK
	for _, c := range t.Cells() {
		result := judge.Result{Verdict: model.Holds, Limited: c.mayProgress}
		for _, g := range c.Guarantees() {
			if p := c.Result(g); c.Changed(g) || c.stalled != "" && p.Verdict == model.Vacuous {
				result.Properties = append(result.Properties, judge.Property{Name: p.Name, Kind: p.Kind, Part: p.Part, Verdict: p.Verdict})
			}
		}
		code = judge.Worse(code, judge.Check(result, judge.Options{}).Code)
	}
	return code
}

// lostActions returns the actions that the search of the original took, and that the edit has disabled.
func (c *Cell) lostActions() (names []string) {
	if c.Report == nil || c.Original.Report == nil {
		return nil
	}
	unfired := c.Report.Unfired()
	for _, a := range c.Original.Report.Outcome.Actions {
		if a.Fired > 0 && slices.Contains(unfired, a.Rule) {
			names = append(names, a.Rule)
		}
	}
	return names
}
