package transition

// This file lets code other than an exhaustive search use states that contain pointers,
// strings or interfaces. The garbage collector cannot see those in an untyped state, so
// each such state is pinned: a table keeps its first copy until the process ends. Equal
// states then also have equal bytes.

import (
	"reflect"
	"slices"
	"sync"

	"mc/model"
)

var (
	pinnedStates sync.Map // maps each state to a pointer to its first copy
	pointerTypes sync.Map // caches hasPointers
)

func needsPinning(t reflect.Type) bool {
	needs, known := pointerTypes.Load(t)
	if !known {
		needs = hasPointers(t)
		pointerTypes.Store(t, needs)
	}
	return needs.(bool)
}

// pin returns the pinned copy of *s, or s if its type has no pointers.
func pin[S any](s *S) *S {
	if !needsPinning(reflect.TypeFor[S]()) {
		return s
	}
	first := new(S)
	*first = *s
	stored, _ := pinnedStates.LoadOrStore(*s, first)
	return stored.(*S)
}

// pinning returns a model whose functions compute each state in typed memory, and pin it.
func pinning[S comparable](m *model.Model[S]) *model.Model[S] {
	pinned := *m
	pinned.Rules = slices.Clone(m.Rules)
	for i, rule := range m.Rules {
		pinned.Rules[i].Expand = func(s *S, out *model.Steps[S]) {
			var g *model.Gatherer[S]
			g = model.NewGatherer[S](1, func(actions []model.Action) {
				if len(actions) > 0 {
					*out.Step(actions[0].Args[:len(rule.Params)]...) = *pin(g.At(0))
				}
			})
			g.WithArgs(true)
			m.GatherRule(i, s, g)
			g.Flush()
			if _, complaint := g.Overflowed(); complaint != "" {
				out.Overflow(complaint)
			}
		}
	}
	inPlace := func(change func(*S)) func(*S) {
		return func(s *S) {
			typed := *s
			change(&typed)
			*s = *pin(&typed)
		}
	}
	if m.Canonical != nil {
		pinned.Canonical = inPlace(m.Canonical)
	}
	if m.Forgets != nil {
		forgets := *m.Forgets
		forgets.Apply, pinned.Forgets = inPlace(forgets.Apply), &forgets
	}
	return &pinned
}

func hasPointers(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Array:
		return hasPointers(t.Elem())
	case reflect.Struct:
		for f := range t.Fields() {
			if hasPointers(f.Type) {
				return true
			}
		}
		return false
	}
	return t.Kind() > reflect.Complex128 // the last numeric kind
}
