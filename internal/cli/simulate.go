package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"mc/explorer/simulate"
	"mc/internal/base/budget"
	"mc/internal/base/program"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/replay"
	"mc/internal/check/specfile"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/flagtype"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces/explanation"
)

// simulateCommand is mc simulate.
type simulateCommand struct {
	Spec       string   `arg:"" optional:"" name:"spec" help:"A spec file, a TLA+ module, or the name of a built-in spec (see mc list specs)."`
	Model      string   `placeholder:"NAME" help:"Simulate a built-in model with its default settings instead of a spec file (see mc list models)."`
	Check      []string `name:"check" aliases:"invariant" placeholder:"PROPERTY" help:"Comma-separated properties to check, or \"none\". Alias: --invariant."`
	NoDeadlock bool     `help:"Do not check for deadlock, whatever the spec or TLC configuration says."`
	Expect     []string `sep:"none" placeholder:"PROPERTY=VERDICT" help:"Accept this result for the property: FAILS, holds-within-bounds or vacuous. With unreachable, fail if a walk reaches the goal. Repeatable."`
	cmdbase.ModelFlags
	cmdbase.PredicateFlags
	cmdbase.CompileFlag
	cmdbase.EffectFlags
	cmdbase.VariablesFlag

	Seed        uint64        `default:"1" placeholder:"N" help:"Random seed. The same seed produces the same random walks. Default: 1."`
	Walks       *uint64       `placeholder:"N" help:"Number of random walks. Default: 10000, or unlimited with --timeout."`
	Depth       *int          `placeholder:"N" help:"Maximum number of steps per random walk. Default: 100."`
	Timeout     flagtype.Span `placeholder:"D" help:"Time limit, such as 60s."`
	Memory      report.Size   `placeholder:"SIZE" help:"Memory limit for the values of a TLA+ module, such as 4GiB. Default: up to 75% of the available memory."`
	Walk        *uint64       `placeholder:"N" help:"Run only random walk number N, to reproduce its result."`
	Weight      []string      `sep:"none" placeholder:"ACTION=N" help:"Relative probability of choosing an action. The default weight is 1; 0 disables the action. Repeatable."`
	Swarm       bool          `help:"Make the random walks differ more from each other (swarm testing). Each walk uses a random subset of the actions, with random probabilities. Some walks also allow fewer faults than the spec does."`
	ActionFirst *bool         `negatable:"" help:"For a TLA+ module, choose an action first in every walk, and evaluate only that action. This is faster, but misses the errors of the other actions. With --no-action-first, each step evaluates every action. Either flag changes the walks of a seed. Default: most walks choose the action first, unless the module prints or has other effects."`
	KeepGoing   bool          `help:"Run all the walks, to collect statistics. By default, mc stops as soon as it has a result for every property."`
	Workers     int           `placeholder:"N" help:"Number of worker threads. Results are the same for any number. Default: one per CPU."`
	Strict      bool          `help:"Also fail if the simulation skips a control or a grid point, or if a default property is skipped or waived."`

	JSON    bool   `name:"json" help:"Print JSON (schema mc.simulation/2)."`
	Output  string `short:"o" placeholder:"FILE" help:"Write the first counterexample to FILE. The extension selects the format."`
	Quiet   bool   `short:"q" help:"Do not print progress on standard error."`
	Verbose bool   `short:"v" help:"Also print the full trace, how often each action was taken, and whether a TLA+ module was compiled."`
}

// Help is what the command says of itself beyond a sentence.
func (c *simulateCommand) Help() string {
	return "A simulation can find violations but cannot prove that a property holds. mc shortens each counterexample by removing the steps that the violation does not need."
}

// defaultWalks are taken where no limit is given.
const defaultWalks = 10_000

