package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/ahead"
	"mc/internal/base/budget"
	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/check"
	"mc/internal/check/compare"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/cli/progress"
	"mc/internal/cli/suggest"
	"mc/internal/report/judge"
	"mc/traces/explanation/page"
)

// compareCommand is mc compare.
type compareCommand struct {
	Columns []string `arg:"" optional:"" name:"mode" help:"The modes or releases to compare. Default: every mode. If you name your copy of the TLA+ module (see mc init --module), mc compares it with the original."`
	Mode    []string `placeholder:"MODE" help:"Show a column for this mode. Repeatable. ${modes}."`
	Release []string `placeholder:"RELEASE" help:"Show a column for this release, with its known bugs. Repeatable."`
	cmdbase.ParameterFlags
	Set   []string `sep:"none" placeholder:"NAME=VALUE" help:"Change a constant or a Kafka setting in every cell, such as fsync_each_write=on. Repeatable."`
	Never []string `sep:"none" placeholder:"PREDICATE" help:"Check that PREDICATE is never true, in place of the guarantees. To give it a name, write 'NAME: PREDICATE'. For the syntax, run mc help predicates. Repeatable."`

	EventuallyAlways []string `sep:"none" placeholder:"PREDICATE" help:"Check that PREDICATE becomes true and stays true once the faults stop, in place of the guarantees. Repeatable."`
	Fairness         string   `placeholder:"NAME" help:"Fairness assumption for --eventually-always (see mc list fairness). Default: all, under which every broker returns."`

	cmdbase.LimitFlags
	MaxStates uint64 `placeholder:"N" help:"Stop each search once it has found more than N distinct states."`
	Workers   int    `placeholder:"N" help:"Number of worker threads. Default: one per CPU."`

	cmdbase.CacheFlags

	Output  string `short:"o" placeholder:"DIR" help:"Write a trace and an HTML report to DIR for each cell that fails."`
	JSON    bool   `name:"json" help:"Print the table as JSON (schema mc.compare/2)."`
	Strict  bool   `help:"Run the proof of each theorem that the table cites, and exit with code 3 if a cell is vacuous or has an omission."`
	Verbose bool   `short:"v" help:"Also print the length of each counterexample, all bounds and the commands of the proofs."`
	Quiet   bool   `short:"q" help:"Do not print progress on standard error."`
}

// Help returns the details for mc help compare.
func (c *compareCommand) Help() string {
	return "Each cell of the table is one mc check --mode. Above three replicas, a theorem answers the cells that it covers. " +
		"If you name a fault, the table has only that row. For releases, mc shows which fixes each one needs. " +
		"With --never or --eventually-always, mc searches every cell for your own property; these flags and --set apply only to modes."
}

func (c *compareCommand) outputs() cmdbase.SuiteOutputs {
	if c.Output == "" {
		return cmdbase.SuiteOutputs{}
	}
	return cmdbase.SuiteOutputs{Traces: cmdbase.TraceOutput(strings.TrimSuffix(c.Output, "/") + "/")}
}

func (c *compareCommand) Files() outfile.Plan { return c.outputs().Plan(nil) }

// Run searches every cell and prints the table.
func (c *compareCommand) Run(env *environment) error {
	if c.Workers < 0 {
		return exit.Usage("--workers must not be negative")
	}
	if outfile.IsStream(c.Output) {
		return exit.Usage("-o %s: mc compare writes several files; name a directory, such as traces/", c.Output)
	}
	for _, release := range c.Release {
		if err := env.RefuseModes("--release", release); err != nil {
			return err
		}
	}
	loader := env.Loader(load.Request{})
	return c.WithinLimits(func(ctx context.Context) error {
		table, err := c.load(ctx, env, loader.Host)
		if err != nil {
			return err
		}
		if loader.Cache, err = c.OpenCache(env.Environment); err != nil {
			return err
		}
		ctx = ahead.Within(ctx, ahead.Limits{Workers: c.Workers, Memory: budget.Memory(ctx)})
		releases, hasCells, err := c.search(ctx, env, loader, table)
		if err != nil {
			return err
		}
		if !hasCells {
			return c.printOnlyReleases(ctx, env, table, releases)
		}
		grids := c.judgeEdit(ctx, env, table, loader.Cache)
		check.WarnOfEdits(&env.Suite, table.Targets())
		outcome := judge.Comparison{
			Edit:         grids.code,
			Unfinished:   !table.Complete() || !releases.Complete() || grids.isUnfinished,
			Interrupted:  budget.Err(ctx) == context.Canceled,
			Untested:     table.HasUntestedProperty(),
			HasOmissions: table.HasOmissions(),
		}
		code := outcome.Code(judge.Options{Strict: c.Strict})
		status := cmp.Or[error](grids.err, exit.Status(code))
		if c.JSON {
			return cmp.Or(exit.IO(printTableJSON(env, table, releases)), status)
		}
		p := c.page(env, table, releases, outcome.Interrupted)
		grids.addTo(p, table, c.Verbose)
		if grids.err == nil { // Otherwise the command ends with an error message.
			p.Exit = new(int(code))
		}
		return cmp.Or(exit.IO(env.PrintPage(p)), status)
	})
}

