package registry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/explanation/page"
)

// Language are the words in which scripts of the model are written, and states in
// which runs start.
func (e *Entry) Language() (commands, sights, starts []schedule.Word) {
	return e.language.Commands, e.language.Sights, e.language.Starts
}

// CheckScript complains of words of a script that the model does not have.
func (e *Entry) CheckScript(sc schedule.Script) []schedule.Problem {
	return e.language.Validate(sc)
}

// FitScript complains of what a script says that no run with these constants has.
func (e *Entry) FitScript(set map[string]string, without []string, sc schedule.Script) (_ []schedule.Problem, err error) {
	defer e.guard(&err)
	m, values, err := e.build(set, without)
	if err != nil || e.language.Fits == nil {
		return nil, err
	}
	return e.language.Fits(m, values, sc), nil
}

// ScriptDefaults are the values of constants that a script needs and its
// spec leaves alone.
func (e *Entry) ScriptDefaults(sc schedule.Script) map[string]string {
	return e.language.Defaults(sc)
}

// Play carries a script out and evaluates the properties along its run.
func (e *Entry) Play(job Job, sc schedule.Script) (*report.Outcome, error) {
	out, err := e.playOneSide(job, sc)
	if e.ambiguity() == nil {
		return out, err
	}
	return withOtherSide(e, searchedSide(out, err), func(other *Entry) side[report.Outcome] { return searchedSide(other.playOneSide(job, sc)) })
}

// PlayWithinLimits is Play within the job's limits on time and memory. They apply only to a TLA+ module,
// whose script follows every outcome of each step.
func (e *Entry) PlayWithinLimits(ctx context.Context, job Job, sc schedule.Script) (*report.Outcome, error) {
	if e.Module() == nil {
		return e.Play(job, sc)
	}
	o := job.Options
	ctx, stop := budget.Start(ctx, budget.Limits{Time: o.Timeout, Memory: cmp.Or(o.Memory, explorer.DefaultMemory().Bytes)})
	defer stop()
	job.scriptBudget = ctx
	out, err := e.Play(job, sc)
	if stopped := budget.Err(ctx); err != nil && stopped != nil {
		return nil, fmt.Errorf("the script did not finish: %w", stopped)
	}
	return out, err
}

// playOneSide is Play for one reading of the model.
func (e *Entry) playOneSide(job Job, sc schedule.Script) (*report.Outcome, error) {
	p, err := e.play(job, sc)
	if p == nil {
		return nil, err
	}
	return &p.out, err
}

func (e *Entry) play(job Job, sc schedule.Script) (_ *played, err error) {
	defer e.guard(&err)
	in, err := e.Instantiate(job.Set, job.Without)
	if err != nil {
		return nil, err
	}
	m := in.System.Labelled()
	if job.scriptBudget != nil {
		m = in.System.ForWorker().Labelled()
		m.StopWith(job.scriptBudget)
	}
	run, err := e.language.Play(m, in.values, sc)
	if err != nil {
		return nil, withTrace(m, job, Notable(in.Settings), err)
	}
	p := &played{m: m, run: run, job: job}
	p.out = report.Outcome{Model: e.template.Name, Profile: e.Profile(nil), Impacts: e.template.Impacts, Constants: in.Settings, Verdict: model.Holds,
		Script: &report.Script{Steps: len(sc.Steps), Actions: len(run.Taken), Outline: &page.Outline{Steps: outline(e.Words(), sc, run)}}}
	if p.out.Module = e.describeModule(m, job); p.out.Module != nil {
		p.out.Module.View, p.out.Module.Constraints = "", nil // They limit only searches.
	}
	p.path.Start = run.Start
	for _, t := range run.Taken {
		p.path.Steps = append(p.path.Steps, transition.Transition{Action: t.Action, After: t.After})
	}
	if e.language.WhyNot == nil { // A language that knows the reasons gives them itself.
		e.explainRefusal(job, p.path, run.Failure)
	}
	if err := p.script(); err != nil {
		return nil, err
	}
	if err := p.properties(); err != nil {
		return nil, withTrace(m, job, Notable(in.Settings), err)
	}
	mergeParts(m, &p.out)
	for i := range p.out.Properties {
		applyNeeds(&p.out.Properties[i], m, in.constants, in.values)
	}
	if run.Skipped != nil && p.out.Verdict != model.Violated { // A counterexample needs none of those steps.
		p.out.Omitted = append(p.out.Omitted, skippedSteps(run.Skipped))
	}
	return p, nil
}

// deviation says in what way an optional step failed.
func deviation(f schedule.Failure) string {
	if f.Misses != nil {
		return "different"
	}
	return "impossible"
}

// skippedSteps counts the optional steps that failed. Its detail names them, and explains
// the first, from which the others usually follow.
func skippedSteps(skipped []schedule.Failure) judge.Omission {
	var commands, deviations []string
	for _, f := range skipped {
		commands = append(commands, f.Command)
		deviations = collect.AppendNew(deviations, deviation(f))
	}
	text := english.Count(len(skipped), "step") + " " + english.List(deviations, "or") + " in this configuration"
	return judge.Omission{Kind: judge.SkippedStep, Scope: judge.UnlessStrict, Text: text,
		Detail: fmt.Sprintf("%s (%s), beginning with the script's %s", text, strings.Join(commands, "; "), skipped[0].Error())}
}

