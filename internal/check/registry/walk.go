package registry

import (
	"context"
	"fmt"

	"mc/explorer/simulate"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// Walk takes random walks of the model under job.Set, without job.Without.
func (e *Entry) Walk(ctx context.Context, job Job, o simulate.Options) (*report.Simulation, error) {
	if e.ambiguity() == nil {
		return e.walk(ctx, job, o)
	}
	o.Timeout = (o.Timeout + 1) / 2
	walk := func(e *Entry) side[report.Simulation] { return walkedSide(e.walk(ctx, job, o)) }
	return withOtherSide(e, walk(e), walk)
}

// walk is Walk for one reading of the model.
func (e *Entry) walk(ctx context.Context, job Job, o simulate.Options) (_ *report.Simulation, err error) {
	defer e.guard(&err)
	in, err := e.Instantiate(job.Set, job.Without)
	if err != nil {
		return nil, err
	}
	m, stop := startBudget(ctx, in.System, o.Timeout, o.Memory)
	defer stop()
	r, stopped := simulate.WalkSystem(ctx, m, o)
	if r == nil {
		return nil, withTrace(m, job, Notable(in.Settings), stopped)
	}
	out := &report.Simulation{Model: e.template.Name, Profile: e.Profile(nil), Constants: in.Settings, Seed: o.Seed, Swarm: o.Swarm, Rules: r.Rules,
		Walks: r.Walks, Steps: r.Steps, Ended: r.Ended, Depth: o.Depth, Cut: r.Cut, Interrupted: r.Interrupted, Seconds: r.Elapsed.Seconds(), Workers: r.Workers}
	out.Unshortened, out.Encoding, out.Inconclusive = m.Effects != nil, r.Encoding, r.Inconclusive
	out.Stale = m.Source != nil && len(m.Source.Stale) > 0
	out.TranslationWarnings = translationWarnings(m)
	out.Constrained = m.Within != nil || m.ActionConstraint != nil
	out.Omitted = moduleOmissions(m, job, true)
	if r.Cut && r.Walks < o.Walks { // Without a number of walks, the time is the user's bound.
		out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Text: fmt.Sprintf("the time ended after %d of %d walks", r.Walks, o.Walks),
			Accept: judge.AcceptFewerWalks})
	}
	for _, formula := range r.Unfinished {
		out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.UnfinishedEvaluation, Text: "the evaluation of " + formula + " did not finish"})
	}
	for i := range r.Properties {
		p, err := walked(m, &r.Properties[i], job, Notable(in.Settings))
		if err != nil {
			return nil, err
		}
		p.Lacks, p.Own = unmetNeeds(m, p.Name, in.constants, in.values)
		out.Properties = append(out.Properties, *p)
	}
	return out, stopped
}

// walked is what the walks say of a property, with the trace of what is left of
// the walk that decides it.
func walked(m *transition.System, p *simulate.Property[transition.State], job Job, constants map[string]string) (*report.Walked, error) {
	out := &report.Walked{Name: p.Name, Kind: p.Kind, Found: p.Found, Walk: p.Walk, Step: p.Step, Premise: p.Premise,
		Witness: p.Witness, Waived: p.Waived}
	if p.Postcondition {
		out.Part = transition.PostconditionPart
		return out, nil
	}
	if claim, known := m.Property(p.Name); known {
		out.Impact, out.Part = claim.Impact, m.PartKind(claim)
		if whole := m.WholeName(claim); len(m.Parts(whole)) == 1 {
			out.Name = whole
		}
	}
	if !p.Found {
		return out, nil
	}
	verdict := model.Violated
	if p.Kind.IsGoal() {
		verdict = model.Reached
	}
	about := traces.Meta{MC: job.Version, Spec: job.Spec, Constants: constants, Without: job.Without, Property: p.Name, Verdict: verdict}
	var f *traces.File
	var err error
	if about.Longer = p.Kind == model.TemporalFormula; about.Longer {
		f, err = traces.RecordLassoSystem(m, &transition.Lasso{Path: *p.Short, Loop: p.Loop}, about)
	} else {
		f, err = traces.RecordSystem(m, p.Short, about)
	}
	if out.Trace = f; err == nil && m.Source != nil {
		out.Witness = f.Property.Witness // It names the false conjunct.
	}
	return out, err
}
