package incident

// This file searches a module, and tests whether its pass means that it survives the incident.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/internal/check/timing"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// Check searches every timing of the incident on a design, which has the constants of Set.
func (in *Incident) Check(ctx context.Context, design *registry.Entry, job registry.Job) (*report.Outcome, error) {
	ctx, stop := budget.Start(ctx, budget.Limits{Time: job.Options.Timeout, Memory: job.Options.Memory, Metered: true})
	defer stop()
	job.Method, job.Schedule = registry.AnyTiming, &in.Schedule
	sys, err := design.System(job)
	if err != nil {
		return nil, err
	}
	sys = sys.ForWorker().Labelled()
	if obstacles := slices.Concat(in.Obstacles, in.missingParts(sys)); len(obstacles) > 0 {
		return in.unsearched(design, job, obstacles), nil
	}
	out, err := in.search(ctx, design, job)
	if err != nil || out.Verdict == model.Violated {
		return out, err
	}

	// The design keeps the record only if the search is complete, and if every test finds no doubt.
	var doubts judge.Omissions
	for _, test := range []func() (judge.Omissions, error){
		func() (judge.Omissions, error) { return in.weakenings(sys, job, out), nil },
		func() (judge.Omissions, error) { return in.unreached(ctx, sys, job, out) },
		func() (judge.Omissions, error) { return in.forgetsCommits(ctx, sys, job) },
		func() (judge.Omissions, error) { return in.dependsOnNames(ctx, design, job) },
		func() (judge.Omissions, error) {
			return in.compareWithOriginal(ctx, design.Module(), job, out.Timing.Incident)
		},
	} {
		if isComplete(out) && doubts == nil && err == nil {
			doubts, err = test()
		}
	}
	if stopped := budget.Err(ctx); err != nil && stopped != nil {
		doubts, err = judge.Omissions{gap("mc stopped before it had confirmed that the incident can happen to the module (%v)", stopped)}, nil
	}
	if doubts != nil || !isComplete(out) { // No expectation accepts an incident that the design has not faced.
		out.Omitted, out.Verdict = append(out.Omitted, doubts...), model.Inconclusive
		for i := range out.Properties {
			out.Properties[i].Verdict = model.Inconclusive
		}
	}
	return out, err
}

// search runs the schedule of a job on a design.
func (in *Incident) search(ctx context.Context, design *registry.Entry, job registry.Job) (*report.Outcome, error) {
	out, err := design.Check(ctx, job)
	if err != nil {
		return nil, err
	}
	out.Timing.Incident = in.result()
	out.Module.Skipped = nil // The incident selects the properties.
	out.Omitted = slices.DeleteFunc(out.Omitted, func(m judge.Omission) bool { return m.Kind == judge.UncheckedProperty && m.Scope != judge.Gap })
	return out, nil
}

func isComplete(out *report.Outcome) bool { return len(out.Cut.Reasons) == 0 }

// result returns the description of the incident in an outcome.
func (in *Incident) result() *report.Incident {
	return &report.Incident{Name: in.Name, Model: in.table.Model, Guarantee: in.Properties[0]}
}

// missingParts returns a gap for the first thing that the incident needs and a module does not define.
// A renamed event would be a step of the protocol, which can occur at any time, so even a counterexample would be wrong.
func (in *Incident) missingParts(sys *transition.System) judge.Omissions {
	for _, e := range in.Schedule.Events {
		if !slices.ContainsFunc(sys.Rules, func(r transition.Rule) bool { return r.Name == e.Rule }) {
			return judge.Omissions{gap("no run takes %s, because the next-state relation has no action %s", e, e.Rule)}
		}
	}
	for _, name := range in.Properties {
		if !sys.Source.Defines(name) {
			return judge.Omissions{gap("the module has no property %s", name)}
		}
	}
	for _, text := range []string{in.Schedule.Start, in.committed()} {
		if _, err := timing.Predicate(sys, text); err != nil {
			return judge.Omissions{gap("mc cannot evaluate %s in the module", text)}
		}
	}
	return nil
}

// committed returns the predicate that says that the incident's record is committed.
func (in *Incident) committed() string { return fmt.Sprintf(in.table.Committed, in.Records) }

// unsearched returns the result of a design that cannot run the incident.
func (in *Incident) unsearched(design *registry.Entry, job registry.Job, obstacles judge.Omissions) *report.Outcome {
	module := design.Module()
	out := &report.Outcome{Model: design.Name(), Verdict: model.Inconclusive, Omitted: obstacles, States: explorer.States{Levels: []uint64{}},
		Module: &report.Module{Path: module.Files()[0], Config: module.Config()},
		Timing: &report.Timing{Events: []report.TimingEvent{}, Incident: in.result()}}
	for _, name := range job.Options.Check {
		out.Properties = append(out.Properties, report.Property{Name: name, Kind: model.Always, Verdict: model.Inconclusive})
	}
	return out
}

// weakenings returns a gap if the search may have asked less than that of the original module does.
func (in *Incident) weakenings(sys *transition.System, job registry.Job, out *report.Outcome) judge.Omissions {
	switch edits := sys.Source.Edits([]string{in.original}, slices.Concat(in.Properties, in.table.module.History)); {
	case len(edits.Redefined) > 0:
		return judge.Omissions{gap("%s differs from the original, so the result may not be about the same guarantee", edits.Redefined[0].Name)}
	case out.Cut.Constraint > 0:
		return judge.Omissions{gap("a constraint of the configuration excludes some runs")}
	case len(job.Without) > 0:
		return judge.Omissions{gap("the spec disables %s, which excludes some runs", job.Without[0])}
	case out.Module.View != "":
		return judge.Omissions{gap("the VIEW of the configuration may hide some runs")}
	case out.Module.Seed != nil:
		return judge.Omissions{gap("the search followed only one draw of the random operators")}
	}
	return nil
}

