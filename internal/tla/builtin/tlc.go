package builtin

import "mc/internal/tla/value"

func printPair(h *heap, label, v val) val {
	if h.Output != nil {
		h.Output(h.Format(label) + "  " + h.Format(v))
	}
	return v
}

func printValue(h *heap, v val) val {
	if h.Output != nil {
		h.Output(h.Format(v))
	}
	return value.True
}

func assert(h *heap, condition, message val) val {
	if condition != value.True {
		value.FailAs(value.Assertion, "%s", h.Format(message))
	}
	return value.True
}

// sortSeq is an insertion sort, so that it agrees with TLC on ties and on
// operators that are not total orders.
func sortSeq(h *heap, s, _, _ val, less Operator) val {
	sorted, items := h.NewTuple(len(h.Sequence(s)))
	for at, x := range h.Items(s) {
		for ; at > 0 && h.AsBool(less.Call(x, items[at-1])); at-- {
			items[at] = items[at-1]
		}
		items[at] = x
	}
	return sorted
}

// force implements TLCEval. Only symbolic sets are not yet evaluated.
func force(h *heap, v val) val {
	if h.Enumerable(v) {
		return h.Expand(v)
	}
	return v
}
