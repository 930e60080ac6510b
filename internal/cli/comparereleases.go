package cli

// This file has the part of mc compare that lists the fixes of releases.

import (
	"cmp"
	"context"
	"errors"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check"
	"mc/internal/check/compare"
	"mc/internal/check/load"
	"mc/internal/cli/exit"
	"mc/internal/cli/progress"
	"mc/internal/cli/suggest"
	"mc/internal/report/judge"
)

// search runs the cells of a table and the surveys of its releases. It skips the cells if the surveys replace them.
// Cells that a flag asks for come first, so that the surveys cannot use up their time.
func (c *compareCommand) search(ctx context.Context, env *environment, l *load.Loader, table compare.Table) (_ compare.Releases, hasCells bool, _ error) {
	needsCells := c.JSON || c.Verbose || c.Strict || c.Output != "" || len(c.Values()) > 0
	if needsCells {
		if err := c.fill(ctx, env, l, table); err != nil {
			return nil, false, err
		}
	}
	releases, err := c.survey(ctx, env, l, table)
	if err != nil || needsCells || releases.Replace(table) {
		return releases, needsCells, err
	}
	return releases, true, c.fill(ctx, env, l, table)
}

func (c *compareCommand) survey(ctx context.Context, env *environment, l *load.Loader, table compare.Table) (compare.Releases, error) {
	line := &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal}
	defer line.Clear()
	checker := &check.Checker{Suite: &l.Suite, Commands: func(load.Target) check.Commands { return suggest.Check{} }}
	if !c.Quiet {
		checker.Notify = func(bug check.Notice) { line.Say(bug.Text) }
	}
	releases, err := table.Survey(ctx, checker, c.Values(), func(cell *compare.Cell) func(explorer.Progress) {
		if c.Quiet {
			return nil
		}
		return line.Of(cell.Subject())
	})
	if failed, ok := errors.AsType[*compare.SearchError](err); ok {
		return nil, exit.Search(failed.Cell, failed.Err)
	}
	return releases, err
}

// printOnlyReleases prints a comparison that has no cells, and returns its exit status.
func (c *compareCommand) printOnlyReleases(ctx context.Context, env *environment, table compare.Table, releases compare.Releases) error {
	outcome := judge.Comparison{Unfinished: !releases.Complete(), Interrupted: budget.Err(ctx) == context.Canceled}
	code := outcome.Code(judge.Options{})
	p := releases.Page(env.Style(c.Verbose), nil)
	p.Scope = append(p.Scope, table.Substitutions()...)
	p.Next, p.Exit = suggest.AfterFixes(releases), new(int(code))
	return cmp.Or[error](exit.IO(env.PrintPage(p)), exit.Status(code))
}
