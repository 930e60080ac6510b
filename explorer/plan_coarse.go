package explorer

// This file searches the coarse model, which can show only that invariants hold; see transition.CoarseSearch.

import (
	"context"
	"slices"
	"time"

	"mc/model"
	"mc/model/transition"
)

// searchCoarseModel searches the coarse model in place of m. The result is a pass or inconclusive.
func searchCoarseModel(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error) {
	doubts := transition.ReductionFindingsOf(ctx)
	ctx = transition.WithReductionFindings(ctx, doubts)
	properties, err := m.Select(opt.Check)
	if err != nil {
		return nil, err
	}
	undecided := &Result[transition.State]{Verdict: model.Inconclusive}
	for _, p := range properties {
		undecided.Properties = append(undecided.Properties, PropertyResult[transition.State]{Name: p.Name, Kind: p.Kind, Verdict: model.Inconclusive})
	}
	coarse := m.Coarse(properties)
	isSaved := opt.Dir != "" || opt.Resume
	asksForVerdicts := len(properties) > 0 && !opt.needsEveryState() && !isSaved
	if coarse == nil || !asksForVerdicts || doubts.Coarse != nil {
		return undecided, nil
	}
	opt.Search, opt.StopAtFirst, opt.withoutTraces = "", true, true
	opt.Check = withStuttering(properties)
	began := time.Now()
	defer func() { undecided.Elapsed = time.Since(began) }()
	r, err := runAudited(ctx, next, coarse, opt, true)
	if err != nil { // The search of m reports an error of the model itself.
		doubts.FailAudit(&transition.CoarseAuditError{Err: err})
		return undecided, nil
	}
	undecided.States = r.States
	if r.Verdict == model.Violated {
		doubts.Suspected = append(doubts.Suspected, suspects(properties, r)...)
		return undecided, nil
	}
	r.Properties = slices.DeleteFunc(r.Properties, func(result PropertyResult[transition.State]) bool {
		return slices.Contains(opt.Check[len(properties):], result.Name)
	})
	abstraction := coarse.AbstractedBy()
	if doubts.Coarse == nil {
		doubts.FailAudit(audit(ctx, m, abstraction, opt, r))
	}
	if doubts.Coarse != nil {
		return undecided, nil
	}
	r.Forgets = abstraction.Doc
	return r, nil
}

// withStuttering returns the names of the properties, followed by those of their invariants for stuttering.
func withStuttering(properties []*transition.Property) []string {
	var names, stuttering []string
	for _, p := range properties {
		names = append(names, p.Name)
		if p.Step != nil {
			stuttering = append(stuttering, transition.StutteringName(p.Name))
		}
	}
	return append(names, stuttering...)
}

// suspects names the properties that a result of violationsOnly concerns.
func suspects(properties []*transition.Property, r *Result[transition.State]) (names []string) {
	for _, p := range properties {
		concerns := func(found PropertyResult[transition.State]) bool {
			return found.Name == p.Name || found.Name == transition.StutteringName(p.Name)
		}
		if slices.ContainsFunc(r.Properties, concerns) {
			names = append(names, p.Name)
		}
	}
	return names
}

// violationsOnly returns the result of a search that has found a violation and needs no trace.
func (s *search) violationsOnly() *Result[transition.State] {
	r := &Result[transition.State]{Verdict: model.Violated, States: States{Distinct: s.progress.states.Load()}}
	for _, d := range s.violated() {
		r.Properties = append(r.Properties, PropertyResult[transition.State]{Name: d.Property.Name, Kind: d.Property.Kind, Verdict: model.Violated})
	}
	return r
}
