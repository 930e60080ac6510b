package checkcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/internal/check"
	"mc/internal/check/batch"
	"mc/internal/check/compare"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/cli/cireport"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/cli/progress"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/traces/explanation/page"
)

// checkPrinter prints the results of mc check, and writes its traces and CI reports.
type checkPrinter struct {
	*Command
	env    *cmdbase.Environment
	loader *load.Loader
	batch  *batch.Batch

	progress  *progress.Line
	nameWidth int // of the longest name of a spec
	ci        *cireport.Results
	saved     *report.Report          // the printed report, if a run directory keeps it
	readsCopy map[*specfile.Spec]bool // see check.ReadsCopy

	cell *compare.Cell // of the latest result that has a scenario and gets a page of its own

	firstWithError map[string]string // the spec for which each error in a module was printed in full

	isUnfinished bool // the run directory has a check to resume

	proofTraces cmdbase.ProofTraces
	failure     suiteFailure
	scope       suiteScope
	rows        []page.Row // of a suite
	only        *page.Page // of a suite with one spec
	onlyRow     page.Row   // replaces that page if a saved trace has the counterexample
}

// newCheckPrinter returns the printer of a batch, and connects the batch's targets to it.
func newCheckPrinter(env *cmdbase.Environment, c *Command, loader *load.Loader, b *batch.Batch) *checkPrinter {
	p := &checkPrinter{Command: c, env: env, loader: loader, batch: b, progress: &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal}}
	p.readsCopy = map[*specfile.Spec]bool{}
	for i := range b.Targets {
		q := &b.Targets[i]
		p.readsCopy[q.Spec] = check.ReadsCopy(&env.Suite, *q)
		p.connect(q)
		p.nameWidth = max(p.nameWidth, len(q.Spec.Name))
	}
	p.ci = cireport.NewResults(b.Targets)
	p.firstWithError = map[string]string{}
	p.proofTraces = cmdbase.ProofTraces{TraceOutput: cmdbase.TraceOutput(c.Output), Env: env, Loader: loader, Full: c.Full}
	return p
}

func (p *checkPrinter) suggestions(t load.Target) suggest.Check {
	if p.env.Test.HasInvariants() {
		t.Overrides.Check = nil // No flag accepts these names.
	}
	return suggest.Check{Loader: p.loader, Target: t, TraceDir: cmdbase.TraceOutput(p.Output).IsDir(), InSuite: len(p.batch.Targets) > 1}
}

// connect sets the functions through which the searches of a target report their progress.
func (p *checkPrinter) connect(t *load.Target) {
	name := term.Visible(t.Spec.Name)
	if t.Proof != nil {
		t.Proof.Flags = cmdbase.ProofFlags("max_int", "max_length")
	}
	switch {
	case p.Quiet:
	case t.Proof != nil:
		t.Proof.Progress = func(line string) { p.progress.Say(name + ": " + line) }
	default:
		t.Job.Options.Progress = p.progress.Of(name)
	}
}

// notice prints a notice of a running check.
func (p *checkPrinter) notice(n check.Notice) {
	switch {
	case n.Kind == check.CacheProblem:
		p.notify(n.Text)
	case p.Quiet:
	case n.Kind == check.Hint:
		p.notify("hint: " + n.Text)
	case p.Widen || p.Verbose:
		(&progress.Line{Out: p.env.Err, Terminal: p.env.ErrIsTerminal}).Step(program.Name() + ": " + n.Text)
	default:
		p.progress.Say(program.Name() + ": " + n.Text)
	}
}

// notify prints a notice without garbling the progress line.
func (p *checkPrinter) notify(message string) {
	_ = p.progress.Apart(func() error { p.env.Notify(message); return nil })
}

// result prints one result. An error ends the check.
func (p *checkPrinter) result(ctx context.Context, result batch.Result) error {
	switch {
	case result.Skipped && result.Target == nil: // The summary counts these traces.
		p.ci.Add(result.Name, nil, result.Err).Skipped = true
		p.env.PrintErrorJSON(result.Name, result.Code, result.Err, nil)
		return nil
	case result.Skipped && result.Proof == nil:
		return p.skippedSearch(result)
	case result.Target != nil && result.Err != nil:
		return p.specError(result)
	case result.Proof != nil:
		p.failure.add(result)
		return p.proofResult(result)
	case result.Target != nil:
		p.failure.add(result)
		return p.specReport(ctx, result)
	}
	log := p.env.Warnings.Part()
	log.Add(result.TraceWarnings...)
	if len(p.Report) > 0 {
		p.ci.Add(result.Name, result.Report, result.Err).Log = log
	}
	if result.Err != nil {
		p.notify(result.Err.Error())
		status := page.Fails // A saved trace can end in an error.
		if result.Code == judge.Inconclusive {
			status = page.NotChecked
		}
		p.rows = append(p.rows, p.reasonRow(status, result.Name, cmp.Or(result.Cause, result.Err).Error()))
		p.env.PrintErrorJSON(result.Name, result.Code, result.Err, log)
		return nil
	}
	result.Report.Advice, result.Report.Log = suggest.Advice, log
	p.PrepareTrace(ctx, p.loader.Logging(log), result.Report.Wrong(), true)
	replay.AddRemainingCommand(p.loader, result.Report.Wrong(), "")
	p.failure.add(result)
	return p.print(result.Report, nil)
}

