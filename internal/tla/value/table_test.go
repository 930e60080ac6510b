package value

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"slices"
	"strconv"
	"sync"
	"testing"
)

// sample interns a distinct value for each i.
func sample(h *Heap, i int) Value {
	defer h.Release(h.Mark())
	return h.Intern(h.Tuple(h.Int(1<<30+i), h.MapsTo(h.String(strconv.Itoa(i%50)), h.Model("t_x"))))
}

func TestWorkersAgreeOnHandles(t *testing.T) {
	table := NewTable(nil)
	var handles [4][]Value
	var workers sync.WaitGroup
	for w := range handles {
		workers.Go(func() {
			h := table.NewHeap()
			for i := range 15_000 {
				handles[w] = append(handles[w], sample(h, i))
			}
			if _, err := table.Save(io.Discard, 0); err != nil {
				t.Error(err)
			}
		})
	}
	workers.Wait()
	for _, other := range handles[1:] {
		if !slices.Equal(handles[0], other) {
			t.Fatal("workers have different handles for equal values")
		}
	}
	if want := 3 + 2*15_000 + 3*50 + 1; table.Len() != want {
		t.Errorf("the table has %d values, want %d", table.Len(), want)
	}
}

func TestArenaReusesChunksOfAnySize(t *testing.T) {
	h := newHeap()
	sizes := []int{3, 2*chunkUnits - 6, 2*chunkUnits - 4, 5 * chunkUnits, 1, chunkUnits}
	for range sizes {
		h.Reset()
		var sets []Value
		for i, n := range sizes {
			sets = append(sets, h.Expand(h.Range(100+i, 99+i+n)))
		}
		for i, s := range sets {
			if items := h.Items(s); len(items) != sizes[i] || items[0] != h.Int(100+i) || !slices.IsSorted(items) {
				t.Fatalf("set %d of the sizes %v was overwritten", i, sizes)
			}
		}
		sizes = append(sizes[1:], sizes[0])
	}
}

func TestMemoryLimit(t *testing.T) {
	h := newHeap()
	first, limit := sample(h, 0), h.table.Bytes()+10_000
	h.table.SetLimit(limit)
	err := Catch(func() {
		for i := range 1000 {
			sample(h, i)
		}
	})
	if e, ok := errors.AsType[*Error](err); !ok || e.Class != Memory || h.table.Bytes() > limit {
		t.Fatalf("got %v at %d bytes, want a memory error within %d bytes", err, h.table.Bytes(), limit)
	}
	h.table.SetLimit(0)
	if sample(h, 0) != first || sample(h, 1000) == first {
		t.Error("the table is inconsistent after the error")
	}
}

func TestSaveAndLoad(t *testing.T) {
	var file bytes.Buffer
	hashes := map[Value]uint64{}
	for run := range 3 {
		h := newHeap()
		sample(h, -1) // a constant of the specification
		position, err := h.table.Load(bytes.NewReader(file.Bytes()))
		if err != nil {
			t.Fatal(err)
		}
		for v, hash := range hashes {
			if h.Hash(v) != hash {
				t.Fatalf("run %d: the handle %#x changed its value", run, v)
			}
		}
		for i := range 12_000 {
			v := sample(h, run*11_000+i)
			if i == 11_500 {
				v = h.Intern(h.Keep(h.Range(run, 3*chunkUnits)))
			}
			hashes[v] = h.Hash(v)
			if i%4000 == 3999 {
				if position, err = h.table.Save(&file, position); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
}

func TestLoadRejectsBadInput(t *testing.T) {
	h := newHeap()
	sample(h, 1)
	var file bytes.Buffer
	if _, err := h.table.Save(&file, 0); err != nil {
		t.Fatal(err)
	}
	good := file.Bytes()
	load := func(table *Table, data []byte) error {
		_, err := table.Load(bytes.NewReader(data))
		return err
	}
	diverged := newHeap()
	sample(diverged, 2)
	for _, table := range []*Table{NewTable([]string{"other"}), diverged.table} {
		if err := load(table, good); err != errMismatch {
			t.Errorf("Load into a different table: %v", err)
		}
	}
	if err := load(h.table, slices.Concat(good, good)); err != errDamaged {
		t.Errorf("Load of a repeated block: %v", err)
	}
	const headerBytes = 16
	for i := 1; i < len(good); i++ {
		bad := slices.Clone(good)
		bad[i] ^= 0x11
		if load(h.table, good[:i]) == nil || load(h.table, bad) == nil {
			t.Errorf("Load accepts a file that is truncated or changed at byte %d", i)
		}
		binary.LittleEndian.PutUint32(bad[headerBytes-4:], crc32.ChecksumIEEE(bad[headerBytes:]))
		if i >= headerBytes && load(h.table, bad) == nil {
			t.Errorf("Load accepts a change at byte %d with a matching checksum", i)
		}
	}
}

// typicalStep returns a function that updates a nested record, adds it to a
// set and enumerates a power set.
func typicalStep(h *Heap) func() {
	field, key := h.String("a"), h.Model("m")
	record := h.Merge(h.MapsTo(field, h.Int(0)), h.MapsTo(h.String("z"), EmptyTuple))
	f, messages := h.Intern(h.MapsTo(key, record)), h.Intern(h.Set(record, h.With(record, 1, h.Int(7))))
	return func() {
		h.Reset()
		old := h.Apply(f, key)
		updated := h.With(old, h.Index(old, field), h.Int(h.AsInt(h.Apply(old, field))+1))
		h.Intern(h.Merge(h.MapsTo(key, updated), f))
		h.Intern(h.Union(messages, h.Set(updated, old)))
		it := h.Iter(h.PowerSet(messages))
		for s := it.Next(); s != None; s = it.Next() {
			h.Member(old, s)
		}
	}
}

func TestOperationsDoNotAllocate(t *testing.T) {
	if n := testing.AllocsPerRun(10, typicalStep(newHeap())); n != 0 {
		t.Errorf("a step makes %v allocations", n)
	}
}

func BenchmarkStep(b *testing.B) {
	step := typicalStep(newHeap())
	for b.Loop() {
		step()
	}
}
