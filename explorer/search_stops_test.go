package explorer_test

// This file stops the search of a Go model in every way, on levels that are wide enough for several workers.

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"mc/explorer"
	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/testtier"
	"mc/model"
)

// layerNode has two words, so that the interned store has parts to share.
type layerNode struct{ Level, Index uint64 }

// layers is a graph whose steps lead to the next level, or back to the first. One node breaks the
// invariant, one has no successors, and the steps from one break the action property.
type layers struct {
	seed, initial, width, depth uint64
	bad, stuck, badStep         layerNode
	check                       []string
	onExpand                    func()
}

func drawLayers(r *rand.Rand) *layers {
	g := &layers{seed: r.Uint64(), width: 300 + r.Uint64N(1500), depth: 7, onExpand: func() {}}
	g.initial = []uint64{9, g.width}[r.IntN(2)]
	node := func() layerNode { return layerNode{1 + r.Uint64N(g.depth+2), r.Uint64N(g.width)} }
	g.bad, g.stuck, g.badStep = node(), node(), node()
	g.check = [][]string{{"state"}, {"step"}, {model.DeadlockName}, {"state", "step", model.DeadlockName}}[r.IntN(4)]
	return g
}

func (g *layers) successor(s layerNode, rule uint64) layerNode {
	if s.Level == g.depth {
		return layerNode{1, rule}
	}
	return layerNode{s.Level + 1, rand.NewPCG(g.seed+rule, s.Level<<32|s.Index).Uint64() % g.width}
}

const layerRules = 6

func (g *layers) model() *model.Model[layerNode] {
	m := &model.Model[layerNode]{Name: "layers", Init: func(add func(layerNode)) {
		for i := range g.initial {
			add(layerNode{1, i})
		}
	}, Properties: []model.Property[layerNode]{
		model.Invariant("state", "", func(s *layerNode) error { return failIf(*s == g.bad, "bad") }),
		model.ActionProperty("step", "", func(s *layerNode, _ model.Action, _ *layerNode) error { return failIf(*s == g.badStep, "bad") }),
	}}
	for rule := range uint64(layerRules) {
		m.Rules = append(m.Rules, model.Rule[layerNode]{Name: fmt.Sprint("R", rule), Expand: func(s *layerNode, out *model.Steps[layerNode]) {
			if g.onExpand(); *s != g.stuck {
				*out.Step() = g.successor(*s, rule)
			}
		}})
	}
	return m
}

// reference returns the sizes of the levels, and the level of each reachable node that decides a property.
func (g *layers) reference() (sizes []uint64, found map[string]int) {
	level := map[layerNode]bool{}
	for i := range g.initial {
		level[layerNode{1, i}] = true
	}
	for found = map[string]int{}; uint64(len(sizes)) < g.depth; {
		sizes = append(sizes, uint64(len(level)))
		for name, s := range map[string]layerNode{"state": g.bad, "step": g.badStep, model.DeadlockName: g.stuck} {
			if level[s] && (name != "step" || s != g.stuck) {
				found[name] = len(sizes)
			}
		}
		next := map[layerNode]bool{}
		for s := range level {
			for rule := uint64(0); rule < layerRules && s != g.stuck; rule++ {
				next[g.successor(s, rule)] = true
			}
		}
		level = next
	}
	return sizes, found
}

// judge fails if a result omits a violation in the levels that it reports, or in the level that exceeds the state limit.
func (g *layers) judge(t *testing.T, opt explorer.Options, r *explorer.Result[layerNode]) {
	t.Helper()
	sizes, found := g.reference()
	got := r.States.Levels
	wholeInit := len(got) > 1 || !r.Cut.By(explorer.Memory)
	if len(got) > len(sizes) || wholeInit && !slices.Equal(got, sizes[:len(got)]) || r.Complete && len(got) < len(sizes) {
		t.Fatalf("%+v, %+v: levels %v, complete %v; want %v", g, opt, got, r.Complete, sizes)
	}
	for _, p := range r.Properties {
		checked := len(got) - 1
		if p.Name == "state" && wholeInit {
			if checked++; r.Cut.By(explorer.MaxStates) && r.States.Distinct <= opt.MaxStates {
				checked++
			}
		}
		level, violated := found[p.Name], p.Verdict == model.Violated
		if violated && level == 0 || !violated && level > 0 && level <= checked || p.Verdict == model.Holds && (level > 0 || !r.Complete) {
			t.Fatalf("%+v, %+v: %s is %s after %v (%+v); its violation is in level %d", g, opt, p.Name, p.Verdict, got, r.Cut, level)
		}
	}
}

