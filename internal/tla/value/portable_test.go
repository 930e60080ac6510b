package value

import (
	"slices"
	"testing"
)

func TestMurmur3(t *testing.T) {
	for text, want := range map[string][2]uint64{
		"":      {},
		"hello": {0xcbd8a7b341bd9b02, 0x5b1e906a48ae1d19},
		"The quick brown fox jumps over the lazy dog": {0xe34bbc7bbc071b6c, 0x7a433ca9c49a9347},
	} {
		if got := murmur3([]byte(text)); got != want {
			t.Errorf("%q: got %x, want %x", text, got, want)
		}
	}
}

// TestCodec moves values of every kind to a table in which they have other handles.
func TestCodec(t *testing.T) {
	names := []string{"a", "m", "t_x"}
	from, to := NewTable(names).NewHeap(), NewTable(names).NewHeap()
	to.Intern(to.Tuple(True))
	record, fields := from.NewFunc(from.Set(from.String("a"), from.String("computed")))
	fields[0], fields[1] = from.Int(-2_000_000_000), from.Set(from.Model("m"), from.Model("t_x"))
	values := []Value{False, EmptySet, EmptyTuple, from.Set(EmptySet), from.Tuple(EmptySet), from.String("m"), from.Model("m"), record, from.Tuple(record, record)}

	writer, reader := from.NewCodec(), to.NewCodec()
	var block []uint32
	var sums [][2]uint64
	for i, v := range values {
		values[i] = from.Intern(v)
		vector := []uint64{uint64(values[i])}
		if block = writer.Append(block, vector); slices.Contains(sums, writer.Fingerprint(vector)) {
			t.Errorf("%s has the fingerprint of another value", from.Brief(v))
		}
		sums = append(sums, writer.Fingerprint(vector))
	}
	vectors, err := reader.Decode(block, nil)
	if err != nil || len(vectors) != len(values) {
		t.Fatalf("decoded %d vectors: %v", len(vectors), err)
	}
	for i, v := range values {
		if got := to.Brief(Value(vectors[i])); got != from.Brief(v) || reader.Fingerprint(vectors[i:i+1]) != sums[i] {
			t.Errorf("%s became %s, or its fingerprint changed", from.Brief(v), got)
		}
	}

	// Damage must not cause a panic, and most of it is noticed.
	noticed := 0
	for i := range block {
		for _, word := range []uint32{0, 1, block[i] + 1<<8, uint32(nodeBase) + 99, ^uint32(0)} {
			damaged := slices.Clone(block)
			damaged[i] = word
			if _, err := reader.Decode(damaged, nil); err != nil {
				noticed++
			}
		}
	}
	if noticed < 2*len(block) {
		t.Errorf("only %d of %d damaged blocks were refused", noticed, 5*len(block))
	}
}
