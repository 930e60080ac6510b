package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/budget"
	"mc/internal/program"
	"mc/report"
	"mc/run/cli/form"
	"mc/run/cli/internal/cireport"
	"mc/run/cli/internal/exit"
	"mc/run/cli/outfile"
	"mc/run/cli/progress"
	"mc/run/internal/check"
	"mc/run/internal/filetree"
	"mc/run/internal/load"
	"mc/run/internal/ownfile"
	"mc/run/internal/prove"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/verdict"
	"mc/term"
)

// proveCommand is mc prove.
type proveCommand struct {
	Specs []string `arg:"" name:"spec" help:"A TLA+ module (Spec.tla), a spec file that names one, a directory of spec files and TLC configurations, or the name of a built-in module."`

	Invariant []string `sep:"none" placeholder:"NAME" help:"A lemma of the inductive invariant: a definition of the module, or a TLA+ expression. Repeat the flag to prove a conjunction. A built-in proof needs none."`
	moduleFlags
	Set   []string `sep:"none" placeholder:"NAME=VALUE" help:"Set a constant. Write VALUE as you would in a TLC .cfg file. Repeatable."`
	Check []string `placeholder:"PROPERTY" help:"Comma-separated invariants that must follow from the inductive invariant, or \"none\". Default: those of the configuration."`

	Any []string `placeholder:"CONSTANT" help:"Prove the invariants for any value of a constant that the assumptions allow: any integer, or any nonempty finite set in place of a set of model values. Repeatable."`

	MaxInt    *int `placeholder:"N" help:"Let Nat stand for 0..N and Int for -N..N wherever a value is chosen from them. Default: 3, unless a built-in proof has its own bound. With this flag or --max-length, mc tries no proof without bounds."`
	MaxLength *int `placeholder:"N" help:"Let Seq(S) stand for the sequences of at most N items wherever a value is chosen from it. Default: 3."`
	Strict    bool `help:"Fail if the result leaves something out, such as the steps beyond a bound (verdict holds-within-bounds) or a PROPERTY."`

	Workers int         `placeholder:"N" help:"Number of worker threads. Results are the same for any number. Default: one per CPU."`
	Memory  report.Size `placeholder:"SIZE" help:"Memory limit, such as 4GiB. Default: up to 75% of the available memory."`
	Timeout form.Span   `placeholder:"D" help:"Time limit for each spec, such as 60s."`

	Report  []string `sep:"none" placeholder:"FORMAT[=FILE]" help:"Also write a CI report, such as junit=FILE. Repeatable. The formats are those of mc check."`
	JSON    bool     `name:"json" help:"Print one JSON object per spec (schema mc.proof/1)."`
	Output  string   `short:"o" placeholder:"FILE" help:"Write the first failure to FILE as a trace; the extension (.json, .html, ...) selects the format. If FILE is a directory or ends in a slash, mc writes a trace there for each failure."`
	SMTLIB  string   `name:"smtlib" placeholder:"DIR" help:"Write the queries of the proof without bounds to DIR as SMT-LIB scripts, which another solver can check."`
	Quiet   bool     `short:"q" help:"Do not print progress on standard error."`
	Full    bool     `help:"Print the state and the step of every failure."`
	Verbose bool     `short:"v" help:"Also print the table of lemmas for a successful proof, the constants of a built-in theorem, the symmetry that was used, and the time."`
}

func (c *proveCommand) request() load.Request {
	req := overrideFlags{modelFlags: modelFlags{moduleFlags: c.moduleFlags, Set: c.Set}, Check: c.Check}.request("", c.Specs...)
	req.Search = explorer.Options{Workers: c.Workers, Timeout: time.Duration(c.Timeout), Memory: uint64(c.Memory)}
	req.WithConfigs = true
	return req
}

func (c *proveCommand) outputs() suiteOutputs {
	return suiteOutputs{request: c.request(), traces: traceOutput(c.Output), reports: c.Report}
}

func (c *proveCommand) files() outfile.Plan {
	plan := c.outputs().plan(nil)
	plan.Dirs = append(plan.Dirs, c.SMTLIB)
	return plan
}

// proving is a run of mc prove.
type proving struct {
	*proveCommand
	*load.Selection
	env      *environment
	loader   *load.Loader
	settings map[*specfile.Spec]prove.Defaults
	asked    map[*specfile.Spec][]string // the names in --check, or else in the spec's own list
	line     *progress.Line
	ci       *cireport.Results

	saved bool // -o FILE has been written
}

