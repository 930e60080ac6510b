package matrix

import "mc/internal/check/diagnose"

// maxPaired is the largest number of keys for which smallestSubset tries every pair.
const maxPaired = 16

// smallestSubset reduces a set of keys that fixes a violation to one or two keys, or else to a minimal set.
// It prefers earlier keys. also lists the other keys that suffice alone.
func smallestSubset(keys []int, fixes func([]int) (bool, error)) (set, also []int, err error) {
	var alone []int
	for _, k := range keys {
		if ok, err := fixes([]int{k}); err != nil {
			return nil, nil, err
		} else if ok {
			alone = append(alone, k)
		}
	}
	if len(alone) > 0 {
		return alone[:1], alone[1:], nil
	}
	if len(keys) > 2 && len(keys) <= maxPaired {
		for i, a := range keys {
			for _, b := range keys[i+1:] {
				if ok, err := fixes([]int{a, b}); ok || err != nil {
					return []int{a, b}, nil, err
				}
			}
		}
	}
	set, err = diagnose.Minimal(keys, fixes)
	return set, nil, err
}
