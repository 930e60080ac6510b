package value

import "testing"

func TestInfiniteSetsWithEmptyOperands(t *testing.T) {
	h := NewTable(nil).NewHeap()
	one, unit, unknown := h.Set(h.Int(0)), h.Set(EmptyTuple), h.Difference(Nat, Ints)
	for _, c := range []struct {
		a, b          Value
		equal, finite string
	}{
		{h.Product(Nat, EmptySet), h.Product(Ints, EmptySet), "TRUE", "TRUE"},
		{h.Product(Nat, EmptySet), EmptySet, "TRUE", "TRUE"},
		{h.Product(Nat, h.Product(Nat, EmptySet)), h.FuncSet(Ints, EmptySet), "TRUE", "TRUE"},
		{h.FuncSet(EmptySet, Nat), h.FuncSet(EmptySet, Ints), "TRUE", "TRUE"},
		{h.SeqSet(EmptySet), unit, "TRUE", "TRUE"},
		{h.PowerSet(h.Product(Nat, EmptySet)), h.PowerSet(h.Product(Ints, EmptySet)), "TRUE", "TRUE"},
		{h.FuncSet(Nat, one), h.FuncSet(Ints, one), "FALSE", "TRUE"},
		{h.Product(Nat, one), h.Product(Ints, one), "FALSE", "FALSE"},
		{h.SeqSet(one), h.SeqSet(h.Range(0, 1)), "FALSE", "FALSE"},
		{h.Product(Nat, unknown), h.Product(Ints, unknown), "error", "error"},
	} {
		result := func(f func() bool) (text string) {
			if Catch(func() { text = h.Format(Bool(f())) }) != nil {
				return "error"
			}
			return text
		}
		equal, finite := result(func() bool { return h.Equal(c.a, c.b) }), result(func() bool { return h.IsFinite(c.a) })
		if equal != c.equal || finite != c.finite {
			t.Errorf("%s and %s: equal is %s and finite is %s, want %s and %s", h.Format(c.a), h.Format(c.b), equal, finite, c.equal, c.finite)
		}
	}
}
