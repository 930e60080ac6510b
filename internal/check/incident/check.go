package incident

// This file decides whether a design passes an incident.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/internal/check/timing"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// Check searches every timing of the incident on a design, which has the constants of Set.
// The design passes if no timing violates a property, and if the partition recovers from the whole incident.
func (in *Incident) Check(ctx context.Context, design *registry.Entry, job registry.Job) (*report.Outcome, error) {
	ctx, stop := budget.Start(ctx, budget.Limits{Time: job.Options.Timeout, Memory: job.Options.Memory, Metered: true})
	defer stop()
	began := time.Now()
	in = new(*in)
	in.Schedule.Declared = in.table.declared(design.Module())
	job.Method, job.Schedule = registry.AnyTiming, &in.Schedule
	sys, err := design.System(job)
	if err != nil {
		return nil, err
	}
	if obstacles := slices.Concat(in.Obstacles, in.missingParts(sys.ForWorker())); len(obstacles) > 0 {
		return in.unsearched(design, job, obstacles), nil
	}
	t := &trial{Incident: in, design: design.Module(), job: job}
	out, err := design.Check(ctx, job.Guided(func(sys *transition.System) timing.Guide {
		m := in.table.newModule(ctx, sys)
		t.first = &observer{module: m, audit: m.newAudit(in.derivedBounds(t.design), in.Schedule.IsEvent)}
		return t.first
	}))
	if err != nil {
		return nil, err
	}
	out.Timing.Incident = in.result(design.Module())
	out.Omitted = slices.DeleteFunc(out.Omitted, in.isAboutOriginalInvariants(out.Module.Skipped))

	if t.out = out; t.isLost() {
		return out, nil
	}
	var gaps judge.Omissions
	if len(out.Cut.Reasons) == 0 {
		gaps, err = t.confirm(ctx)
	}
	if stopped := budget.Err(ctx); errors.Is(err, errNoRoom) && stopped == nil {
		gaps, err = judge.Omissions{readsBounds}, nil
	} else if err != nil && stopped != nil {
		gaps, err = judge.Omissions{gap(fmt.Sprintf("mc stopped before it had confirmed that the partition recovers (%v)", stopped), "Raise that limit.")}, nil
	}
	if gaps != nil || len(out.Cut.Reasons) > 0 {
		leaveOpen(out, gaps)
	}
	out.Run.Seconds = time.Since(began).Seconds()
	return out, registry.ErrorOf(err)
}

// isAboutOriginalInvariants returns a function that recognizes the omission of some properties, unless the user has added one of them.
func (in *Incident) isAboutOriginalInvariants(skipped []string) func(judge.Omission) bool {
	return func(m judge.Omission) bool {
		return m.Kind == judge.UncheckedProperty && m.Scope != judge.Gap && len(in.Added(skipped)) == 0
	}
}

// leaveOpen makes each pass of an outcome inconclusive, so that no expectation accepts an incident that the design has not survived.
func leaveOpen(out *report.Outcome, gaps judge.Omissions) {
	if out.Omitted = append(out.Omitted, gaps...); out.Verdict != model.Violated {
		out.Verdict = model.Inconclusive
	}
	for i, p := range out.Properties {
		if p.Verdict != model.Violated {
			out.Properties[i].Verdict = model.Inconclusive
		}
	}
}

// result returns the description of the incident in an outcome.
func (in *Incident) result(design *tla.Spec) *report.Incident {
	return &report.Incident{Name: in.Name, Model: in.table.Model, Guarantee: in.Properties[0], Differences: in.differences(design)}
}

// unsearched returns the result of a design that cannot run the incident.
func (in *Incident) unsearched(design *registry.Entry, job registry.Job, obstacles judge.Omissions) *report.Outcome {
	module := design.Module()
	out := &report.Outcome{Model: design.Name(), Verdict: model.Inconclusive, Omitted: obstacles, States: explorer.States{Levels: []uint64{}},
		Module: &report.Module{Path: module.Files()[0], Config: module.Config()},
		Timing: &report.Timing{Events: []report.TimingEvent{}, Incident: in.result(module)}}
	for _, name := range job.Options.Check {
		out.Properties = append(out.Properties, report.Property{Name: name, Kind: model.Always, Verdict: model.Inconclusive})
	}
	return out
}

