package explorer_test

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"mc/explorer"
	"mc/internal/core"
	"mc/model"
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

func nodeOf(s core.Ptr) uint32 { return *core.As[uint32](s) }

// system returns g as an untyped model whose functions all read states with read.
func (g digraph) system(read func(core.Ptr) uint32, goal func(uint32) bool) *core.System {
	sys := core.NewSystem(reflect.TypeFor[uint32]())
	sys.Name, sys.Init = "digraph", func(add func(core.Ptr)) { add(sys.New()) }
	for i := range 3 {
		sys.Rules = append(sys.Rules, core.Rule{Name: fmt.Sprint("Edge", i), Expand: func(s core.Ptr, out *core.Steps) {
			*core.As[uint32](out.Step()) = g[read(s)][i]
		}})
	}
	reached := func(s core.Ptr) bool { return goal(read(s)) }
	sys.Properties = []core.Property{model.Goal("goal", "", reached), model.Recurrence("recurs", "", reached)}
	return sys
}

// levels is a sequential breadth-first search that keeps the first node for each key.
func (g digraph) levels(key func(uint32) uint32) (levels [][]uint32) {
	seen := map[uint32]bool{key(0): true}
	for next := []uint32{0}; len(next) > 0; {
		levels, next = append(levels, next), nil
		for _, from := range levels[len(levels)-1] {
			for _, to := range g[from] {
				if !seen[key(to)] {
					seen[key(to)], next = true, append(next, to)
				}
			}
		}
	}
	return levels
}

// trace returns the path from the first level to a goal in the last that takes the
// least node at each step backward.
func (g digraph) trace(levels [][]uint32, goal func(uint32) bool, order func(a, b uint32) int) (nodes []uint32) {
	for _, level := range slices.Backward(levels) {
		sorted := slices.SortedFunc(slices.Values(level), order)
		node := sorted[slices.IndexFunc(sorted, goal)]
		nodes = slices.Insert(nodes, 0, node)
		goal = func(from uint32) bool { return slices.Contains(g[from][:], node) }
	}
	return nodes
}

func TestKeyAgainstSequentialSearch(t *testing.T) {
	for seed := range uint64(8) {
		g, keyed := randomDigraph(seed, 20_000), seed&1 != 0
		key, order := func(n uint32) uint32 { return n }, cmp.Compare[uint32]
		if keyed {
			key = func(n uint32) uint32 { return n / 2 }
		}
		levels := g.levels(key)
		var sizes []uint64
		depth := make([]int, len(g))
		for i, level := range levels {
			sizes = append(sizes, uint64(len(level)))
			for _, n := range level {
				depth[n] = i + 1
			}
		}
		goal := func(n uint32) bool { return depth[n] == 12 }
		sys := g.system(func(s core.Ptr) uint32 {
			if nodeOf(s)%64 == 0 {
				runtime.Gosched() // lets later portions overtake this one
			}
			return nodeOf(s)
		}, goal)
		if keyed {
			sys.KeyWords, sys.Key = 2, func(s core.Ptr, k []uint64) { k[1] |= uint64(key(nodeOf(s))) }
		}
		for _, workers := range []int{1, 4} {
			r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: workers, KeepGoing: true, Check: []string{"goal"}})
			if err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(r.States.Levels, sizes) || strings.Contains(r.Forgets, "can hide") != keyed {
				t.Fatalf("seed %d, %d workers: levels %d counted %q, want %d", seed, workers, r.States.Levels, r.Forgets, sizes)
			}
			got := []uint32{0}
			for _, step := range r.Properties[0].Path.Steps {
				got = append(got, nodeOf(step.After.Ptr()))
			}
			if want := g.trace(levels[:12], goal, order); !slices.Equal(got, want) {
				t.Errorf("seed %d, %d workers: trace %d, want %d", seed, workers, got, want)
			}
		}
	}
}

func TestKeyRefusalsAndLimits(t *testing.T) {
	sys := randomDigraph(1, 50_000).system(nodeOf, func(uint32) bool { return false })
	sys.KeyWords, sys.Key = 1, func(s core.Ptr, k []uint64) { k[0] = uint64(nodeOf(s)) }
	goal := []string{"goal"}
	for want, opt := range map[string]explorer.Options{
		"depth-first search": {Check: goal, Search: explorer.DepthFirst},
		"the fp64 store":     {Check: goal, Store: explorer.StoreFP64},
		"a run directory":    {Check: goal, Dir: t.TempDir()},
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
		build := func(read func(core.Ptr) uint32) *core.System {
			sys := g.system(read, goal)
			sys.Within = func(s core.Ptr) bool { return read(s) != 7 }
			if len(check) == 1 {
				sys.KeyWords, sys.Key = 1, func(s core.Ptr, k []uint64) { k[0] = uint64(read(s)) }
			}
			return sys
		}
		sys := build(func(core.Ptr) uint32 { panic("the search uses the caller's context") })
		sys.NewWorker = func() *core.System {
			var busy atomic.Bool
			return build(func(s core.Ptr) uint32 {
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
	for want, edit := range map[string]func(*core.System){
		"action Edge1 in state node 0": func(sys *core.System) { sys.Rules[1].Expand = func(core.Ptr, *core.Steps) { panic("boom") } },
		"property goal in state node 1": func(sys *core.System) {
			sys.Properties[0].OnRequest, sys.Properties[0].Tell = false, func(core.Ptr) error { panic("boom") }
		},
		"a liveness property or fairness condition in state node 0": func(sys *core.System) {
			sys.Properties[1].To = func(core.Ptr) bool { panic("boom") }
		},
		"Key in state node 0": func(sys *core.System) {
			sys.Properties, sys.KeyWords, sys.Key = nil, 1, func(core.Ptr, []uint64) { panic("boom") }
		},
	} {
		sys := digraph{{1, 1, 1}, {}}.system(nodeOf, func(n uint32) bool { return n == 1 })
		sys.Render = func(s core.Ptr) string { return fmt.Sprint("node ", nodeOf(s)) }
		edit(sys)
		var defect *explorer.ModelError
		if _, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{}); !errors.As(err, &defect) ||
			!strings.HasPrefix(defect.Detail, want+": panic: boom") || !strings.Contains(defect.Detail, t.Name()) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
