package cli

// This file keeps the table of an edited module from reading as an approval of the edit.

import (
	"context"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/term"
	"mc/internal/check"
	"mc/internal/check/cache"
	"mc/internal/check/compare"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/cli/exit"
	"mc/internal/cli/starter"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// searchGrids checks the grids beside a module whose table shows no new failure, or with --strict beside any.
// It prints a line unless they pass. An incomplete search is an error.
// With --strict, so is a counterexample, a control that passes or an omission.
func (c *compareCommand) searchGrids(ctx context.Context, env *environment, table compare.Table, results *cache.Cache) error {
	cell := table[0][0]
	if cell.Original == nil || !table.Complete() || table.Breaks() && !c.Strict {
		return nil
	}
	say := func(format string, args ...any) {
		if text := term.Visible(fmt.Sprintf(format, args...)); c.JSON {
			env.Warn(text)
		} else {
			fmt.Fprintln(env.out, text)
		}
	}
	loader := env.loader(load.Request{WithControls: true, Search: explorer.Options{Workers: c.Workers, MaxStates: c.MaxStates, Memory: uint64(c.Memory)}})
	grids, err := gridsBeside(ctx, loader, cell)
	if err != nil {
		return err
	}
	if len(grids) == 0 {
		say("This table alone does not show that the edit is safe, and no grid of searches checks %s.", cell.Module)
	}
	var omissions judge.Omissions
	untaken := untakenActions(env.moduleCopies(grids))
	for _, t := range grids {
		q := check.Request{Target: t}.Undiagnosed()
		r, code, err := (&check.Checker{Suite: &loader.Suite, Cache: results}).Run(ctx, q)
		switch command := suggest.Command("check", t.Spec.File()); {
		case err != nil:
			say("A search outside this table has an error. To see it, run: %s", command)
			return exit.Search(t.Spec.Name, err)
		case r.Wrong() != nil:
			say("The edit FAILS outside this table: it violates %s.", r.Wrong().Property.Name)
			say("Show the counterexample: %s", command)
			if c.Strict {
				return exit.Status(code)
			}
			return nil
		case code == judge.Code(judge.Unmet) && onlyControlsPass(r):
			say("The edit fixes or hides a known bug, so a control of %s passes. To see what to do, run: %s", t.Spec.Name, command)
			if c.Strict {
				return exit.Status(code)
			}
		case code == judge.Code(judge.Unmet):
			say("A search outside this table has an unexpected result. To see it, run: %s", command)
			return exit.Status(code)
		case code != judge.OK:
			say("The searches outside this table are incomplete. To finish them, run: %s", command)
			return exit.Status(code)
		}
		omissions = slices.Concat(omissions, r.Outcome.Omissions(), untaken(check.Result{Request: &q, Report: r}))
	}
	var texts []string
	for _, m := range omissions.Notable() {
		if !slices.Contains(texts, m.Text) {
			texts = append(texts, m.Text)
			say("The grids outside this table have an omission: %s.", m.Text)
		}
	}
	if len(omissions.Gaps(judge.Options{Strict: c.Strict})) > 0 {
		return exit.Status(judge.Inconclusive)
	}
	return nil
}

// onlyControlsPass reports whether a control passes, and everything else has its expected result.
func onlyControlsPass(r *report.Report) bool {
	isMissed := func(c report.Control) bool { return c.Result == report.ControlMissed }
	isUndecided := func(c report.Control) bool { return !isMissed(c) && c.Result != report.ControlDetected }
	isUnmet := func(f report.Finding) bool { return !f.Met }
	return slices.ContainsFunc(r.Controls, isMissed) && !slices.ContainsFunc(r.Controls, isUndecided) && !slices.ContainsFunc(r.Findings, isUnmet)
}

// gridsBeside loads the specs of mc init --module that have a grid and read the module of a cell, largest grid first.
func gridsBeside(ctx context.Context, loader *load.Loader, cell *compare.Cell) (grids []load.Target, err error) {
	loader.Names = starter.SpecsBeside(cell.Module, cell.Catalog)
	if len(loader.Names) == 0 {
		return nil, nil
	}
	loader.Select = func(specs []*specfile.Spec) ([]*specfile.Spec, error) {
		slices.SortStableFunc(specs, func(a, b *specfile.Spec) int { return len(b.Grid) - len(a.Grid) })
		return slices.DeleteFunc(specs, func(s *specfile.Spec) bool { return s.Grid == nil }), nil
	}
	selection, err := loader.Specs(ctx)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(selection.Targets, func(t load.Target) bool { return !t.Reads(cell.Module) }), nil
}
