package registry

// This file searches every timing of some events; see package timing.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/check/timing"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/profile"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/model/transition/conclude"
)

// TimingStates returns the limit on the states of a search with the method AnyTiming.
func (j Job) TimingStates() int {
	const byDefault, most = 3_000_000, 1 << 30
	return int(min(cmp.Or(j.Options.MaxStates, byDefault), most))
}

// Guided returns a copy of a job with the method AnyTiming, whose search of a module has a guide.
func (j Job) Guided(newGuide func(*transition.System) timing.Guide) Job {
	j.newGuide = newGuide
	return j
}

// ErrNoEvents reports a model that does not tell its writes and faults from the steps of its protocol.
var ErrNoEvents = errors.New("the model declares no faults or writes, so every action is part of the timing")

// ScriptEvents are the events that a script asks for.
type ScriptEvents struct {
	Schedule *timing.Schedule
	Outcome  *report.Outcome // of the script's own timing

	// Impossible lists the steps that cannot run in that timing, and whose events the schedule may therefore lack.
	Impossible []schedule.Failure
}

// EventsOf plays a script without its expectations, and returns its events.
// They include the requests that a broker has rejected, because it may accept them with another timing.
func (e *Entry) EventsOf(job Job, sc schedule.Script) (events ScriptEvents, err error) {
	sc.Steps = slices.Clone(sc.Steps)
	for i, step := range sc.Steps {
		sc.Steps[i] = schedule.Step{Command: step.Command, Optional: true}
	}
	p, err := e.play(job, sc)
	if err != nil {
		return events, err
	}
	steps := timing.StepsOf(p.out.Script.Trace.Steps)
	for _, r := range slices.Backward(p.run.Rejected) {
		request := timing.Event{Rule: p.m.Rules[r.Action.Rule].Name}
		for _, arg := range p.m.Arguments(r.Action) {
			request.Args = append(request.Args, arg.Value)
		}
		steps = slices.Insert(steps, r.After, request)
	}
	env := cmp.Or(e.Profile(nil).Environment, new(profile.Environment))
	all := timing.Of(p.m, env, steps)
	if all == nil {
		return events, ErrNoEvents
	}
	whole := p.m
	if len(job.Without) > 0 {
		if whole, err = e.System(Job{Set: job.Set}); err != nil {
			return events, err
		}
	}
	impossible := slices.DeleteFunc(slices.Clone(p.run.Skipped), func(f schedule.Failure) bool {
		i := whole.Rule(f.Rule)
		isDisabledEvent := i >= 0 && p.m.Rule(f.Rule) < 0 && all.IsEvent(&whole.Rules[i])
		return f.HasNoEvent && !isDisabledEvent
	})
	return ScriptEvents{all.Requiring(env.Required), &p.out, impossible}, nil
}

// Omissions returns a gap for the first impossible step, from which the others usually follow.
func (s ScriptEvents) Omissions() judge.Omissions {
	if len(s.Impossible) == 0 {
		return nil
	}
	f := s.Impossible[0]
	return judge.Omissions{{Kind: judge.SkippedEvent, Text: fmt.Sprintf("the search lacks step %d (%s)", f.Step, f.Command),
		Detail: "mc takes the events from the script's own timing, which fails at " + f.Error(),
		Accept: "Add the steps that let this command run, or remove it."}}
}

// PlayAnyTiming searches every run that has the events of a script in their order.
// If none has a violation, and the script's own timing misses an expectation, it returns the outcome of that timing.
func (e *Entry) PlayAnyTiming(ctx context.Context, job Job, sc schedule.Script) (*report.Outcome, error) {
	own := job
	own.Options.Check = nil
	events, err := e.EventsOf(own, sc)
	if err != nil {
		return nil, err
	}
	search := job
	search.Method, search.Schedule = AnyTiming, events.Schedule
	search.Set = collect.Merged(e.Reductions(job.Set), job.Set)
	out, err := e.Check(ctx, search)
	if err != nil {
		return nil, err
	}
	e.labelRecords(out, events)
	played, err := e.Play(job, withOnlyExpectations(sc))
	switch {
	case err != nil:
		return nil, err
	case out.Verdict != model.Violated && played.Verdict == model.Violated:
		return played, nil
	case out.Verdict != model.Violated: // A counterexample needs no further event.
		out.Omitted = append(out.Omitted, events.Omissions()...)
	case played.Properties[0].Verdict == model.Violated: // The first result is that of the steps.
		out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SkippedStep, Separate: true, Text: "the script's own timing misses an expectation",
			Detail: played.Properties[0].Witness, Accept: "Correct that expectation, or remove it."})
	}
	return out, nil
}