func (p *checkPrinter) skippedSearch(result batch.Result) error {
	entry := p.ci.Set(result.Target.Spec, nil, nil)
	entry.Skipped = true
	entry.Proof = []document.Obligation{{Verdict: model.Inconclusive, Text: string(page.NotChecked) + ": " + result.Err.Error()}}
	if p.JSON {
		p.env.PrintErrorJSON(result.Name, result.Code, result.Err, result.Target.Warnings)
		return nil
	}
	p.addRow(p.reasonRow(page.NotChecked, result.Name, result.Err.Error()))
	return nil
}

// clearForStream removes the progress line if the trace may go to the same terminal.
func (p *checkPrinter) clearForStream() {
	if outfile.IsStream(p.Output) {
		p.progress.Clear()
	}
}

func (p *checkPrinter) specError(result batch.Result) error {
	if result.Fatal && errors.Is(result.Err, context.Canceled) { // The interrupt came between two searches of a grid.
		return result.Err
	}
	p.clearForStream()
	err := errors.Join(exit.Search(result.Name, result.Err), cmdbase.TraceOutput(p.Output).SaveError(p.env, result.Target, result.Err))
	p.ci.Set(result.Target.Spec, nil, err)
	if result.Fatal {
		return err
	}
	text := err.Error()
	if e, ok := errors.AsType[*tla.Error](err); ok {
		key := fmt.Sprintf("%s:%d: %s", e.File, e.Line, e.Message)
		if first, repeated := p.firstWithError[key]; repeated {
			text = key + ", as in " + first
		} else {
			p.firstWithError[key] = result.Name
		}
	}
	p.notify(result.Name + ": " + text)
	p.rows = append(p.rows, p.reasonRow(page.Fails, result.Name, result.Err.Error()))
	p.env.PrintErrorJSON(result.Name, result.Code, err, result.Target.Warnings)
	return nil
}

// specReport saves the trace of a spec and prints its report, even if the trace cannot be saved.
func (p *checkPrinter) specReport(ctx context.Context, result batch.Result) error {
	r, target := result.Report, result.Target
	for _, property := range r.Outcome.Properties {
		p.PrepareTrace(ctx, p.loader.Logging(r.Log), property.Trace, r.Cached || r.IsRestored)
	}
	p.suggestions(*target).Advise(r)
	r.GoOn = cmp.Or(p.ResumeHint, r.GoOn)
	if target.Scenario != nil && len(p.batch.Targets) == 1 {
		r.Again = p.suggestions(*target).Repeat(r) // No command accepts the name of a mode's spec.
	}
	for _, f := range suite.TracesOf(r.Outcome) {
		replay.AddRemainingCommand(p.loader, f, "")
	}
	if f := r.Trace(); f != nil && f.Closed != nil { // The option -o saves only this trace.
		replay.AddRemainingCommand(p.loader, f, suggest.RemainingOf(r.Advice.Compare(r, f)))
	}
	for _, property := range r.Outcome.Properties {
		cmdbase.TraceOutput(p.Output).AddFlags(target, property.Trace, property.Wider)
	}
	p.clearForStream()
	unsaved := cmdbase.TraceOutput(p.Output).SaveReport(ctx, p.env, p.loader, r, result.Code == judge.OK)
	if unsaved == nil {
		unsaved = cmdbase.TraceOutput(p.Output).SaveBugs(ctx, p.loader, r)
	}
	if p.batch.Size() == 1 && len(p.Report) == 0 && unsaved == nil && ctx.Err() == nil {
		r.Exit = new(int(result.Code)) // Nothing else can change the exit code.
	}
	if hasPage := !p.JSON && (p.Verbose || len(p.batch.Targets) == 1); hasPage && target.Scenario != nil {
		p.cell = compare.CellOf(ctx, p.loader.Host, result.Target, r)
	}
	if len(p.Report) > 0 {
		entry := p.ci.Set(target.Spec, r, unsaved)
		entry.Explanation = check.Explain(*target, r)
		if p.isSuite() {
			entry.Explanation.Summary.Warnings = p.warningsInSuite(*target, r)
		}
	}
	if err := cmp.Or(p.print(r, target), unsaved); err != nil {
		return mentionSavedResult(r, err)
	}
	p.saved, p.isUnfinished = r, r.Outcome.Run.Checkpoint != ""
	return nil
}

