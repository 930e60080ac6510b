package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/program"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/cli/progress"
	"mc/internal/forensics/validate"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/evidence"
)

// validateCommand is mc validate.
type validateCommand struct {
	Paths []string `arg:"" name:"path" help:"Directories, archives or files with the logs of all brokers and controllers, and optionally their data directories."`

	Topic     string `placeholder:"NAME" help:"Check only this topic. Default: all topics."`
	Partition *int32 `placeholder:"N" help:"Check only this partition number. Default: all partitions."`
	Since     string `placeholder:"TIME" help:"Report only events from this time on, such as 22:12:30, 2026-03-01 or 2026-03-01T22:12:30."`
	Until     string `placeholder:"TIME" help:"Ignore events after this time."`

	Release string      `placeholder:"R" help:"Release that wrote the logs. Default: detected from the logs."`
	Set     []string    `sep:"none" placeholder:"K=V" help:"Set a model constant, overriding the value that mc inferred from the logs. Repeatable."`
	Model   string      `placeholder:"NAME" help:"Model to check the logs against. By default, mc uses its built-in Kafka model."`
	Places  int         `placeholder:"N" help:"Maximum number of model states that mc visits while it tries to reproduce the logged events."`
	Memory  report.Size `placeholder:"SIZE" help:"Memory limit for the detailed check of DEBUG and TRACE logs, such as 4GiB. Default: up to 75% of the available memory."`

	Verbose bool   `short:"v" help:"Print every partition, every log line used as evidence and every input file."`
	Steps   bool   `help:"Print each step of the reconstructed trace with the log lines that match it."`
	Output  string `short:"o" placeholder:"FILE" help:"Save the reconstructed history of the worst-affected partition as a trace file. You can open the file with mc show or mc replay."`
	JSON    bool   `name:"json" help:"Print JSON (schema mc.validate/2)."`
	Quiet   bool   `short:"q" help:"Do not print progress on standard error."`
}

// Run checks the logs and prints the result.
func (c *validateCommand) Run(env *environment) error {
	entry, err := c.entry(env)
	if err != nil {
		return err
	}
	q, err := c.query()
	if err != nil {
		return err
	}
	if q.Set, err = names.Explicit(entry, q.Set); err != nil {
		return exit.Usage("%v", err)
	}
	o := validate.Options{Version: cmdbase.Version(), Memory: cmp.Or(uint64(c.Memory), explorer.DefaultMemory().Bytes)}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	line := &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal}
	if !c.Quiet {
		q.Progress = line.Say
		o.Progress = func(told, lines, places int) {
			line.Say(fmt.Sprintf("%d of %d log lines matched, %d states searched", told, lines, places))
		}
	}
	v, err := validate.CheckLogs(ctx, entry, q, o)
	line.Clear()
	var bad *evidence.InputError
	switch {
	case err != nil && ctx.Err() != nil:
		return exit.WithCode(errors.New("interrupted before the logs were checked"), judge.Interrupted)
	case errors.As(err, &bad):
		return exit.Usage("%v", err)
	case err != nil:
		return exit.Fault(err)
	}
	if err := c.print(env, v); err != nil {
		return err
	}
	code := validationCode(v)
	if ctx.Err() != nil {
		code = judge.Interrupted
	}
	if c.Output != "" && v.Trace == nil {
		return exit.WithCode(fmt.Errorf("%s was not written, because the model has no trace for %s", c.Output, v.Logs.Partitions[0].Name),
			cmp.Or(code, judge.Inconclusive))

	}
	if code == judge.OK {
		return nil
	}
	return exit.Status(code)
}

