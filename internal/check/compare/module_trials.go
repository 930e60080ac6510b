package compare

// This file gives the cells of a module the further searches of its catalog.

import (
	"context"
	"slices"
	"strconv"

	"mc/internal/base/builtin"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
)

// moduleTrials returns the further searches of a loaded cell. A theorem about the built-in module covers any bounds.
func (c *Cell) moduleTrials(host load.Host) *load.ModuleTrials {
	if c.isProvedModule(host) {
		return nil
	}
	acceptsAll := func(map[string]int) bool { return true }
	values := c.ModuleSpec(c.Module).Set
	return &load.ModuleTrials{List: c.Catalog.Trials(values, nil, acceptsAll),
		Load: func(ctx context.Context, bounds map[string]int, properties []string) (load.Target, error) {
			spec := c.ModuleSpec(c.Module)
			spec.Check = properties
			for name, n := range bounds {
				spec.Set[name] = strconv.Itoa(n)
			}
			target, err := c.loadVariant(ctx, host, spec)
			target.Job.Options.StopAtFirst = false
			return target, err
		}}
}

// isProvedModule reports whether the cell has the built-in module, and a theorem covers it.
func (c *Cell) isProvedModule(host load.Host) bool {
	catalog, _, err := host.Modes()
	if err != nil || !builtin.Is(c.Target.Spec.Model) || (&modes.Scenario{Catalog: catalog, Mode: c.Mode, Values: c.Values}).Proof() == nil {
		return false
	}
	return catalog.Citation.Matches(host.Suite.Specs.Files)
}

// matchTrials repeats the check of an edit or its original if only the other one fails in a further search.
// The check then has a complete search with those bounds, so that a limit on states cannot appear as an effect of the edit.
func (c *Cell) matchTrials(ctx context.Context, checker *check.Checker) error {
	for _, pair := range [][2]*Cell{{c, c.Original}, {c.Original, c}} {
		failing, passing := pair[0], pair[1]
		var complete []modes.Trial
		for _, g := range c.Guarantees() {
			if wider := failing.Result(g).Wider; wider != nil && c.Changed(g) {
				complete = append(complete, c.completeTrial(wider))
			}
		}
		if complete == nil || passing.Target.Module == nil {
			continue
		}
		t := *passing.request
		t.Module = &load.ModuleTrials{List: slices.Concat(t.Module.List, complete), Load: t.Module.Load}
		if err := passing.check(ctx, checker, t); err != nil {
			return err
		}
	}
	return nil
}

// completeTrial returns the trial that searches the bounds of a trace completely.
func (c *Cell) completeTrial(wider *report.Wider) modes.Trial {
	trial := modes.Trial{Raised: map[string]int{}, Lowered: map[string]int{}}
	for _, k := range wider.Changed {
		bounds := trial.Lowered
		if slices.Contains(c.Catalog.RoutineEvents(), k.Name) {
			bounds = trial.Raised
		}
		bounds[k.Name], _ = strconv.Atoi(k.Value) // A bound is a number.
	}
	return trial
}

// showRaisedBounds adds the bounds that the traces of a module's cell need to its settings, so that its command finds them too.
func (c *Cell) showRaisedBounds() {
	for _, g := range c.Guarantees() {
		if wider := c.Result(g).Wider; wider != nil {
			for name, n := range c.completeTrial(wider).Raised {
				c.Settings[name] = strconv.Itoa(n)
			}
		}
	}
}