// withOnlyExpectations returns a script that fails only at a step with an expectation. Another timing may allow the other steps.
func withOnlyExpectations(sc schedule.Script) schedule.Script {
	sc.Steps = slices.Clone(sc.Steps)
	for i, step := range sc.Steps {
		sc.Steps[i].Optional = step.Optional || len(step.Expect) == 0
	}
	return sc
}

// Reductions returns the settings that turn on the reductions of a model.
func (e *Entry) Reductions(set map[string]string) map[string]string {
	on := map[string]string{}
	constants, _ := e.Constants(set) // The search reports the error.
	for _, c := range constants {
		if c.Switch && e.Profile(nil).IsTuning(c.Name) {
			on[c.Name] = "on"
		}
	}
	return on
}

// labelRecords gives the records of each trace their names in the script. The model numbers
// its records in the order of the writes, so a trace that has other writes keeps those numbers.
func (e *Entry) labelRecords(out *report.Outcome, events ScriptEvents) {
	env, own := e.Profile(nil).Environment, events.Outcome.Script.Trace
	if env == nil {
		return
	}
	writes := func(steps []timing.Event) (list []string) {
		for _, step := range steps {
			if step.Rule == env.Write {
				list = append(list, step.String())
			}
		}
		return list
	}
	named := writes(timing.StepsOf(own.Steps))
	for i, p := range out.Properties {
		if p.Trace == nil || len(named) != len(writes(events.Schedule.Events)) {
			continue
		}
		if made := writes(timing.StepsOf(p.Trace.Steps)); slices.Equal(made, named[:len(made)]) {
			p.Trace.Label(own.Labels)
			out.Properties[i].Witness = p.Trace.Property.Witness
		}
	}
}

// timingSearch is a finished search with the method AnyTiming.
type timingSearch struct {
	timing.Result
	sys *transition.System
	job Job
}

// searchTimings runs a job with the method AnyTiming.
func searchTimings(ctx context.Context, m *transition.System, job Job) (*explorer.Result[transition.State], *timingSearch, error) {
	began, o := time.Now(), job.Options
	ctx, stop := budget.Start(ctx, budget.Limits{Time: o.Timeout, Memory: cmp.Or(o.Memory, explorer.DefaultMemory().Bytes)})
	defer stop()
	sys := m.ForWorker().Labelled()
	sys.StopWith(ctx)
	if sys.Effects != nil {
		return nil, nil, fmt.Errorf("mc cannot search the timings of a specification that depends on its search (%s)", sys.Effects.Reason)
	}
	search := timing.Search{Schedule: job.Schedule, MaxStates: job.TimingStates(), Watched: liftedBounds(sys)}
	if job.newGuide != nil {
		search.Guide = job.newGuide(m)
	}
	all := checkedBy(sys, o.Check)
	search.Properties = slices.DeleteFunc(slices.Clone(all), func(p *transition.Property) bool { return !timing.CanCheck(p) })
	found, err := search.RunReduced(ctx, sys)

	r := &explorer.Result[transition.State]{Complete: found.Complete, Store: explorer.StoreExact, Workers: 1, Elapsed: time.Since(began),
		States: explorer.States{Distinct: uint64(found.States), Generated: uint64(found.Generated), Levels: []uint64{}}}
	r.Cut.Constraint = uint64(found.Excluded)
	isOpen := len(search.Properties) == 0 || slices.ContainsFunc(found.Findings, func(f timing.Finding) bool { return f.Path == nil })
	switch exceeded, isExceeded := errors.AsType[*budget.Exceeded](budget.Err(ctx)); {
	case err == nil && (found.Complete || !isOpen):
	case err == nil:
		r.Cut.Reasons = []explorer.Reason{{Kind: explorer.MaxStates, Limit: uint64(search.MaxStates)}}
	case isExceeded && exceeded.Time > 0:
		r.Cut.Reasons = []explorer.Reason{{Kind: explorer.Timeout, Limit: uint64(exceeded.Time)}}
	case isExceeded:
		r.Cut.Reasons = []explorer.Reason{{Kind: explorer.Memory, Limit: exceeded.Memory}}
	case ctx.Err() != nil:
		r.Cut.Reasons = []explorer.Reason{{Kind: explorer.Interrupted}}
	default:
		return nil, nil, err
	}

	record := conclude.Record{States: r.States.Distinct, Complete: found.Complete, Excluded: found.Excluded > 0}
	var verdicts []model.Verdict
	for _, p := range all {
		result := explorer.PropertyResult[transition.State]{Name: p.Name, Kind: p.Kind, Verdict: model.Inconclusive,
			Witness: "the runs of a script may stop at any time, so they cannot test this property"}
		if i := slices.Index(search.Properties, p); i >= 0 {
			result = resultOfFinding(sys, p, found.Findings[i], record)
		}
		r.Properties, verdicts = append(r.Properties, result), append(verdicts, result.Verdict)
	}
	r.Exhaustive, r.Verdict = record.Exhaustive(), record.Overall(verdicts)
	return r, &timingSearch{found, sys, job}, nil
}

