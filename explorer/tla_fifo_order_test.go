package explorer_test

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/runs/runstest"
	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/transition"
)

// nodeTable is side data that numbers nodes in the order of first use, which depends on scheduling.
type nodeTable struct {
	mu    sync.Mutex
	nodes []uint32
	ids   map[uint32]uint32
}

func (t *nodeTable) intern(node uint32) transition.Ptr {
	t.mu.Lock()
	defer t.mu.Unlock()
	id, known := t.ids[node]
	if !known {
		id = uint32(len(t.nodes))
		t.ids[node], t.nodes = id, append(t.nodes, node)
	}
	return transition.PtrOf(&id)
}

func (t *nodeTable) node(s transition.Ptr) uint32 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.nodes[nodeOf(s)]
}

func (t *nodeTable) Bytes() int64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return 4 * int64(len(t.nodes))
}

func (t *nodeTable) Save(w io.Writer, from int) (int, error) {
	return len(t.nodes), binary.Write(w, binary.BigEndian, t.nodes[from:])
}

func (t *nodeTable) Load(r io.Reader) (int, error) {
	data, err := io.ReadAll(r)
	for ; len(data) >= 4; data = data[4:] {
		t.intern(binary.BigEndian.Uint32(data))
	}
	return len(t.nodes), err
}

// interpreted is a random model with the features of a TLA+ specification. Its
// symmetry and its view are unsound, so the counts depend on the order of the search.
type interpreted struct {
	seed                       uint64
	nodes                      uint32
	rarity                     uint32 // each kind of violation or error affects one node in so many, or none if 0
	view, symmetry, constraint bool
	recodes                    bool
	noErrors                   bool
}

const interpretedRules = 300

func randomInterpreted(seed uint64, nodes uint32) interpreted {
	return interpreted{seed, nodes, []uint32{0, 20, nodes / 4, nodes, nodes * 4}[seed%5], seed&1 != 0, seed&2 != 0, seed&4 != 0, seed%3 == 1, false}
}

func (m interpreted) hash(what string, n uint32) uint32 {
	h := m.seed
	for _, c := range what {
		h = 31*h + uint64(c)
	}
	return uint32(rand.NewPCG(h, uint64(n)).Uint64())
}

func (m interpreted) has(what string, n uint32) bool {
	return m.rarity > 0 && m.hash(what, n)%m.rarity == 0 && !(m.noErrors && strings.HasPrefix(what, "error"))
}

func (m interpreted) within(n uint32) bool { return !m.constraint || n%11 != 1 }

func (m interpreted) allows(from, to uint32) bool { return !m.constraint || (from+to)%13 != 0 }

// next returns the successors of n, and the error that follows them.
func (m interpreted) next(n uint32) (nodes []uint32, err error) {
	for i := uint32(0); i < 4 && !m.has("deadlock", n); i++ {
		if i == 2 && m.has("error in Next", n) {
			return nodes, errors.New("error in Next")
		}
		nodes = append(nodes, m.hash("edge", 4*n+i)%m.nodes)
	}
	return nodes, nil
}

