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
	coarse := m.Coarse(properties)
	if coarse == nil || abstractModel(m, opt) == nil || opt.Dir != "" {
		return undecided, nil
	}
	opt.Search, opt.StopAtFirst, opt.withoutTraces = "", true, true
	began := time.Now()
	defer func() { undecided.Elapsed = time.Since(began) }()
	r, err := runSearch(ctx, coarse, opt)
	if err != nil { // An action contradicts the coarse model, or has an error that the search of m reports.
		return undecided, nil
	}
	abstraction := m.Abstraction().Coarser
	if r.Verdict != model.Violated && passesAudit(ctx, m, abstraction, opt, r) {
		r.Forgets = abstraction.Doc
		for i, action := range r.Actions { // An action may occur only as a part of another one.
			r.Actions[i].Absent = action.Fired == 0
		}
		return r, nil
	}
	undecided.States = r.States
	return undecided, nil
}
