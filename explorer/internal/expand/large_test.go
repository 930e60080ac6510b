package expand

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/model"
	"mc/model/transition"
)

// large is big enough for prefix copies, small batches and packing by difference.
type large [1001]uint8

// recorder is a sink that records successors in order.
type recorder struct {
	sys    *transition.System
	packer *pack.Packer
	states []large
}

func (r *recorder) Add(b *store.Batch) {
	for i := range b.N {
		s := r.sys.New()
		r.packer.Unpack(unsafe.Pointer(s), &b.State(i)[0])
		r.states = append(r.states, *transition.As[large](s))
	}
	b.N = 0
}

func (*recorder) Decided(int, Where) {}

// expandLarge expands states with a rule that has one step for each given index.
// The step increments that byte. Every third byte up to byte 300 may hold 0 to 3.
func expandLarge(from []large, indexes []int) ([]large, error) {
	m := &model.Model[large]{Widest: new(large), Rules: []model.Rule[large]{{Name: "Increment",
		Expand: func(_ *large, out *model.Steps[large]) {
			for _, i := range indexes {
				out.Step()[i]++
			}
		}}}}
	for i := 0; i <= 300; i += 3 {
		m.Widest[i] = 3
	}
	r := &recorder{sys: transition.Of(m), packer: pack.ForMask(m.Widest[:])}
	x := New(Options{Model: r.sys, Packer: r.packer, Fault: errors.New}, r)
	x.Begin(Open(nil, Counts{}))
	packed := make([]uint64, r.packer.Words())
	for _, s := range from {
		r.packer.Pack(&packed[0], unsafe.Pointer(r.sys.Clone(transition.PtrOf(&s))), 1)
		x.Load(&packed[0], 0)
		x.Expand()
	}
	x.Flush()
	return r.states, x.Err()
}

func TestLargeSuccessorsArriveInOrder(t *testing.T) {
	indexes := []int{0, 3, 63, 66, 126, 129, 189, 192, 255, 258, 300}
	var from, want []large
	for i := 0; i <= 300; i += 3 {
		var s large
		s[i], s[300-i] = 1, 2
		from = append(from, s)
		for _, k := range indexes {
			want = append(want, s)
			want[len(want)-1][k]++
		}
	}
	if got, err := expandLarge(from, indexes); err != nil || !slices.Equal(got, want) {
		t.Errorf("the %d successors differ from the %d expected ones (error: %v)", len(got), len(want), err)
	}
}

func TestLargeSuccessorOutsideMask(t *testing.T) {
	for _, i := range []int{1, 301, 319, 320, 700, 1000} {
		_, err := expandLarge(make([]large, 1), []int{0, i, 3})
		want := fmt.Sprintf("action Increment: a state does not fit the encoding: large[%d] is 1", i)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got error %v, want %q", err, want)
		}
	}
}
