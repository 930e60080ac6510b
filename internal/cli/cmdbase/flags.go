package cmdbase

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"mc/internal/check/cache"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/replay"
	"mc/internal/cli/exit"
	"mc/internal/tla"
	"mc/traces"
)

// This file has the groups of flags that several commands share, and converts them to a request for the loader.

// ModuleFlags select the files of a TLA+ specification.
type ModuleFlags struct {
	Config  string   `placeholder:"FILE" help:"TLC configuration file for a TLA+ module. Default: the .cfg file with the same name as the module."`
	Library []string `sep:"none" placeholder:"DIR" help:"Also search this directory for the modules that a TLA+ module imports. Repeatable."`
}

// Overrides converts the flags for the loader.
func (f ModuleFlags) Overrides() load.Overrides {
	return load.Overrides{Config: f.Config, Library: f.Library}
}

// VersionFlags select a mode or a release.
type VersionFlags struct {
	Mode    SingleMode `aliases:"as" placeholder:"MODE" help:"Model this mode. Without a spec, mc uses the mode's guarantees. ${modes}." generic:"-"`
	Release string     `placeholder:"RELEASE" help:"Model the behavior of this release, such as 3.9 (see mc list releases)." generic:"Model the behavior of this release (see mc list versions)."`
}

// ModelFlags change the model of a spec.
type ModelFlags struct {
	ModuleFlags
	Set     []string `sep:"none" placeholder:"NAME=VALUE" help:"Set a Kafka setting, such as min.insync.replicas=2, or a parameter of the model (see mc list constants). For a TLA+ module, write VALUE as you would in a TLC .cfg file. Repeatable." generic:"Set a model constant (see mc list constants). For a TLA+ module, write VALUE as you would in a TLC .cfg file. Repeatable."`
	Without []string `sep:"none" placeholder:"ACTION" help:"Disable an action of the model. For example, \"Fetch\" disables all fetches, and \"Fetch b2\" disables only the fetches that broker b2 sends. Repeatable." generic:"Disable an action of the model. Add arguments to disable it only for those arguments. Repeatable."`
	VersionFlags
	ParameterFlags
}

// PredicateFlags add properties that the model does not define.
type PredicateFlags struct {
	Never []string `sep:"none" placeholder:"PREDICATE" help:"Fail if PREDICATE is ever true. This flag, --goal, --eventually-always and --check together list the properties to check, in place of those of the spec. To give the check a name in the output, write 'NAME: PREDICATE'. For the syntax, run mc help predicates. For a TLA+ module, PREDICATE is a TLA+ expression. Repeatable."`
	Goal  []string `sep:"none" placeholder:"PREDICATE" help:"Find a shortest trace that makes PREDICATE true. Like --never, this flag replaces the properties of the spec. Repeatable."`

	EventuallyAlways []string `sep:"none" placeholder:"PREDICATE" help:"Fail unless PREDICATE becomes true and stays true once the faults stop. For a TLA+ module, this is <>[]PREDICATE under the module's fairness. Like --never, this flag replaces the properties of the spec. Repeatable."`
}

// OverrideFlags are all flags that change a spec.
type OverrideFlags struct {
	ModelFlags
	PredicateFlags
	Check      []string `name:"check" aliases:"invariant" placeholder:"PROPERTY" help:"Comma-separated properties to check, or \"none\"."`
	Deadlock   bool     `help:"Also check for deadlock: a state in which no action is possible. A state also counts as a deadlock if only a bound, such as the maximum number of records, blocks its actions."`
	NoDeadlock bool     `help:"Do not check for deadlock, whatever the spec or TLC configuration says. This flag is the equivalent of TLC's -deadlock."`
	Expect     []string `sep:"none" placeholder:"PROPERTY=VERDICT" help:"Fail unless the property has this verdict, written as mc prints it: holds, FAILS or, with the length of the trace, 'FAILS (9 steps)'. Repeatable."`
	Fairness   string   `placeholder:"NAME" help:"Fairness assumption for liveness checks: which actions must eventually run (see mc list fairness). With \"none\", no action is required to run."`
	Symmetry   string   `placeholder:"on|off" help:"Speed up the search by skipping states that differ only in node names (symmetry reduction)."`
}

// Request returns the request for a model or for specs. An empty spec stands for an omitted argument.
func (f OverrideFlags) Request(model string, specs ...string) load.Request {
	if len(specs) == 1 && specs[0] == "" {
		specs = nil
	}
	var question *modes.Question
	if values := f.Values(); f.Mode != "" || len(values) > 0 {
		question = &modes.Question{Mode: string(f.Mode), Release: f.Release, Values: values}
	}
	return load.Request{Names: specs, Model: model, Question: question, Overrides: load.Overrides{
		Config: f.Config, Library: f.Library, Release: f.Release, Set: f.Set, Without: f.Without,
		Check: f.Check, Never: f.Never, Goal: f.Goal, EventuallyAlways: f.EventuallyAlways, Expect: f.Expect,
		Deadlock: f.Deadlock, NoDeadlock: f.NoDeadlock, Fairness: f.Fairness, Symmetry: f.Symmetry}}
}