// checkedBy returns the named properties. Nil names those that the model checks by default.
func checkedBy(sys *transition.System, names []string) (properties []*transition.Property) {
	for _, name := range names {
		properties = append(properties, sys.Parts(name)...)
	}
	for i := range sys.Properties {
		if names == nil && !sys.Properties[i].OnRequest {
			properties = append(properties, &sys.Properties[i])
		}
	}
	return properties
}

// liftedBounds returns the bounds that steps of the protocol can use up. The schedule accounts for all others.
func liftedBounds(sys *transition.System) (bounds model.Budgets) {
	for i, b := range sys.Budgets {
		if env := sys.Profile().Environment; env != nil && env.Lifted[b.Constant] != "" {
			bounds |= model.SingleBudget(i)
		}
	}
	return bounds
}

func resultOfFinding(sys *transition.System, p *transition.Property, f timing.Finding, record conclude.Record) explorer.PropertyResult[transition.State] {
	result := explorer.PropertyResult[transition.State]{Name: p.Name, Kind: p.Kind, Verdict: model.Violated, Path: f.Path}
	if f.Path == nil {
		result.Verdict, result.Witness = record.Verdict(conclude.Property{Kind: p.Kind, Untested: !f.Applies})
		result.Waived = f.Waived
		return result
	}
	if p.Kind.IsGoal() {
		result.Verdict = model.Reached
	}
	if _, why := sys.DecidedAt(p, *f.Path); why != nil {
		result.Witness = why.Error()
	}
	return result
}

// describe adds the events to the outcome of the search, which may be nil, and the bounds that have cut its runs short.
func (s *timingSearch) describe(out *report.Outcome) {
	if s == nil {
		return
	}
	out.Timing = &report.Timing{Events: []report.TimingEvent{}}
	for i, e := range s.job.Schedule.Events {
		out.Timing.Events = append(out.Timing.Events, report.TimingEvent{Action: e.String(), Required: e.Required, Taken: s.Taken[i]})
	}
	for i, b := range s.sys.Budgets {
		if s.Blocked&model.SingleBudget(i) != 0 {
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds,
				Text: fmt.Sprintf("some runs reach %s=%d", b.Constant, b.Limit), Accept: "Raise " + b.Constant + ", or use fewer faults."})
		}
	}
	for i, p := range out.Properties {
		if p.Trace != nil {
			out.Properties[i].OmittedEvents = s.job.Schedule.OmittedBy(timing.StepsOf(p.Trace.Steps))
			p.Trace.Explored = nil // The bounds of the trace only make room for its events, and are too large for a search.
		}
	}
}
