package cli

// This file keeps the table of an edited module from reading as an approval of the edit.

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/term"
	"mc/internal/check"
	"mc/internal/check/batch"
	"mc/internal/check/cache"
	"mc/internal/check/compare"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/cli/exit"
	"mc/internal/cli/starter"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
)

// judgeEdit returns the exit status of an edited module. If its table is complete and shows no new failure,
// judgeEdit checks the grids beside the module, and prints a line unless they pass.
func (c *compareCommand) judgeEdit(ctx context.Context, env *environment, table compare.Table, results *cache.Cache) error {
	cell := table[0][0]
	if code := table.JudgeEdit(); code != judge.OK {
		return exit.Status(code)
	}
	if cell.Original == nil || !table.Complete() {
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
	var b batch.Batch
	for _, t := range grids {
		t.Warnings = new(warning.Log) // The cells have the warnings about the edit.
		t.Strict = c.Strict
		b.Targets = append(b.Targets, t.Undiagnosed())
	}
	var omitted []string
	summary, err := b.Run(ctx, loader, &check.Checker{Suite: &loader.Suite, Searcher: suite.Searcher{Cache: results}}, func(r batch.Result) error {
		if r.Report != nil && r.Report.Wrong() == nil {
			for _, m := range r.Report.Outcome.Omissions().Notable() {
				if !slices.Contains(omitted, m.Text) {
					omitted = append(omitted, m.Text)
					say("The grids outside this table have an omission: %s.", m.Text)
				}
			}
		}
		return c.reportGrid(r, say)
	})
	if err == nil && summary.NotRun > 0 { // The time ran out between two grids.
		say("The searches outside this table are incomplete. To finish them, raise --timeout.")
		return exit.Status(judge.Inconclusive)
	}
	return err
}

// reportGrid prints a line for a grid that does not pass, and returns its exit status.
func (c *compareCommand) reportGrid(r batch.Result, say func(format string, args ...any)) error {
	switch command := suggest.Command("check", r.Target.Spec.File()); {
	case errors.Is(r.Err, context.Canceled):
		return exit.Search(r.Name, r.Err)
	case r.Err != nil:
		say("A search outside this table has an error. To see it, run: %s", command)
		return exit.Search(r.Name, r.Err)
	case r.Report.Wrong() != nil:
		say("The edit FAILS outside this table: it violates %s.", r.Report.Wrong().Property.Name)
		say("Show the counterexample: %s", command)
	case r.Code == judge.Unmet && onlyControlsPass(r.Report):
		say("The edit fixes or hides a known bug, so a control of %s passes. To see what to do, run: %s", r.Name, command)
		if !c.Strict { // A fix is no failure of the edit.
			return nil
		}
	case r.Code == judge.Unmet:
		say("A search outside this table has an unexpected result. To see it, run: %s", command)
	case r.Code == judge.OK:
		return nil
	default:
		say("The searches outside this table are incomplete. To finish them, run: %s", command)
	}
	return exit.Status(r.Code)
}

// onlyControlsPass reports whether a control passes, and everything else has its expected result.
func onlyControlsPass(r *report.Report) bool {
	isMissed := func(c report.Control) bool { return c.Result == report.ControlMissed }
	isUndecided := func(c report.Control) bool { return !isMissed(c) && c.Result != report.ControlDetected }
	isUnmet := func(f judge.Finding) bool { return !f.Met() }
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