func (m interpreted) system() *transition.System {
	sys, table := transition.NewSystem(reflect.TypeFor[uint32]()), &nodeTable{ids: map[uint32]uint32{}}
	sys.Name, sys.SideData = "interpreted", table
	sys.Digest = func(s transition.Ptr, buf []byte) []byte { return binary.BigEndian.AppendUint32(buf, table.node(s)) }
	sys.Init = func(add func(transition.Ptr)) {
		for n := range uint32(5) {
			add(table.intern(n))
		}
	}
	for i := range interpretedRules {
		sys.Rules = append(sys.Rules, transition.Rule{Name: fmt.Sprint("Rule", i)})
	}
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		if nodeOf(s)%16 == 0 {
			runtime.Gosched() // lets later portions overtake this one
		}
		nodes, err := m.next(table.node(s))
		for _, n := range nodes {
			emit(model.Action{Rule: uint16(n % interpretedRules)}, table.intern(n))
		}
		return err
	})
	check := func(name string, n uint32) error {
		if m.has("error in "+name, n) {
			transition.Fail(errors.New("error in " + name))
		}
		if m.has(name, n) {
			return errors.New(name)
		}
		return nil
	}
	sys.Properties = []transition.Property{
		model.Invariant("A", "", func(s transition.Ptr) error { return check("A", table.node(s)) }),
		model.Invariant("B", "", func(s transition.Ptr) error { return check("B", table.node(s)) }),
		model.ActionProperty("Step", "", func(_ transition.Ptr, _ model.Action, s transition.Ptr) error { return check("Step", table.node(s)) }),
	}
	if m.constraint {
		sys.Within = func(s transition.Ptr) bool { return m.within(table.node(s)) }
		sys.ActionConstraint = func(a, b transition.Ptr) bool { return m.allows(table.node(a), table.node(b)) }
	}
	sys.Canonical = func(s transition.Ptr) { sys.Copy(s, table.intern(table.node(s)&^1)) }
	if m.view {
		sys.KeyWords, sys.Key = 2, func(s transition.Ptr, key []uint64) { key[1] = uint64(table.node(s) / 3) }
	}
	if m.recodes {
		sys.NewRecoder = newToyRecoder
	}
	return sys
}

// searchEnd is the violation or error that ends a search, or else the counts of the search.
type searchEnd struct {
	Cause   string
	Trace   []uint32
	Levels  []uint64
	Created map[string]uint64
}

// reference is TLC's algorithm for one worker.
func (m interpreted) reference() searchEnd {
	events, whole := m.events(true)
	if len(events) == 0 {
		return whole
	}
	return events[0].searchEnd
}

// referenceEvent is a violation or an error, with the number of states that were discovered up to it.
type referenceEvent struct {
	searchEnd
	states uint64
}

// events returns the violations and errors in TLC's order, and the counts of the search.
func (m interpreted) events(stopAtFirst bool) (events []referenceEvent, _ searchEnd) {
	var queue [][]uint32
	whole, seen := searchEnd{Created: map[string]uint64{}}, map[uint32]bool{}
	check := func(trace []uint32, causes ...string) {
		for _, cause := range causes {
			if m.has(cause, trace[len(trace)-1]) {
				events = append(events, referenceEvent{searchEnd{Cause: cause, Trace: trace}, uint64(len(seen))})
			}
		}
	}
	discover := func(from []uint32, n uint32) {
		trace, key := append(slices.Clip(from), n), n
		if m.symmetry {
			key &^= 1
		}
		if m.view {
			key /= 3
		}
		inModel := m.within(n) && (from == nil || m.allows(from[len(from)-1], n))
		fresh := inModel && !seen[key]
		if fresh {
			seen[key] = true
		}
		if !inModel || fresh {
			check(trace, "error in A", "A", "error in B", "B")
		}
		if from != nil {
			check(trace, "error in Step", "Step")
		}
		if fresh {
			queue = append(queue, trace)
			if len(whole.Levels) < len(trace) {
				whole.Levels = append(whole.Levels, 0)
			}
			if whole.Levels[len(from)]++; from != nil {
				whole.Created[fmt.Sprint("Rule", n%interpretedRules)]++
			}
		}
	}
	for n := range uint32(5) {
		discover(nil, n)
	}
	for ; len(queue) > 0 && (!stopAtFirst || events == nil); queue = queue[1:] {
		nodes, _ := m.next(queue[0][len(queue[0])-1])
		for _, n := range nodes {
			discover(queue[0], n)
		}
		check(queue[0], "deadlock", "error in Next")
	}
	return events, whole
}

func (m interpreted) options(workers int) explorer.Options {
	return explorer.Options{Workers: workers, Symmetry: m.symmetry, StopAtFirst: true, Memory: explorer.NoLimit,
		Check: []string{"A", "B", "Step", model.DeadlockName}}
}

func nodesOf(sys *transition.System, path *transition.Path) (nodes []uint32) {
	for _, step := range append([]transition.Transition{{After: path.Start}}, path.Steps...) {
		nodes = append(nodes, sys.SideData.(*nodeTable).node(step.After.Ptr()))
	}
	return nodes
}

