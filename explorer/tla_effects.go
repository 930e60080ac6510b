package explorer

// This file decides how a search treats a model with effects.

import (
	"slices"

	"mc/model/transition"
)

// strictOrder names the effect that requires one worker in TLC's order, or returns "". All workers of a
// breadth-first search visit the same level, so a fact that is constant within a level needs no order.
// A liveness check does, because it would evaluate the steps again without their levels. The tasks of a
// search on disk do not know their levels either, so such a search is refused like any other in strict order.
func strictOrder(m *transition.System, properties []*transition.Property, opt Options) string {
	if m.Effects == nil {
		return ""
	}
	isBreadthFirst := searchNamed(opt.Search).frontier == nil
	checksLiveness := slices.ContainsFunc(properties, func(p *transition.Property) bool { return p.Kind.Temporal() })
	if m.Effects.IsLevelConstant && isBreadthFirst && !checksLiveness && opt.Dir == "" {
		return ""
	}
	return m.Effects.Reason
}

// observesLevels reports whether the workers of a breadth-first search must tell the model their level.
func (s *search) observesLevels() bool { return s.m.Effects != nil && s.strictOrder == "" }

// atLevel makes s.m evaluate its functions as a worker did at the given level, until leave is called.
func (s *search) atLevel(level int) (leave func()) {
	if !s.observesLevels() {
		return func() {}
	}
	status := s.m.Rehearse()
	status.Level = level
	return func() { status.Live = false }
}
