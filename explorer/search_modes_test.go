package explorer_test

// This file runs the same graphs through every engine and store, under each limit.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"mc/explorer"
	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/transition"
)

// A mode is one way to search a testGraph.
type mode struct {
	name        string
	tla, effect bool
	search      string
	store       string
	liveness    bool // the mode checks liveness
	run         func(t *testing.T, load func() *transition.System, o explorer.Options) (*explorer.Result[transition.State], error)
}

func modes() []mode {
	list := []mode{
		{name: "packed on disk", run: checkOnDisk},
		{name: "packed resumed", run: checkResumed},
		{name: "packed shards", run: checkInShards},
		{name: "fifo", tla: true, liveness: true},
		{name: "fifo fp64", tla: true, store: explorer.StoreFP64, liveness: true},
		{name: "fifo on disk", tla: true, run: checkOnDisk},
		{name: "fifo resumed", tla: true, run: checkResumed},
		{name: "fifo shards", tla: true, run: checkInShards},
		{name: "strict", tla: true, effect: true, liveness: true},
		{name: "strict depth-first with effects", tla: true, effect: true, search: explorer.DepthFirst, liveness: true},
	}
	for _, store := range explorer.Stores() {
		list = append(list, mode{name: "packed " + store.Name, store: store.Name})
	}
	for _, order := range explorer.Searches() {
		if !order.Shortest {
			list = append(list, mode{name: order.Name, search: order.Name}, mode{name: "strict " + order.Name, tla: true, search: order.Name, liveness: true})
		}
	}
	return list
}

// swollen is side data that takes over a third of a memory limit of 1 GiB, once the search has begun.
type swollen struct {
	transition.SideData
	begun bool
}

func (s *swollen) Bytes() int64 {
	if s.begun {
		return 400 << 20
	}
	return s.SideData.Bytes()
}

// spillAtOnce returns a model and options with which the states move to disk at once.
func spillAtOnce(m *transition.System, o explorer.Options, disk *runstest.Memory) (*transition.System, explorer.Options) {
	o.Dir, o.Memory = "run", 1
	if m.SideData == nil {
		return m, o.OnDisk(disk, 1)
	}
	o.Memory = 1 << 30
	table, side := m.SideData, &swollen{SideData: m.SideData}
	return m.Edit(func(m *transition.System) {
		if initial := m.Init; m.SideData == table {
			m.SideData, m.Init = side, func(add func(transition.Ptr)) { side.begun = true; initial(add) }
		}
	}), o.OnDisk(disk, 0)
}

func checkOnDisk(t *testing.T, load func() *transition.System, o explorer.Options) (*explorer.Result[transition.State], error) {
	m, o := spillAtOnce(load(), o, runstest.NewMemory())
	r, err := explorer.CheckSystem(t.Context(), m, o)
	if err == nil && m.SideData != nil && r.Complete && r.Store != explorer.StoreFP128 {
		t.Error("the search stayed in memory")
	}
	return r, err
}

// checkResumed stops a search on disk at depth 2, and resumes it.
func checkResumed(t *testing.T, load func() *transition.System, o explorer.Options) (*explorer.Result[transition.State], error) {
	disk := runstest.NewMemory()
	m, first := spillAtOnce(load(), o, disk)
	first.MaxDepth, first.Keep = min(2, cmp.Or(o.MaxDepth, 2)), true
	if _, err := explorer.CheckSystem(t.Context(), m, first); err != nil {
		return nil, err
	}
	m, o = spillAtOnce(load(), o, disk)
	o.Resume = true
	return explorer.CheckSystem(t.Context(), m, o)
}

func checkInShards(t *testing.T, load func() *transition.System, o explorer.Options) (*explorer.Result[transition.State], error) {
	o = o.OnDisk(runstest.NewMemory(), 1)
	run, err := explorer.NewShardsSystem(load(), filepath.Join("shards", "run"), o)
	if err != nil {
		return nil, err
	}
	defer run.Close()
	for err = run.Init(); err == nil && o.Result == ""; {
		var stand *explorer.ShardStatus
		if stand, err = run.Next(t.Context(), explorer.ShardOptions{States: 1}); err == nil {
			o.Result = stand.Result
			for _, task := range stand.Tasks {
				err = errors.Join(err, run.Do(t.Context(), task))
			}
		}
	}
	if err != nil {
		return nil, err
	}
	return explorer.CheckSystem(t.Context(), load(), o)
}

// A trial is one testGraph in one mode.
type trial struct {
	*testing.T
	mode
	graph testGraph
	key   keying
}

func (t trial) load() *transition.System {
	if t.tla {
		return t.graph.tlaModel(t.T, t.key, t.effect)
	}
	return t.graph.goModel()
}

func (t trial) options(o explorer.Options) explorer.Options {
	o.Search, o.Store, o.Symmetry, o.Workers = t.search, t.store, !t.tla && t.key == nodeKey, 1
	if o.Check == nil {
		o.Check, o.KeepGoing = []string{"Inv", "Goal", "Step", model.DeadlockName}, true
	}
	return o
}