// played is a script that was carried out.
type played struct {
	m    *transition.System
	run  *schedule.Run[transition.State]
	job  Job
	path transition.Path
	out  report.Outcome
}

// script reports the script's own expectations.
func (p *played) script() (err error) {
	v := report.Property{Name: report.ScriptClaim, Script: true, Verdict: model.Holds}
	if p.run.Failure != nil {
		v.Verdict, v.Witness = model.Violated, p.run.Failure.Error()
		p.out.Verdict = model.Violated
	}
	p.out.Properties = append(p.out.Properties, v)
	if p.out.Script.Trace, err = p.record(&p.path, "", v.Verdict); err != nil {
		return err
	}
	p.out.Script.Trace.Property.Witness = v.Witness // what the story is to begin with
	return nil
}

// properties evaluates what the spec checks along the run.
func (p *played) properties() error {
	deadlock, _ := p.m.Property(model.DeadlockName) // No model lists this property.
	for _, property := range append(slices.Clone(p.m.Properties), *deadlock) {
		if !slices.Contains(p.job.Options.Check, p.m.WholeName(&property)) {
			continue
		}
		v, err := p.judge(&property)
		if err != nil {
			return err
		}
		p.out.Properties = append(p.out.Properties, v)
	}
	return nil
}

func (p *played) judge(property *transition.Property) (v report.Property, err error) {
	v = report.Property{Name: property.Name, Kind: property.Kind, Verdict: model.Holds, Impact: property.Impact, Asked: property.Asked, Part: p.m.PartKind(property)}
	if property.Kind.Temporal() {
		v.Verdict, v.Witness = model.Inconclusive, "a finite script cannot check a liveness property"
		return v, nil
	}
	decisive, err := p.first(property)
	if err != nil {
		return v, err
	}
	goal := property.Kind.IsGoal()
	switch {
	case decisive == nil && goal:
		v.Verdict = model.Inconclusive // this course does not reach it
	case goal:
		v.Verdict = model.Reached
	case decisive != nil:
		v.Verdict = model.Violated
		p.out.Verdict = model.Violated
	case !p.meetsPremise(property):
		v.Verdict = model.Vacuous
	}
	if decisive == nil {
		v.Waived = p.waiver(property)
		return v, nil
	}
	if v.Trace, err = p.record(decisive, property.Name, v.Verdict); err != nil {
		return v, err
	}
	v.Witness = v.Trace.Property.Witness // in the script's names
	if len(decisive.Steps) <= asideSteps {
		_, err = traces.MarkUnneededSystem(p.m, v.Trace)
	}
	return v, err
}

// first returns the shortest beginning of the run that violates a property or reaches a goal.
// If there is none, it tries the other choices of outcomes, and returns nil if they have none either.
func (p *played) first(property *transition.Property) (decisive *transition.Path, err error) {
	var current func() transition.Path
	decides := func(end transition.Path) bool {
		decided, _ := p.m.DecidedAt(property, end)
		if decided {
			decisive = new(current())
		}
		return decided
	}
	err = p.m.NewStepper(transition.Exact).Guard(func() {
		for n := range len(p.path.Steps) + 1 {
			if current = func() transition.Path { return prefix(p.path, n) }; decides(current()) {
				return
			}
		}
		for i, c := range p.run.Choices {
			if current = func() transition.Path { return p.run.Choices.Path(i) }; !c.IsExcluded && decides(p.run.Choices.LastStep(i)) {
				return
			}
		}
	})
	if failure, ok := errors.AsType[*transition.Failure](err); ok {
		failure.Property, failure.Path = property.Name, new(current())
	}
	return decisive, err
}

// meetsPremise reports whether the property has no premise, or some state of the run satisfies it.
func (p *played) meetsPremise(property *transition.Property) bool {
	return property.Premise == nil || property.Premise(p.path.Start.Ptr()) ||
		slices.ContainsFunc(p.path.Steps, func(t transition.Transition) bool { return property.Premise(t.After.Ptr()) })
}

// waiver returns why the property does not apply in the last state of the run that waives it, or "".
func (p *played) waiver(property *transition.Property) (reason string) {
	for n := len(p.path.Steps); n >= 0 && reason == "" && property.Waived != nil; n-- {
		reason = property.Waived(prefix(p.path, n).Last().Ptr())
	}
	return reason
}

// record keeps a path with the script's own words and names.
func (p *played) record(path *transition.Path, property string, verdict model.Verdict) (*traces.File, error) {
	meta := meta(&p.out, p.job, property, verdict)
	meta.Explored = nil // a script explores nothing
	f, err := traces.RecordSystem(p.m, path, meta)
	if err != nil {
		return nil, err
	}
	for i := range min(len(f.Steps), len(p.run.Taken)) { // Another choice of outcomes may get further.
		t, e := &p.run.Taken[i], &f.Steps[i]
		if p.run.Clocked {
			e.Words = "At " + t.At.String() + ": " + e.Words
		}
		for _, words := range t.Words {
			e.Words += " " + words
		}
	}
	f.Label(p.run.Labels)
	return f, nil
}
