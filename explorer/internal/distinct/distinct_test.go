package distinct

import (
	"encoding/binary"
	"reflect"
	"testing"
)

func TestCounts(t *testing.T) {
	counts := []uint64{1, 7, 127, 1000, 30_000}
	var all Sketches
	var added Cache
	var halves [2]Sketches
	for state := range uint64(60_000) {
		var digest []byte
		for _, n := range counts {
			digest = binary.LittleEndian.AppendUint64(digest, state%n)
		}
		all.Add(digest, &added)
		halves[state%2].Add(digest, nil)
	}
	for i, want := range counts {
		got, estimated := all.Count(i)
		if estimated != (want >= size) || !estimated && got != want || 4*got < 3*want || 4*got > 5*want {
			t.Errorf("%d values: counted %d, estimated %t", want, got, estimated)
		}
	}
	if !reflect.DeepEqual(Union(halves[1], halves[0]), all) {
		t.Error("the union of two halves differs from the whole")
	}
}
