package cli

// This file prints the replay of a Go model's trace or script on a TLA+ module.

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// replayIncident searches every timing of an incident on a module. The trace is nil if the command names a script.
func (c *replayCommand) replayIncident(ctx context.Context, env *environment, loader *load.Loader, f *traces.File, module string) error {
	switch {
	case c.Strict:
		return exit.Usage("--strict does not apply to an incident on a module; remove the flag, and check the module with %s", suggest.Command("check", module))
	case c.Interactive || len(c.Watch) > 0 || c.From != 0 || c.Until != 0:
		return exit.Usage("an incident has many runs on a module, so --interactive, --watch, --from and --until do not apply; save a counterexample with -o, and replay that")
	}
	target, r, err := replay.OnModule(ctx, loader, c.Trace, f, module, c.Expect)
	if err != nil {
		return exit.Trace(c.Trace, err)
	}
	counterexample := r.Trace()
	c.PrepareTrace(ctx, loader, counterexample, false)
	style := report.Style{Color: bool(env.Colors), Width: env.Columns, Verbose: c.Verbose}
	result, advice := check.Page(target, r, style), env.Prose
	if c.JSON {
		advice = io.Discard
	} else if err := result.Print(env.Prose, style.Color, style.Width); err != nil {
		return exit.IO(err)
	}
	if run := r.Outcome.DesignRun; counterexample == nil && run != nil {
		err = c.saveRun(env, advice, "run", run)
	} else {
		err = c.saveCounterexample(env, advice, loader, counterexample)
	}
	if err != nil {
		return err
	}
	if c.JSON {
		err = env.printReplayJSON(incidentDocument(c.Trace, f, r, result))
	}
	return cmp.Or[error](exit.IO(err), exit.Status(judge.Code(*r.Exit)))
}

// incidentDocument returns the JSON form of the result of an incident. The trace may be nil.
func incidentDocument(name string, f *traces.File, r *report.Report, result *page.Page) *document.Replay {
	out := r.Outcome
	d := &document.Replay{Schema: document.ReplaySchema, Trace: name, Model: out.Timing.Incident.Model, Steps: []document.Step{}}
	if f != nil {
		d = document.OfTrace(name, f)
	}
	d.ExitCode = *r.Exit
	d.Change = &document.Change{From: d.Model, To: out.Module.Path, Answer: result.Answer, Verdict: explanation.Inconclusive,
		Text: strings.Join(slices.Concat(result.Scope, result.Footnotes), "\n")}
	if r.Trace() != nil {
		d.Change.Verdict, d.Change.Violated = explanation.StillFails, true
	} else if r.Met() {
		d.Change.Verdict = explanation.Fixed
	}
	return d
}
