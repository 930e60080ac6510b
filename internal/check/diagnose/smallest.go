package diagnose

import "slices"

// Minimal removes elements from a sufficient set, first in blocks and then singly, until the set needs every element.
func Minimal[T any](keys []T, closes func(set []T) (bool, error)) ([]T, error) {
	set := slices.Clone(keys)
	for size := max(1, len(set)/2); ; {
		before := len(set)
		for i := 0; i < len(set) && len(set) > 1; {
			less := slices.Delete(slices.Clone(set), i, min(i+size, len(set)))
			yes := false
			if len(less) > 0 {
				var err error
				if yes, err = closes(less); err != nil {
					return nil, err
				}
			}
			if yes {
				set = less
			} else {
				i += size
			}
		}
		switch {
		case size > 1:
			size /= 2
		case len(set) == before:
			return set, nil
		}
	}
}