// unreached returns a gap unless the incident can happen to a design. Each event must occur in some run.
// One run must also have every fault and restart, and must commit the record before the faults that follow its commit in the incident.
// That run may omit the other events, because they depend on which broker the design elects.
func (in *Incident) unreached(ctx context.Context, sys *transition.System, job registry.Job, out *report.Outcome) (judge.Omissions, error) {
	if out.States.Distinct == 0 {
		return judge.Omissions{gap("no initial state has %s", in.Schedule.Start)}, nil
	}
	for _, e := range out.Timing.Events {
		if !e.Taken {
			return judge.Omissions{gap("no run takes %s", e.Action)}, nil
		}
	}
	isCommitted, err := timing.Predicate(sys, in.committed())
	if err != nil {
		return nil, err
	}
	faults := in.Schedule.Requiring(in.table.Unpreventable)
	nextFault := func(used int) int {
		if i := slices.IndexFunc(faults.Events[used:], func(e timing.Event) bool { return e.Required }); i >= 0 {
			return used + i
		}
		return -1
	}
	furthest, commits := 0, false
	search := timing.Search{Schedule: faults, MaxStates: job.TimingStates()}
	search.Judge = func(used int, s transition.Ptr) (timing.Decision, error) {
		committed, err := isCommitted(s)
		if !committed && used > in.Commit {
			return timing.Exclude, err
		}
		if furthest, commits = max(furthest, used), commits || committed; committed && nextFault(used) < 0 {
			return timing.Finish, err
		}
		return timing.Expand, err
	}
	sys.StopWith(ctx)
	r, err := search.Run(ctx, sys)
	switch next := nextFault(furthest); {
	case err != nil || r.Finished:
		return nil, err
	case !r.Complete:
		return judge.Omissions{gap("mc found no run with every fault within %d states", search.MaxStates)}, nil
	case next < 0:
		return judge.Omissions{gap("no run with every fault commits the record")}, nil
	case next >= in.Commit && !commits:
		return judge.Omissions{gap("no run commits the record before %s", faults.Events[next])}, nil
	case next >= in.Commit:
		return judge.Omissions{gap("no run takes %s after the commit and the earlier faults", faults.Events[next])}, nil
	default:
		return judge.Omissions{gap("no run takes %s after the earlier faults", faults.Events[next])}, nil
	}
}

// compareWithOriginal records whether the unedited module passes too, and with which constants it does not.
// It returns a gap if the incident has a violation that the module cannot show, because the module then lacks the cause.
func (in *Incident) compareWithOriginal(ctx context.Context, design *tla.Spec, job registry.Job, result *report.Incident) (judge.Omissions, error) {
	set, own := maps.Clone(in.Set), collect.Merged(design.Constants(), design.System().Source.Set)
	for constant, value := range own {
		isSwitch := slices.ContainsFunc(in.table.Switches, func(s ruleSwitch) bool { return s.Constant == constant })
		isNeed := slices.ContainsFunc(in.table.Needs, func(n need) bool { return n.Constant == constant })
		if (isSwitch || isNeed) && (value == "TRUE" || value == "FALSE") {
			set[constant] = cmp.Or(set[constant], value)
		}
	}
	original := &originalModule{Incident: in, job: job, set: set}
	if original.fails(ctx, nil) || original.err != nil {
		return nil, original.err
	}
	changes := maps.Clone(in.Rules)
	maps.DeleteFunc(changes, func(constant, value string) bool { return set[constant] == value })
	result.OriginalHolds = !original.isLimited
	if len(changes) > 0 && original.fails(ctx, changes) {
		for _, s := range in.table.Switches {
			value, isChanged := changes[s.Constant]
			if delete(changes, s.Constant); isChanged && (len(changes) == 0 || !original.fails(ctx, changes)) {
				changes[s.Constant] = value
				result.Reproduced = slices.Insert(result.Reproduced, 0, report.Key{Name: s.Constant, Value: value})
			}
		}
	}
	switch {
	case original.err != nil || result.Reproduced != nil || !in.Violates:
		return nil, original.err
	case original.isLimited:
		return judge.Omissions{gap("a limit stopped the search for the incident's violation in the unedited module")}, nil
	}
	return judge.Omissions{gap("the module lacks the cause of the incident")}, nil
}

// originalModule searches the unedited module. After an error, it runs no further search.
type originalModule struct {
	*Incident
	job registry.Job
	set map[string]string

	isLimited bool // a limit has stopped a search
	err       error
}

// fails reports whether some timing violates a property of the incident after a change of some constants.
func (m *originalModule) fails(ctx context.Context, changes map[string]string) bool {
	if m.err != nil {
		return false
	}
	module, err := tlaload.Load(m.original, tla.Options{Set: collect.Merged(m.set, changes), Check: m.Properties, Context: ctx}, 0)
	if m.err = err; err != nil {
		return false
	}
	sys := module.System().ForWorker().Labelled()
	sys.StopWith(ctx)
	search := timing.Search{Schedule: &m.Schedule, MaxStates: m.job.TimingStates(), StopAtFirst: true}
	for _, name := range m.Properties {
		search.Properties = append(search.Properties, sys.Parts(name)...)
	}
	r, err := search.Run(ctx, sys)
	m.err, m.isLimited = err, m.isLimited || !r.Complete && r.FirstTrace() < 0
	return r.FirstTrace() >= 0
}
