package value

import "slices"

const (
	positionBits = 12
	// scanLimit is the size up to which comparing all handles of a set is
	// faster than a binary search.
	scanLimit = 16
)

// position caches the index of a stable value in a stable set.
type position struct {
	set, element Value
	index        int32 // see locate
}

func (h *Heap) position(set, x Value) *position {
	return &h.positions[(set*(golden>>32)>>(32-positionBits)+x)%(1<<positionBits)]
}

// locate returns the index of x in an explicit set. If x is absent, the result is negative:
// the complement of the index at which x belongs.
func (h *Heap) locate(set, x Value) int {
	cached := h.position(set, x)
	if cached.set == set && cached.element == x {
		return int(cached.index)
	}
	items := h.Items(set)
	index := -1
	if x.Stable() && len(items) <= 4*scanLimit {
		index = slices.Index(items, x)
	}
	if index < 0 {
		var found bool
		if index, found = h.search(items, x); !found {
			index = ^index
		}
	}
	if set.Stable() && x.Stable() {
		*cached = position{set: set, element: x, index: int32(index)}
	}
	return index
}

// search returns the index at which x is or belongs among sorted items.
// It probes the same items as TLC, so that it fails in the same cases.
func (h *Heap) search(items []Value, x Value) (index int, found bool) {
	low, high := 0, len(items)
	for low < high {
		middle := (low + high) >> 1
		y := items[middle]
		o := orderOf(x, y)
		if !likeImmediates(x, y) {
			if o = h.compare(x, y, 0); o.incomparable() {
				h.failComparison(x, y)
			}
		}
		switch {
		case o == 0:
			return middle, true
		case o < 0:
			high = middle
		default:
			low = middle + 1
		}
	}
	return low, false
}
