package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/internal/check"
	"mc/internal/check/batch"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/prove"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/cli/cireport"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/flagtype"
	"mc/internal/cli/outfile"
	"mc/internal/cli/progress"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
)

// proveCommand is mc prove.
type proveCommand struct {
	Specs []string `arg:"" optional:"" name:"spec" help:"A TLA+ module (Spec.tla), a spec file that names one, a directory of spec files and TLC configurations, or the name of a built-in module."`

	Mode cmdbase.SingleMode `placeholder:"MODE" help:"Set the constants of this mode in the built-in module or a copy of it. Without a spec, mc proves the mode's theorems. ${modes}." generic:"-"`
	cmdbase.ParameterFlags

	Invariant []string `sep:"none" placeholder:"NAME" help:"A lemma of the inductive invariant: a definition of the module, or a TLA+ expression. Repeat the flag to prove a conjunction. Default: the key prove of the spec, or of the specs beside the module."`
	cmdbase.ModuleFlags
	Set   []string `sep:"none" placeholder:"NAME=VALUE" help:"Set a constant. Write VALUE as you would in a TLC .cfg file. Repeatable."`
	Check []string `placeholder:"PROPERTY" help:"Comma-separated invariants that must follow from the inductive invariant, or \"none\". Default: those of the configuration."`

	Any []string `placeholder:"CONSTANT" help:"Prove the invariants for any value of a constant that the assumptions allow: any integer, any nonempty finite set in place of a set of model values, or any element, subset or set of subsets of such a set. Repeatable."`

	MaxInt    *int `placeholder:"N" help:"Let Nat stand for 0..N and Int for -N..N wherever a value is chosen from them. Default: 3, unless the spec has its own bound. With this flag or --max-length, mc tries no proof without bounds."`
	MaxLength *int `placeholder:"N" help:"Let Seq(S) stand for the sequences of at most N items wherever a value is chosen from it. Default: 3."`
	Strict    bool `help:"Fail if the result leaves something out, such as the steps beyond a bound (verdict holds-within-bounds) or a PROPERTY."`

	Workers int           `placeholder:"N" help:"Number of worker threads. Results are the same for any number. Default: one per CPU."`
	Memory  report.Size   `placeholder:"SIZE" help:"Memory limit, such as 4GiB. Default: up to 75% of the available memory."`
	Timeout flagtype.Span `placeholder:"D" help:"Time limit for each spec, such as 60s."`

	Report  []string `sep:"none" placeholder:"FORMAT[=FILE]" help:"Also write a CI report, such as junit=FILE. Repeatable. The formats are those of mc check."`
	JSON    bool     `name:"json" help:"Print one JSON object per spec (schema mc.proof/1)."`
	Output  string   `short:"o" placeholder:"FILE" help:"Write the first failure to FILE as a trace; the extension (.json, .html, ...) selects the format. If FILE is a directory or ends in a slash, mc writes a trace there for each failure, and one for a counterexample from an initial state."`
	SMTLIB  string   `name:"smtlib" placeholder:"DIR" help:"Write the queries of the proof without bounds to DIR as SMT-LIB scripts, which another solver can check."`
	Quiet   bool     `short:"q" help:"Do not print progress on standard error."`
	Full    bool     `help:"Print the state and the step of every failure, and save each one if -o names a directory."`
	Verbose bool     `short:"v" help:"Also print a row for each lemma, the constants of a theorem, the symmetry that was used, and the time."`
}

func (c *proveCommand) request() load.Request {
	flags := cmdbase.ModelFlags{ModuleFlags: c.ModuleFlags, Set: c.Set, VersionFlags: cmdbase.VersionFlags{Mode: c.Mode}, ParameterFlags: c.ParameterFlags}
	req := cmdbase.OverrideFlags{ModelFlags: flags, Check: c.Check}.Request("", c.Specs...)
	req.Search = explorer.Options{Workers: c.Workers, Timeout: time.Duration(c.Timeout), Memory: uint64(c.Memory)}
	req.WithConfigs, req.WithProofs = true, true
	return req
}

func (c *proveCommand) outputs() cmdbase.SuiteOutputs {
	return cmdbase.SuiteOutputs{Request: c.request(), Traces: cmdbase.TraceOutput(c.Output), Reports: c.Report}
}

func (c *proveCommand) Files() outfile.Plan {
	plan := c.outputs().Plan(nil)
	plan.Dirs = append(plan.Dirs, c.SMTLIB)
	return plan
}

// proving is a run of mc prove.
type proving struct {
	*proveCommand
	*load.Selection
	env    *environment
	loader *load.Loader
	line   *progress.Line
	ci     *cireport.Results
	traces cmdbase.ProofTraces
}

