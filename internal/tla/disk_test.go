package tla

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model/transition"
)

// swollen is side data that seems to grow whenever the engine looks at it.
type swollen struct {
	transition.SideData
	step  int64
	calls atomic.Int64
}

func (s *swollen) Bytes() int64 { return s.SideData.Bytes() + min(s.step*s.calls.Add(1), 400<<20) }

// outgrowing returns a System whose values outgrow 1 GiB of memory after about the given
// number of size checks. Its copies fill up after every 60 states or so.
func outgrowing(sys *transition.System, checks int) *transition.System {
	table := sys.SideData
	side := &swollen{SideData: table, step: 350 << 20 / int64(checks)}
	return sys.Edit(func(sys *transition.System) {
		if sys.SideData == table {
			sys.SideData = side
		} else {
			sys.SideData = &swollen{SideData: sys.SideData, step: 4 << 20}
		}
	})
}

// summary lists what must not depend on where a search keeps its states.
func summary(sys *transition.System, r *explorer.Result[transition.State], err error) (lines []string) {
	addPath := func(path *transition.Path) {
		if path != nil {
			lines = append(lines, sys.Render(path.Start.Ptr()))
			for _, step := range path.Steps {
				lines = append(lines, sys.Text(step.Action), sys.Render(step.After.Ptr()))
			}
		}
	}
	if f, failed := errors.AsType[*transition.Failure](err); failed {
		addPath(f.Path)
		return append(lines, fmt.Sprint(f.Err, f.Property, f.Violated))
	} else if err != nil {
		return []string{err.Error()}
	}
	lines = []string{fmt.Sprint(r.Verdict, r.Exhaustive, r.FirstViolated, r.States, r.Cut, r.Deadlocks, r.OutDegree), fmt.Sprint(r.Actions, r.Sums, r.Coverage)}
	for _, p := range r.Properties {
		lines = append(lines, fmt.Sprint(p.Name, p.Verdict, p.Witness, p.Breaks))
		addPath(p.Path)
	}
	return lines
}

