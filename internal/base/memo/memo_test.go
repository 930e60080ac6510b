package memo

import "testing"

func TestMapStaysWithinItsLimit(t *testing.T) {
	const limit, size = 1 << 20, 1000
	m := Map[int, int]{Limit: limit}
	for i := range 10_000 {
		m.Put(i, -i, size)
		if value, ok := m.Get(i); !ok || value != -i {
			t.Fatalf("entry %d: got %d, %v", i, value, ok)
		}
		if len(m.entries)*size > limit {
			t.Fatalf("the map has %d entries of %d bytes", len(m.entries), size)
		}
	}
	m.Put(-1, 1, limit/2)
	if _, ok := m.Get(-1); ok {
		t.Error("the map keeps an entry that takes half of its limit")
	}
}
