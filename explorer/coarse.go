package explorer

// This file searches the coarse model, which can show only that invariants hold; see core.CoarseSearch.

import (
	"context"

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
	r, err := runSearch(ctx, coarse, opt)
	if err != nil { // The search of m reports the error, if m has it too.
		return undecided, nil
	}
	abstraction := m.Abstraction().Coarser
	if r.Verdict != model.Violated && passesAudit(ctx, m, abstraction, opt, r) {
		r.Forgets = abstraction.Doc
		return r, nil
	}
	undecided.States, undecided.Elapsed = r.States, r.Elapsed
	return undecided, nil
}