// load returns the table of the built-in model, or of the module among the arguments.
func (c *compareCommand) load(ctx context.Context, env *environment, host load.Host) (compare.Table, error) {
	search := explorer.Options{Workers: c.Workers, MaxStates: c.MaxStates, Memory: uint64(c.Memory)}
	catalog, missing := host.ModuleModes()
	var modules, names []string
	for _, name := range c.Columns {
		switch {
		case specfile.IsModule(name):
			modules = append(modules, name)
		case missing == nil && filetree.Existing(filepath.Join(name, catalog.Model)) != "" && catalog.Mode(name) == nil:
			modules = append(modules, filepath.Join(name, catalog.Model))
		case missing == nil && name+".tla" == catalog.Model:
			modules = append(modules, cmp.Or(filetree.Existing(catalog.Model), tlaload.Original(env.Specs.Files, catalog.Model)))
		default:
			names = append(names, name)
		}
	}
	columns := c.columns(names, env.Modes(), host)
	if err := c.validatePredicates(modules, columns); err != nil {
		return nil, err
	}
	if len(modules) == 0 || builtin.Is(modules[0]) {
		env.WarnOfEditedCopy("compare")
	}
	switch {
	case modules == nil:
		table, err := compare.Plan(host, columns, c.Values())
		if err != nil {
			return nil, err
		}
		table.SetPredicates(c.predicates())
		planned := table[0][0].Scenario
		if err := table.Load(ctx, host, search); err != nil {
			return nil, err
		}
		return table, refuseSetOfFault(planned, table[0][0].Scenario)
	case missing != nil:
		return nil, missing
	case len(modules) > 1:
		return nil, exit.Usage("mc compares one module with the built-in original; remove %s", modules[1])
	case slices.ContainsFunc(columns, func(q modes.Question) bool { return q.Release != "" }):
		return nil, exit.Usage("a TLA+ module has no releases; name some of the modes %s, or none", strings.Join(catalog.Names(), ", "))
	}
	table, err := compare.PlanWith(catalog, host.OptionPrefix, columns, c.Values())
	if err != nil {
		return nil, err
	}
	original := tlaload.Original(env.Specs.Files, catalog.Model)
	if original == modules[0] {
		original = ""
	}
	return table, table.LoadModule(ctx, host, search, modules[0], original)
}

func (c *compareCommand) predicates() load.Overrides {
	return load.Overrides{Set: c.Set, Never: c.Never, EventuallyAlways: c.EventuallyAlways, Fairness: c.Fairness}
}

// refuseSetOfFault refuses a --set that has replaced the faults of a row.
func refuseSetOfFault(planned, loaded *modes.Scenario) error {
	for _, p := range planned.Catalog.Parameters {
		if p.Fault && planned.Values[p.Name] != loaded.Values[p.Name] {
			return exit.Usage("--set cannot change %s, which the rows of the table determine; use --%s", p.Constant, p.Name)
		}
	}
	return nil
}

