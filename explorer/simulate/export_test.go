package simulate

import (
	"context"

	"mc/model"
	"mc/model/transition"
)

// Walk calls WalkSystem with a typed model.
func Walk[S comparable](ctx context.Context, m *model.Model[S], o Options) (*Result[S], error) {
	r, err := WalkSystem(ctx, transition.Of(m), o)
	if err != nil {
		return nil, err
	}
	var properties []Property[S]
	for _, p := range r.Properties {
		properties = append(properties, Property[S]{p.Name, p.Kind, p.Found, p.Walk, p.Step, p.Witness,
			transition.TypedPath[S](p.Path), transition.TypedPath[S](p.Short), p.Premise, p.Loop, p.Postcondition, p.Waived})
	}
	return &Result[S]{properties, r.Rules, r.Walks, r.Steps, r.Ended, r.Elapsed, r.Workers, r.Cut, r.Interrupted, r.Checked, r.Encoding, r.Inconclusive, r.Unfinished}, nil
}
