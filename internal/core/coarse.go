package core

// This file derives the coarse model; see [Abstraction.Coarser].

import (
	"errors"
	"slices"
)

// CoarseSearch is the value of explorer.Options.Search that searches the coarse model. Either
// every property holds, or all are inconclusive. A result that names no limit then says nothing
// about the original, and a result without states means that no coarse model applies.
// The search reports a violation in the coarse model, or a failed audit, in its [Doubts].
const CoarseSearch = "coarse search"

var errNotPreserved = errors.New("the coarse model does not preserve the invariant in this state")

// Coarse returns the coarse model. It returns nil unless that model preserves all the given properties.
func (sys *System) Coarse(properties []*Property) *System {
	if sys.Abstract(properties) == nil || sys.Abstraction().Coarser == nil {
		return nil
	}
	a := sys.Abstraction().Coarser
	for _, p := range properties {
		if _, preserved := a.Preserves[p.Name]; !preserved || p.Asked != "" {
			return nil
		}
	}
	coarse := sys.abstractedBy(a)
	coarse.Properties = slices.Clone(sys.Properties)
	for i, p := range sys.Properties {
		isException := a.Preserves[p.Name]
		if isException == nil {
			continue
		}
		coarse.Properties[i].State = func(s Ptr) error {
			if isException(s) {
				return errNotPreserved
			}
			return p.State(s)
		}
	}
	return coarse
}
