package value

import (
	"cmp"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

// tree is a simple representation of explicit values, for comparison.
type tree struct {
	kind   Kind   // KindFunc for all functions
	n      int    // a Boolean, an integer, or an index in testNames
	keys   []tree // the sorted elements or domain
	values []tree
}

// The last two names are not ranked.
var testNames = []string{"z", "a", "m", "computed", "computed2"}

func newHeap() *Heap { return NewTable(testNames[:3]).NewHeap() }

// compareTrees returns the order of a and b, and whether TLC can compare them.
func compareTrees(a, b tree) (order int, ok bool) {
	if a.kind != b.kind {
		return cmp.Compare(a.kind, b.kind), a.kind == KindModel || b.kind == KindModel
	}
	if order := cmp.Or(cmp.Compare(a.n, b.n), cmp.Compare(len(a.keys), len(b.keys))); order != 0 {
		return order, true
	}
	other := slices.Concat(b.keys, b.values)
	for i, x := range slices.Concat(a.keys, a.values) {
		if order, ok := compareTrees(x, other[i]); order != 0 {
			return order, ok
		}
	}
	return 0, true
}

func orderTrees(a, b tree) int {
	order, _ := compareTrees(a, b)
	return order
}

func setOf(elements ...tree) tree {
	sorted := slices.SortedFunc(slices.Values(elements), orderTrees)
	return tree{kind: KindSet, keys: slices.CompactFunc(sorted, func(a, b tree) bool { return orderTrees(a, b) == 0 })}
}

func (s tree) index(x tree) int {
	return slices.IndexFunc(s.keys, func(y tree) bool { return orderTrees(x, y) == 0 })
}

// in builds the value in h. It supplies the items in descending order.
func (s tree) in(h *Heap) Value {
	switch s.kind {
	case KindBool:
		return Bool(s.n != 0)
	case KindInt:
		return h.Int(s.n)
	case KindString:
		return h.String(testNames[s.n])
	case KindModel:
		return h.Model(testNames[s.n])
	}
	base := h.Begin()
	for i, key := range slices.Backward(s.keys) {
		h.Push(key.in(h))
		if s.kind == KindFunc {
			h.Push(s.values[i].in(h))
		}
	}
	if s.kind == KindFunc {
		return h.EndPairs(base)
	}
	return h.EndSet(base)
}

// generator draws values that are comparable with each other.
type generator func(*rapid.T) tree

func pick[T any](t *rapid.T, choices ...T) T { return rapid.SampledFrom(choices).Draw(t, "choice") }

func atoms(kind Kind, choices ...int) generator {
	return func(t *rapid.T) tree { return tree{kind: kind, n: pick(t, choices...)} }
}

func sets(element generator, size int) generator {
	return func(t *rapid.T) tree { return setOf(rapid.SliceOfN(rapid.Custom(element), 0, size).Draw(t, "set")...) }
}

func functions(key, result generator) generator {
	return func(t *rapid.T) tree {
		f := tree{kind: KindFunc, keys: sets(key, 3)(t).keys}
		for range f.keys {
			f.values = append(f.values, result(t))
		}
		return f
	}
}

func drawType(t *rapid.T, depth int) generator {
	models := atoms(KindModel, 0, 1, 2, 3)
	choices := []generator{
		atoms(KindInt, 1, 2, 3), models, atoms(KindString, 0, 1, 2, 3, 4), atoms(KindBool, 0, 1),
		atoms(KindInt, 0, 1, -intBias, -intBias-1, intBias-1, intBias, -1<<31, 1<<31-1),
	}
	if depth > 0 && pick(t, true, true, false) {
		inner := drawType(t, depth-1)
		choices = []generator{sets(inner, 3), functions(drawType(t, depth-1), inner)}
	}
	g := pick(t, choices...)
	return func(t *rapid.T) tree { return pick(t, g, g, g, g, models)(t) }
}

// anyHandle returns a temporary or canonical handle for s.
func anyHandle(t *rapid.T, h *Heap, s tree) Value {
	if pick(t, false, true) {
		return h.Intern(s.in(h))
	}
	return s.in(h)
}

func wantTree(t *rapid.T, h *Heap, operation string, got Value, want tree) {
	t.Helper()
	if !h.Equal(got, want.in(h)) || h.Intern(got) != h.Intern(want.in(h)) {
		t.Fatalf("%s = %s, want %s", operation, h.Format(got), h.Format(want.in(h)))
	}
}

func TestComparisonMatchesReference(t *testing.T) {
	h, other := newHeap(), newHeap()
	proptest.CheckN(t, 500, func(t *rapid.T) {
		g := drawType(t, 2)
		a, b := g(t), pick(t, g, drawType(t, 2))(t)
		x, y := anyHandle(t, h, a), anyHandle(t, h, b)
		want, ok := compareTrees(a, b)
		if got := h.Order(x, y); got != want {
			t.Fatalf("Order(%s, %s) = %d, want %d", h.Format(x), h.Format(y), got, want)
		}
		var equal bool
		if err := Catch(func() { equal = h.Equal(x, y) }); (err == nil) != ok || equal != (want == 0) {
			t.Fatalf("Equal(%s, %s) = %t, %v", h.Format(x), h.Format(y), equal, err)
		}
		if (h.Intern(x) == h.Intern(y)) != equal || (h.Hash(x) == other.Hash(b.in(other))) != equal {
			t.Fatalf("the handles or hashes of %s and %s contradict Equal", h.Format(x), h.Format(y))
		}
	})
}

func TestSetOperationsMatchReference(t *testing.T) {
	h := newHeap()
	proptest.CheckN(t, 150, func(t *rapid.T) {
		h.Reset()
		g := sets(drawType(t, 1), 30)
		a, b := g(t), g(t)
		x, y := anyHandle(t, h, a), anyHandle(t, h, b)
		if pick(t, false, true) {
			x = h.lazyUnion(x, x)
		}
		var inside, outside []tree
		for i, element := range a.keys {
			wantTree(t, h, "element", h.Elements(x)[i], element)
			if b.index(element) >= 0 {
				inside = append(inside, element)
			} else {
				outside = append(outside, element)
			}
		}
		union := setOf(slices.Concat(a.keys, b.keys)...)
		wantTree(t, h, "Union", h.Union(x, y), union)
		wantTree(t, h, "BigUnion", h.BigUnion(h.Set(x, y)), union)
		wantTree(t, h, "Intersect", h.Intersect(x, y), setOf(inside...))
		wantTree(t, h, "Difference", h.Difference(x, y), setOf(outside...))
		if h.Subset(x, y) != (len(outside) == 0) || h.Cardinality(x) != len(a.keys) {
			t.Fatalf("Subset or Cardinality is wrong for %s and %s", h.Format(x), h.Format(y))
		}
	})
}

func TestFunctionsMatchReference(t *testing.T) {
	h := newHeap()
	proptest.CheckN(t, 200, func(t *rapid.T) {
		h.Reset()
		g := functions(drawType(t, 1), drawType(t, 0))
		a, b := g(t), g(t)
		f := anyHandle(t, h, a)
		merged := tree{kind: KindFunc, keys: setOf(slices.Concat(a.keys, b.keys)...).keys}
		for _, key := range merged.keys {
			x, i := anyHandle(t, h, key), a.index(key)
			if got := h.Index(f, x); got != i {
				t.Fatalf("Index(%s, %s) = %d, want %d", h.Format(f), h.Format(x), got, i)
			}
			if i < 0 {
				merged.values = append(merged.values, b.values[b.index(key)])
				continue
			}
			merged.values = append(merged.values, a.values[i])
			wantTree(t, h, "With", h.Apply(h.With(f, i, x), x), key)
			wantTree(t, h, "Apply", h.Apply(f, x), a.values[i])
		}
		wantTree(t, h, "Merge", h.Merge(f, anyHandle(t, h, b)), merged)
		for range 3 { // Later passes find the domains in the table, and then in the cache.
			extended := f
			for i, key := range b.keys {
				extended = h.Intern(h.Extend(extended, anyHandle(t, h, key), anyHandle(t, h, b.values[i])))
			}
			wantTree(t, h, "Extend", extended, merged)
		}
	})
}

func TestSymbolicSetsMatchReference(t *testing.T) {
	h := newHeap()
	proptest.CheckN(t, 60, func(t *rapid.T) {
		h.Reset()
		key, result := drawType(t, 1), drawType(t, 0)
		a, b := sets(key, 4)(t), sets(result, 3)(t)
		subsets, maps := []tree{setOf()}, []tree{{kind: KindFunc, keys: a.keys}}
		for _, x := range a.keys {
			for _, s := range subsets {
				subsets = append(subsets, setOf(append([]tree{x}, s.keys...)...))
			}
			var longer []tree
			for _, f := range maps {
				for _, y := range b.keys {
					longer = append(longer, tree{KindFunc, 0, a.keys, append(slices.Clone(f.values), y)})
				}
			}
			maps = longer
		}
		check := func(s Value, want tree, probe tree) {
			s = pick(t, s, h.Keep(s))
			if h.Member(probe.in(h), s) != (want.index(probe) >= 0) || h.Size(s) < int64(len(want.keys)) {
				t.Fatalf("Member or Size is wrong for %s and %s", h.Format(s), h.Format(probe.in(h)))
			}
			if !h.Subset(want.in(h), s) || !h.Subset(s, want.in(h)) {
				t.Fatalf("Subset is wrong for %s", h.Format(s))
			}
			wantTree(t, h, "symbolic set", s, want)
		}
		check(h.PowerSet(a.in(h)), setOf(subsets...), sets(key, 2)(t))
		check(h.FuncSet(a.in(h), b.in(h)), setOf(maps...), functions(key, result)(t))
		k := pick(t, 2, 1, 0, 3)
		subsets = slices.DeleteFunc(subsets, func(s tree) bool { return len(s.keys) != k })
		check(h.KSubsets(k, a.in(h)), setOf(subsets...), sets(key, 2)(t))
	})
}

// renamed does not sort its result, which only the method in may use.
func (s tree) renamed(perm []int) tree {
	image := tree{kind: s.kind, n: s.n}
	if s.kind == KindModel {
		image.n = perm[s.n]
	}
	for _, key := range s.keys {
		image.keys = append(image.keys, key.renamed(perm))
	}
	for _, v := range s.values {
		image.values = append(image.values, v.renamed(perm))
	}
	return image
}

func TestLeastMatchesReference(t *testing.T) {
	h := newHeap()
	swap := func(a, b string) Value {
		return h.Merge(h.MapsTo(h.Model(a), h.Model(b)), h.MapsTo(h.Model(b), h.Model(a)))
	}
	group := h.NewGroup(h.Set(swap("z", "a"), swap("a", "computed")))
	perms := [][]int{{0, 1, 2, 3}, {0, 3, 2, 1}, {1, 0, 2, 3}, {1, 3, 2, 0}, {3, 0, 2, 1}, {3, 1, 2, 0}}
	if group.Len() != len(perms) {
		t.Fatalf("the group has %d permutations, want %d", group.Len(), len(perms))
	}
	p := h.NewPermuter(group)
	proptest.CheckN(t, 200, func(t *rapid.T) {
		h.Reset()
		orbit := make([][]Value, len(perms))
		for range 3 {
			v := drawType(t, 2)(t)
			for i, perm := range perms {
				orbit[i] = append(orbit[i], h.Intern(v.renamed(perm).in(h)))
			}
		}
		want := slices.MinFunc(orbit, func(a, b []Value) int { return slices.CompareFunc(a, b, h.Compare) })
		for _, state := range orbit {
			got := slices.Clone(state)
			if p.Least(got, got); !slices.Equal(got, want) {
				t.Fatalf("Least = %s, want %s", h.Format(h.Tuple(got...)), h.Format(h.Tuple(want...)))
			}
		}
	})
}
