package value

import (
	"errors"
	"testing"
)

func TestDoublingSetStopsAtLimit(t *testing.T) {
	h := NewTable(nil).NewHeap()
	for name, double := range map[string]func(Value) Value{
		"product":      func(s Value) Value { return h.Product(s, s) },
		"functions":    func(s Value) Value { return h.FuncSet(s, h.PowerSet(s)) },
		"intersection": func(s Value) Value { return h.Intersect(s, h.Difference(s, Nat)) },
		"union":        func(s Value) Value { return h.Union(s, s) },
	} {
		err := Catch(func() {
			s := h.SeqSet(Ints)
			for range 60 {
				s = double(s)
			}
		})
		if e, ok := errors.AsType[*Error](err); !ok || e.Class != Limit {
			t.Errorf("%s: got %v, want a limit error", name, err)
		}
	}
}
