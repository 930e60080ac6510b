package value

import (
	"math/rand/v2"
	"testing"
)

func TestSplitIsAnEncoding(t *testing.T) {
	h, random := NewTable(nil).NewHeap(), rand.New(rand.NewPCG(1, 2))
	originals := map[Value]Value{}
	for range 300 {
		h.Reset()
		items := make([]Value, []int{0, 1, 64, 65, 129, 5000}[random.IntN(6)])
		for i := range items {
			items[i] = h.Tuple(h.Int(i))
		}
		if len(items) > 0 && random.IntN(2) == 0 {
			items[random.IntN(min(3, len(items)))] = h.Tuple(h.Int(-1))
		}
		function, values := h.NewFunc(h.Range(2, len(items)+1))
		copy(values, items)
		v := []Value{h.Tuple(items...), h.Set(items...), function, h.Range(1, len(items)), h.Int(len(items))}[random.IntN(5)]
		split := h.Split(v)
		canonical := h.Intern(v)
		if h.Intern(h.Join(split)) != canonical || h.Split(canonical) != split || !split.Canonical() {
			t.Fatalf("%s is not restored", h.Brief(v))
		}
		if other, known := originals[split]; known && other != canonical {
			t.Fatalf("%s and %s have the same encoding", h.Brief(v), h.Brief(other))
		}
		originals[split] = canonical
	}
}

func TestSimilarValuesShareChunks(t *testing.T) {
	const size, changes = 4000, 500
	h := NewTable(nil).NewHeap()
	items := make([]Value, size)
	for i := range items {
		items[i] = h.Int(2 * i)
	}
	function, set := h.Split(h.Tuple(items...)), h.Split(h.Set(items...))
	before := h.Table().Bytes()
	for i := range changes {
		h.Reset()
		function = h.Split(h.With(h.Join(function), 7*i, True))
		set = h.Split(h.Union(h.Join(set), h.Set(h.Int(14*i+1))))
	}
	if each := (h.Table().Bytes() - before) / (2 * changes); each > 1000 {
		t.Errorf("a change takes %d bytes", each)
	}
}