// Run checks the proofs one after the other, each with all workers.
func (c *proveCommand) Run(env *environment) error {
	p := &proving{proveCommand: c, env: env, settings: map[*specfile.Spec]prove.Defaults{}, asked: map[*specfile.Spec][]string{},
		line: &progress.Line{Out: env.status, Terminal: env.errTTY}}
	if c.MaxInt != nil && *c.MaxInt < 0 || c.MaxLength != nil && *c.MaxLength < 0 || c.Workers < 0 || c.Timeout < 0 {
		return usage("--max-int, --max-length, --workers and --timeout cannot be negative; omit them to use the defaults")
	}
	if slices.ContainsFunc(c.Invariant, func(text string) bool { return strings.TrimSpace(text) == "" }) {
		return usage("--invariant is empty; name a definition of the module")
	}
	if (c.MaxInt != nil || c.MaxLength != nil) && (len(c.Any) > 0 || c.SMTLIB != "") {
		return usage("--any and --smtlib need a proof without bounds; omit --max-int and --max-length")
	}
	req := c.request()
	if err := cmp.Or(validateRequest("prove", req), cireport.Validate(c.Report, c.JSON)); err != nil {
		return err
	}
	for _, name := range c.Specs {
		if _, isModel := env.Models.Find(name); isModel && filetree.Existing(name)+filetree.Existing(name+".tla") == "" {
			return prove.NotAModule(name)
		}
	}
	ctx, stop := startBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	req.Print, req.Select = env.printToStdout(), p.selectSpecs
	p.loader = env.loader(req)
	prove.Prepare(&p.loader.Suite)
	var err error
	if p.Selection, err = p.loader.Specs(ctx); err != nil {
		return env.reportLoadError(c.Report, err)
	}
	if err := c.outputs().prepare(p.Targets); err != nil {
		return err
	}
	p.ci = cireport.NewResults(p.Targets)
	err = p.run(ctx)
	return cmp.Or(env.writeReports(c.Report, p.ci), err)
}

// selectSpecs replaces a built-in module by the cases of its theorem, and refuses the specs that have no proof.
func (p *proving) selectSpecs(loaded []*specfile.Spec) (specs []*specfile.Spec, err error) {
	var problems specfile.Problems
	for _, s := range loaded {
		cases, inductive, settings := []*specfile.Spec{s}, p.Invariant, prove.Defaults{}
		if s.Text == "" {
			own, theirs, err := prove.Builtin(p.env.Specs, s.Model)
			if err != nil {
				return nil, err
			}
			if own != nil {
				cases, settings = own, theirs
			}
			if inductive == nil {
				inductive = theirs.Inductive
			}
		}
		if refusal := prove.Refuse(s); refusal != nil {
			problems = append(problems, specfile.ProblemsOf(refusal)...)
		} else if inductive == nil {
			return nil, usage("name the inductive invariant of %s with --invariant; it must include a type invariant that lists the values of each variable", s.Name)
		}
		settings.Inductive = inductive
		for _, one := range cases {
			specs, p.settings[one] = append(specs, one), settings
			switch {
			case len(p.Check) == 0:
				p.asked[one] = slices.Clone(one.Check)
			case !slices.Contains(p.Check, "none"):
				p.asked[one] = p.Check
			}
		}
	}
	return specs, problems.Err()
}

func (p *proving) run(ctx context.Context) error {
	code, incomplete, proved := verdict.OK, verdict.OK, 0
	for i := 0; i < len(p.Targets) && ctx.Err() == nil; i++ {
		r, err := p.prove(ctx, p.Targets[i])
		result := p.ci.Set(p.Targets[i].Spec, nil, err)
		switch {
		case err != nil && len(p.Targets) == 1:
			return err
		case err != nil: // The other specs still run.
			p.report(p.Targets[i].Spec.Name, exit.Code(err), err)
			code = verdict.Worse(code, exit.Code(err))
			continue
		case r.Incomplete():
			incomplete = verdict.Worse(incomplete, r.Code)
		case r.Code == verdict.OK:
			proved++
		default:
			code = verdict.Worse(code, r.Code)
		}
		result.Proof, result.Omissions = r.Findings(), r.Omissions
		unsaved := p.save(r)
		if err := errors.Join(p.print(r, i), unsaved); err != nil {
			return err
		}
	}
	for _, config := range p.Unmatched {
		err := check.UnmatchedError(config)
		p.ci.Add(config, nil, err)
		p.report(config, verdict.Inconclusive, err)
		code = verdict.Worse(code, verdict.Inconclusive)
	}
	if code != verdict.Safety { // A failure outranks an incomplete check.
		code = verdict.Worse(code, incomplete)
	}
	if ctx.Err() != nil && proved < len(p.Targets) {
		code = verdict.Worse(code, verdict.Interrupted)
	}
	if p.Output != "" && !traceOutput(p.Output).isDir() && !p.saved {
		if err := traceOutput(p.Output).removeStale(p.loader, code == verdict.OK); err != nil {
			return err
		}
	}
	if total := len(p.Targets) + len(p.Unmatched); total != 1 && !p.JSON {
		fmt.Fprintf(p.env.prose, "\n%d of %d proofs passed (exit %d)\n", proved, total, code)
	}
	return exit.Status(code)
}

