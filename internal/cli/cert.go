package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/base/fileguard"
	"mc/internal/base/sourcefs"
	"mc/internal/check"
	"mc/internal/check/certificate"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/flagtype"
	"mc/internal/cli/progress"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// certCommand is mc cert.
type certCommand struct {
	New    certNewCommand    `cmd:"" help:"Check a model and save the results in a JSON file, called a certificate. The file holds state counts, checksums and verdicts."`
	Verify certVerifyCommand `cmd:"" help:"Repeat a check that mc cert new recorded, and report whether the results changed."`
	Diff   certDiffCommand   `cmd:"" help:"Show how two models, or two saved certificates, differ in their results and in the steps that they allow."`
}

// certRun is how a run for a certificate is made.
type certRun struct {
	Workers int           `placeholder:"N" help:"Number of worker threads. Results are the same for any number. Default: one per CPU."`
	Memory  report.Size   `placeholder:"SIZE" help:"Memory limit, such as 4GiB."`
	Timeout flagtype.Span `placeholder:"D" help:"Time limit, such as 60s."`
	Dir     string        `placeholder:"DIR" help:"Move states to this directory when they no longer fit in --memory. If the search stops early, repeat the command to continue it."`
	Quiet   bool          `short:"q" help:"Do not print progress on standard error."`
}

// search returns the options of a search for a certificate.
func (c *certRun) search() explorer.Options {
	return explorer.Options{Workers: c.Workers, Memory: uint64(c.Memory), Timeout: time.Duration(c.Timeout), Sums: true, KeepGoing: true}
}

// establish returns the certificate of a target, and gives the target the constants that it records.
// A search that a limit stops has no certificate.
func (c *certRun) establish(ctx context.Context, env *environment, target *load.Target) (*certificate.File, error) {
	p, err := (&check.Checker{Suite: &env.Suite, History: matrix.NewHistory(&env.Suite, nil)}).AsOneSearch(ctx, *target)
	if err != nil {
		return nil, exit.Search(target.Spec.Name, err)
	}
	target.Job.Set = p.Job.Set
	asked, dir := p.Job.Options, c.Dir
	asked.Dir, asked.SupersededBy = dir, nil // A certificate decides every property.
	if dir != "" {
		// The note distinguishes this command's unfinished search from any other run.
		asked.Note = fmt.Sprintf(`{"certificate_depth":%d}`, asked.MaxDepth)
		saved, err := explorer.ReadRun(dir)
		asked.Resume = err == nil && saved.Note == asked.Note
	}
	if err := exit.Options(asked); err != nil {
		return nil, err
	}
	method := p.Job.Method
	p.Job = suite.Job(p.Spec, asked, cmdbase.Version())
	p.Job.Set, p.Job.Method = target.Job.Set, method
	line := &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal, Name: p.Spec.Name}
	if !c.Quiet {
		p.Job.Options.Progress = line.Show
	}
	out, err := p.Entry.Check(ctx, p.Job)
	if cleared := line.Apart(func() error { return nil }); cleared != nil || err != nil {
		return nil, exit.Search(p.Spec.Name, errors.Join(err, cleared))
	}
	if ctx.Err() != nil {
		fmt.Fprintf(env.Err, "mc: interrupted; no certificate was written or verified\n")
		return nil, exit.Status(judge.Interrupted)
	}
	if missed := p.Missed(out); missed != "" {
		return nil, exit.WithCode(fmt.Errorf("%s: %s is violated, but not in the one search that a certificate can record; "+
			"run mc check for the counterexample, or certify that property alone", p.Spec.Name, missed), judge.Liveness)
	}
	f, err := certificate.Of(p.Entry, p.Spec, p.Job, out)
	var unfit *certificate.Unfit
	if errors.As(err, &unfit) {
		return nil, exit.WithCode(fmt.Errorf("%s: %v; use --max-depth N to record the states up to depth N", p.Spec.Name, unfit), judge.Inconclusive)
	}
	for _, warning := range p.Warnings(out) {
		env.Warn(p.Spec.Name + ": " + warning)
	}
	if err == nil && out.Run.Checkpoint != "" {
		_, err = explorer.Discard(dir) // The search has reached the depth to certify.
	}
	return f, err
}