func (t trial) try(o explorer.Options) (*explorer.Result[transition.State], error) {
	if t.run == nil {
		return explorer.CheckSystem(t.Context(), t.load(), t.options(o))
	}
	return t.run(t.T, t.load, t.options(o))
}

func (t trial) check(o explorer.Options) *explorer.Result[transition.State] {
	r, err := t.try(o)
	if err != nil {
		t.Fatalf("%+v with key %d: %v", t.graph, t.key, err)
	}
	return r
}

func (t trial) failf(format string, args ...any) {
	t.Helper()
	t.Fatalf("%+v with key %d: %s", t.graph, t.key, fmt.Sprintf(format, args...))
}

// checkDepth compares a search with the simple search under a depth limit, which may be zero.
func (t trial) checkDepth(maxDepth int) {
	r, want := t.check(explorer.Options{MaxDepth: maxDepth}), t.graph.simpleSearch(t.key, maxDepth)
	restricted := false
	for _, p := range r.Properties {
		name, _, _ := strings.Cut(p.Name, " ")
		length, verdict := want.lengths[name], model.HoldsWithinBounds
		switch exhaustive := want.complete && !want.excluded; {
		case length > 0 && name == "Goal":
			verdict = model.Reached
		case length > 0:
			verdict = model.Violated
		case name == "Goal":
			verdict = map[bool]model.Verdict{true: model.Unreachable, false: model.Inconclusive}[exhaustive]
		case exhaustive:
			verdict = model.Holds
		}
		if t.effect && t.search != "" && p.Verdict == model.Inconclusive && strings.Contains(p.Witness, "cannot expand a state") {
			restricted = true
		} else if p.Verdict != verdict || p.Path != nil && t.search == "" && len(p.Path.Steps)+1 != length {
			t.failf("depth limit %d: %s is %s (%s) with the trace %v, want %s with %d states", maxDepth, p.Name, p.Verdict, p.Witness, p.Path, verdict, length)
		}
	}
	if restricted || t.effect && t.search != "" && len(want.lengths) == len(r.Properties) {
		return // No open property shows whether the search has skipped states.
	}
	if r.States.Distinct != want.states || r.Complete != want.complete || r.Cut.By(explorer.MaxDepth) == want.complete || t.search == "" && r.States.Depth != want.depth {
		t.failf("depth limit %d: got %+v and %+v, want %+v", maxDepth, r.States, r.Cut, want)
	}
	if !want.complete && t.tla && r.Values == nil {
		t.failf("depth limit %d: the result does not count the values of the variables", maxDepth)
	}
}

// wantIncomplete checks the result of a search that a limit of the given kind must have stopped.
func (t trial) wantIncomplete(r *explorer.Result[transition.State], kind explorer.ReasonKind) {
	want := t.graph.simpleSearch(t.key, 0)
	if !r.Cut.By(kind) || r.Complete || r.Exhaustive {
		t.failf("the search reports %+v, want limit %d", r.Cut, kind)
	}
	for _, p := range r.Properties {
		name, _, _ := strings.Cut(p.Name, " ")
		if p.Verdict == model.Holds || p.Verdict == model.Unreachable || p.Verdict.HasTrace() && want.lengths[name] == 0 {
			t.failf("limit %d: %s is %s", kind, p.Name, p.Verdict)
		}
	}
}

func (t trial) checkStateLimit() {
	states := t.graph.simpleSearch(t.key, 0).states
	if r := t.check(explorer.Options{MaxStates: states}); !r.Complete {
		t.failf("a limit of all %d states stopped the search: %+v", states, r.Cut)
	}
	if states > 3 {
		t.wantIncomplete(t.check(explorer.Options{MaxStates: states - 1}), explorer.MaxStates)
	}
}

func (t trial) checkLiveness() {
	p := t.check(explorer.Options{Check: []string{"Live"}}).Properties[0]
	if want := t.graph.avoidsGoal(); (p.Verdict == model.Violated) != want || p.Verdict == model.Inconclusive {
		t.failf("Live is %s (%s), but a counterexample exists: %t", p.Verdict, p.Witness, want)
	}
}

// checkFirstViolation stops at the first violation, after which no other property may hold.
func (t trial) checkFirstViolation() {
	lengths := t.graph.simpleSearch(t.key, 0).lengths
	r := t.check(explorer.Options{Check: []string{"Inv", "Step"}, StopAtFirst: true, Sums: t.search == "" && !t.effect})
	if violated := lengths["Inv"]+lengths["Step"] > 0; (r.Verdict == model.Violated) != violated || (r.Sums != nil) != (t.search == "" && !t.effect) {
		t.failf("the verdict is %s with the sums %q, but the shortest traces are %v", r.Verdict, r.Sums, lengths)
	}
	for _, p := range r.Properties {
		if r.Verdict == model.Violated && p.Verdict != model.Violated && p.Witness != explorer.StoppedAtFirst {
			t.failf("%s is %s after the first violation", p.Name, p.Verdict)
		}
	}
}