// Run checks the proofs one after the other, each with all workers.
func (c *proveCommand) Run(env *environment) error {
	p := &proving{proveCommand: c, env: env, line: &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal}}
	if c.MaxInt != nil && *c.MaxInt < 0 || c.MaxLength != nil && *c.MaxLength < 0 || c.Workers < 0 || c.Timeout < 0 {
		return exit.Usage("--max-int, --max-length, --workers and --timeout cannot be negative; omit them to use the defaults")
	}
	if slices.ContainsFunc(c.Invariant, func(text string) bool { return strings.TrimSpace(text) == "" }) {
		return exit.Usage("--invariant is empty; name a definition of the module")
	}
	if (c.MaxInt != nil || c.MaxLength != nil) && (len(c.Any) > 0 || c.SMTLIB != "") {
		return exit.Usage("--any and --smtlib need a proof without bounds; omit --max-int and --max-length")
	}
	if outfile.IsStream(c.SMTLIB) {
		return exit.Usage("--smtlib %s: mc writes several scripts; name a directory, such as smt/", c.SMTLIB)
	}
	if err := c.selectTheorems(env); err != nil {
		return err
	}
	req := c.request()
	if err := cmp.Or(cmdbase.ValidateRequest("prove", req), cireport.Validate(c.Report, c.JSON, env.Files.Outputs)); err != nil {
		return err
	}
	for _, name := range c.Specs {
		if _, isModel := env.Models.Find(name); isModel && filetree.Existing(name)+filetree.Existing(name+".tla") == "" {
			return prove.NotAModule(name)
		}
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	req.Print = env.PrintToStdout()
	req.Select = func(specs []*specfile.Spec) ([]*specfile.Spec, error) { return p.selectSpecs(ctx, specs) }
	p.loader = env.Loader(req)
	p.traces = cmdbase.ProofTraces{TraceOutput: cmdbase.TraceOutput(c.Output), Env: env.Environment, Loader: p.loader, Full: c.Full}
	var err error
	if p.Selection, err = p.loader.Specs(ctx); err != nil {
		return env.ReportLoadError(c.Report, err)
	}
	if err := c.outputs().Prepare(env.Environment, p.Targets); err != nil {
		return err
	}
	env.WarnIfBuiltin("prove", p.Targets)
	p.ci = cireport.NewResults(p.Targets)
	check.WarnOfEdits(&env.Suite, p.Targets)
	err = p.run(ctx)
	return cmdbase.WithReportError(err, env.WriteReports(c.Report, p.ci))
}

// selectTheorems selects the theorems of the mode if the command line names no spec.
func (c *proveCommand) selectTheorems(env *environment) error {
	catalog := env.Modes()
	if len(c.Specs) > 0 {
		return nil
	} else if c.Mode == "" || catalog == nil {
		return exit.Usage("nothing to prove; name a TLA+ module or a spec")
	}
	s, err := catalog.Scenario(modes.Question{Mode: string(c.Mode)}, "--")
	if err != nil {
		return exit.Usage("%w", err)
	}
	for _, p := range catalog.Proofs {
		if p.Mode == s.Mode.Name {
			c.Specs = append(c.Specs, p.Spec)
		}
	}
	if len(c.Specs) == 0 {
		return exit.Usage("%s has no theorem; to search for a counterexample, run %s", s.Subject(), suggest.CheckScenario(s))
	}
	return nil
}

// selectSpecs replaces a module by the specs that state its proofs, and applies the flags to each proof.
func (p *proving) selectSpecs(ctx context.Context, loaded []*specfile.Spec) (specs []*specfile.Spec, err error) {
	isSearch := func(s *specfile.Spec) bool { return s.Proof == nil }
	isFile := func(name string) bool { return !filetree.IsDir(name) }
	if proofs := slices.DeleteFunc(slices.Clone(loaded), isSearch); p.Invariant == nil && !slices.ContainsFunc(p.Specs, isFile) &&
		0 < len(proofs) && len(proofs) < len(loaded) {
		p.env.Notify(fmt.Sprintf("only %d of the %d specs state a proof; to run the others too, use %s", len(proofs), len(loaded), program.Hint("mc check")))
		loaded = proofs
	}
	written := suite.UsersOf(slices.DeleteFunc(slices.Clone(loaded), func(s *specfile.Spec) bool { return s.Text == "" }))
	for _, s := range loaded {
		isFromDirectory := s.Text == "" && s.Config != "" && !slices.Contains(p.Specs, s.Config)
		if isFromDirectory && written.Of(s.Config) != nil { // Its proof would repeat that of a spec.
			continue
		}
		var proofs []*specfile.Spec
		if s.Text == "" && (p.Invariant == nil || builtin.Is(s.Model)) {
			if proofs, err = p.loader.ProofsOf(ctx, s.Model); err != nil {
				return nil, err
			}
		}
		if proofs == nil {
			proofs = []*specfile.Spec{s}
		}
		specs = append(specs, proofs...)
	}
	for _, s := range specs {
		if s.Proof == nil && p.Invariant == nil && prove.Refuse(s) == nil {
			return nil, exit.Usage("name the inductive invariant of %s with --invariant; it must include a type invariant that lists the values of each variable", s.Name)
		}
		if s.Proof = cmp.Or(s.Proof, new(specfile.Proof)); p.Invariant != nil {
			s.Proof.Inductive = p.Invariant
		}
	}
	return specs, nil
}