// certNewCommand is mc cert new.
type certNewCommand struct {
	Spec  string   `arg:"" optional:"" name:"spec" help:"A spec file or the name of a built-in spec (see mc list specs)."`
	Model string   `placeholder:"NAME" help:"Use a built-in model with its default settings instead of a spec file (see mc list models)."`
	Check []string `name:"check" placeholder:"PROPERTY" help:"Comma-separated properties to check. With \"none\", mc checks no property and records only state counts and checksums."`
	cmdbase.ModelFlags
	cmdbase.PredicateFlags
	Fairness string `placeholder:"NAME" help:"Fairness assumption for liveness checks: which actions must eventually run (see mc list fairness). With \"none\", no action is required to run."`
	Symmetry string `placeholder:"on|off" help:"Speed up the search by skipping states that differ only in node names (symmetry reduction)."`
	Store    string `placeholder:"NAME" help:"How to store visited states. ${stores}."`
	MaxDepth int    `placeholder:"N" help:"Search only to depth N, and record that partial result."`
	certRun
	Output string `short:"o" placeholder:"FILE" help:"Write the certificate to this file instead of standard output."`
}

// Run certifies.
func (c *certNewCommand) Run(env *environment) error {
	if c.Workers < 0 || c.MaxDepth < 0 || c.Timeout < 0 {
		return exit.Usage("--workers, --max-depth and --timeout cannot be negative; omit them to use the defaults")
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	req := cmdbase.OverrideFlags{ModelFlags: c.ModelFlags, PredicateFlags: c.PredicateFlags, Check: c.Check, Fairness: c.Fairness, Symmetry: c.Symmetry}.Request(c.Model, c.Spec)
	req.Search = c.search()
	req.Search.Store, req.Search.MaxDepth = c.Store, c.MaxDepth
	p, err := env.LoadOne(ctx, "certify", req)
	if err != nil {
		return err
	}
	env.WarnControlsUnchecked(p.Spec)
	if err := load.RequireGoModel(p.Spec, "certificates", "write the expected verdicts in a spec file"); err != nil {
		return err
	}
	if c.Output != "" {
		if err := env.Writable(c.Output); err != nil {
			return err
		}
	}
	f, err := c.establish(ctx, env, &p)
	if err != nil {
		return err
	}
	if c.Output == "" {
		_, err := env.Out.Write(f.Text())
		return exit.IO(err)
	}
	if err := env.Create(c.Output, func(out io.Writer) error { _, err := out.Write(f.Text()); return err }); err != nil {
		return err
	}
	return exit.IO(f.Line(env.Out, env.Columns, c.Output))
}

// certVerifyCommand is mc cert verify.
type certVerifyCommand struct {
	File string `arg:"" help:"A certificate written by mc cert new, or - for standard input."`
	Spot int    `placeholder:"N" help:"Verify the search only to depth N, which is quicker but does not check the verdicts."`
	certRun
}

// Run verifies.
func (c *certVerifyCommand) Run(env *environment) error {
	if c.Spot < 0 || c.Workers < 0 || c.Timeout < 0 {
		return exit.Usage("--spot, --workers and --timeout cannot be negative; omit them to use the defaults")
	}
	text, err := readCert(c.File)
	if err != nil {
		return err
	}
	f, err := certificate.Parse(text)
	if err != nil {
		return noCert(c.File, err)
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	p, err := c.load(ctx, env, c.File, f)
	if err != nil {
		return err
	}
	depth := c.Spot
	if depth >= f.States.Depth {
		depth = 0 // that is all of it
	}
	if depth > 0 {
		p.Job.Options.MaxDepth = depth
	}
	again, err := c.establish(ctx, env, &p)
	if err != nil {
		return err
	}
	differences := certificate.Compare(f, again, depth)
	if err := f.Verified(env.Out, env.Columns, c.File, again, depth, differences); err != nil {
		return exit.IO(err)
	}
	if len(differences) > 0 {
		return exit.Status(judge.Unmet)
	}
	return nil
}

// readCert reads a file that may be a certificate.
func readCert(file string) ([]byte, error) {
	in := io.Reader(os.Stdin)
	if file != "-" {
		f, err := fileguard.Open(file)
		if err != nil {
			return nil, specfile.Unreadable(file, err)
		}
		defer f.Close()
		if info, err := f.Stat(); err == nil && info.Size() > certificate.MaxFile {
			return nil, noCert(file, fmt.Errorf("the file is larger than %d MiB, the limit for a certificate", certificate.MaxFile>>20))
		}
		in = f
	}
	text, err := io.ReadAll(io.LimitReader(in, certificate.MaxFile+1))
	if err != nil {
		return nil, specfile.Unreadable(file, err)
	}
	return text, nil
}

// noCert words why a file is refused.
func noCert(file string, err error) error {
	return exit.Usage("%s: %v; to create a certificate, run mc cert new SPEC -o FILE", file, err)
}

// load loads the search that a certificate records.
func (c *certRun) load(ctx context.Context, env *environment, file string, f *certificate.File) (load.Target, error) {
	entry, isKnown := env.Models.Find(f.Model.Name)
	if isKnown {
		f.ConvertNames(entry.Original())
	}
	s := f.Adopt(file)
	s.MayTurnOn = []string{}
	if isKnown {
		s.Uncorrected = f.Constants[entry.Variants().VersionKey()] == ""
		entry.Profile(f.Constants).AddImplied(f.Set, s.Set, "off") // A newer certificate has these switches.
		maps.Copy(s.Set, entry.Profile(f.Constants).FormerDefaults(f.Constants))
	}
	search := c.search()
	search.Store, search.SumLayout = f.Store, f.Layout
	target, err := env.Loader(load.Request{Search: search}).Spec(ctx, s)
	if err != nil {
		return load.Target{}, exit.Usage("this program cannot repeat the check recorded in %s: %v", file, err)
	}
	if isReduced := f.Forgets != "" && len(target.LivenessProperties()) == len(f.Properties); isReduced {
		target.Job.Method = registry.FairCycles
	}
	if s.Uncorrected && s.Asked != "" {
		env.Warn(file + ": " + s.Asked + ": " + s.Taken)
	}
	return target, nil
}

// certDiffCommand is mc cert diff.
type certDiffCommand struct {
	A string `arg:"" help:"The baseline: a certificate, spec, model or protocol version. To set a constant for the baseline only, write the argument in quotes as \"MODEL NAME=VALUE\"."`
	B string `arg:"" help:"The certificate, spec, model or protocol version to compare with the baseline."`

	Set       []string `sep:"none" placeholder:"NAME=VALUE" help:"Set a constant in both models. Repeatable."`
	Check     []string `name:"check" placeholder:"PROPERTY" help:"Comma-separated properties to check in both models. With \"none\", mc compares only states and actions."`
	MaxStates *int     `placeholder:"N" help:"Maximum number of states to visit while searching for differences in behavior. Use 0 to skip that search. Default: 200000."`
	certRun

	Format string `placeholder:"FORMAT" help:"Output format: text, markdown or json. Default: text."`
	JSON   bool   `name:"json" help:"Same as --format json (schema mc.certdiff/2)."`
	Output string `short:"o" placeholder:"FILE" help:"Write to this file instead of standard output."`
}

// Help is what the command says of itself beyond a sentence.
func (c *certDiffCommand) Help() string {
	return "For each difference in behavior, mc prints a trace whose last step is possible in only one of the two models. The exit code is 0 even if the models differ."
}

// defaultPairs are followed where nothing else is said.
const defaultPairs = 200_000

// Run compares.
func (c *certDiffCommand) Run(env *environment) error {
	if err := c.contradictions(); err != nil {
		return err
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	var plans [2]load.Target
	var files [2]*certificate.File
	for i, given := range []string{c.A, c.B} {
		var err error
		if plans[i], files[i], err = c.side(ctx, env, given); err != nil {
			return err
		}
	}
	if c.Output != "" {
		if err := env.Writable(c.Output); err != nil {
			return err
		}
	}
	var notes []string
	hasCertificate := files[0] != nil || files[1] != nil
	for i := range files {
		if files[i] != nil {
			notes = append(notes, files[i].Foreign([]string{c.A, c.B}[i])...)
			continue
		}
		if other := files[1-i]; other != nil && other.Model.Name == plans[i].Entry.Name() {
			plans[i].Job.Options.SumLayout = other.Layout
		}
		var err error
		certified := plans[i]
		if files[i], err = c.establish(ctx, env, &certified); err != nil {
			return err
		}
		if hasCertificate { // Two specs keep their own bounds, because different searches may decide their liveness.
			plans[i] = certified
		}
	}
	d := certificate.Between(files[0], files[1])
	d.Notes, d.More = append(d.Notes, notes...), "raise --max-states to compare more states"
	if most := given(c.MaxStates, defaultPairs); most > 0 && plans[0].Entry != nil && plans[1].Entry != nil {
		ctx, stop := budget.Start(ctx, budget.Limits{Time: time.Duration(c.Timeout), Memory: uint64(c.Memory)})
		defer stop()
		apart, err := plans[0].Entry.Between(ctx, plans[0].Job, plans[1].Entry, plans[1].Job, most)
		var strangers *registry.Strangers
		switch {
		case err != nil && ctx.Err() != nil:
			return exit.AddHint(budget.Err(ctx))
		case errors.As(err, &strangers):
			d.Apartness = "Behaviors were not compared: " + strangers.Error() + "."
		case err != nil:
			return exit.Search(plans[0].Spec.Name, err)
		}
		d.Apart = apart
	}
	return c.print(env, d)
}

func (c *certDiffCommand) contradictions() error {
	formats := []string{"text", "markdown", "json"}
	switch {
	case c.MaxStates != nil && *c.MaxStates < 0 || c.Workers < 0 || c.Timeout < 0:
		return exit.Usage("--max-states, --workers and --timeout cannot be negative; omit them to use the defaults")
	case c.JSON && c.Format != "" && c.Format != "json":
		return exit.Usage("cannot use both --json and --format %s; remove one of them", c.Format)
	case c.Format != "" && c.Format != "text" && c.Format != "markdown" && c.Format != "json":
		return unknownFormat(c.Format, formats)
	}
	return nil
}

// side is one of the two: a certificate, or what is to be run.
func (c *certDiffCommand) side(ctx context.Context, env *environment, given string) (load.Target, *certificate.File, error) {
	if ext := sourcefs.Ext(given); ext != ".yaml" && ext != ".yml" && !specfile.IsModule(given) {
		if info, err := os.Stat(given); err == nil && info.Mode().IsRegular() {
			return c.readSide(ctx, env, given)
		}
	}
	words := strings.Fields(given)
	if len(words) == 0 {
		return load.Target{}, nil, exit.Usage("an argument is empty; name a certificate, a spec, or a model with its constants")
	}
	spec, model := words[0], ""
	if _, is := env.Models.Find(spec); is && spec != "" {
		if _, embedded := env.Specs.Path(spec); !embedded {
			spec, model = "", spec
		}
	}
	req := cmdbase.OverrideFlags{ModelFlags: cmdbase.ModelFlags{Set: append(words[1:], c.Set...)}, Check: c.Check}.Request(model, spec)
	req.Search = c.search()
	p, err := env.LoadOne(ctx, "compare", req)
	if err == nil {
		err = load.RequireGoModel(p.Spec, "mc cert diff", "compare the output of mc check --json --digests")
	}
	return p, nil, err
}

// readSide reads a certificate, and loads its search if this program has the model.
func (c *certDiffCommand) readSide(ctx context.Context, env *environment, file string) (load.Target, *certificate.File, error) {
	if len(c.Set)+len(c.Check) > 0 {
		return load.Target{}, nil, exit.Usage("the certificate %s already specifies its constants and properties; remove --set and --check", file)
	}
	text, err := readCert(file)
	if err != nil {
		return load.Target{}, nil, err
	}
	f, err := certificate.Parse(text)
	if err != nil {
		return load.Target{}, nil, noCert(file, err)
	}
	p, err := c.load(ctx, env, file, f)
	if err != nil {
		fmt.Fprintf(env.Err, "mc: %v; comparing only the recorded results\n", err)
		return load.Target{}, f, nil
	}
	return p, f, addLaterConstants(f, p)
}

// addLaterConstants gives a certificate the constants that it predates, with the values that repeat its search.
// Those values are known only if the model declares its added switches, because any other new default can change the search.
func addLaterConstants(f *certificate.File, p load.Target) error {
	if p.Entry.Profile(f.Constants).AddedSwitches == nil {
		return nil
	}
	values, err := registry.Values(p.Entry, p.Job.Set)
	f.Constants = collect.Merged(values, f.Constants)
	return err
}

func (c *certDiffCommand) print(env *environment, d *certificate.Diff) error {
	write := func(out io.Writer) error { return d.Text(out, env.Style(false)) }
	switch {
	case c.JSON || c.Format == "json":
		write = d.JSON
	case c.Format == "markdown":
		write = d.Markdown
	case c.Output != "":
		write = func(out io.Writer) error { return d.Text(out, report.Style{}) }
	}
	if c.Output != "" {
		return env.Create(c.Output, write)
	}
	if c.JSON || c.Format == "json" || c.Format == "markdown" {
		return exit.IO(write(env.Out))
	}
	return exit.IO(write(env.Prose))
}
