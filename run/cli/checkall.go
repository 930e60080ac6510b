package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"mc/internal/program"
	"mc/model"
	"mc/report"
	"mc/report/pipeline"
	"mc/run/cli/form"
	"mc/run/cli/progress"
	"mc/run/internal/check"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/run/verdict"
	"mc/term"
)

// checking is the check of some specs.
type checking struct {
	*checkCommand
	w     *world
	plans []plan
	saved []suite.Saved // taken again first
	line  *progress.Line
	told  *told
	total report.Totals
	code  verdict.Code

	checker *check.Checker
}

// checking makes ready to check some specs. Results are kept of suites; a spec alone
// is for whoever wants to see it run.
func (c *checkCommand) checking(w *world, plans []plan) (*checking, error) {
	all := &checking{checkCommand: c, w: w, plans: plans, told: newTold(plans),
		line: &progress.Line{Out: w.line, Terminal: w.errTTY}}
	all.checker = &check.Checker{Suite: &w.Suite, Crew: suite.NewCrew(c.Jobs, len(plans), uint64(c.Memory)),
		Warn: func(message string) { all.say("%s", message) }}
	var err error
	if all.saved, err = c.keptFailures(w); err != nil {
		return nil, err
	}
	if c.Dir == "" && !c.Widen && (c.Cache != "" || len(plans) > 1) {
		if all.checker.Cache, err = c.results.open(w); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// keptFailures are the traces that the directories of a suite keep; they are of what
// their specs say, so that nothing is taken where flags say something else.
func (c *checkCommand) keptFailures(w *world) (all []suite.Saved, err error) {
	if c.overrides.words() != "" || c.looking != nil {
		return nil, nil
	}
	for _, name := range c.Specs {
		if info, err := os.Stat(name); err != nil || !info.IsDir() {
			continue
		}
		found, err := w.Saved(name)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return form.Of(all, c.Shard), nil
}

// takeAgain takes the steps of saved traces, and tells which still do harm that no
// spec expects.
func (c *checking) takeAgain() error {
	for _, s := range c.saved {
		out, err := c.w.Again(s)
		if err != nil {
			c.say("%s: the saved trace can no longer be replayed: %s", s.File, worded(err))
			continue
		}
		name, judged := s.Trace.Property.Name, verdict.Judge(out, nil, c.Strict)
		for _, p := range c.plans {
			ofSpec := p.spec.Name == s.Trace.Spec.Name || slices.Contains(p.spec.Formerly, s.Trace.Spec.Name)
			if e := p.spec.Expect[name]; ofSpec && e.Verdict == model.Violated {
				judged = verdict.Judge(out, map[string]specfile.Expectation{name: {Verdict: out.Verdict}}, c.Strict)
			}
		}
		r := &report.Report{Subject: report.Subject{Name: s.File, Title: s.Trace.Spec.Title}, Outcome: out, Findings: judged.Told(),
			Met: judged.Expected, Saved: s.File, Advice: advice}
		c.told.results = append(c.told.results, pipeline.Result{Name: s.File, File: s.File, Report: r})
		c.code = verdict.Worse(c.code, judged.Code)
		if c.total.Saved++; !r.Met {
			c.total.Broken++
		}
		if err := c.line.Apart(func() error { return c.print(c.w, r, nil) }); err != nil {
			return written(err)
		}
	}
	return nil
}

// came is what came of a spec.
type came struct {
	report *report.Report
	code   verdict.Code
	err    error
}

// run checks the specs and reports each, in their order; the exit code is that of
// the worst.
func (c *checking) run(ctx context.Context) error {
	began := time.Now()
	if err := c.takeAgain(); err != nil {
		return err
	}
	var end error
	do := func(ctx context.Context, i int) (one came) {
		one.report, one.code, one.err = c.checkOne(ctx, c.plans[i])
		return one
	}
	var last *report.Report
	suite.InOrder(ctx, len(c.plans), c.checker.Crew.Jobs, do, func(i int, one came) bool {
		last = one.report
		end = c.take(i, one)
		return end == nil
	})
	c.line.Clear()
	if end != nil {
		return end
	}
	if left := len(c.plans) - c.total.Specs; ctx.Err() != nil && last != nil && (left > 0 || c.cutShort()) {
		c.code = verdict.Worse(c.code, verdict.Interrupted)
		fmt.Fprintf(c.w.err, "mc: interrupted%s\n", whatIsLeft(last, left))
	}
	c.reportUnmatched()
	if (len(c.plans) != 1 || len(c.saved)+len(c.unmatched) > 0) && !c.JSON {
		c.total.Took = time.Since(began)
		c.total.Part = c.part()
		if err := c.total.Summary(c.w.prose, c.w.style(false), advice); err != nil {
			return written(err)
		}
	}
	return ended{c.code}
}

// reportUnmatched counts each configuration without a module as an inconclusive spec.
func (c *checking) reportUnmatched() {
	for _, config := range form.Of(c.unmatched, c.Shard) {
		err := c.told.addUnmatched(config)
		c.say("%v", err)
		c.w.printErrorJSON(config, verdict.Inconclusive, err)
		c.total.Specs, c.total.Failed, c.code = c.total.Specs+1, c.total.Failed+1, verdict.Worse(c.code, verdict.Inconclusive)
	}
}

// part says which specs of a suite these are; it is empty if they are all.
func (c *checking) part() string {
	var parts []string
	if c.narrowed {
		parts = append(parts, "changed since "+c.ChangedSince)
	}
	if !c.Shard.Whole() {
		parts = append(parts, fmt.Sprintf("shard %v", c.Shard))
	}
	return strings.Join(parts, ", ")
}

// cutShort reports whether an interrupt took something from any of the runs.
func (c *checking) cutShort() bool {
	for _, r := range c.told.done {
		if r.Interrupted() || r.WideningStopped || r.Outcome.Run.Kept != nil {
			return true
		}
	}
	return false
}

// take tells what came of a spec. An error ends the check.
func (c *checking) take(i int, one came) error {
	r := one.report
	c.told.note(i, r, one.err)
	if code, inModule := moduleCode(one.err); inModule && r == nil && len(c.plans) > 1 {
		// An evaluation error is a result of its spec, so the other specs still run.
		c.say("%s: %v", c.plans[i].spec.Name, one.err)
		c.w.printErrorJSON(c.plans[i].spec.Name, code, one.err)
		c.total.Specs, c.total.Failed, c.code = c.total.Specs+1, c.total.Failed+1, verdict.Worse(c.code, code)
		return nil
	}
	if r == nil {
		return one.err
	}
	c.total.Unchecked += len(c.plans[i].spec.Liveness)
	if c.total.Specs++; one.code != verdict.OK {
		c.total.Failed++
	}
	if r.Cached {
		c.total.Cached++
	}
	c.code = verdict.Worse(c.code, one.code)
	if err := c.line.Apart(func() error { return c.print(c.w, r, c.plans) }); err != nil {
		return stillThere(r, written(err))
	}
	if one.err != nil {
		return stillThere(r, one.err) // the trace could not be saved; what was found is told all the same
	}
	c.told.done = append(c.told.done, r)
	return nil
}

// checkOne runs the check pipeline on one spec, and adds the advice that depends on flags.
func (c *checking) checkOne(ctx context.Context, p plan) (*report.Report, verdict.Code, error) {
	q := check.Request{Spec: p.spec, Entry: p.entry, Job: p.job, Strict: c.Strict, Modified: len(c.Set) > 0 || c.Release != "",
		Widen: c.widening(), Confirm: len(c.plans) == 1, Timeout: time.Duration(c.Timeout), Commands: suggestions{c, p},
		Controls: p.controls, SkipControls: p.skipControls, Builtin: p.builtin}
	if !c.Quiet {
		show := c.line.Say
		if c.Widen || c.Verbose {
			show = (&progress.Line{Out: c.w.err, Terminal: c.w.errTTY}).Step
		}
		q.Step = func(line string) { show(program.Name() + ": " + line) }
		q.Job.Options.Progress = c.line.Of(term.Visible(p.spec.Name))
	}
	if len(c.plans) == 1 && len(c.saved) == 0 && !c.JSON && !c.Verbose && !c.Full {
		q.Loss = func(r *report.Report) {
			r.Subject.Changed, r.Again, r.Advice.Compare = c.overrides.words(), r.Causes[0].Command, c.compareCommand(p)
			_ = c.line.Apart(func() error { return r.Interim(c.w.prose, c.w.style(false)) }) // The final report meets the same error.
		}
	}
	r, code, err := c.checker.Run(ctx, q)
	if err != nil {
		file := c.Output
		if c.manyTraces() {
			file = c.traceFile(p.spec.Name, "json")
		}
		return nil, 0, errors.Join(failed(p.spec.Name, err), saveErrorTrace(file, err))
	}
	for _, q := range r.Outcome.Properties {
		c.present(c.w, q.Trace, r.Cached)
	}
	c.advise(c.w, p, r)
	r.Advice.Compare = c.compareCommand(p)
	if c.Output != "" {
		err = c.save(c.w, r)
	}
	if len(c.plans) == 1 && len(c.saved)+len(c.unmatched) == 0 && len(c.Report) == 0 && err == nil && ctx.Err() == nil {
		exit := int(code)
		r.Exit = &exit
	}
	return r, code, err
}

// say tells something besides.
func (c *checking) say(format string, args ...any) {
	_ = c.line.Apart(func() error {
		_, err := fmt.Fprintf(c.w.err, "mc: "+format+"\n", args...)
		return err
	})
}