func (p *proving) prove(ctx context.Context, one load.Target) (*prove.Report, error) {
	defer p.line.Clear()
	settings := p.settings[one.Spec]
	maxInt, maxLength := cmp.Or(settings.MaxInt, prove.DefaultBound), prove.DefaultBound
	q := prove.Request{Spec: one.Spec, Module: registry.Module(one.Entry), Inductive: settings.Inductive, Asked: p.asked[one.Spec],
		MaxInt: *cmp.Or(p.MaxInt, &maxInt), MaxLength: *cmp.Or(p.MaxLength, &maxLength), ExplicitBounds: p.MaxInt != nil || p.MaxLength != nil,
		Any: p.Any, Statement: settings.Statement, Workers: p.Workers, Strict: p.Strict, Version: version(),
		Flags: prove.Flags{MaxInt: "--max-int", MaxLength: "--max-length", Strict: "--strict", Timeout: "--timeout", Memory: "--memory", Full: "--full"}}
	if one.Spec.Text == "" && (len(p.Invariant)+len(p.Check) > 0 || p.Config != "" || !q.Statement.Covers(p.Set)) {
		one.Spec.Title = "" // The title of a built-in case is about its own invariants and constants.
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
	if queries == 0 {
		p.line.Clear()
		fmt.Fprintf(p.env.err, "mc: warning: %s has no SMT-LIB scripts, because no proof without bounds reached the solver\n", q.Spec.Name)
	}
	return r, nil
}

// report prints the error of one of several specs.
func (p *proving) report(spec string, code verdict.Code, err error) {
	fmt.Fprintf(p.env.err, "mc: %s: %v\n", spec, err)
	p.env.printErrorJSON(spec, code, err)
}

func (p *proving) print(r *prove.Report, i int) error {
	if p.JSON {
		encoder := json.NewEncoder(p.env.out)
		encoder.SetEscapeHTML(false)
		return exit.IO(encoder.Encode(r.Document))
	}
	if i > 0 {
		fmt.Fprintln(p.env.out)
	}
	style := prove.Style{Style: p.env.style(p.Verbose), Exit: len(p.Targets)+len(p.Unmatched) == 1}
	style.Whole = p.Full
	if err := r.Text(p.env.out, style); err != nil {
		return exit.IO(err)
	}
	if len(r.Failures) > 0 && r.Failures[0].State != nil && p.Output == "" {
		fmt.Fprintln(p.env.prose, program.Hint("To inspect the first failure, add -o step.json and run mc explore step.json."))
	}
	return nil
}

// save writes the traces that -o asks for. In a directory, it numbers them as the text
// numbers the failures, and removes an earlier run's traces if the proof passes or has new ones.
func (p *proving) save(r *prove.Report) error {
	if !traceOutput(p.Output).isDir() {
		for i := 0; p.Output != "" && !p.saved && i < len(r.Failures); i++ {
			if err := p.saveFailure(r, i, p.Output, create); err != nil {
				return err
			}
		}
		return nil
	}
	path := func(number int) string { return traceOutput(p.Output).file(r.Spec, fmt.Sprint(number, ".json")) }
	series, err := ownfile.Trace.NewSeries(path)
	if err != nil {
		return exit.IO(err)
	}
	defer series.Discard()
	for i := range r.Failures {
		if err := p.saveFailure(r, i, path(i+1), series.Write); err != nil {
			return exit.IO(err)
		}
	}
	if r.Code != verdict.OK && series.Len() == 0 {
		notifyKept(p.loader, series.Earlier()...)
		return nil
	}
	return exit.IO(series.Commit())
}

func (p *proving) saveFailure(r *prove.Report, i int, file string, write func(string, func(io.Writer) error) error) error {
	f, err := r.Trace(i)
	if err != nil { // The result stands without its trace.
		fmt.Fprintf(p.env.err, "mc: warning: %v\n", err)
	}
	if f == nil {
		return nil
	}
	if err := write(file, traceWriter(file, f, "", formatOf(file).Name, renderOptions(""))); err != nil {
		return err
	}
	r.Failures[i].Trace, p.saved = file, true
	return nil
}
