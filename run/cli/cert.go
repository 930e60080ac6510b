package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"mc/explorer"
	"mc/internal/fileguard"
	"mc/model"
	"mc/report"
	"mc/run/cert"
	"mc/run/cli/form"
	"mc/run/cli/progress"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/run/verdict"
)

// certCommand is mc cert.
type certCommand struct {
	New    certNewCommand    `cmd:"" help:"Check a model and save the results in a JSON file, called a certificate. The file holds state counts, checksums and verdicts."`
	Verify certVerifyCommand `cmd:"" help:"Repeat a check that mc cert new recorded, and report whether the results changed."`
	Diff   certDiffCommand   `cmd:"" help:"Show how two models, or two saved certificates, differ in their results and in the steps that they allow."`
}

// certRun is how a run for a certificate is made.
type certRun struct {
	Workers int         `placeholder:"N" help:"Number of worker threads. Results are the same for any number. Default: one per CPU."`
	Memory  report.Size `placeholder:"SIZE" help:"Memory limit, such as 4GiB."`
	Timeout form.Span   `placeholder:"D" help:"Time limit, such as 60s."`
	Dir     string      `placeholder:"DIR" help:"Move states to this directory when they no longer fit in --memory. If the search stops early, repeat the command to continue it."`
	Quiet   bool        `short:"q" help:"Do not print progress on standard error."`
}

// establish runs a plan and certifies what it found. What was cut is not certified.
func (c *certRun) establish(ctx context.Context, w *world, p plan) (*cert.File, error) {
	o := &p.job.Options
	o.Sums, o.KeepGoing = true, true
	override(&o.Workers, c.Workers)
	override(&o.Memory, uint64(c.Memory))
	override(&o.Timeout, time.Duration(c.Timeout))
	if c.Timeout > 0 && w.guarded(p.spec) {
		o.MaxStates = 0
	}
	dir := o.Dir
	override(&dir, c.Dir)
	asked := *o
	asked.Dir = dir
	if dir != "" {
		// The note distinguishes this command's unfinished search from any other run.
		asked.Note = fmt.Sprintf(`{"certificate_depth":%d}`, asked.MaxDepth)
		saved, err := explorer.ReadRun(dir)
		asked.Resume = err == nil && saved.Note == asked.Note
	}
	if err := refusal(asked.Validate()); err != nil {
		return nil, err
	}
	p.job = suite.Job(p.spec, asked, version())
	line := &progress.Line{Out: w.line, Terminal: w.errTTY, Name: p.spec.Name}
	if !c.Quiet {
		p.job.Options.Progress = line.Show
	}
	out, err := p.entry.Check(ctx, p.job)
	if cleared := line.Apart(func() error { return nil }); cleared != nil || err != nil {
		return nil, failed(p.spec.Name, errors.Join(err, cleared))
	}
	if ctx.Err() != nil {
		fmt.Fprintf(w.err, "mc: interrupted; no certificate was written or verified\n")
		return nil, ended{verdict.Interrupted}
	}
	f, err := cert.Of(p.entry, p.spec, p.job, out)
	var unfit *cert.Unfit
	if errors.As(err, &unfit) {
		return nil, &codedError{fmt.Errorf("%s: %v; use --max-depth N to record the states up to depth N", p.spec.Name, unfit), verdict.Inconclusive}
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
	variation
	asking
	Fairness string `placeholder:"NAME" help:"Fairness assumption for liveness checks: which actions must eventually run (see mc list fairness). With \"none\", no action is required to run."`
	Symmetry string `placeholder:"on|off" help:"Speed up the search by skipping states that differ only in node names (symmetry reduction)."`
	Store    string `placeholder:"NAME" help:"How to store visited states. ${stores}."`
	MaxDepth int    `placeholder:"N" help:"Search only to depth N, and record that partial result."`
	certRun
	Output string `short:"o" placeholder:"FILE" help:"Write the certificate to this file instead of standard output."`
}

// Run certifies.
func (c *certNewCommand) Run(w *world) error {
	switch {
	case c.Model != "" && c.Spec != "":
		return usage("cannot use both --model and the spec %s; remove one of them", c.Spec)
	case c.Model == "" && c.Spec == "":
		return usage("nothing to certify; name a spec (mc list specs) or a model (--model, mc list models)")
	case c.Workers < 0 || c.MaxDepth < 0 || c.Timeout < 0:
		return usage("--workers, --max-depth and --timeout cannot be negative; omit them to use the defaults")
	}
	p, err := one(w, "certify", c.Spec, c.Model, overrides{variation: c.variation, asking: c.asking, Check: c.Check, Fairness: c.Fairness, Symmetry: c.Symmetry})
	if err != nil {
		return err
	}
	w.warnControlsUnchecked(p.spec)
	if err := refuseModule(p.spec, "certificates", "write the expected verdicts in a spec file"); err != nil {
		return err
	}
	p.job.Options.Store = c.Store
	override(&p.job.Options.MaxDepth, c.MaxDepth)
	if c.Output != "" {
		if err := writable(c.Output); err != nil {
			return err
		}
	}
	ctx, stop := stoppable()
	defer stop()
	f, err := c.establish(ctx, w, p)
	if err != nil {
		return err
	}
	if c.Output == "" {
		_, err := w.out.Write(f.Text())
		return written(err)
	}
	if err := create(c.Output, func(out io.Writer) error { _, err := out.Write(f.Text()); return err }); err != nil {
		return err
	}
	return written(f.Line(w.out, w.columns, c.Output))
}

// stoppable ends with Ctrl-C; a second one ends the process.
func stoppable() (context.Context, context.CancelFunc) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop)
	return ctx, stop
}