// search checks the model with an empty table, as a new process would.
func (m interpreted) search(opt explorer.Options) (end searchEnd, _ *explorer.Result[transition.State], _ error) {
	sys := m.system()
	r, err := explorer.CheckSystem(context.Background(), sys, opt)
	if failure, ok := errors.AsType[*transition.Failure](err); ok {
		return searchEnd{Cause: strings.Join(failure.Violated, "") + failure.Error(), Trace: nodesOf(sys, failure.Path)}, new(explorer.Result[transition.State]), nil
	} else if err != nil {
		return end, nil, err
	}
	for _, p := range r.Properties {
		if p.Path != nil {
			end.Cause, end.Trace = end.Cause+p.Name, append(end.Trace, nodesOf(sys, p.Path)...)
		} else if opt.StopAtFirst && r.FirstViolated != "" && p.Verdict != model.Inconclusive {
			return end, nil, fmt.Errorf("%s is %s after an early stop", p.Name, p.Verdict)
		}
	}
	if end.Cause == "" {
		end.Levels, end.Created = r.States.Levels, map[string]uint64{}
		for _, a := range r.Actions {
			if a.New > 0 {
				end.Created[a.Rule] = a.New
			}
		}
	}
	return end, r, nil
}

func (m interpreted) expect(t *testing.T, opt explorer.Options, want searchEnd) *explorer.Result[transition.State] {
	t.Helper()
	got, r, err := m.search(opt)
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("%+v with %d workers: %v\n%s", m, opt.Workers, err, cmp.Diff(want, got))
	}
	return r
}

func TestSequentialOrderAgainstReference(t *testing.T) {
	causes := map[string]bool{}
	for seed := range testtier.Few(testtier.Pick[uint64](60, 1000)) {
		m := randomInterpreted(seed, testtier.Pick[uint32](400, 1500))
		want := m.reference()
		causes[want.Cause] = true
		one, many := m.options(1), m.options(4)
		one.Sums, many.Sums, one.Coverage, many.Coverage = true, true, true, true
		a, b := m.expect(t, one, want), m.expect(t, many, want)
		if !reflect.DeepEqual([]any{a.States, a.Sums, a.Coverage, a.Cut}, []any{b.States, b.Sums, b.Coverage, b.Cut}) {
			t.Fatalf("%+v: the counts depend on the workers: %+v and %+v", m, a.States, b.States)
		}
		if want.Cause == "" && strings.Contains(a.Forgets, "can hide") != m.view {
			t.Errorf("%+v: states are counted %q", m, a.Forgets)
		}
		if want.Cause != "" {
			one.StopAtFirst, many.StopAtFirst = false, false
			want, _, _ = m.search(one)
			m.expect(t, many, want)
		}
	}
	if len(causes) != 9 && !testtier.Quick() {
		t.Errorf("the models end only in %v", causes)
	}
}

// inDirectory returns options for a run directory. If spill is set, the memory holds only the side data.
func (m interpreted) inDirectory(d runs.Disk, workers int, spill bool) explorer.Options {
	opt := m.options(workers).OnDisk(d, uint64(m.nodes/8)).AsBuild("old", "", "")
	if opt.Dir, opt.Keep = "run", true; spill {
		opt.Memory = 8 * uint64(m.nodes)
	}
	return opt
}

// A search that reaches its state limit and a violation together reports the reference's violation.
func TestSequentialViolationAtStateLimit(t *testing.T) {
	testtier.Long(t)
	for _, seed := range append([]uint64{72}, testtier.Pick(nil, []uint64{1, 2, 6, 7, 11, 12, 17, 22, 27, 32})...) {
		m, found := randomInterpreted(seed, 3000), false
		want := m.reference()
		for limit := uint64(5); limit < testtier.Pick[uint64](100, 200); limit++ {
			for _, opt := range []explorer.Options{m.options(1), m.inDirectory(runstest.NewMemory(), 3, false)} {
				opt.MaxStates = limit
				got, _, err := m.search(opt)
				if found = found || got.Cause != ""; err != nil || got.Cause != "" && !cmp.Equal(want, got) {
					t.Fatalf("%+v, limit %d, %d workers: %v\n%s", m, limit, opt.Workers, err, cmp.Diff(want, got))
				}
			}
		}
		if seed == 72 && !found {
			t.Errorf("%+v: no limit lets the search reach the violation", m)
		}
	}
}