func (p *proving) run(ctx context.Context) error {
	code, incomplete, proved := judge.OK, judge.OK, 0
	for i := 0; i < len(p.Targets) && ctx.Err() == nil; i++ {
		r, err := p.prove(ctx, p.Targets[i])
		result := p.ci.Set(p.Targets[i].Spec, nil, err)
		switch {
		case err != nil && len(p.Targets) == 1:
			return err
		case err != nil: // The other specs still run.
			p.report(p.Targets[i].Spec.Name, exit.Code(err), err, p.Targets[i].Warnings)
			code = judge.Worse(code, exit.Code(err))
			continue
		case r.Incomplete():
			incomplete = judge.Worse(incomplete, r.Code)
		case r.Code == judge.OK:
			proved++
		default:
			code = judge.Worse(code, r.Code)
		}
		result.Proof, result.Omissions = r.Findings(), r.Omissions
		unsaved := p.traces.Save(r)
		if err := errors.Join(p.print(r, i), unsaved); err != nil {
			return err
		}
	}
	for _, config := range p.Unmatched {
		err := batch.UnmatchedError(config)
		p.ci.Add(config, nil, err)
		p.report(config, judge.Inconclusive, err, nil)
		code = judge.Worse(code, judge.Inconclusive)
	}
	if code != judge.Safety { // A failure outranks an incomplete check.
		code = judge.Worse(code, incomplete)
	}
	if ctx.Err() != nil && proved < len(p.Targets) {
		code = judge.Worse(code, judge.Interrupted)
	}
	if err := p.traces.Finish(code == judge.OK); err != nil {
		return err
	}
	if total := len(p.Targets) + len(p.Unmatched); total != 1 && !p.JSON {
		fmt.Fprintf(p.env.Prose, "\n%d of %d proofs passed (exit %d)\n", proved, total, code)
	}
	return exit.Status(code)
}

func (p *proving) prove(ctx context.Context, one load.Target) (*prove.Report, error) {
	defer p.line.Clear()
	q := *one.Proof
	q.MaxInt, q.MaxLength, q.ExplicitBounds = *cmp.Or(p.MaxInt, &q.MaxInt), *cmp.Or(p.MaxLength, &q.MaxLength), p.MaxInt != nil || p.MaxLength != nil
	q.Strict, q.Flags = p.Strict, cmdbase.ProofFlags("--max-int", "--max-length")
	q.Flags.SetsBounds = true
	if p.Any != nil {
		q.Any = p.Any
	}
	if q.Parameters != nil && p.Invariant != nil {
		one.Spec.Title = "" // A theorem rests on its own lemmas.
	}
	if !p.Quiet {
		q.Progress = func(line string) { p.line.Say(term.Visible(one.Spec.Name) + ": " + line) }
	}
	if p.SMTLIB != "" {
		return p.proveWithScripts(ctx, q)
	}
	return prove.Run(ctx, q)
}

func (p *proving) proveWithScripts(ctx context.Context, q prove.Request) (r *prove.Report, err error) {
	if q.Scripts, err = prove.NewScripts(p.SMTLIB, q.Spec.Name); err != nil {
		return nil, exit.IO(err)
	}
	defer q.Scripts.Discard()
	if r, err = prove.Run(ctx, q); err != nil {
		return nil, err
	}
	queries, err := q.Scripts.Commit()
	if err != nil {
		return nil, exit.IO(err)
	}
	cmdbase.NotifyRemoved(p.loader.Notify, q.Scripts.Removed())
	if queries == 0 {
		q.Warnings.Warnf("%s has no SMT-LIB scripts, because no proof without bounds reached the solver", q.Spec.Name)
	}
	return r, nil
}

// report prints the error of one of several specs.
func (p *proving) report(spec string, code judge.Code, err error, log *warning.Log) {
	fmt.Fprintf(p.env.Err, "mc: %s: %v\n", spec, err)
	p.env.PrintErrorJSON(spec, code, err, log)
}

func (p *proving) print(r *prove.Report, i int) error {
	if p.JSON {
		return exit.IO(r.JSON(p.env.Out))
	}
	if i > 0 {
		fmt.Fprintln(p.env.Out)
	}
	style := prove.Style{Style: p.env.Style(p.Verbose), Exit: len(p.Targets)+len(p.Unmatched) == 1}
	style.Whole = p.Full
	if err := r.Text(p.env.Out, style); err != nil {
		return exit.IO(err)
	}
	if r.Counterexample != nil && r.Search.Trace == "" {
		fmt.Fprintln(p.env.Prose, "To save the counterexample, use -o with a directory, as in -o traces/")
	} else if len(r.Failures) > 0 && r.Failures[0].State != nil && p.Output == "" {
		fmt.Fprintln(p.env.Prose, program.Hint("To inspect the first failure, add -o step.json and run mc explore step.json."))
	}
	return nil
}
