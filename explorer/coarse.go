package explorer

// This file searches the coarse model, which can show only that invariants hold; see core.CoarseSearch.

import (
	"context"
	"time"

	"mc/internal/core"
	"mc/model"
)

func searchCoarseModel(ctx context.Context, m *core.System, opt Options) (*Result[core.State], error) {
	properties, err := m.Select(opt.Check)
	if err != nil {
		return nil, err
	}
	undecided := &Result[core.State]{Verdict: model.Inconclusive}
	for _, p := range properties {
		undecided.Properties = append(undecided.Properties, PropertyResult[core.State]{Name: p.Name, Kind: p.Kind, Verdict: model.Inconclusive})
	}
	coarse, doubts := m.Coarse(properties), core.DoubtsOf(ctx)
	isSaved := opt.Dir != "" || opt.Resume
	asksForVerdicts := len(properties) > 0 && !opt.needsEveryState() && !isSaved
	if coarse == nil || !asksForVerdicts || doubts.Coarse != nil {
		return undecided, nil
	}
	opt.Search, opt.StopAtFirst, opt.withoutTraces = "", true, true
	began := time.Now()
	defer func() { undecided.Elapsed = time.Since(began) }()
	r, err := runAudited(ctx, coarse, opt, true)
	if err != nil { // The search of m reports an error of the model itself.
		doubts.FailAudit(&core.CoarseAuditError{Err: err})
		return undecided, nil
	}
	undecided.States = r.States
	if r.Verdict == model.Violated {
		for _, p := range r.Properties {
			doubts.Suspected = append(doubts.Suspected, p.Name)
		}
		return undecided, nil
	}
	abstraction := coarse.AbstractedBy()
	if doubts.Coarse == nil {
		doubts.FailAudit(audit(ctx, m, abstraction, opt, r))
	}
	if doubts.Coarse != nil {
		return undecided, nil
	}
	r.Forgets = abstraction.Doc
	if n := len(m.Rules); len(r.Actions) > n { // Stuttering is no action of m.
		r.States.Generated -= r.Actions[n].Fired
		r.Actions = r.Actions[:n]
	}
	return r, nil
}

// violationsOnly returns the result of a search that has found a violation and needs no trace.
func (s *search) violationsOnly() *Result[core.State] {
	r := &Result[core.State]{Verdict: model.Violated, States: States{Distinct: s.progress.states.Load()}}
	for _, d := range s.violated() {
		r.Properties = append(r.Properties, PropertyResult[core.State]{Name: d.Property.Name, Kind: d.Property.Kind, Verdict: model.Violated})
	}
	return r
}