// inTasks performs the tasks of a sharded run in random order, some of them twice. The
// planner, the tasks and the result each use a Spec of their own.
func inTasks(t *testing.T, load func() *Spec, o explorer.Options, random *rand.Rand) []string {
	dir := t.TempDir()
	var runs [2]explorer.Shards
	for i := range runs {
		run, err := explorer.NewShardsSystem(load().System(), dir, o)
		if err != nil {
			t.Fatal(err)
		}
		defer run.Close()
		runs[i] = run
	}
	err, inline := runs[0].Init(), explorer.ShardOptions{States: uint64(random.IntN(3) * 40), Target: 2 * time.Millisecond}
	for err == nil && o.Result == "" {
		var stand *explorer.ShardStatus
		if stand, err = runs[0].Next(t.Context(), inline); err == nil {
			o.Result = stand.Result
			for _, i := range random.Perm(2 * len(stand.Tasks)) {
				err = errors.Join(err, runs[1].Do(t.Context(), stand.Tasks[i/2]))
			}
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	sys := load().System()
	r, err := explorer.CheckSystem(t.Context(), sys, o)
	return summary(sys, r, err)
}

// compareWithMemory checks that a search gives the same result in memory, in tasks and
// after outgrowing memory. It reports whether the last search used fingerprints.
func compareWithMemory(t *testing.T, load func() *Spec, seed int, edit func(*explorer.Options)) (hashed bool) {
	spec, random := load(), rand.New(rand.NewPCG(uint64(seed), 0))
	o := explorer.Options{Workers: 1, Check: []string{}, Symmetry: spec.Symmetry() != "", Memory: 1 << 30,
		StopAtFirst: random.IntN(3) > 0, Continue: random.IntN(5) == 0, Coverage: random.IntN(3) == 0, Sums: random.IntN(2) == 0}
	sys := spec.System()
	if !sys.Portable() {
		t.Skip("the model uses " + sys.Unportable)
	}
	for _, name := range spec.Checks() {
		if !slices.ContainsFunc(sys.Parts(name), func(p *transition.Property) bool { return p.Kind.Temporal() }) {
			o.Check = append(o.Check, name)
		}
	}
	edit(&o)
	r, err := explorer.CheckSystem(t.Context(), sys, o)
	want := summary(sys, r, err)

	o.Workers = 1 + random.IntN(3)
	if diff := cmp.Diff(want, inTasks(t, load, o, random)); diff != "" {
		t.Errorf("%+v\n-memory +tasks\n%s", o, diff)
	}
	sys, o.Dir = outgrowing(load().System(), 6+random.IntN(10)), t.TempDir()
	r, err = explorer.CheckSystem(t.Context(), sys, o)
	if diff := cmp.Diff(want, summary(sys, r, err)); diff != "" {
		t.Errorf("%+v\n-memory +disk\n%s", o, diff)
	}
	if err == nil && r.Checkpoint == "" {
		if left, _ := filepath.Glob(filepath.Join(o.Dir, "*.*")); len(left) > 0 {
			t.Errorf("the finished run left %v", left)
		}
	}
	return err == nil && r.Store == explorer.StoreFP128
}

func TestRandomSpecsOnDisk(t *testing.T) {
	testtier.Long(t)
	hashed := false
	eachStructuredSpec(t, 6, 300, 5, func(seed int, load func(Options) *Spec) {
		hashed = compareWithMemory(t, func() *Spec { return load(Options{}) }, seed, func(o *explorer.Options) {
			if o.MaxDepth = 4; seed%2 == 0 {
				o.Check, o.MaxStates = []string{}, 300
			}
		}) || hashed
	})
	if !hashed {
		t.Error("no search outgrew memory")
	}
}

// loader writes a module with its configuration, and returns a function that loads it.
func loader(t *testing.T, body, config string) func() *Spec {
	if strings.Contains(body, "Init ==") {
		config += "\nINIT Init NEXT Next"
	}
	base := filepath.Join(t.TempDir(), "Test")
	module := "---- MODULE Test ----\nEXTENDS Integers, Sequences, TLC\n" + body + "\n====\n"
	if err := errors.Join(os.WriteFile(base+".tla", []byte(module), 0o666), os.WriteFile(base+".cfg", []byte(config), 0o666)); err != nil {
		t.Fatal(err)
	}
	return func() *Spec {
		spec, err := Load(base+".tla", Options{})
		if err != nil {
			t.Fatal(err)
		}
		return spec
	}
}

// TestSemanticsOnDisk covers the order of violations and errors, and models without states.
func TestSemanticsOnDisk(t *testing.T) {
	testtier.Long(t)
	archive, err := txtar.ParseFile("testdata/semantics.txt")
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range archive.Files {
		if want, text, _ := strings.Cut(string(c.Data), "\n"); !strings.HasPrefix(want, "exit 15") && strings.Contains(text, "Init ==") {
			t.Run(c.Name, func(t *testing.T) {
				body, config, _ := strings.Cut(text, "cfg:")
				for k := range testtier.Pick(1, 5) {
					compareWithMemory(t, loader(t, body, config), 5*i+k, func(o *explorer.Options) { o.MaxDepth = 20 })
				}
			})
		}
	}
}

// wideSpec has 729 views. Which states a search reaches depends
// on its order, and the states hold every kind of node.
const wideSpec = `VARIABLES f, last, big
Init == f = [p \in {"a", "b", "c"} |-> 0] /\ last = <<>> /\ big = {2000000000}
Step(p, n) == /\ f[p] + n < 9 /\ (n = 2 /\ last # <<>> => last[1] # p)
              /\ f' = [f EXCEPT ![p] = @ + n] /\ last' = <<p, {ToString(f[p])}>> /\ big' = {-2000000000 + (f["a"] % 3)}
Next == \E p \in DOMAIN f, n \in 1..2 : Step(p, n)
View == f
Late == f["a"] + f["b"] + f["c"] < 22
Fails == f["b"] < 6 \/ f["c"] < 4 \/ 1 \div (f["a"] - 3) < 2
`

func TestWideLevelsOnDisk(t *testing.T) {
	testtier.Long(t)
	for seed, config := range []string{"INVARIANT Late", "INVARIANT Fails Late"} {
		compareWithMemory(t, loader(t, wideSpec, "VIEW View "+config), seed, func(*explorer.Options) {})
	}
}

// TestResumeAfterOutgrowingMemory stops a search at limits and interrupts, and resumes it with a new Spec.
func TestResumeAfterOutgrowingMemory(t *testing.T) {
	testtier.Long(t)
	load := loader(t, wideSpec, "VIEW View INVARIANT Late")
	o := explorer.Options{Workers: 2, Memory: 1 << 30, Sums: true}
	sys := load().System()
	r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Sums: true})
	if err != nil || r.FirstViolated != "Late" {
		t.Fatalf("got %+v, %v in memory", r, err)
	}
	want, last := summary(sys, r, err), uint64(0)

	o.Dir, o.Checkpoint = t.TempDir(), time.Nanosecond
	for round, depth := range []int{7, 0, 0, 10, 0} {
		ctx, cancel := context.WithCancel(t.Context())
		var visits atomic.Int64
		sys = outgrowing(load().System(), 8).Edit(func(sys *transition.System) {
			sys.Within = func(transition.Ptr) bool {
				if visits.Add(1) == 100 && (round == 1 || round == 2) {
					cancel()
					time.Sleep(10 * time.Millisecond) // lets the search notice
				}
				return true
			}
		})
		o.Resume, o.MaxDepth = round > 0, depth
		r, err = explorer.CheckSystem(ctx, sys, o)
		if cancel(); err != nil || r.CollisionProbability == 0 || r.States.Distinct+150 < last {
			t.Fatalf("round %d: got %+v, %v after %d states", round, r, err, last)
		}
		if last = r.States.Distinct; r.Checkpoint == "" {
			break
		}
		if v := r.Values.Variables; v[0].Name != "f" || !v[0].Estimated || v[2] != (explorer.VariableCount{Name: "big", Values: 4}) {
			t.Errorf("round %d: the counts of values are %v", round, v)
		}
	}
	if diff := cmp.Diff(want, summary(sys, r, err)); diff != "" {
		t.Errorf("-memory +disk\n%s", diff)
	}
}