func (t trial) checkEvaluationError() {
	_, err := t.try(explorer.Options{Check: []string{"Defined"}})
	length := t.graph.simpleSearch(t.key, 0).lengths["Inv"]
	failure, failed := errors.AsType[*transition.Failure](err)
	if length == 0 && err == nil {
		return
	}
	if !failed || length == 0 || failure.Property != "Defined" || failure.Path == nil || t.search == "" && len(failure.Path.Steps)+1 != length {
		t.failf("got the error %v, want one after %d states", err, length)
	}
}

// TestModes compares every mode with a simple search, with and without a key.
func TestModes(t *testing.T) {
	graphs := []testGraph{longWayFirst, excludedStart}
	fixed := len(graphs)
	for seed := range uint64(testtier.Few(testtier.Pick(12, 200))) {
		graphs = append(graphs, randomTestGraph(seed))
	}
	for n, m := range modes() {
		t.Run(m.name, func(t *testing.T) {
			for i, g := range graphs {
				keys := []keying{noKey, nodeKey}
				if m.tla {
					keys = append(keys, identityKey)
				}
				if testtier.Quick() && i != n%len(graphs) {
					continue
				}
				if i >= fixed && !testtier.Full() || testtier.Quick() {
					keys = keys[i%len(keys):][:1]
				}
				for _, key := range keys {
					one, depth := trial{t, m, g, key}, g.simpleSearch(key, 0).depth
					for _, limit := range []int{0, depth + i%2, max(1, depth-1-i%3)} {
						one.checkDepth(limit)
					}
					one.checkStateLimit()
					one.checkFirstViolation()
					if m.liveness {
						one.checkLiveness()
					}
					if m.tla {
						one.checkEvaluationError()
					}
				}
			}
		})
	}
}

// TestModesStopAtOtherLimits stops an infinite search, so the results do not depend on timing.
func TestModesStopAtOtherLimits(t *testing.T) {
	testtier.Long(t)
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for _, m := range modes() {
		for kind, o := range map[explorer.ReasonKind]explorer.Options{
			explorer.Timeout: {Timeout: time.Millisecond}, explorer.Memory: {Memory: 64 << 10}, explorer.Interrupted: {},
		} {
			if m.run != nil { // The tests of run directories and of shards cover their limits.
				continue
			}
			t.Run(fmt.Sprint(m.name, "/", explorer.Reason{Kind: kind}), func(t *testing.T) {
				ctx := map[bool]context.Context{true: cancelled, false: t.Context()}[kind == explorer.Interrupted]
				o.Search, o.Store, o.Workers = m.search, m.store, 1
				r, err := explorer.CheckSystem(ctx, endless(t, m), o)
				if err != nil {
					t.Fatal(err)
				}
				if !r.Cut.By(kind) || r.Complete || r.Properties[0].Verdict == model.Holds {
					t.Errorf("the search ended with %+v and the verdict %s", r.Cut, r.Properties[0].Verdict)
				}
			})
		}
	}
}

// The interrupt arrives while the tasks on disk visit a level.
func TestInterruptOnDisk(t *testing.T) {
	disk := runstest.NewMemory()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m, o := spillAtOnce(endless(t, mode{tla: true}), explorer.Options{Workers: 1}, disk)
	var checked atomic.Int64
	m = m.Edit(func(m *transition.System) {
		m.Properties = slices.Clone(m.Properties)
		holds := m.Properties[0].State
		m.Properties[0].State = func(s transition.Ptr) error {
			if checked.Add(1) == 20 {
				cancel()
			}
			return holds(s)
		}
	})
	r, err := explorer.CheckSystem(ctx, m, o)
	if err != nil || !r.Cut.By(explorer.Interrupted) || r.Store != explorer.StoreFP128 || r.Checkpoint == "" {
		t.Fatalf("result %+v, error %v", r, err)
	}
	depth := r.States.Depth + 3
	m, o = spillAtOnce(endless(t, mode{tla: true}), explorer.Options{Workers: 1, Resume: true, MaxDepth: depth}, disk)
	if r, err = explorer.CheckSystem(t.Context(), m, o); err != nil || r.States.Distinct != uint64(depth*(depth+1)/2) {
		t.Errorf("resumed to depth %d: result %+v, error %v", depth, r, err)
	}
}

// endless returns a grid that no test can finish, with an invariant that holds.
func endless(t *testing.T, m mode) *transition.System {
	if m.tla {
		return loadModule(t, `VARIABLES x, y Init == x = 0 /\ y = 0 Next == (x' = x + 1 /\ y' = y) \/ (y' = y + 1 /\ x' = x) V == <<x, y>>
Inv == `+map[bool]string{true: `TLCSet(1, x) /\ `}[m.effect]+"x >= 0", "INIT Init NEXT Next INVARIANT Inv VIEW V").System()
	}
	type pair struct{ X, Y uint32 }
	return transition.Of(&model.Model[pair]{Name: "endless", Init: func(add func(pair)) { add(pair{}) },
		Rules: []model.Rule[pair]{
			{Name: "X", Expand: func(_ *pair, out *model.Steps[pair]) { out.Step().X++ }},
			{Name: "Y", Expand: func(_ *pair, out *model.Steps[pair]) { out.Step().Y++ }}},
		Properties: []model.Property[pair]{model.Invariant("Inv", "", func(*pair) error { return nil })}})
}
