package diff

import (
	"context"

	"mc/model"
	"mc/model/transition"
)

// Part calls PartSystem with a typed model.
func Part[S comparable](ctx context.Context, a, b *model.Model[S], o Options) (*Parting[S], error) {
	p, err := PartSystem(ctx, transition.Of(a), transition.Of(b), o)
	if p == nil {
		return nil, err
	}
	first := [2]*model.Path[S]{transition.TypedPath[S](p.First[0]), transition.TypedPath[S](p.First[1])}
	return &Parting[S]{p.Level, p.Same, p.States, p.Only, first, p.Cut}, err
}

// Refusals calls RefusalsSystem with a typed model.
func Refusals[S comparable](ctx context.Context, a, b *model.Model[S], o Options) (*Difference[S], error) {
	d, err := RefusalsSystem(ctx, transition.Of(a), transition.Of(b), o)
	if err != nil {
		return nil, err
	}
	var refusals [2][]Refusal[S]
	for i, list := range d.Refusals {
		for _, r := range list {
			refusals[i] = append(refusals[i], Refusal[S]{r.Rule, *transition.TypedPath[S](&r.Run), transition.ValueOf[S](r.Other), r.Lacks})
		}
	}
	return &Difference[S]{refusals, d.Pairs, d.Deepest, d.Cut}, nil
}