func TestCopyRefusesChangedDataFile(t *testing.T) {
	t.Chdir(t.TempDir())
	write := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	write("T.tla", "---- MODULE T ----\nEXTENDS Json\nVARIABLE x\nN == JsonDeserialize(\"n.json\")\nInit == x = N\nNext == x' = x\n====")
	write("T.cfg", "INIT Init NEXT Next")
	write("n.json", "[1]")
	spec, err := Load("T.tla", Options{})
	if err != nil {
		t.Fatal(err)
	}
	sys := spec.System()
	if _, err := sys.NewCopy(); err != nil {
		t.Fatal(err)
	}
	write("n.json", "[2]")
	if _, err := sys.NewCopy(); err == nil || !strings.Contains(err.Error(), "n.json has changed") {
		t.Errorf("got %v, want an error about the changed file", err)
	}
}

// frontierSpy is a Recoder that notes the states that it can see at its first call.
type frontierSpy struct {
	transition.Recoder
	sys  *transition.System
	seen map[string]bool
}

func (s frontierSpy) Recode(p transition.Progress) *transition.Recoding {
	if state := s.sys.New(); len(s.seen) == 0 {
		for rank := p.States - p.Frontier; rank < p.States; rank++ {
			p.State(rank, state)
			s.seen[s.sys.Render(state)] = true
		}
	}
	return nil
}

func TestTaskSamplesUnvisitedStates(t *testing.T) {
	load, seen := loader(t, `VARIABLE x  Init == x \in 1..20000  Next == x' = 0`, ""), map[string]bool{}
	sys := load().System().Edit(func(sys *transition.System) {
		newRecoder := sys.NewRecoder
		sys.NewRecoder = func(m *transition.System, r transition.Reduction) transition.Recoder {
			return frontierSpy{newRecoder(m, r), m, seen}
		}
	})
	run, err := explorer.NewShardsSystem(sys, t.TempDir(), explorer.Options{Workers: 1, Memory: 1 << 30})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	if err := run.Init(); err != nil {
		t.Fatal(err)
	}
	stand, err := run.Next(t.Context(), explorer.ShardOptions{States: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	greatest := 0
	for state := range seen {
		x, _ := strconv.Atoi(strings.TrimSpace(state[strings.LastIndex(state, "=")+1:]))
		greatest = max(greatest, x)
	}
	if greatest < 15_000 {
		t.Errorf("the sample of %d states ends at x = %d", len(seen), greatest)
	}
	r, err := explorer.CheckSystem(t.Context(), load().System(), explorer.Options{Result: stand.Result})
	if err != nil || r.States.Distinct != 20_001 {
		t.Errorf("got %+v, %v", r, err)
	}
}
