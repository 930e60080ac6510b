package cli

// This file keeps the table of an edited module from reading as an approval of the edit.

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/english"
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
	"mc/traces/explanation/page"
)

// gridResult is what the grids beside an edited module add to its table.
type gridResult struct {
	code         judge.Code // of the edit
	err          error      // has ended the check of the grids
	isUnfinished bool       // the time ran out between two grids

	passed    []string // the grids without a violation
	omissions []string
	controls  []string // sentences on the controls that pass

	// These fields describe the first grid that does not pass.
	status       page.Verdict
	answer, next string

	sentences []string // the findings in full, for -v and the warnings of the JSON form
}

// judgeEdit judges an edited module. If its table is complete and shows no new failure, judgeEdit checks the grids beside the module.
func (c *compareCommand) judgeEdit(ctx context.Context, env *environment, table compare.Table, results *cache.Cache) *gridResult {
	g, cell := &gridResult{code: table.JudgeEdit()}, table[0][0]
	if g.code == judge.OK && cell.Original != nil && table.Complete() {
		g.err = c.checkGrids(ctx, env, cell, results, g)
	}
	if c.JSON {
		for _, text := range g.sentences {
			env.Warn(text)
		}
	}
	return g
}

// checkGrids adds the results of the grids beside the module of a cell to g.
func (c *compareCommand) checkGrids(ctx context.Context, env *environment, cell *compare.Cell, results *cache.Cache, g *gridResult) error {
	loader := env.Loader(load.Request{WithControls: true, Search: explorer.Options{Workers: c.Workers, MaxStates: c.MaxStates, Memory: uint64(c.Memory)}})
	grids, err := gridsBeside(ctx, loader, cell)
	if err != nil {
		return err
	}
	if len(grids) == 0 {
		g.say("This table alone does not show that the edit is safe, and no grid of searches checks %s.", cell.Module)
	}
	var b batch.Batch
	for _, t := range grids {
		t.Warnings = new(warning.Log) // The cells have the warnings about the edit.
		t.Strict = c.Strict
		b.Targets = append(b.Targets, t.Undiagnosed())
	}
	summary, err := b.Run(ctx, loader, &check.Checker{Suite: &loader.Suite, Searcher: suite.Searcher{Cache: results}}, func(r batch.Result) error {
		return g.add(r, c.Strict)
	})
	if errors.Is(err, errGridDoesNotPass) {
		return nil
	}
	if err == nil && summary.NotRun > 0 {
		g.isUnfinished = true
		g.fail(page.Incomplete, gridsIncomplete, "To finish them, raise --timeout.")
	}
	return err
}

// errGridDoesNotPass ends the batch of grids at the first one that decides the result.
var errGridDoesNotPass = errors.New("a grid does not pass")

const gridsIncomplete = "The searches outside this table are incomplete"

func (g *gridResult) say(format string, args ...any) {
	g.sentences = append(g.sentences, term.Visible(fmt.Sprintf(format, args...)))
}

// fail records the answer and the next step for a grid that does not pass.
func (g *gridResult) fail(status page.Verdict, answer, next string) {
	g.status, g.answer, g.next = status, answer, next
	g.say("%s. %s", answer, next)
}

// add records the result of a grid. It returns an error if no further grid should run.
func (g *gridResult) add(r batch.Result, strict bool) error {
	if r.Report != nil && r.Report.Wrong() == nil {
		for _, m := range r.Report.Outcome.Omissions().Notable() {
			if text := "The grids outside this table have an omission: " + m.Text + "."; !slices.Contains(g.omissions, text) {
				g.omissions = append(g.omissions, text)
				g.say("%s", text)
			}
		}
	}
	fixesBug := r.Report != nil && onlyControlsPass(r.Report)
	switch command := suggest.Command("check", r.Target.Spec.File()); {
	case errors.Is(r.Err, context.Canceled):
		g.status, g.answer = page.Incomplete, gridsIncomplete
		return exit.Search(r.Name, r.Err)
	case r.Err != nil:
		g.fail(page.Fails, "A search outside this table has an error", "To see it, run: "+command)
		return exit.Search(r.Name, r.Err)
	case r.Report.Wrong() != nil:
		g.status, g.next = page.Fails, "Show the counterexample: "+command
		g.answer = "The edit FAILS outside this table: it violates " + r.Report.Wrong().Property.Name
		g.say("%s.", g.answer)
		g.say("%s", g.next)
	case r.Code == judge.Unmet && fixesBug:
		g.passed, g.controls = append(g.passed, r.Name), append(g.controls, passingControls(r))
		g.say("The edit fixes or hides a known bug, so a control of %s passes. To see what to do, run: %s", r.Name, command)
	case r.Code == judge.Unmet:
		g.fail(page.Fails, "A search outside this table has an unexpected result", "To see it, run: "+command)
	case r.Code == judge.OK:
		g.passed = append(g.passed, r.Name)
	default:
		g.fail(page.Incomplete, gridsIncomplete, "To finish them, run: "+command)
	}
	if g.code = judge.GridOfEdit(r.Code, fixesBug, judge.Options{Strict: strict}); g.code != judge.OK {
		return errGridDoesNotPass
	}
	return nil
}

// passingControls says which controls of a grid no longer fail, and what to do about them.
func passingControls(r batch.Result) string {
	var names []string
	for _, c := range r.Report.Controls {
		if c.Result == report.ControlMissed {
			names = append(names, c.Name)
		}
	}
	return fmt.Sprintf("%s expects a failure under %s, and no longer finds one. If your edit is meant to fix that bug, delete the control from the file.",
		r.Target.Spec.File(), english.List(names, "and"))
}

// addTo adds the grids to the page of their table. A grid that does not pass replaces the answer.
func (g *gridResult) addTo(p *page.Page, table compare.Table, details bool) {
	if g.passed != nil {
		p.Scope = append(p.Scope, "Also checked: the grids of "+english.List(g.passed, "and"))
	}
	switch {
	case g.answer != "":
		p.Omissions = append([]string{"In the table: " + p.Answer + "."}, p.Omissions...)
		p.Status, p.Answer = g.status, g.answer
	case g.passed != nil:
		p.NotChecked = append(table.Untested(), "larger bounds", "the specs without a grid, such as proofs")
	}
	if details {
		for _, text := range g.sentences {
			p.Details += text + "\n" // A command must stay on one line.
		}
		return
	}
	p.Warnings = slices.Concat(p.Warnings, g.omissions)
	p.Omissions = append(p.Omissions, g.controls...)
	if g.next != "" {
		p.Next = term.Visible(g.next) + "\n"
	}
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