// validatePredicates refuses predicates and changed constants for anything but the modes of the built-in model.
func (c *compareCommand) validatePredicates(modules []string, columns []modes.Question) error {
	flag := "--never"
	switch {
	case len(c.EventuallyAlways) > 0:
		flag = "--eventually-always"
	case c.Fairness != "":
		return exit.Usage("--fairness applies only to a progress claim; add --eventually-always PREDICATE")
	case len(c.Never) > 0:
	case len(c.Set) == 0:
		return nil
	case len(modules) > 0:
		return exit.Usage("--set compares only the modes of the built-in model; for a module, change its configuration, or run %s %s",
			suggest.Command("check", modules[0]), suggest.Flags(c.predicates()))
	default:
		flag = "--set"
	}
	if len(modules) > 0 {
		return exit.Usage("%s compares only the modes of the built-in model; for a module, write a TLA+ expression and run %s",
			flag, suggest.Command("check", modules[0], flag, "EXPRESSION"))
	}
	for _, q := range columns {
		if q.Release == "" {
			continue
		}
		args, values := []string{"check", "--release", q.Release}, c.Values()
		if _, isGiven := values["records"]; !isGiven { // Without a size, the check of a release raises its bounds for minutes.
			args = append(args, "--records", "1")
		}
		for _, name := range slices.Sorted(maps.Keys(values)) {
			args = append(args, "--"+name, fmt.Sprint(values[name]))
		}
		return exit.Usage("%s compares only modes; for a release, run %s %s", flag, suggest.Command(args...), suggest.Flags(c.predicates()))
	}
	return nil
}

func (c *compareCommand) columns(names []string, catalog *modes.Catalog, host load.Host) (list []modes.Question) {
	for _, name := range names {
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

// fill validates every output. It then runs the cells until ctx ends, and saves their traces.
func (c *compareCommand) fill(ctx context.Context, env *environment, l *load.Loader, table compare.Table) error {
	cells := table.Cells()
	for _, cell := range cells {
		cell.Explain, cell.VerdictsOnly = c.Output != "", c.Output == "" && !c.JSON && !c.Verbose
		if cell.Module == "" {
			cell.Commands = suggest.Check{Loader: l, Target: cell.Target}
		}
	}
	if err := c.outputs().Prepare(env.Environment, table.Targets()); err != nil {
		return err
	}
	line := &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal}
	defer line.Clear()
	err := table.Run(ctx, l.Host, c.MaxStates, func(i int, cell *compare.Cell) func(explorer.Progress) {
		if c.Quiet {
			return nil
		}
		name := fmt.Sprintf("%d/%d %s, %s", i+1, len(table.Searches()), cell.Column(), cell.Row())
		line.Say(name)
		return line.Of(name)
	})
	if err == nil && (c.JSON || c.Verbose) { // Only these forms list the theorems of searched cells.
		err = table.Cite(ctx, l.Host)
	}
	if failed, ok := errors.AsType[*compare.SearchError](err); ok {
		return exit.Search(failed.Cell, failed.Err)
	}
	if err == nil && c.Strict {
		err = table.Prove(ctx, l.Host, c.Workers, func(text string) {
			if !c.Quiet {
				line.Say(text)
			}
		})
	}
	for _, cell := range cells {
		if cell.Report != nil && err == nil {
			err = c.outputs().Traces.SaveReport(context.WithoutCancel(ctx), env.Environment, l, cell.Report, compare.Table{{cell}}.Complete())
		}
	}
	return err
}

func printTableJSON(env *environment, table compare.Table, releases compare.Releases) error {
	d := table.Document(func(cell *compare.Cell) string { return suggest.CheckCell(cell) }, suggest.Prove)
	d.Releases, d.Warnings = releases, append(env.Warnings.Texts(), table.Substitutions()...)
	return json.NewEncoder(env.Out).Encode(d)
}

// page returns the result of a comparison that has cells.
func (c *compareCommand) page(env *environment, table compare.Table, releases compare.Releases, interrupted bool) *page.Page {
	p := table.Page(env.Style(c.Verbose))
	if showsOnlyChanges := table[0][0].Original != nil && !c.Verbose; showsOnlyChanges {
		p.Omissions[len(p.Omissions)-1] += " -v prints every cell."
	}
	if len(releases) > 0 {
		p = releases.Page(env.Style(c.Verbose), p)
	}
	p.Scope = append(p.Scope, table.Substitutions()...)
	if p.Next = suggest.AfterTable(table, interrupted, c.Verbose); table.Complete() && !releases.Complete() {
		p.Next = suggest.AfterFixes(releases)
	}
	return p
}