// certVerifyCommand is mc cert verify.
type certVerifyCommand struct {
	File string `arg:"" help:"A certificate written by mc cert new, or - for standard input."`
	Spot int    `placeholder:"N" help:"Verify the search only to depth N, which is quicker but does not check the verdicts."`
	certRun
}

// Run verifies.
func (c *certVerifyCommand) Run(w *world) error {
	if c.Spot < 0 || c.Workers < 0 || c.Timeout < 0 {
		return usage("--spot, --workers and --timeout cannot be negative; omit them to use the defaults")
	}
	text, err := readCert(c.File)
	if err != nil {
		return err
	}
	f, err := cert.Parse(text)
	if err != nil {
		return noCert(c.File, err)
	}
	p, err := certified(w, c.File, f)
	if err != nil {
		return err
	}
	depth := c.Spot
	if depth >= f.States.Depth {
		depth = 0 // that is all of it
	}
	if depth > 0 {
		p.job.Options.MaxDepth = depth
	}
	ctx, stop := stoppable()
	defer stop()
	again, err := c.establish(ctx, w, p)
	if err != nil {
		return err
	}
	differences := cert.Compare(f, again, depth)
	if err := f.Verified(w.out, w.columns, c.File, again, depth, differences); err != nil {
		return written(err)
	}
	if len(differences) > 0 {
		return ended{verdict.Unmet}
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
		if info, err := f.Stat(); err == nil && info.Size() > cert.MaxFile {
			return nil, noCert(file, fmt.Errorf("the file is larger than %d MiB, the limit for a certificate", cert.MaxFile>>20))
		}
		in = f
	}
	text, err := io.ReadAll(io.LimitReader(in, cert.MaxFile+1))
	if err != nil {
		return nil, specfile.Unreadable(file, err)
	}
	return text, nil
}

// noCert words why a file is refused.
func noCert(file string, err error) error {
	return usage("%s: %v; to create a certificate, run mc cert new SPEC -o FILE", file, err)
}

// certified is the run that a certificate is of.
func certified(w *world, file string, f *cert.File) (plan, error) {
	s := f.Adopt(file)
	if entry, ok := w.Models.Find(s.Model); ok {
		s.Uncorrected = f.Constants[entry.Variants().VersionKey()] == ""
	}
	entry, err := w.Resolve(s)
	if err != nil {
		return plan{}, usage("this program cannot repeat the check recorded in %s: %v", file, err)
	}
	if s.Uncorrected && s.Asked != "" {
		w.warnAboutRun(file + ": " + s.Asked + ": " + s.Taken)
	}
	o := suite.Options(s)
	o.Store, o.SumLayout = f.Store, f.Layout
	return plan{spec: s, entry: entry, job: registry.Job{Spec: suite.Job(s, o, version()).Spec, Version: version(), Set: s.Constants(), Without: s.Without, Options: o}}, nil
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
	JSON   bool   `name:"json" help:"Same as --format json (schema mc.certdiff/1)."`
	Output string `short:"o" placeholder:"FILE" help:"Write to this file instead of standard output."`
}

// Help is what the command says of itself beyond a sentence.
func (c *certDiffCommand) Help() string {
	return "For each difference in behavior, mc prints a trace whose last step is possible in only one of the two models. The exit code is 0 even if the models differ."
}

// defaultPairs are followed where nothing else is said.
const defaultPairs = 200_000

