package registry

// This file adds what follows the search of a TLA+ specification: the postconditions, and
// the reason why the specification rejects a log.

import (
	"context"
	"maps"
	"slices"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/conclude"
	"mc/internal/core"
	"mc/model"
	"mc/report"
	"mc/traces"
)

// concludeSearch completes the outcome of a search. It does nothing for a model in Go.
func concludeSearch(ctx context.Context, m *core.System, r *explorer.Result[core.State], job Job, out *report.Outcome) error {
	if m.Source == nil {
		return nil
	}
	summary, deepest := summarize(m, r)
	summary.Cancelled = func() bool { return ctx.Err() != nil }
	out.Module.Exited = summary.Exit && r.Cut.Frontier > 0 && r.Cut.Reasons == nil
	if m.Source.Conclude != nil {
		if err := addPostconditions(m, r, job.Options, out, m.Source.Conclude(summary)); err != nil {
			return err
		}
	}
	describeEffects(m, out.Module)
	return explainMismatch(m, summary, deepest, job, out)
}

// summarize returns the counters and the first counterexample of a search. The path to the
// deepest state is known only for a model with effects.
func summarize(m *core.System, r *explorer.Result[core.State]) (s core.Summary, deepest *core.Path) {
	s.Status = core.Status{Generated: r.States.Generated, Distinct: r.States.Distinct, Queue: r.Cut.Frontier, Diameter: uint64(r.States.Depth)}
	if len(r.States.Levels) > 0 {
		s.Initial = r.States.Levels[0]
	}
	if m.Effects != nil {
		s.Status, deepest = m.Effects.Ended()
	}
	for _, p := range r.Properties {
		switch {
		case p.Path != nil && p.Name == r.FirstViolated:
			s.Counterexample, s.Closing = &core.Lasso{Path: *p.Path}, nil
		case p.Run != nil && s.Counterexample == nil:
			if s.Counterexample = p.Run.Lasso; p.Run.Lasso.Loop < len(p.Run.Lasso.Steps) {
				if step, found, _ := m.Labelled().ClosingStep(p.Run.Lasso); found {
					s.Closing = &step
				}
			}
		}
	}
	return s, deepest
}

// addPostconditions adds a property for each postcondition. A postcondition describes a complete
// search, and a violation that ends the check takes precedence over its failure. TLC also treats
// a search that its time limit stopped as complete.
func addPostconditions(m *core.System, r *explorer.Result[core.State], o explorer.Options, out *report.Outcome, results []core.Postcondition) error {
	preceded := !o.KeepGoing && !o.Continue && slices.ContainsFunc(out.Properties, func(p report.Property) bool { return p.Verdict == model.Violated })
	mayFail := !preceded && (r.Complete || m.Source.LikeTLC && r.Cut.By(explorer.Timeout))
	for _, result := range results {
		p := report.Property{Name: result.Name, Kind: model.Always, Part: core.PostconditionPart}
		switch failed := result.Err != nil || result.Failure != ""; {
		case !failed || !mayFail:
			record := conclude.Record{Complete: r.Complete, Restriction: r.Restriction, Drawn: m.Source.Draws,
				StoppedAtFirst: preceded && (failed || !r.Complete)}
			p.Verdict, p.Witness = record.Verdict(conclude.Property{Postcondition: true})
		case result.Err != nil:
			return result.Err
		default:
			p.Verdict, p.Witness = model.Violated, result.Failure
		}
		out.Properties = append(out.Properties, p)
	}
	verdicts := make([]model.Verdict, len(out.Properties))
	for i, p := range out.Properties {
		verdicts[i] = p.Verdict
	}
	out.Verdict = model.Overall(verdicts, out.Exhaustive)
	return nil
}

// concludeWalks completes the result of a simulation.
func concludeWalks(m *core.System, r *simulate.Result[core.State], o simulate.Options, out *report.Simulation) error {
	if m.Source != nil && m.Source.Conclude != nil && !r.Interrupted {
		if err := addWalkPostconditions(m, r, o, out); err != nil {
			return err
		}
	}
	violated := slices.ContainsFunc(out.Properties, func(p report.Walked) bool { return p.Found && !p.Kind.IsGoal() })
	open := out.Properties == nil || slices.ContainsFunc(out.Properties, func(p report.Walked) bool { return !p.Found })
	verdict, why := conclude.Record{Sampled: true, Steps: r.Steps, Unchecked: r.Checked == 0}.Verdict(conclude.Property{Kind: model.Always})
	if verdict == model.Inconclusive && open && !violated {
		out.Inconclusive = why
	}
	return nil
}

// addWalkPostconditions adds the postconditions to a simulation. After a violation that ends
// the simulation, they are evaluated only for their effects.
func addWalkPostconditions(m *core.System, r *simulate.Result[core.State], o simulate.Options, out *report.Simulation) error {
	summary := core.Summary{Status: core.Status{Generated: r.Walks + r.Steps, Traces: r.Walks}}
	if m.Effects != nil {
		summary.Status, _ = m.Effects.Ended()
	}
	if i := slices.IndexFunc(r.Properties, func(p simulate.Property[core.State]) bool { return p.Found && !p.Kind.IsGoal() }); i >= 0 {
		summary.Counterexample = &core.Lasso{Path: *r.Properties[i].Short}
	}
	for _, result := range m.Source.Conclude(summary) {
		switch {
		case summary.Counterexample != nil && (!o.KeepGoing || m.Source.LikeTLC && r.Walks == 0):
		case result.Err != nil:
			return result.Err
		default:
			out.Properties = append(out.Properties, report.Walked{Name: result.Name, Kind: model.Always, Part: core.PostconditionPart,
				Found: result.Failure != "", Witness: result.Failure, Premise: true})
		}
	}
	return nil
}

func describeEffects(m *core.System, out *report.Module) {
	out.Effects, out.Seed = !m.Source.Repeatable, m.Source.Seed
	if m.Effects != nil {
		out.Order = m.Effects.Reason
	}
	files, variables := m.Source.Inputs()
	for _, f := range files {
		out.Inputs = append(out.Inputs, f.Path)
	}
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		out.Inputs = append(out.Inputs, "$"+name)
	}
}

// explainMismatch describes the first entry of a log that no step matches. Specifications
// report such an entry by a postcondition, a liveness property or a deadlock.
func explainMismatch(m *core.System, s core.Summary, deepest *core.Path, job Job, out *report.Outcome) (err error) {
	i := slices.IndexFunc(out.Properties, func(p report.Property) bool {
		return p.Verdict == model.Violated && (p.Part == core.PostconditionPart || p.Kind.Temporal() || p.Kind == model.Deadlock)
	})
	if m.Source.Mismatch == nil || i < 0 || out.Cut.Reasons != nil {
		return nil
	}
	p := &out.Properties[i]
	if s.Counterexample != nil && (deepest == nil || p.Kind == model.Deadlock) {
		deepest = &s.Counterexample.Path
	}
	if deepest == nil {
		return nil
	}
	m.Effects.Confirm(deepest, "")
	last := deepest.Last().Ptr()
	mismatch := m.Source.Mismatch(last)
	if mismatch == nil {
		return nil
	}
	out.Module.Mismatch = report.NewLogMismatch(mismatch, len(deepest.Steps), m.Source.Variables(last))
	if p.Trace == nil {
		about := meta(out, job, "", model.Inconclusive)
		about.Spec.Title = "This trace matches the longest prefix of " + mismatch.File
		p.Trace, err = traces.RecordSystem(m, deepest, about)
	}
	return err
}