// One level of this model has a violation and, after it, an evaluation error. A search that is
// saved at any point before the violation must report the violation after a migration.
func TestMigrationKeepsTheFirstEvent(t *testing.T) {
	testtier.Long(t)
	m, saved := randomInterpreted(187, 3000), 0
	for limit := 1; limit <= 20; limit++ {
		for _, limits := range []explorer.Options{{MaxStates: uint64(limit)}, {MaxDepth: limit}} {
			opt := m.inDirectory(runstest.NewMemory(), 1, false)
			opt.MaxStates, opt.MaxDepth = limits.MaxStates, limits.MaxDepth
			got, r, err := m.search(opt)
			if err != nil {
				t.Fatal(err)
			}
			if r.Checkpoint == "" {
				if diff := cmp.Diff(m.reference(), got); diff != "" {
					t.Errorf("limit %d: neither a checkpoint nor the violation:\n%s", limit, diff)
				}
				continue
			}
			saved++
			opt = opt.AsBuild("new", "", "")
			opt.MaxStates, opt.MaxDepth, opt.Resume = 0, 0, true
			m.expect(t, opt, m.reference())
		}
	}
	if saved == 0 {
		t.Error("no search saved a checkpoint")
	}
}

func TestSequentialResume(t *testing.T) {
	for seed := range testtier.Pick[uint64](5, 200) {
		m, disk, random := randomInterpreted(seed, 3000), runstest.NewMemory(), rand.New(rand.NewPCG(seed, 1))
		for limit := uint64(20); ; limit *= 4 {
			opt := m.inDirectory(disk, 1+random.IntN(3), random.IntN(2) == 0).AsBuild(fmt.Sprint(random.IntN(4)/3), "", "")
			opt.MaxStates, opt.Resume = limit, limit > 20
			got, r, err := m.search(opt)
			if err != nil {
				t.Fatalf("%+v: %v", m, err)
			}
			if r.Checkpoint != "" {
				disk.Crash(random)
				continue
			}
			if diff := cmp.Diff(m.reference(), got); diff != "" {
				t.Fatalf("%+v: %s", m, diff)
			}
			if opt.Resume = true; r.Kept != nil {
				err := m.expect(t, opt, got).Kept.Release()
				if left, _ := disk.ReadDir("run"); err != nil || len(left) > 1 {
					t.Fatalf("%+v: the run leaves %q, %v", m, left, err)
				}
			}
			break
		}
	}
}

func TestSequentialSurvivesDiskFailure(t *testing.T) {
	for seed := range testtier.Pick[uint64](4, 200) {
		m, disk, random := randomInterpreted(5*seed, 300), runstest.NewMemory(), rand.New(rand.NewPCG(seed, 2))
		opt := m.inDirectory(&runstest.Faulty{Disk: disk, At: 20 + random.Int64N(150), Stuck: true}, 2, seed%2 == 0)
		opt.Checkpoint = 1
		_, _, err := m.search(opt)
		if err == nil {
			t.Fatalf("%+v: the search ignores a broken disk", m)
		}
		disk.Crash(random)
		opt = m.inDirectory(disk, 2, seed%3 == 0)
		// If the disk failed while the first manifest was written, there may be no run to resume.
		opt.Resume = true
		if strings.Contains(err.Error(), "starting the run") {
			_, _, err = m.search(opt)
			opt.Resume = !errors.As(err, new(*explorer.NothingToResume))
		}
		m.expect(t, opt, m.reference())
	}
}

func TestSideDataCountsAsMemory(t *testing.T) {
	m := randomInterpreted(0, 2000)
	opt := m.inDirectory(runstest.NewMemory(), 2, false)
	opt.Memory = 2000
	if _, r, err := m.search(opt); err != nil || !r.Cut.By(explorer.Memory) || r.Checkpoint == "" {
		t.Fatalf("got %+v, %v", r, err)
	}
	opt.Memory, opt.Resume = explorer.NoLimit, true
	m.expect(t, opt, m.reference())
}

