package subgraph

import (
	"context"

	"mc/model"
	"mc/model/transition"
)

// Explore calls ExploreSystem with a typed model.
func Explore[S comparable](ctx context.Context, m *model.Model[S], o Options[S]) (*Region[S], error) {
	return typed[S](ExploreSystem(ctx, transition.Of(m), untyped(o)))
}

// Around calls AroundSystem with a typed model.
func Around[S comparable](ctx context.Context, m *model.Model[S], run *model.Lasso[S], o Options[S]) (*Region[S], error) {
	return typed[S](AroundSystem(ctx, transition.Of(m), transition.LassoOf(run), untyped(o)))
}

func typed[S comparable](r *Region[transition.State], err error) (*Region[S], error) {
	if err != nil {
		return nil, err
	}
	var states []State[S]
	for _, s := range r.States {
		states = append(states, State[S]{transition.ValueOf[S](s.State), s.Level, s.Parent, s.Initial, s.OnRun,
			s.Deadlock, s.Beyond, s.Outside, s.Decided})
	}
	return &Region[S]{states, r.Edges, r.Beyond, r.Cut}, nil
}

func untyped[S comparable](o Options[S]) Options[transition.Raw] {
	check := make([]*transition.Property, len(o.Check))
	for i, p := range o.Check {
		check[i] = transition.PropertyOf(p)
	}
	return Options[transition.Raw]{o.MaxStates, o.Steps, check}
}
