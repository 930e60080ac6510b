package transition_test

import (
	"errors"
	"io"
	"reflect"
	"slices"
	"testing"

	"mc/model"
	"mc/model/transition"
)

// interleaved steps from 0 to each of 1 to 40, alternating between its rules.
// In any other state it fails after the first successor.
func interleaved() *transition.System {
	sys := transition.NewSystem(reflect.TypeFor[uint32]())
	sys.Rules = []transition.Rule{{Name: "Even"}, {Name: "Odd"}}
	sys.ActionConstraint = func(before, after transition.Ptr) bool {
		return *transition.As[uint32](after) <= *transition.As[uint32](before)+4
	}
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		for n := uint32(1); n <= 40; n++ {
			emit(model.Action{Rule: uint16(n % 2), Args: model.Args{uint8(n)}}, transition.PtrOf(&n))
			if *transition.As[uint32](s) != 0 {
				return io.EOF
			}
		}
		return nil
	})
	return sys
}

func TestNext(t *testing.T) {
	sys := interleaved()
	odd, err := sys.Without("Even")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		sys  *transition.System
		from uint32
		want []uint32
		err  error
	}{{sys, 0, []uint32{1, 2, 3, 4}, nil}, {odd, 0, []uint32{1, 3}, nil}, {sys, 1, []uint32{1}, io.EOF}} {
		var single, batched []uint32
		err := c.sys.NewStepper(transition.Exact).Successors(transition.PtrOf(&c.from), func(st *transition.Step) {
			if st.Within() {
				single = append(single, *transition.As[uint32](st.State))
			}
		})
		var g *transition.BatchStepper
		g = c.sys.NewBatchStepper(transition.Exact, 3, func(actions []model.Action) {
			for i := range actions {
				if g.Allows(g.At(i)) {
					batched = append(batched, *transition.As[uint32](g.At(i)))
				}
			}
		})
		sys.Copy(g.Current(), transition.PtrOf(&c.from))
		batchErr := g.Guard(func() { g.Gather(); g.Flush() })
		if !slices.Equal(single, c.want) || !slices.Equal(batched, c.want) || !errors.Is(err, c.err) || !errors.Is(batchErr, c.err) {
			t.Errorf("got %d, %v and in batches %d, %v; want %d, %v", single, err, batched, batchErr, c.want, c.err)
		}
	}
	if after, _ := sys.Successor(sys.New(), model.Action{Rule: 1, Args: model.Args{39}}); transition.ValueOf[uint32](after) != 39 {
		t.Errorf("the derived rule leads to %d, want 39", transition.ValueOf[uint32](after))
	}
}
