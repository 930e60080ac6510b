package mctest

// This file checks the other side of a module whose PlusCal algorithm and translation differ.

import (
	"context"

	"mc/explorer"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
)

// sourceOmissions returns what the search of a specification leaves out. It repeats that search if the module has another side.
func (c *checking) sourceOmissions(ctx context.Context, r *explorer.Result[transition.State], o explorer.Options) judge.Omissions {
	source := c.m.Source
	omissions, ambiguity := judge.OfSource(source, true), source.Ambiguity()
	if ambiguity == nil {
		return omissions
	}
	second := judge.Side{IsUnloaded: true}
	other, err := source.OtherSide()
	if err == nil {
		o.Dir, o.Resume = "", false
		var result *explorer.Result[transition.State]
		if result, err = explorer.CheckSystem(ctx, other, o); err == nil {
			second, omissions = sideOf(result), append(omissions, judge.OfSource(other.Source, true)...)
		}
	}
	dispute, _ := judge.CompareSides(ambiguity, sideOf(r), second, err)
	return judge.SettleSides(ambiguity, omissions, dispute)
}

func sideOf(r *explorer.Result[transition.State]) judge.Side {
	s := judge.Side{Verdicts: map[string]model.Verdict{}, IsLimited: len(r.Cut.Reasons) > 0}
	for _, p := range r.Properties {
		s.Verdicts[p.Name] = p.Verdict
	}
	return s
}
