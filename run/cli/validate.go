package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"time"

	"mc/explorer"
	"mc/model/evidence"
	"mc/report"
	"mc/run/cli/progress"
	"mc/run/registry"
	"mc/run/verdict"
)

// validateCommand is mc validate.
type validateCommand struct {
	Dir string `arg:"" name:"dir" help:"Directory with the cluster's logs: a dump of the metadata log (metadata.dump.txt) and one log per broker (n1.log, n2.log, ...)."`

	Release   string      `placeholder:"R" help:"Release that wrote the logs. Default: detected from the logs."`
	Topic     string      `placeholder:"NAME" help:"Topic to validate. Default: the first topic in the logs."`
	Partition int         `placeholder:"N" help:"Partition to validate. Default: 0."`
	Set       []string    `sep:"none" placeholder:"K=V" help:"Override a model constant that was inferred from the logs. Repeatable."`
	Model     string      `placeholder:"NAME" help:"Model to check the logs against. Default: the first model that supports log validation."`
	Until     string      `placeholder:"TIME" help:"Ignore log lines after this time of day, such as 22:12:30."`
	Places    int         `placeholder:"N" help:"Maximum number of states to visit while searching for a trace that matches the logs. Default: 2,000,000."`
	Memory    report.Size `placeholder:"SIZE" help:"Memory limit, such as 4GiB. Default: up to 75% of the available memory."`

	Steps  bool   `help:"Print each step of the reconstructed trace with the log lines that match it."`
	Output string `short:"o" placeholder:"FILE" help:"Write the reconstructed trace to this file, for mc show and mc replay."`
	JSON   bool   `name:"json" help:"Print JSON (schema mc.validate/1)."`
	Quiet  bool   `short:"q" help:"Do not print progress on standard error."`
}

// Run holds the recording against the model, and says what was found.
func (c *validateCommand) Run(w *world) error {
	entry, err := c.entry(w)
	if err != nil {
		return err
	}
	o, err := c.options()
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	context.AfterFunc(ctx, stop)
	line := &progress.Line{Out: w.line, Terminal: w.errTTY}
	if !c.Quiet {
		o.Progress = func(told, lines, places int) {
			line.Say(fmt.Sprintf("%d of %d log lines matched, %d states searched", told, lines, places))
		}
	}
	v, err := entry.Validate(ctx, c.Dir, o)
	line.Clear()
	var bad *registry.BadRecording
	switch {
	case errors.As(err, &bad):
		return usage("%v", err)
	case err != nil:
		return &faultError{err}
	}
	if err := c.print(w, v); err != nil {
		return err
	}
	switch {
	case ctx.Err() != nil:
		return ended{verdict.Interrupted}
	case v.Cut:
		return ended{verdict.Inconclusive}
	case !v.Accepted:
		return ended{verdict.Unmet}
	case len(v.Broken) > 0:
		return ended{verdict.Safety}
	}
	return nil
}

// entry is the model that the recording is held against.
func (c *validateCommand) entry(w *world) (registry.Entry, error) {
	var names []string
	for _, e := range w.Models {
		if !e.Reads() {
			continue
		}
		if c.Model == "" || e.Name() == c.Model {
			return e, nil
		}
		names = append(names, e.Name())
	}
	if len(names) == 0 {
		return nil, usage("no model in this program supports log validation")
	}
	return nil, usage("model %q does not support log validation; use one of %s", c.Model, strings.Join(names, ", "))
}

func (c *validateCommand) options() (o registry.ValidateOptions, err error) {
	o = registry.ValidateOptions{Places: c.Places, Version: version(), Memory: cmp.Or(uint64(c.Memory), explorer.DefaultMemory().Bytes),
		Options: evidence.Options{Release: c.Release, Topic: c.Topic, Partition: c.Partition, Set: map[string]string{}}}
	if c.Places < 0 || c.Partition < 0 {
		return o, usage("--places and --partition cannot be negative")
	}
	if c.Until != "" {
		at, err := time.Parse("15:04:05", c.Until) // which takes a fraction of a second as well
		if err != nil {
			return o, usage("--until needs a time of day, such as 22:12:30 or 22:12:30.5; got %q", c.Until)
		}
		o.Until = max(1, at.Sub(at.Truncate(24*time.Hour)).Milliseconds())
	}
	for _, s := range c.Set {
		name, value, is := strings.Cut(s, "=")
		if !is {
			return o, usage("--set needs NAME=VALUE; got %q", s)
		}
		o.Set[name] = value
	}
	return o, nil
}

// print writes the trace, and says what was found.
func (c *validateCommand) print(w *world, v *report.Validation) error {
	if c.Output != "" {
		if err := create(c.Output, func(out io.Writer) error { return v.Trace.Write(out) }); err != nil {
			return err
		}
	}
	if c.JSON {
		return written(v.JSON(w.out))
	}
	return written(v.Text(w.prose, report.Style{Color: bool(w.colors), Width: w.columns}, c.Steps))
}