func TestResumeRefusesChangedSource(t *testing.T) {
	m := randomInterpreted(0, 100)
	opt := m.inDirectory(runstest.NewMemory(), 1, false)
	for _, digest := range []string{"old", "new"} {
		sys := m.system()
		sys.Source = &transition.Source{Files: []transition.SourceFile{{Path: "Spec.tla", Digest: digest}}}
		opt.MaxDepth, opt.Resume = 2, digest == "new"
		if _, err := explorer.CheckSystem(t.Context(), sys, opt); strings.Contains(fmt.Sprint(err), `"Spec.tla" has changed`) != opt.Resume {
			t.Errorf("%s: got %v", digest, err)
		}
	}
}

// wideTree has the initial states 1 to initial, each of which has its own successors. Those have none.
func wideTree(initial, successors uint32) *transition.System {
	sys := transition.NewSystem(reflect.TypeFor[[2]uint32]())
	sys.Rules = []transition.Rule{{Name: "Fan"}}
	sys.Properties = []transition.Property{model.Invariant("True", "", func(transition.Ptr) error { return nil })}
	sys.Init = func(add func(transition.Ptr)) {
		for n := range initial {
			add(transition.PtrOf(&[2]uint32{n + 1}))
		}
	}
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		for i := uint32(1); i <= successors && transition.As[[2]uint32](s)[1] == 0; i++ {
			emit(model.Action{}, transition.PtrOf(&[2]uint32{nodeOf(s), i}))
		}
		return nil
	})
	return sys
}

func TestSequentialExtremes(t *testing.T) {
	const endless = 1 << 31
	for name, c := range map[string]struct {
		sys     *transition.System
		opt     explorer.Options
		verdict model.Verdict
		states  uint64 // 0 if the number is arbitrary
	}{
		"no initial state":     {wideTree(0, 0), explorer.Options{}, model.Vacuous, 0},
		"many initial states":  {wideTree(40_000, 0), explorer.Options{}, model.Holds, 40_000},
		"many successors":      {wideTree(2, 40_000), explorer.Options{Workers: 2}, model.Holds, 80_002},
		"spilled Init":         {wideTree(40_000, 0), explorer.Options{Memory: 400 << 10, Dir: t.TempDir()}, model.Holds, 40_000},
		"endless Init":         {wideTree(endless, 0), explorer.Options{Memory: 400 << 10}, model.HoldsWithinBounds, 0},
		"endless Init on disk": {wideTree(endless, 0), explorer.Options{MaxStates: 9, Dir: t.TempDir()}, model.HoldsWithinBounds, 0},
		"endless Next":         {wideTree(300, endless), explorer.Options{MaxStates: 999, Workers: 2}, model.HoldsWithinBounds, 300},
	} {
		r, err := explorer.CheckSystem(t.Context(), c.sys, c.opt.AsBuild("test", "", ""))
		if err != nil || r.Verdict != c.verdict || c.states > 0 && r.States.Distinct != c.states || r.Cut.Any() != (c.verdict == model.HoldsWithinBounds) {
			t.Errorf("%s: got %+v, %v", name, r, err)
		}
	}
}

func TestTimeoutEndsLongEvaluation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for level, want := range []model.Verdict{model.Inconclusive, model.HoldsWithinBounds} {
			sys := wideTree(1, 1)
			var stop func() bool
			sys.SetInterrupt = func(f func() bool) { stop = f }
			sys.Properties[0].State = func(s transition.Ptr) error {
				for ; transition.As[[2]uint32](s)[1] == uint32(level); time.Sleep(time.Second) {
					if stop() {
						transition.Fail(context.Canceled)
					}
				}
				return nil
			}
			r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1, Timeout: time.Second})
			if err != nil || r.Verdict != want || r.States.Distinct != uint64(level) || !r.Cut.By(explorer.Timeout) {
				t.Errorf("got %+v, %v; want only the %d checked states", r, err, level)
			}
			if walks, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Workers: 1, Timeout: time.Second}); err != nil || !walks.Cut {
				t.Errorf("simulation: got %+v, %v", walks, err)
			}
		}
	})
}