// Run compares.
func (c *certDiffCommand) Run(w *world) error {
	if err := c.contradictions(); err != nil {
		return err
	}
	var plans [2]plan
	var files [2]*cert.File
	for i, given := range []string{c.A, c.B} {
		var err error
		if plans[i], files[i], err = c.side(w, given); err != nil {
			return err
		}
	}
	if c.Output != "" {
		if err := writable(c.Output); err != nil {
			return err
		}
	}
	ctx, stop := stoppable()
	defer stop()
	var notes []string
	for i := range files {
		if files[i] != nil {
			notes = append(notes, files[i].Foreign([]string{c.A, c.B}[i])...)
			continue
		}
		if other := files[1-i]; other != nil && other.Model.Name == plans[i].entry.Name() {
			plans[i].job.Options.SumLayout = other.Layout
		}
		var err error
		if files[i], err = c.establish(ctx, w, plans[i]); err != nil {
			return err
		}
	}
	d := cert.Between(files[0], files[1])
	d.Notes, d.More = append(d.Notes, notes...), "raise --max-states to compare more states"
	if most := given(c.MaxStates, defaultPairs); most > 0 && plans[0].entry != nil && plans[1].entry != nil {
		apart, err := plans[0].entry.Between(ctx, plans[0].job, plans[1].entry, plans[1].job, most)
		var strangers *registry.Strangers
		switch {
		case errors.Is(err, context.Canceled):
			return ended{verdict.Interrupted}
		case errors.As(err, &strangers):
			d.Apartness = "Behaviors were not compared: " + strangers.Error() + "."
		case err != nil:
			return failed(plans[0].spec.Name, err)
		}
		d.Apart = apart
	}
	return c.print(w, d)
}

func (c *certDiffCommand) contradictions() error {
	formats := []string{"text", "markdown", "json"}
	switch {
	case c.MaxStates != nil && *c.MaxStates < 0 || c.Workers < 0 || c.Timeout < 0:
		return usage("--max-states, --workers and --timeout cannot be negative; omit them to use the defaults")
	case c.JSON && c.Format != "" && c.Format != "json":
		return usage("cannot use both --json and --format %s; remove one of them", c.Format)
	case c.Format != "" && c.Format != "text" && c.Format != "markdown" && c.Format != "json":
		return usage("--format %s: unknown format%s; use one of %s", c.Format, model.Nearest(c.Format, formats), strings.Join(formats, ", "))
	}
	return nil
}

// side is one of the two: a certificate, or what is to be run.
func (c *certDiffCommand) side(w *world, given string) (plan, *cert.File, error) {
	if ext := filepath.Ext(given); ext != ".yaml" && ext != ".yml" && !specfile.IsModule(given) {
		if info, err := os.Stat(given); err == nil && info.Mode().IsRegular() {
			return c.kept(w, given)
		}
	}
	words := strings.Fields(given)
	if len(words) == 0 {
		return plan{}, nil, usage("an argument is empty; name a certificate, a spec, or a model with its constants")
	}
	spec, model := words[0], ""
	if _, is := w.Models.Find(spec); is && spec != "" {
		if _, embedded := w.Specs.Path(spec); !embedded {
			spec, model = "", spec
		}
	}
	p, err := one(w, "compare", spec, model, overrides{variation: variation{Set: append(words[1:], c.Set...)}, Check: c.Check})
	if err == nil {
		err = refuseModule(p.spec, "mc cert diff", "compare the output of mc check --json --digests")
	}
	return p, nil, err
}

// kept is a certificate, and the run that it is of, if this program can make it.
func (c *certDiffCommand) kept(w *world, file string) (plan, *cert.File, error) {
	if len(c.Set)+len(c.Check) > 0 {
		return plan{}, nil, usage("the certificate %s already specifies its constants and properties; remove --set and --check", file)
	}
	text, err := readCert(file)
	if err != nil {
		return plan{}, nil, err
	}
	f, err := cert.Parse(text)
	if err != nil {
		return plan{}, nil, noCert(file, err)
	}
	p, err := certified(w, file, f)
	if err != nil {
		fmt.Fprintf(w.err, "mc: %v; comparing only the recorded results\n", err)
		return plan{}, f, nil
	}
	return p, f, nil
}

func (c *certDiffCommand) print(w *world, d *cert.Diff) error {
	write := func(out io.Writer) error { return d.Text(out, w.style(false)) }
	switch {
	case c.JSON || c.Format == "json":
		write = d.JSON
	case c.Format == "markdown":
		write = d.Markdown
	case c.Output != "":
		write = func(out io.Writer) error { return d.Text(out, report.Style{}) }
	}
	if c.Output != "" {
		return create(c.Output, write)
	}
	if c.JSON || c.Format == "json" || c.Format == "markdown" {
		return written(write(w.out))
	}
	return written(write(w.prose))
}
