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
	index        int32 // -1 if the element is absent
}

func (h *Heap) position(set, x Value) *position {
	return &h.positions[(set*(golden>>32)>>(32-positionBits)+x)%(1<<positionBits)]
}

// locate returns the index of x in an explicit set, or -1.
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
		if i, found := h.search(items, x); found {
			index = i
		}
	}
	if set.Stable() && x.Stable() {
		*cached = position{set, x, int32(index)}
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
