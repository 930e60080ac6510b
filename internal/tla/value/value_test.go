package value

import (
	"errors"
	"strings"
	"testing"
)

func TestFormat(t *testing.T) {
	h := newHeap()
	for want, v := range map[string]Value{
		`<<{}, <<>>, {FALSE, TRUE}, Nat, Int, STRING, Any>>`: h.Tuple(EmptySet, EmptyTuple, Booleans, Nat, Ints, Strings, Any),

		`{m, "z", "a", "b"}`:  h.Set(h.String("b"), h.String("a"), h.Model("m"), h.String("z")),
		`"é\"\\\n"`:           h.String("é\"\\\n"),
		`[a |-> -2147483648]`: h.MapsTo(h.String("a"), h.Int(-1<<31)),
		`("a b" :> TRUE)`:     h.MapsTo(h.String("a b"), True),
		`[a: Seq(1..99)]`:     h.RecordSet(h.MapsTo(h.String("a"), h.SeqSet(h.Range(1, 99)))),
		`SUBSET (Nat \ {0})`:  h.PowerSet(h.Difference(Nat, h.Range(0, 0))),
		`[Nat \X Int -> Nat]`: h.FuncSet(h.Product(Nat, Ints), Nat),
	} {
		if got := h.Format(v); got != want {
			t.Errorf("Format = %s, want %s", got, want)
		}
	}
}

func TestEnumerationOrder(t *testing.T) {
	h := newHeap()
	union := h.Union(h.PowerSet(h.Range(1, 1)), h.Set(h.Range(1, 1)))
	for want, it := range map[string]Iterator{
		"{} {1} {2} {3} {1,2} {1,3} {2,3} {1,2,3}": h.Iter(h.PowerSet(h.Range(1, 3))),
		"{1,2} {1,3} {1,4} {2,3} {2,4} {3,4}":      h.IterChoose(h.KSubsets(2, h.Range(1, 4))),
		"<<1,3>> <<1,4>> <<2,3>> <<2,4>>":          h.Iter(h.Product(h.Range(1, 2), h.Range(3, 4))),
		"2147483646 2147483647":                    h.Iter(h.Range(1<<31-2, 1<<31-1)),
		"{1} {} {1}":                               h.Iter(union),
		"{} {1}":                                   h.IterChoose(union),
	} {
		var elements []string
		mark := h.Mark()
		for x := it.Next(); x != None; x = it.Next() {
			elements = append(elements, strings.ReplaceAll(h.Format(x), " ", ""))
			h.Release(mark)
		}
		if got := strings.Join(elements, " "); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestMembershipDoesNotEnumerate(t *testing.T) {
	h := newHeap()
	one, a, m := h.Int(1), h.String("a"), h.Model("m")
	for _, test := range []struct{ set, inside, outside Value }{
		{Nat, one, h.Int(-1 << 30)},
		{Strings, a, m},
		{h.Set(one, a), one, m},
		{h.Union(h.Range(2, 1<<31-1), h.Set(m)), m, one},
		{h.Intersect(Ints, h.Difference(Nat, h.Set(one))), h.Int(0), one},
		{h.SeqSet(h.PowerSet(Nat)), h.Tuple(h.Range(0, 1<<30)), h.Tuple(h.Range(-1, 0))},
		{h.RecordSet(h.MapsTo(a, Nat)), h.MapsTo(a, one), h.MapsTo(h.String("z"), a)},
		{h.Product(Nat, Any), h.Tuple(one, a), h.MapsTo(h.Int(2), a)},
		{h.Union(h.FuncSet(h.Range(1, 1), Nat), h.FuncSet(h.Range(1, 2), Nat)), h.Tuple(one, one), EmptyTuple},
	} {
		if s := h.Keep(test.set); !h.Member(test.inside, s) || h.Member(test.outside, s) {
			t.Errorf("%s should contain %s but not %s", h.Format(s), h.Format(test.inside), h.Format(test.outside))
		}
	}
}

func TestErrors(t *testing.T) {
	h := newHeap()
	one, a := h.Int(1), h.String("a")
	deep := one
	for range MaxDepth + 2 {
		deep = h.Tuple(deep)
	}
	for _, test := range []struct {
		class Class
		want  string
		f     func()
	}{
		{Evaluation, `the integer 1 with the string "a", in the comparison of <<1>>`, func() { h.Equal(h.Tuple(one), h.Tuple(a)) }},
		{Evaluation, `in the set {1, "a"}`, func() { h.Intern(h.Set(one, a)) }},
		{Evaluation, "typed model value s_x", func() { h.Equal(h.Model("s_x"), h.Model("t_x")) }},
		{Evaluation, "s_x is an element of Nat", func() { h.Member(h.Model("s_x"), Nat) }},
		{Evaluation, "cannot compare", func() { h.Member(a, Booleans) }},
		{Evaluation, "expected a set, but found the integer 1", func() { h.Iter(h.PowerSet(one)) }},
		{Evaluation, "index 1 is outside the domain 1..0", func() { h.Apply(EmptyTuple, one) }},
		{Evaluation, `[a |-> 1] has no field "z"`, func() { h.Apply(h.MapsTo(a, one), h.String("z")) }},
		{Evaluation, "infinite set Nat", func() { h.Intern(h.Tuple(Nat)) }},
		{Evaluation, "overflow", func() { h.Cardinality(h.Range(-1<<31, 1<<31-1)) }},
		{Evaluation, "permutation of model values", func() { h.NewGroup(h.Set(h.Tuple(one))) }},
		{Limit, "SUBSET (1..99)", func() { h.Iter(h.PowerSet(h.Range(1, 99))) }},
		{Limit, "16777215 elements", func() { h.Expand(h.FuncSet(h.Range(1, 9), h.Range(1, 9))) }},
		{Limit, "16777215 elements", func() { h.NewFunc(h.Range(1, 1<<30)) }},
		{Limit, "nested", func() { h.Intern(deep) }},
	} {
		err := Catch(test.f)
		if e, ok := errors.AsType[*Error](err); !ok || e.Class != test.class || !strings.Contains(e.Message, test.want) {
			t.Errorf("got %#v, want class %d and %q", err, test.class, test.want)
		}
	}
}