// Simulation and depth-first search choose their own paths, which must be real.
func TestOtherSearchesTraceFailures(t *testing.T) {
	for seed := range uint64(12) {
		m := interpreted{seed: seed, nodes: 1000, rarity: 60, constraint: true}
		verify := func(sys *transition.System, cause string, path *transition.Path, err error) string {
			if failure, ok := errors.AsType[*transition.Failure](err); ok {
				cause, path = failure.Error(), failure.Path
			} else if err != nil {
				t.Fatal(err)
			}
			nodes := nodesOf(sys, path)
			valid := m.has(cause, nodes[len(nodes)-1])
			for i := 1; i < len(nodes); i++ {
				next, _ := m.next(nodes[i-1])
				valid = valid && slices.Contains(next, nodes[i]) && (i == len(nodes)-1 || m.allows(nodes[i-1], nodes[i]))
			}
			if !valid {
				t.Errorf("seed %d: %d is no trace of %q", seed, nodes, cause)
			}
			return fmt.Sprint(cause, nodes)
		}
		walk := func(workers int) string {
			sys, cause, path := m.system(), "", (*transition.Path)(nil)
			r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Workers: workers, StopAtFirst: true})
			for i := 0; err == nil && i < len(r.Properties); i++ {
				if p := r.Properties[i]; p.Found {
					cause, path = cause+p.Name, p.Short
				}
			}
			return verify(sys, cause, path, err)
		}
		if one, many := walk(1), walk(3); one != many {
			t.Errorf("seed %d: one worker finds %s, and three find %s", seed, one, many)
		}
		sys := m.system()
		sys.Rules = sys.Rules[:1]
		sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
			table := sys.SideData.(*nodeTable)
			nodes, err := m.next(table.node(s))
			for _, n := range nodes {
				emit(model.Action{}, table.intern(n))
			}
			return err
		})
		_, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Search: explorer.DepthFirst, KeepGoing: true})
		verify(sys, "", nil, err)
	}
}

// sequentialCongruential is the model congruential in sequential order, with states of the given words.
func sequentialCongruential(bits, words int) *transition.System {
	sys, after := transition.NewSystem(reflect.ArrayOf(words, reflect.TypeFor[uint64]())), make([]uint64, words+32)[16:]
	sys.Rules, sys.Init = []transition.Rule{{Name: "Next"}}, func(add func(transition.Ptr)) { add(sys.New()) }
	sys.NewWorker = func() *transition.System { return sequentialCongruential(bits, words) }
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		for _, c := range [4]uint64{0x2545f1, 0x1b3, 0x3c6ef3, 0x5851f5} {
			x := (*transition.As[uint64](s)*0x19660d + c) & (1<<bits - 1)
			after[words-1], after[0] = x*0x9e3779b97f4a7c15, x
			emit(model.Action{}, transition.PtrOf(&after[0]))
		}
		return nil
	})
	return sys
}

// BenchmarkSequential measures the engine's cost per successor. With 2 words, the model is that of BenchmarkCheck.
func BenchmarkSequential(b *testing.B) {
	for _, words := range []int{1, 2, 8, 50} {
		for _, workers := range []int{1, 2} {
			b.Run(fmt.Sprintf("%d-words/w%d", words, workers), func(b *testing.B) {
				for b.Loop() {
					if _, err := explorer.CheckSystem(b.Context(), sequentialCongruential(21, words), explorer.Options{Workers: workers}); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric(float64(b.Elapsed())/float64(b.N)/(4<<21), "ns/generated")
			})
		}
	}
}

// BenchmarkSequentialLevels measures the engine's cost per level.
func BenchmarkSequentialLevels(b *testing.B) {
	const levels = 500_000
	sys, after := wideTree(1, 0), new([2]uint32)
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		if after[0] = nodeOf(s) + 1; after[0] <= levels {
			emit(model.Action{}, transition.PtrOf(after))
		}
		return nil
	})
	for b.Loop() {
		if _, err := explorer.CheckSystem(b.Context(), sys, explorer.Options{}); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed())/float64(b.N)/levels, "ns/level")
}
