package explorer_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"mc/explorer"
	"mc/model"
	"mc/model/transition"
)

// digraph lists the successors of each node. Node 0 is initial.
type digraph [][3]uint32

func randomDigraph(seed uint64, nodes uint32) digraph {
	r, g := rand.New(rand.NewPCG(seed, 0)), make(digraph, nodes)
	for i := range g {
		g[i] = [3]uint32{r.Uint32N(nodes), r.Uint32N(nodes), r.Uint32N(nodes)}
	}
	return g
}

func nodeOf(s transition.Ptr) uint32 { return *transition.As[uint32](s) }

// system returns g as an untyped model whose functions all read states with read.
func (g digraph) system(read func(transition.Ptr) uint32, goal func(uint32) bool) *transition.System {
	sys := transition.NewSystem(reflect.TypeFor[uint32]())
	sys.Name, sys.Init = "digraph", func(add func(transition.Ptr)) { add(sys.New()) }
	for i := range 3 {
		sys.Rules = append(sys.Rules, transition.Rule{Name: fmt.Sprint("Edge", i), Expand: func(s transition.Ptr, out *transition.Steps) {
			*transition.As[uint32](out.Step()) = g[read(s)][i]
		}})
	}
	reached := func(s transition.Ptr) bool { return goal(read(s)) }
	sys.Properties = []transition.Property{model.Goal("goal", "", reached), model.Recurrence("recurs", "", reached)}
	return sys
}

func TestKeyRefusalsAndLimits(t *testing.T) {
	sys := randomDigraph(1, 50_000).system(nodeOf, func(uint32) bool { return false })
	sys.KeyWords, sys.Key = 1, func(s transition.Ptr, k []uint64) { k[0] = uint64(nodeOf(s)) }
	goal := []string{"goal"}
	for want, opt := range map[string]explorer.Options{
		"depth-first search": {Check: goal, Search: explorer.DepthFirst},
		"the interned store": {Check: goal, Store: explorer.StoreInterned},
		"liveness checking":  {},
	} {
		if _, err := explorer.CheckSystem(t.Context(), sys, opt); err == nil || !strings.Contains(err.Error(), want+" does not support") {
			t.Errorf("%s: got %v", want, err)
		}
	}
	if _, err := explorer.NewShardsSystem(sys, t.TempDir(), explorer.Options{Check: goal}); err == nil {
		t.Error("a sharded run accepts a key")
	}
	for kind, opt := range map[explorer.ReasonKind]explorer.Options{
		explorer.MaxStates: {Check: goal, MaxStates: 2000},
		explorer.Memory:    {Check: goal, Memory: 500 << 10},
	} {
		if r, err := explorer.CheckSystem(t.Context(), sys, opt); err != nil || r.Exhaustive || !r.Cut.By(kind) {
			t.Errorf("limit %d: got %+v, %v", kind, r, err)
		}
	}
}

func TestWorkersHavePrivateContexts(t *testing.T) {
	g, goal := randomDigraph(2, 4000), func(n uint32) bool { return n == 3999 }
	for _, check := range [][]string{{"goal"}, {"goal", "recurs"}} {
		build := func(read func(transition.Ptr) uint32) *transition.System {
			sys := g.system(read, goal)
			sys.Within = func(s transition.Ptr) bool { return read(s) != 7 }
			if len(check) == 1 {
				sys.KeyWords, sys.Key = 1, func(s transition.Ptr, k []uint64) { k[0] = uint64(read(s)) }
			}
			return sys
		}
		sys := build(func(transition.Ptr) uint32 { panic("the search uses the caller's context") })
		sys.NewWorker = func() *transition.System {
			var busy atomic.Bool
			return build(func(s transition.Ptr) uint32 {
				if busy.Swap(true) {
					panic("two goroutines share a context")
				}
				runtime.Gosched()
				busy.Store(false)
				return nodeOf(s)
			})
		}
		got, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 4, Check: check, KeepGoing: true})
		want, wantErr := explorer.CheckSystem(t.Context(), build(nodeOf), explorer.Options{Workers: 1, Check: check, KeepGoing: true})
		if err = errors.Join(err, wantErr); err != nil {
			t.Fatal(err)
		}
		if got.Properties[0].Path == nil || !reflect.DeepEqual([]any{got.States, got.Actions, got.Properties}, []any{want.States, want.Actions, want.Properties}) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestPanicsShowRenderedStates(t *testing.T) {
	for want, edit := range map[string]func(*transition.System){
		"action Edge1 in state node 0": func(sys *transition.System) {
			sys.Rules[1].Expand = func(transition.Ptr, *transition.Steps) { panic("boom") }
		},
		"property goal in state node 1": func(sys *transition.System) {
			sys.Properties[0].OnRequest, sys.Properties[0].Tell = false, func(transition.Ptr) error { panic("boom") }
		},
		"a liveness property or fairness condition in state node 0": func(sys *transition.System) {
			sys.Properties[1].To = func(transition.Ptr) bool { panic("boom") }
		},
		"Key in the initial state node 0": func(sys *transition.System) {
			sys.Properties, sys.KeyWords, sys.Key = nil, 1, func(transition.Ptr, []uint64) { panic("boom") }
		},
	} {
		sys := digraph{{1, 1, 1}, {}}.system(nodeOf, func(n uint32) bool { return n == 1 })
		sys.Render = func(s transition.Ptr) string { return fmt.Sprint("node ", nodeOf(s)) }
		edit(sys)
		var defect *explorer.ModelError
		if _, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{}); !errors.As(err, &defect) ||
			!strings.HasPrefix(defect.Detail, want+": panic: boom") || !strings.Contains(defect.Detail, t.Name()) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