// validationCode returns the exit code of a result. A loss takes precedence.
func validationCode(v *validate.Validation) judge.Code {
	violated, contradicted, incomplete := len(v.Broken) > 0, !v.Accepted && !v.Cut, v.Cut
	if l := v.Logs; l != nil {
		violated = l.Data() == validate.DataLost || l.Violated()
		contradicted = l.Conformance() == validate.Contradicted
		incomplete = l.Data() != validate.NoLossSeen || l.Stopped || l.Conformance() == validate.NotChecked
	}
	data := judge.Property{Kind: model.Always, Verdict: model.HoldsWithinBounds}
	if violated {
		data.Verdict = model.Violated
	}
	conformance := judge.Property{Script: true, Verdict: model.Holds} // The logs are a script that the model must follow.
	if contradicted {
		conformance.Verdict = model.Violated
	}
	return judge.Check(judge.Result{Properties: []judge.Property{data, conformance}, Limited: incomplete}, judge.Options{}).Code
}

// entry is the model that the recording is held against.
func (c *validateCommand) entry(env *environment) (*registry.Entry, error) {
	var names []string
	for _, e := range env.Models {
		if !validate.Reads(e) {
			continue
		}
		if c.Model == "" || e.Name() == c.Model {
			return e, nil
		}
		names = append(names, e.Name())
	}
	if len(names) == 0 {
		return nil, exit.Usage("no model in this program supports log validation")
	}
	return nil, exit.Usage("model %q does not support log validation; use one of %s", c.Model, strings.Join(names, ", "))
}

func (c *validateCommand) query() (evidence.Query, error) {
	q := evidence.Query{Paths: c.Paths, Topic: c.Topic, Partition: c.Partition, Since: c.Since, Until: c.Until,
		Release: c.Release, Set: map[string]string{}, MaxStates: c.Places}
	if c.Places < 0 || c.Partition != nil && *c.Partition < 0 {
		return q, exit.Usage("--places and --partition cannot be negative")
	}
	for _, s := range c.Set {
		name, value, is := strings.Cut(s, "=")
		if !is {
			return q, exit.Usage("--set needs NAME=VALUE; got %q", s)
		}
		q.Set[name] = value
	}
	return q, nil
}

// print writes the trace and the result. It prints the result even if the trace cannot be written.
func (c *validateCommand) print(env *environment, v *validate.Validation) (err error) {
	if c.Output != "" && v.Trace != nil {
		err = env.Create(c.Output, func(out io.Writer) error { return v.Trace.Write(out) })
	}
	if c.JSON {
		return cmp.Or(err, exit.IO(v.JSON(env.Out)))
	}
	if err := cmp.Or(err, exit.IO(v.Text(env.Prose, env.Style(c.Verbose), c.Steps))); err != nil {
		return err
	}
	if hints := c.hints(env, v); len(hints) > 0 {
		_, err = fmt.Fprintf(env.Out, "\n%s\n", strings.Join(hints, "\n"))
	}
	return exit.IO(err)
}

// hints returns the lines that suggest what to run next.
func (c *validateCommand) hints(env *environment, v *validate.Validation) (lines []string) {
	switch {
	case v.Full:
		lines = append(lines, "To search further, raise --memory.")
	case !v.Cut && v.Logs != nil && v.Logs.Stopped && c.Places == 0:
		lines = append(lines, "To search further, raise --places, for example to 5000000.")
	case v.Cut || v.Logs != nil && v.Logs.Stopped:
		lines = append(lines, "To search further, raise --places.")
	}
	if v.Logs == nil {
		return lines
	}
	if !c.Verbose {
		lines = append(lines, "Add -v for all details, or --topic and --partition to select a partition.")
	}
	switch {
	case v.Trace == nil:
		if c.Steps {
			lines = append(lines, "The model has no trace for "+v.Logs.Partitions[0].Name+", so there are no steps to print.")
		}
	case outfile.IsStream(c.Output):
	case c.Output != "":
		lines = append(lines, "To view the trace of "+v.Logs.Traced+":", program.Hint("  mc show ")+program.Quote(c.Output),
			program.Hint("To try the same steps on another release, use mc replay with --as RELEASE."))
	case len(v.Broken) > 0:
		command := program.Hint("  mc validate -o trace.json")
		for _, arg := range env.Args[slices.Index(env.Args, "validate")+1:] {
			command += " " + program.Quote(arg)
		}
		lines = append(lines, "To save the events that mc reconstructed from the logs as a trace file, run:", command)
	}
	return lines
}