// committed returns the predicate that says that the incident's record is committed.
func (in *Incident) committed() string { return fmt.Sprintf(in.table.Committed, in.Records) }

// A trial is the check of a design after its first search.
type trial struct {
	*Incident
	design *tla.Spec
	job    registry.Job
	out    *report.Outcome
	first  *observer // has followed that search
}

// isLost reports whether a counterexample has made the recovery irrelevant. That of another property has not, because a spec may expect it.
func (t *trial) isLost() bool {
	guarantee := t.Properties[0]
	return t.out.HasTrace(guarantee) || t.out.Result(guarantee) == nil && t.out.Verdict == model.Violated
}

// confirm adds to the outcome a run that survives the incident, a run that stays stuck, or a counterexample.
// It returns the first reason why the design gets no credit.
func (t *trial) confirm(ctx context.Context) (judge.Omissions, error) {
	edits := t.design.System().Source.Edits([]string{t.original}, slices.Concat(t.Properties, t.table.module.History))
	if gaps := t.weakenings(edits); gaps != nil {
		return gaps, nil
	}
	if gaps := t.untaken(); gaps != nil {
		return gaps, nil
	}
	r, err := t.searchRecovery(ctx)
	if r == nil {
		return nil, err
	}
	if gaps := t.incomplete(r); gaps != nil {
		return gaps, nil
	}

	if stuck := r.stuck(); stuck != nil {
		run := r.bestRun(stuck)
		t.out.Timing.Incident.IsStuck = true
		return judge.Omissions{t.stuckAt(run.end)}, t.show(ctx, run, edits.Added)
	}
	recovered := r.recovered()
	if recovered == nil {
		return judge.Omissions{r.unreached()}, nil
	}
	run := r.bestRun(recovered)
	if run.omitted >= 0 {
		return judge.Omissions{r.prevented(run.omitted)}, nil
	}
	if gaps, err := t.compareWithOriginal(ctx, t.design, t.job.TimingStates(), t.out.Timing.Incident); gaps != nil || err != nil {
		return gaps, err
	}
	return nil, t.show(ctx, run, edits.Added)
}

// open returns the properties that have no trace.
func (t *trial) open() (names []string) {
	for _, p := range t.out.Properties {
		if p.Trace == nil {
			names = collect.AppendNew(names, p.Name)
		}
	}
	return names
}

// searchRecovery searches the whole runs until it finds no further counterexample, and adds each one to the outcome.
// It returns no runs if they are irrelevant.
func (t *trial) searchRecovery(ctx context.Context) (*runs, error) {
	for m := t.first.module; !t.isLost(); {
		r, err := t.searchWholeRuns(m, t.first.audit, partsOf(m.sys, t.open()), t.job.TimingStates())
		if err != nil {
			return nil, err
		}
		i := r.FirstTrace()
		if i < 0 {
			return r, nil
		}
		name := m.sys.WholeName(partsOf(m.sys, t.open())[i])
		f, err := t.record(ctx, m, r.Findings[i].Path, i)
		if err != nil {
			return nil, err
		}
		p := t.out.Result(name)
		p.Verdict, p.Trace, p.Witness = model.Violated, f, f.Property.Witness
		t.out.Verdict, t.out.Timing.Incident.FailsAfterEnd = model.Violated, true
	}
	return nil, nil
}

// show adds a whole run to the outcome, and describes it beside the incident.
func (t *trial) show(ctx context.Context, run *wholeRun, added []string) error {
	f, err := t.record(ctx, t.first.module, &run.Path, -1)
	if err != nil {
		return err
	}
	drawn, _ := f.Diagram() // Without a diagram, the table lists the actions.
	t.out.DesignRun, t.out.Timing.Incident.Run = f, t.beside(drawn, t.ownActions(t.design, added))
	return nil
}
