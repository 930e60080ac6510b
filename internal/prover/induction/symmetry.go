package induction

// This file finds model values that are interchangeable.
//
// If exchanging two model values changes no literal of the invariant and the next-state
// relation, then it maps each step to a step, unless an operator depends on the order of
// values. The encoder raises a doubt wherever the order of interchangeable values could affect
// a result or an error. The prover gives up the symmetry if such a doubt can be true.
// It therefore does not trust the SYMMETRY of the configuration, and does not need it.

import (
	"slices"

	"mc/internal/tla/analysis"
	"mc/internal/tla/value"
)

// representatives omits each constant that a permutation maps to an earlier one without
// changing the arguments. The instances for the two then have equivalent obligations.
func (e *encoder) representatives(arguments []*term, elements []option) (kept []option) {
	seen := map[value.Value]bool{}
	for _, x := range elements {
		if !x.moves {
			kept = append(kept, x)
			continue
		}
		// The key numbers the interchangeable values of each class in the order of their appearance.
		names, used, key := map[value.Value]value.Value{}, make([]int, len(e.classes)), value.None
		for _, t := range append(slices.Clip(arguments), x.term) {
			key = analysis.Rename(e.heap, t.constant, names, func(v value.Value) {
				if class, ok := e.symmetric[v]; ok && names[v] == value.None {
					names[v] = e.classes[class][used[class]]
					used[class]++
				}
			})
		}
		if !seen[key] {
			kept, seen[key] = append(kept, x), true
		}
	}
	return kept
}
