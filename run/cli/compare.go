package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"mc/explorer"
	"mc/internal/budget"
	"mc/run/cli/internal/exit"
	"mc/run/cli/internal/suggest"
	"mc/run/cli/outfile"
	"mc/run/cli/progress"
	"mc/run/internal/compare"
	"mc/run/internal/load"
	"mc/run/internal/modes"
	"mc/run/verdict"
)

// compareCommand is mc compare.
type compareCommand struct {
	Columns []string `arg:"" optional:"" name:"mode" help:"The modes or releases to compare. Default: every mode."`
	Mode    []string `placeholder:"MODE" help:"Show a column for this mode. Repeatable. ${modes}."`
	Release []string `placeholder:"RELEASE" help:"Show a column for this release, with its known bugs. Repeatable."`
	parameterFlags

	limitFlags
	MaxStates uint64 `placeholder:"N" help:"Stop each search once it has found more than N distinct states."`
	Workers   int    `placeholder:"N" help:"Number of worker threads. Default: one per CPU."`

	Output string `short:"o" placeholder:"DIR" help:"Write a trace and an HTML report to DIR for each cell that fails."`
	JSON   bool   `name:"json" help:"Print the table as JSON (schema mc.compare/1)."`
	Quiet  bool   `short:"q" help:"Do not print progress on standard error."`
}

// Help returns the details for mc help compare.
func (c *compareCommand) Help() string {
	return "Each cell of the table is one search of mc check --mode. If you name a fault, the table has only that row."
}

func (c *compareCommand) outputs() suiteOutputs {
	if c.Output == "" {
		return suiteOutputs{}
	}
	return suiteOutputs{traces: traceOutput(strings.TrimSuffix(c.Output, "/") + "/")}
}

func (c *compareCommand) files() outfile.Plan { return c.outputs().plan(nil) }

// Run searches every cell and prints the table.
func (c *compareCommand) Run(env *environment) error {
	if c.Workers < 0 {
		return usage("--workers must not be negative")
	}
	loader := env.loader(load.Request{})
	table, err := compare.Plan(loader.Host, c.columns(env.modes(), loader.Host), c.values())
	if err != nil {
		return err
	}
	return c.withinLimits(func(ctx context.Context) error {
		if err := c.fill(ctx, env, loader, table); err != nil {
			return err
		}
		interrupted := budget.Err(ctx) == context.Canceled
		switch err := c.print(env, table, interrupted); {
		case err != nil || table.Complete():
			return exit.IO(err)
		case interrupted:
			return exit.Status(verdict.Interrupted)
		}
		return exit.Status(verdict.Inconclusive)
	})
}

func (c *compareCommand) columns(catalog *modes.Catalog, host load.Host) (list []modes.Question) {
	for _, name := range c.Columns {
		if _, _, isVersion := host.ProtocolVersion(name); isVersion && catalog.Mode(name) == nil {
			list = append(list, modes.Question{Release: name})
		} else {
			list = append(list, modes.Question{Mode: name})
		}
	}
	for _, name := range c.Mode {
		list = append(list, modes.Question{Mode: name})
	}
	for _, name := range c.Release {
		list = append(list, modes.Question{Release: name})
	}
	return list
}

// fill validates every cell and output. It then runs the cells until ctx ends, and saves their traces.
func (c *compareCommand) fill(ctx context.Context, env *environment, l *load.Loader, table compare.Table) error {
	if err := table.Load(ctx, l.Host, explorer.Options{Workers: c.Workers, MaxStates: c.MaxStates, Memory: uint64(c.Memory)}); err != nil {
		return err
	}
	cells := table.Cells()
	var targets []load.Target
	for _, cell := range cells {
		targets, cell.Explain = append(targets, cell.Target), c.Output != ""
	}
	if err := c.outputs().prepare(targets); err != nil {
		return err
	}
	line := &progress.Line{Out: env.status, Terminal: env.errTTY}
	defer line.Clear()
	err := table.Run(ctx, l.Host, c.MaxStates, func(i int, cell *compare.Cell) func(explorer.Progress) {
		if c.Quiet {
			return nil
		}
		name := fmt.Sprintf("%d/%d %s, %s", i+1, len(cells), cell.Column(), cell.Row())
		line.Say(name)
		return line.Of(name)
	})
	if failed, ok := errors.AsType[*compare.SearchError](err); ok {
		return exit.Search(failed.Cell, failed.Err)
	}
	for _, cell := range cells {
		if cell.Report != nil && err == nil {
			err = c.outputs().traces.saveReport(context.WithoutCancel(ctx), l, cell.Report, compare.Table{{cell}}.Complete())
		}
	}
	return err
}

func (c *compareCommand) print(env *environment, table compare.Table, interrupted bool) error {
	if c.JSON {
		return json.NewEncoder(env.out).Encode(table.Document(func(cell *compare.Cell) string { return suggest.CheckScenario(cell.Scenario) }, suggest.Prove))
	}
	_, err := io.WriteString(env.out, table.Text(env.style(false))+suggest.Example(table)+suggest.AfterModes(table, interrupted))
	return err
}
