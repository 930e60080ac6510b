package explorer

// This file evaluates the postconditions of a TLA+ specification after its search.

import (
	"context"
	"time"

	"mc/explorer/internal/limit"
	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/conclude"
)

// checkPostconditions searches, and then evaluates the postconditions.
func checkPostconditions(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error) {
	began := time.Now()
	r, err := next(ctx, m, opt)
	if err != nil {
		return nil, err
	}
	return r, addPostconditions(ctx, m, opt, r, time.Since(began))
}

// addPostconditions appends a result for each postcondition.
//
// A postcondition describes a complete search, and a violation that ends the check takes
// precedence over its failure. TLC also treats a search that its time limit stopped as complete.
func addPostconditions(ctx context.Context, m *transition.System, opt Options, r *Result[transition.State], spent time.Duration) error {
	if m.Source == nil || m.Source.Conclude == nil {
		return nil
	}
	results, stopped := m.Conclude(ctx, budget.Limits{Time: opt.Timeout, Spent: spent, Memory: r.Memory.Bytes}, summarize(m, r))
	preceded := !opt.KeepGoing && !opt.Continue && r.Verdict == model.Violated
	mayFail := !preceded && (r.Complete || m.Source.LikeTLC && r.Cut.By(Timeout))
	for _, result := range results {
		p := PropertyResult[transition.State]{Name: result.Name, Kind: model.Always, Postcondition: true}
		failed, aborted := result.Err != nil || result.Failure != "", mayFail && result.Err != nil && stopped != nil
		switch {
		case !failed || !mayFail || aborted:
			record := conclude.Record{Complete: r.Complete, Restriction: r.Restriction, Drawn: m.Source.Draws,
				StoppedAtFirst: preceded && (failed || !r.Complete), Aborted: aborted}
			p.Verdict, p.Witness = record.Verdict(conclude.Property{Postcondition: true})
		case result.Err != nil:
			return result.Err
		default:
			p.Verdict, p.Witness = model.Violated, result.Failure
		}
		if aborted {
			r.Cut.add(reasonOf(limit.ReasonFor(stopped)))
		}
		r.Properties = append(r.Properties, p)
	}
	return nil
}

// summarize returns the counters and the first counterexample of a search.
func summarize(m *transition.System, r *Result[transition.State]) (s transition.Summary) {
	s.Status = transition.Status{Generated: r.States.Generated, Distinct: r.States.Distinct, Queue: r.Cut.Frontier, Diameter: uint64(r.States.Depth)}
	if len(r.States.Levels) > 0 {
		s.Initial = r.States.Levels[0]
	}
	if r.StrictOrder != "" {
		s.Status, _ = m.Effects.Ended()
	}
	for _, p := range r.Properties {
		switch {
		case p.Path != nil && p.Name == r.FirstViolated:
			s.Counterexample, s.Closing = &transition.Lasso{Path: *p.Path}, nil
		case p.Run != nil && s.Counterexample == nil:
			if s.Counterexample = p.Run.Lasso; p.Run.Lasso.Loop < len(p.Run.Lasso.Steps) {
				if step, found, _ := m.Labelled().ClosingStep(p.Run.Lasso); found {
					s.Closing = &step
				}
			}
		}
	}
	return s
}