// drawStop returns the options and the context of a search that one of the limits may stop.
func (g *layers) drawStop(t *testing.T, r *rand.Rand, opt explorer.Options) (context.Context, explorer.Options) {
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	g.onExpand = func() {}
	switch opt.Workers = 1 + r.IntN(3); r.IntN(4) {
	case 0:
		opt.MaxDepth = 1 + r.IntN(int(g.depth))
	case 1:
		opt.MaxStates = 1 + r.Uint64N(g.depth*g.width)
	case 2:
		var left atomic.Int64
		left.Store(r.Int64N(int64(3 * layerRules * g.width)))
		g.onExpand = func() {
			if left.Add(-1) == 0 {
				cancel()
				time.Sleep(time.Millisecond) // The search usually notices the interrupt in this level.
			}
		}
	}
	return ctx, opt.WithPortions(1 << r.IntN(9))
}

func TestStoppedSearchesOmitNothing(t *testing.T) {
	testtier.Long(t)
	for seed := range testtier.Pick[uint64](12, 600) {
		r := rand.New(rand.NewPCG(seed, 1))
		g := drawLayers(r)
		for _, store := range explorer.Stores() {
			ctx, opt := g.drawStop(t, r, explorer.Options{Check: g.check, Store: store.Name, Memory: []uint64{0, 0, 1, 100_000}[r.IntN(4)]})
			got, err := explorer.Check(ctx, g.model(), opt)
			if err != nil {
				t.Fatalf("%+v, %+v: %v", g, opt, err)
			}
			g.judge(t, opt, got)
		}
	}
}

// The memory changes between the stops, so a saved search can move to disk when it resumes.
func TestStoppedSearchesResume(t *testing.T) {
	testtier.Long(t)
	for seed := range testtier.Pick[uint64](12, 600) {
		r, disk := rand.New(rand.NewPCG(seed, 2)), runstest.NewMemory()
		g := drawLayers(r)
		want := decided(t, g.model(), explorer.Options{Check: g.check, Workers: 1, Sums: true})
		for resume := false; ; resume = true {
			ctx, opt := g.drawStop(t, r, explorer.Options{Check: g.check, Dir: "run", Resume: resume, Sums: true,
				Memory: []uint64{0, 0, 1, 100_000}[r.IntN(4)], Checkpoint: []time.Duration{time.Millisecond, time.Hour}[r.IntN(2)]})
			got, err := explorer.Check(ctx, g.model(), opt.OnDisk(disk, 1+r.Uint64N(3*g.width)))
			if err != nil {
				t.Fatalf("%+v, %+v: %v", g, opt, err)
			}
			g.judge(t, opt, got)
			if got.Checkpoint != "" {
				continue
			}
			if len(got.Cut.Reasons) == 0 && (told(got) != told(want) || !slices.Equal(got.Sums, want.Sums)) {
				t.Fatalf("%+v: got\n%s%v\nwant\n%s%v", g, told(got), got.Sums, told(want), want.Sums)
			}
			break
		}
	}
}

// A process remembers the successors that it has written. A repeated task must write them again.
func TestTaskIsRepeatedAfterItsFilesAreLost(t *testing.T) {
	g, disk := drawLayers(rand.New(rand.NewPCG(0, 3))), runstest.NewMemory()
	opt := explorer.Options{Check: []string{}, Workers: 1}
	want := decided(t, g.model(), opt)
	opt = opt.OnDisk(disk, 1)
	run, err := explorer.NewShards(g.model(), "run", opt)
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	for err = run.Init(); err == nil && opt.Result == ""; {
		var stand *explorer.ShardStatus
		if stand, err = run.Next(t.Context(), explorer.ShardOptions{States: 1}); err != nil {
			break
		}
		opt.Result = stand.Result
		for _, task := range stand.Tasks {
			before, _ := disk.ReadDir("run")
			err = errors.Join(err, run.Do(t.Context(), task))
			after, _ := disk.ReadDir("run")
			for _, name := range after {
				if !slices.Contains(before, name) {
					err = errors.Join(err, disk.Remove(filepath.Join("run", name)))
				}
			}
			err = errors.Join(err, run.Do(t.Context(), task))
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	if got := decided(t, g.model(), opt); told(got) != told(want) {
		t.Errorf("got %swant %s", told(got), told(want))
	}
}