// Run walks.
func (c *simulateCommand) Run(env *environment) error {
	o, err := c.options()
	if err != nil {
		return err
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	req := c.request(o)
	p, err := c.load(ctx, env, req)
	if err != nil {
		return err
	}
	o.Check, o.StopAtFirst = p.Job.Options.Check, p.Job.Options.StopAtFirst
	maps.DeleteFunc(o.Weights, func(rule string, _ int) bool { return slices.Contains(p.Job.Without, rule) })
	if c.Output != "" {
		if err := env.Writable(c.Output); err != nil {
			return err
		}
	}
	c.progress(env, &o)
	s, stopped := p.Entry.Walk(ctx, p.Job, o)
	if s == nil {
		return errors.Join(exit.Search(p.Spec.Name, stopped), cmdbase.TraceOutput(c.Output).SaveError(env.Environment, &p, stopped))
	}
	s.Log = p.Warnings
	code := check.JudgeSimulation(s, p, c.Strict)
	c.annotate(env, p, s)
	loader := env.Loader(req)
	checker := check.Checker{Suite: &loader.Suite}
	checker.DiagnoseSimulation(ctx, s, p)
	for _, q := range s.Properties {
		c.PrepareTrace(ctx, loader, q.Trace, false)
		replay.AddRemainingCommand(loader, q.Trace, "")
		cmdbase.TraceOutput(c.Output).AddFlags(&p, q.Trace, nil)
	}
	unsaved := c.save(ctx, env, loader, s, code == judge.OK && !s.Cut)
	if unsaved != nil {
		code = exit.Code(unsaved)
	}
	if err := errors.Join(unsaved, exit.IO(c.print(ctx, env, p, loader, s, code))); err != nil {
		return err
	}
	switch {
	case stopped != nil && s.Broken():
		env.Notify("the simulation stopped early: " + stopped.Error())
	case stopped != nil:
		env.Notify(exit.AddHint(stopped).Error())
	case code == judge.Inconclusive && s.Cut && s.Steps == 0:
		return exit.AddHint(budget.TimedOut("the time limit ended before the first step"))
	}
	return exit.Status(code)
}

// options are those of the walks, but for the properties.
func (c *simulateCommand) options() (simulate.Options, error) {
	o := simulate.Options{Seed: c.Seed, Only: c.Walk, Depth: simulate.DefaultDepth, Timeout: time.Duration(c.Timeout),
		Memory: uint64(c.Memory), Swarm: c.Swarm, Actions: c.actions(), KeepGoing: c.KeepGoing, Workers: c.Workers, Weights: map[string]int{}}
	switch {
	case c.Workers < 0:
		return o, exit.Usage("--workers cannot be negative; omit it to use the default")
	case c.Depth != nil && *c.Depth < 1:
		return o, exit.Usage("--depth must be at least 1, got %d; the default is %d", *c.Depth, simulate.DefaultDepth)
	case c.Walks != nil && *c.Walks < 1:
		return o, exit.Usage("--walks must be at least 1, got 0; the default is %d", defaultWalks)
	case c.Walk != nil && *c.Walk > simulate.LastWalk:
		return o, exit.Usage("--walk must be 0..%d, got %d", uint64(simulate.LastWalk), *c.Walk)
	case c.Workers > 1024:
		return o, exit.Usage("--workers must be 1..1024, got %d", c.Workers)
	}
	if c.Depth != nil {
		o.Depth = *c.Depth
	}
	switch {
	case c.Walks != nil:
		o.Walks = *c.Walks
	case c.Timeout == 0:
		o.Walks = defaultWalks
	}
	for _, given := range c.Weight {
		rule, n, err := weight(given)
		if err != nil {
			return o, err
		}
		o.Weights[rule] = n
	}
	return o, nil
}

// actions returns the choice of --action-first and --no-action-first.
func (c *simulateCommand) actions() simulate.ActionChoice {
	switch {
	case c.ActionFirst == nil:
		return simulate.MostlyActionFirst
	case *c.ActionFirst:
		return simulate.ActionFirst
	}
	return simulate.EveryAction
}

// weight reads RULE=N.
func weight(given string) (rule string, n int, err error) {
	rule, number, _ := strings.Cut(given, "=")
	n, err = strconv.Atoi(number)
	if err != nil || n < 0 || n > simulate.MaxWeight {
		return "", 0, exit.Usage("--weight %s: expected ACTION=N, with N from 0 to %d", given, simulate.MaxWeight)
	}
	return rule, n, nil
}

func (c *simulateCommand) request(o simulate.Options) load.Request {
	req := cmdbase.OverrideFlags{ModelFlags: c.ModelFlags, PredicateFlags: c.PredicateFlags, Check: c.Check, NoDeadlock: c.NoDeadlock, Expect: c.Expect}.Request(c.Model, c.Spec)
	req.Search.Timeout, req.Search.Memory = o.Timeout, o.Memory
	req.NoCompile, req.Runtime = c.NoCompile, c.Runtime(c.Seed, c.NoDeadlock)
	req.Runtime.Simulate, req.Runtime.Depth, req.Runtime.Traces = true, o.Depth, cmp.Or(int(min(o.Walks, math.MaxInt32)), -1)
	return req
}

// load loads the spec, and refuses the weights and properties that do not apply to it.
func (c *simulateCommand) load(ctx context.Context, env *environment, req load.Request) (load.Target, error) {
	p, err := env.LoadOne(ctx, "simulate", req)
	if err != nil {
		return load.Target{}, err
	}
	env.WarnControlsUnchecked(p.Spec)
	env.WarnIfBuiltin("simulate", []load.Target{p})
	v, err := p.Entry.Vocabulary(p.Job.Set)
	if err != nil {
		return load.Target{}, err
	}
	if err := c.weighable(&p, v); err != nil {
		return load.Target{}, err
	}
	return p, walkable(&p, v)
}

// weighable refuses weights of rules that the model does not have, or that are
// left out of it; that one of those is not drawn need not be said.
func (c *simulateCommand) weighable(p *load.Target, v *registry.Vocabulary) error {
	for _, given := range c.Weight {
		rule, n, err := weight(given)
		module := p.Entry.Module()
		isKnown := slices.Contains(v.RuleNames(), rule) || module != nil && module.System().ActionsNamed(rule) != nil
		switch {
		case err != nil:
			return err
		case !isKnown:
			return exit.Usage("--weight %s: %s has no action %q%s; see mc list actions", given, p.Entry.Name(), rule,
				model.Nearest(rule, v.RuleNames()))
		case n == 0 || !slices.Contains(p.Job.Without, rule):
		case slices.Contains(c.Without, rule):
			return exit.Usage("--weight %s has no effect because --without %s disables the action; remove one of them", given, rule)
		default:
			return exit.Usage("--weight %s has no effect because the spec %s disables the action; remove the weight", given, p.Spec.Name)
		}
	}
	return nil
}

// walkable refuses to walk for claims alone that no walk decides.
func walkable(p *load.Target, v *registry.Vocabulary) error {
	names := p.Job.Options.Check
	if names == nil {
		for _, q := range v.Properties {
			if !q.OnRequest {
				names = append(names, q.Name)
			}
		}
	}
	for _, name := range names {
		if q, _ := v.Property(name); !q.Temporal || specfile.IsModule(p.Spec.Model) {
			return nil
		}
	}
	if len(names) == 0 {
		return nil
	}
	return exit.Usage("%s: cannot simulate %s: finite random walks cannot check liveness properties; use mc check, or select other properties with --check", p.Spec.Name, strings.Join(names, ", "))
}

func (c *simulateCommand) progress(env *environment, o *simulate.Options) {
	if !c.Quiet {
		o.Discarding = func() {
			fmt.Fprintln(env.Err, "mc: hint: the walks discard most of the successors that they generate; --action-first is usually faster, but a seed then gives different walks")
		}
	}
	if c.Quiet || !env.ErrIsTerminal {
		return
	}
	last := time.Now()
	o.Progress = func(walks, steps uint64) {
		if time.Since(last) >= time.Second {
			last = time.Now()
			fmt.Fprintf(env.Err, "mc: %d walks, %d steps\n", walks, steps)
		}
	}
}

// annotate adds the description of the spec and the commands that repeat a walk.
func (c *simulateCommand) annotate(env *environment, p load.Target, s *report.Simulation) {
	s.Subject = report.Subject{Name: p.Spec.Name, Title: p.Spec.Title, Setup: check.Setup(p), Without: p.Spec.Without, Asked: p.Spec.Asked, Taken: p.Spec.Taken}
	s.Again = func(walk uint64) string {
		if c.Walk != nil {
			return suggest.Repeat(env.Args)
		}
		return fmt.Sprintf("%s --walk %d", suggest.Repeat(env.Args), walk)
	}
}

// save writes the trace to the file that -o names.
func (c *simulateCommand) save(ctx context.Context, env *environment, loader *load.Loader, s *report.Simulation, passed bool) error {
	p := s.Trace()
	switch {
	case c.Output == "":
		return nil
	case p == nil:
		return cmdbase.TraceOutput(c.Output).RemoveStale(env.Environment, loader, passed)
	}
	format, o := cmdbase.FormatOf(c.Output), cmdbase.RenderOptions("")
	if cmdbase.CanReadBack(c.Output) {
		o.Replay = cmdbase.ReplayHint(c.Output)
	}
	if err := cmdbase.AddModelDetails(ctx, loader, format, p.Trace, &o); err != nil {
		return err
	}
	if err := env.SaveTrace(c.Output, p.Trace, "", format.Name, o); err != nil {
		return err
	}
	s.Replay = o.Replay
	return nil
}

func (c *simulateCommand) print(ctx context.Context, env *environment, t load.Target, loader *load.Loader, s *report.Simulation, code judge.Code) error {
	if c.JSON {
		return s.JSON(env.Out)
	}
	var properties []report.Property
	for _, p := range s.Properties {
		properties = append(properties, report.Property{Name: p.Name, Verdict: model.Verdict(p.Word())})
	}
	style := env.Style(c.Verbose)
	result := check.Layout(s.Explanation(style, check.Labels(t, properties)), style)
	result.Exit = new(int(code))
	next := explanation.Commands{Compare: replayWithFix(s)}
	if next.Compare != "" {
		f := s.Trace().Trace
		next.Remaining, next.StillFails = f.Closed.Check.Command(), replay.FailsWithFix(ctx, loader, f)
	}
	result.Next = next.Lines(style.Verbose) + result.Next
	if result.NotChecked != nil && env.Test == nil {
		result.Next += "To search every run, use " + suggest.Command("check") + ".\n"
	}
	if result.NotChecked != nil && t.Scenario != nil {
		result.NotChecked = append(result.NotChecked, "other faults and sizes")
		if t.Scenario.Mode != nil {
			result.NotChecked = append(result.NotChecked, check.BugsOfReleases)
		}
	}
	return env.PrintPage(result)
}

// replayWithFix returns the commands that replay the printed counterexample with its fix, or "".
func replayWithFix(s *report.Simulation) string {
	found := s.Trace()
	if found == nil || found.Trace.Closed == nil {
		return ""
	}
	replay := cmp.Or(s.Replay, s.Again(found.Walk)+" -o trace.json; "+suggest.Command("replay", "trace.json"))
	return replay + " " + program.Join(suggest.Fix(found.Trace)...)
}