// print prints a report. The target is nil for a regression trace.
func (p *checkPrinter) print(r *report.Report, target *load.Target) error {
	if !p.JSON && !p.Verbose && p.isSuite() {
		var labels page.Labels
		if target != nil {
			labels = check.Labels(*target, r.Outcome.Properties)
		}
		row := r.Row(labels, p.nameWidth)
		p.scope.add(r)
		if target != nil && target.Origin != load.FromBuiltin { // The bounds of a built-in spec are not the user's to correct.
			for _, text := range p.warningsInSuite(*target, r) {
				if !slices.Contains(r.Remedies, text) { // The row has those.
					row.Below = append(row.Below, "warning: "+text)
				}
			}
		}
		switch {
		case target != nil && len(p.batch.Targets) == 1:
			p.only, p.onlyRow = p.page(r, *target), row
		case target != nil && target.Kept != nil:
			row.Below = append(row.Below, "Changed: "+strings.Join(target.Switches, ", "))
			fallthrough
		default:
			p.addRow(row)
		}
		return nil
	}
	return exit.IO(p.progress.Apart(func() error {
		switch {
		case p.JSON:
			return r.JSON(p.env.Out)
		case target == nil:
			return r.Text(p.env.Prose, p.style())
		}
		return p.env.PrintPage(p.page(r, *target))
	}))
}

func (p *checkPrinter) style() report.Style {
	style := p.env.Style(p.Verbose)
	style.Whole = p.Full
	return style
}

// page returns the result of a spec, with the commands that can follow it.
func (p *checkPrinter) page(r *report.Report, target load.Target) *page.Page {
	commands := p.suggestions(target)
	if r.Again = commands.Alone(); len(p.batch.Targets) == 1 || r.ViolatedBeyond {
		r.Again = commands.Repeat(r)
	}
	shown := *r
	if r.Grouped() && !p.Asked.IsRestored && r.Widened != nil {
		shown.Again = r.Causes[0].Command
	}
	if r.Grouped() && !p.Widen && !p.Verbose {
		shown.Widened = nil // The causes summarize its tables.
	}
	result := check.Page(target, &shown, p.style())
	out := r.Outcome
	passesCompleteSearch := target.Scenario != nil && out.Exhaustive && r.Trace() == nil
	if p.env.Test != nil && passesCompleteSearch { // A Go test has no -v.
		result.Details += fmt.Sprintf("mc searched all %d states within these bounds.\n", out.States.Distinct)
	}
	if p.env.Test.HasInvariants() {
		result.Next = ""
		return result
	}
	if target.Scenario != nil && r.Widened == nil {
		cell := p.cell
		if cell == nil || cell.Report != r {
			cell = &compare.Cell{Scenario: target.Scenario, Report: r}
		}
		result.Next += suggest.AfterCell(cell, r.Interrupted(), p.Verbose)
	} else if r.Widened == nil {
		result.Next += suggest.AfterSpec(r, p.Verbose)
	}
	if check.AnswersWithSurvey(r) {
		result.Next = commands.AfterBugs(r, p.Verbose)
	}
	result.Next += commands.OnOriginal(r) + commands.OnPreviousRevision(r)
	return result
}

// finish prints the summary of a check that ended without an error, and writes the CI reports in any case.
func (p *checkPrinter) finish(s batch.Summary, err error) error {
	p.progress.Clear()
	if err == nil && s.Interrupted != nil && s.Interrupted.Release == nil { // The survey of a release cannot be resumed.
		p.env.Notify("interrupted, " + suggest.AfterInterrupt(s.Interrupted, len(p.batch.Targets) > 1, s.NotRun))
	} else if err == nil && s.Code == judge.Interrupted {
		p.env.Notify("interrupted")
	}
	if (err == nil || p.rows != nil) && !p.JSON && p.isSuite() {
		err = cmp.Or(err, exit.IO(p.env.PrintPage(p.suitePage(s, err))))
	}
	if err == nil && !p.JSON {
		for _, name := range p.Asked.Names {
			fmt.Fprint(p.env.Prose, p.env.PointerToLoss(name))
		}
	}
	if p.isSuite() {
		p.ci.Answer = p.suiteAnswer(s, err, s.Totals.Answer())
	}
	if shown := cmp.Or(p.failure.search, p.failure.proof); shown != nil {
		p.ci.Shown = shown.Name
	}
	if unwritten := p.env.WriteReports(p.Report, p.ci); unwritten != nil {
		return cmdbase.WithReportError(err, mentionSavedResult(p.saved, unwritten))
	}
	return err
}

// mentionSavedResult adds to the failure of an output that the run directory still has the result, if it does.
func mentionSavedResult(r *report.Report, err error) error {
	if hint := suggest.SavedResult(r); hint != "" {
		return exit.IO(fmt.Errorf("%w; %s", err, hint))
	}
	return err
}
