package checkcmd

import (
	"cmp"
	"slices"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/cli/cireport"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
)

// This file validates the flags of mc check.

// Validate refuses flags that contradict each other, after it has applied the default mode.
func (c *Command) Validate(env *cmdbase.Environment) error {
	c.Asked = env.WithDefaultMode(c.Asked)
	o := &c.Asked.Search
	if o.Workers < 0 || c.Jobs < 0 || o.MaxDepth < 0 || o.Timeout < 0 || o.Checkpoint < 0 {
		return exit.Usage("--workers, --jobs, --max-depth, --timeout and --checkpoint cannot be negative; omit them to use the defaults")
	}
	if o.Checkpoint > 0 && suggest.NoCheckpoints(*o) != "" {
		env.Warn("--checkpoint has no effect because --store " + o.Store + " does not support checkpoints")
		o.Checkpoint = 0
	}
	if cmdbase.SelectsNothing(c.Asked) && env.Modes() != nil {
		return exit.Usage("%w, or start with one of these:%s", cmdbase.ValidateRequest("check", c.Asked), suggest.Start(env.Modes()))
	}
	return cmp.Or(cmdbase.ValidateRequest("check", c.Asked), cireport.Validate(c.Report, c.JSON, env.Files.Outputs), c.ValidateCache())
}

// validateTargets refuses flags that do not apply to the selected specs.
func (c *Command) validateTargets(env *cmdbase.Environment, targets []load.Target) error {
	scripts := 0
	for _, t := range targets {
		if err := load.RequireGoModel(t.Spec, "--widen", "raise their constants with --set"); err != nil && c.Widen {
			return err
		}
		isSingleProof := t.Proof != nil && len(targets) == 1
		needsSearch := c.Asked.Search.Dir != "" || c.Asked.Search.Coverage
		if isSingleProof && needsSearch {
			return exit.Usage("--dir and --coverage apply only to searches, but %s is a proof; remove the flag", t.Spec.Name)
		}
		if t.IsQuestion() && c.Widen {
			return exit.Usage("--widen needs a spec; write one with mc init, or allow more faults")
		}
		if t.Spec.Script() != nil || t.Spec.Incident != "" {
			scripts++
		}
	}
	if c.AnyTiming && scripts == 0 && len(targets) > 0 {
		return exit.Usage("--any-timing applies only to scripts, and %s has no steps; a search already tries every timing", targets[0].Spec.Name)
	}
	if scripts > 0 && scripts == len(targets) {
		if err := c.dropSearchFlags(env, targets); err != nil {
			return err
		}
	}
	switch o, n := c.Asked.Search, len(targets); {
	case n > 1 && c.Output != "" && !cmdbase.TraceOutput(c.Output).IsDir():
		return exit.Usage("-o FILE stores one trace, but %d specs are selected; check one spec, or name a directory (-o traces/) to save the trace of each failing spec", n)
	case n > 1 && o.Coverage && !c.JSON && !c.Verbose:
		return exit.Usage("the summary of %d specs cannot show --coverage; check one spec, or add -v or --json", n)
	case n > 1 && o.Dir != "":
		return exit.Usage("--dir stores one run, but %d specs are selected; check one spec", n)
	case suggest.NoCheckpoints(o) != "":
		env.Notify(suggest.NoCheckpoints(o))
	}
	return nil
}

// dropSearchFlags handles the search flags when every spec is a script. A flag that only tunes a search
// gets a warning. A flag that asks for more results is an error, unless a filter removed the searches.
func (c *Command) dropSearchFlags(env *cmdbase.Environment, scripts []load.Target) error {
	o, script := &c.Asked.Search, scripts[0].Spec.Name
	searchesTimings := slices.ContainsFunc(scripts, func(t load.Target) bool { return t.Spec.SearchesTimings() })
	hasModule := slices.ContainsFunc(scripts, func(t load.Target) bool { return specfile.IsModule(t.Spec.Model) })
	for _, flag := range []struct {
		name  string
		given bool
	}{
		{"--continue", o.Continue}, {"--coverage", o.Coverage}, {"--widen", c.Widen},
		{"--workers", o.Workers != 0}, {"--memory", o.Memory != 0}, {"--max-depth", o.MaxDepth != 0},
		{"--max-states", o.MaxStates != 0}, {"--timeout", o.Timeout != 0}, {"--minimize", c.Asked.Minimize},
		{"--search", o.Search != ""}, {"--store", o.Store != ""}, {"--dir", o.Dir != ""},
	} {
		switch {
		case !flag.given:
		case searchesTimings && slices.Contains([]string{"--max-states", "--timeout", "--memory"}, flag.name):
		case hasModule && (flag.name == "--timeout" || flag.name == "--memory"):
		case slices.Contains([]string{"--continue", "--coverage", "--widen"}, flag.name) && c.ChangedSince == "" && c.Shard.Whole():
			return exit.Usage("%s applies only to searches, but %s is a script with fixed steps; remove the flag", flag.name, script)
		case flag.name == "--timeout" || flag.name == "--memory":
			env.Warn(flag.name + " limits only the explanation of a failure because " + script + " is a script")
		case searchesTimings:
			env.Warn(flag.name + " has no effect on a search of timings")
		default:
			env.Warn(flag.name + " has no effect because " + script + " is a script")
		}
	}
	reset := func(o *explorer.Options) { o.Search, o.Store, o.Dir, o.Resume, o.Checkpoint = "", "", "", false, 0 }
	reset(o)
	for i := range scripts {
		reset(&scripts[i].Job.Options)
		scripts[i].Job.Minimize = false
	}
	return nil
}