// ValidateRequest refuses flags that contradict each other. The purpose, such as "check", appears in errors.
func ValidateRequest(purpose string, req load.Request) error {
	checksNone := slices.Contains(req.Check, "none")
	switch {
	case req.Model != "" && len(req.Names) > 0:
		return exit.Usage("cannot use both --model and the spec %s; remove one of them", req.Names[0])
	case SelectsNothing(req):
		return exit.Usage("nothing to %s; name a spec (mc list specs) or a model (--model, mc list models)", purpose)
	case req.Symmetry != "" && req.Symmetry != "on" && req.Symmetry != "off":
		return exit.Usage("--symmetry must be on or off, got %q", req.Symmetry)
	case req.Deadlock && req.NoDeadlock:
		return exit.Usage("cannot use both --deadlock and --no-deadlock; remove one of them")
	case slices.ContainsFunc(req.Without, func(action string) bool { return strings.TrimSpace(action) == "" }):
		return exit.Usage("--without needs an action name; see mc list actions")
	case checksNone && len(req.Check) > 1:
		other := max(0, slices.IndexFunc(req.Check, func(name string) bool { return name != "none" }))
		return exit.Usage("cannot use both --check none and --check %s; remove one of them", req.Check[other])
	case checksNone && len(req.Expect) > 0 && !req.HasPredicates() && !req.Deadlock:
		return exit.Usage("--check none checks no properties, so --expect %s cannot be met; remove one of them", req.Expect[0])
	}
	return exit.Options(req.Search)
}

// SelectsNothing reports whether a request names no spec, model, mode or release.
func SelectsNothing(req load.Request) bool {
	return req.Model == "" && len(req.Names) == 0 && req.Release == "" && req.Question == nil
}

// CompileFlag turns off the compiler of TLA+ specifications.
type CompileFlag struct {
	NoCompile bool `help:"Do not compile a TLA+ module to flat states. The results are the same, but most searches are slower."`
}

// EffectFlags control the operators of TLA+ specifications that have effects.
type EffectFlags struct {
	AllowExec bool `help:"Let a TLA+ module run commands, and write executable files, launchers, .git and the dotfiles of your home directory."`
}

// Runtime returns the settings of a command that lets specifications write files.
func (f EffectFlags) Runtime(seed uint64, noDeadlock bool) tla.Runtime {
	return tla.Runtime{Seed: seed, AllowWrite: true, AllowExec: f.AllowExec, NoDeadlock: noDeadlock}
}

// ExecFlag is the permission of a command that lets no specification write files.
type ExecFlag struct {
	AllowExec bool `help:"Let a TLA+ module run commands."`
}

// Runtime returns what a TLA+ module may do.
func (f ExecFlag) Runtime() tla.Runtime { return tla.Runtime{AllowExec: f.AllowExec} }

// VariablesFlag turns off the diagram of a TLA+ trace.
type VariablesFlag struct {
	Variables bool `help:"List the variables of a TLA+ trace, even if its module defines a TraceDiagram."`
}

// PrepareTrace prepares a TLA+ trace for display, and ignores other traces.
// stored says that the trace comes from a file or from the cache.
func (v VariablesFlag) PrepareTrace(ctx context.Context, l *load.Loader, f *traces.File, stored bool) {
	if f == nil || f.Source == nil {
		return
	}
	if v.Variables {
		f.DropDiagram()
	}
	if stored {
		replay.Annotate(ctx, l, f, !v.Variables)
	}
}

// CacheFlags control the cache of results.
type CacheFlags struct {
	Cache   string `placeholder:"DIR" help:"Directory for cached results; \"off\" disables caching. Default: the environment variable MC_CACHE, or the user's cache directory."`
	NoCache bool   `help:"Do not read or write cached results."`
}

const (
	CacheDir = "MC_CACHE" // the environment variable with the default of --cache
	Off      = "off"      // the value that disables the cache
)

// ValidateCache refuses flags that contradict each other.
func (f CacheFlags) ValidateCache() error {
	if f.NoCache && f.Cache != "" {
		return exit.Usage("--no-cache contradicts --cache %s; give one of them", f.Cache)
	}
	return nil
}

// OpenCache returns nil if caching is off. An unusable directory is an error only if --cache names it.
func (f CacheFlags) OpenCache(env *Environment) (c *cache.Cache, err error) {
	dir := cmp.Or(f.Cache, os.Getenv(CacheDir))
	if err := f.ValidateCache(); err != nil || f.NoCache || dir == Off {
		return nil, err
	}
	if dir == "" {
		dir, err = cache.DefaultDir()
	}
	if err == nil {
		c, err = cache.Open(dir)
	}
	if err != nil && f.Cache == "" {
		env.Notify(fmt.Sprintf("cannot cache results: %v; use --cache DIR or --no-cache", err))
		return nil, nil
	}
	return c, exit.IO(err)
}
