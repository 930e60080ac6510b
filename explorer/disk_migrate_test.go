package explorer_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"mc/explorer"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
	"mc/model"
)

func runFiles(disk *runstest.Memory) map[string]string {
	files := map[string]string{}
	names, _ := disk.ReadDir("run")
	for _, name := range names {
		files[name] = string(disk.Get(filepath.Join("run", name)))
	}
	return files
}

func checkOrFail(t *rapid.T, m *model.Model[procs], opt explorer.Options) *explorer.Result[procs] {
	r, err := explorer.Check(context.Background(), m, opt)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func sameFindings(t *rapid.T, want, got *explorer.Result[procs]) {
	ofTheDirectory := cmpopts.IgnoreFields(explorer.Result[procs]{}, "Files", "Kept")
	if diff := cmp.Diff(want, got, ofTheRun, ofTheDirectory, cmpopts.EquateEmpty()); diff != "" {
		t.Fatalf("uninterrupted (-), resumed (+):\n%s", diff)
	}
}

// Another build gets the same result from a run as the build that saved it,
// even if the disk fails and the machine crashes during the first attempt.
func TestMigrationKeepsTheResult(t *testing.T) {
	testtier.Long(t)
	proptest.CheckN(t, 30, func(t *rapid.T) {
		m, opt := drawTasks(t)
		whole := opt
		whole.MaxDepth, whole.MaxStates = 0, 0
		disk := runstest.NewMemory()
		opt.Dir, opt.Keep, opt.Memory = "run", true, rapid.SampledFrom([]uint64{0, 1}).Draw(t, "memory")
		want := checkOrFail(t, m, opt.OnDisk(disk, 8))
		if want.Kept == nil {
			want = checkOrFail(t, m, whole)
		}
		opt = opt.AsBuild("new", "", "")
		opt.Resume, opt.MaxDepth, opt.MaxStates = true, 0, 0
		faulty := &runstest.Faulty{Disk: disk, At: rapid.Int64Range(1, 300).Draw(t, "fault"), Stuck: true}
		_, _ = explorer.Check(context.Background(), m, opt.OnDisk(faulty, 8))
		disk.Crash(rand.New(rand.NewPCG(uint64(faulty.At), 0)))
		got := checkOrFail(t, m, opt.OnDisk(disk, 8))
		if len(want.Cut.Reasons) > 0 { // The limit coincided with the last verdict.
			want = checkOrFail(t, m, whole)
		}
		sameFindings(t, want, got)
		if err := got.Kept.Release(); err != nil {
			t.Fatal(err)
		}
		if names, _ := disk.ReadDir("run"); len(names) != 1 {
			t.Fatalf("files remain: %v", names)
		}
	})
}

// A sharded run changes builds at random points, stops at its limits and then
// continues under higher ones.
func TestShardsMigrateAndContinue(t *testing.T) {
	testtier.Long(t)
	continued := 0
	proptest.CheckUntil(t, 20, func() bool { return continued >= 3 }, func(t *rapid.T) {
		disk := runstest.NewMemory()
		c := &cluster{t: t, most: 2, disk: func() runs.Disk { return disk }}
		c.m, c.opt = drawTasks(t)
		c.begin(disk)
		for _, build := range rapid.SliceOfN(rapid.SampledFrom([]string{"a", "a", "b"}), 0, 8).Draw(t, "builds") {
			tasks := c.next().Tasks
			c.opt = c.opt.AsBuild(build, "", "")
			for _, task := range tasks {
				worker := c.open()
				if err := worker.Do(context.Background(), task); err != nil {
					t.Fatal(err)
				}
				worker.Close()
			}
		}
		c.run()
		c.opt = c.opt.AsBuild("last", "", "")
		stand, opt := c.next(), c.opt
		c.same(disk)
		if stand.Stopped.Kind != 0 {
			continued++
			c.opt = opt
			c.opt.MaxDepth, c.opt.MaxStates = 0, 0
			c.run()
			c.same(disk)
		}
		if names, _ := disk.ReadDir("run"); slices.ContainsFunc(names, ofStates) || c.fails > 0 {
			t.Fatalf("%d calls failed; files: %v", c.fails, names)
		}
	})
	if continued == 0 {
		t.Error("no run was stopped by a limit")
	}
}

// stopAndResume saves six levels of a chain, then lets another build continue
// with a changed model. A refusal must leave every file as it was.
func stopAndResume(t *testing.T, sharded bool, change func(*model.Model[uint16], *explorer.Options)) (*explorer.Result[uint16], error) {
	disk := runstest.NewMemory()
	run := func(m *model.Model[uint16], opt explorer.Options, resume bool) (*explorer.Result[uint16], error) {
		if opt = opt.OnDisk(disk, 1); !sharded {
			opt.Dir, opt.Resume = "run", resume
			return explorer.Check(context.Background(), m, opt)
		}
		s := shardsOf(t, m, "run", opt)
		if !resume {
			if err := s.Init(); err != nil {
				return nil, err
			}
		}
		stand, err := s.Next(context.Background(), explorer.ShardOptions{States: 10})
		if err != nil {
			return nil, err
		}
		opt.Result = stand.Result
		return explorer.Check(context.Background(), m, opt)
	}
	if _, err := run(chain(10), explorer.Options{Workers: 1, MaxDepth: 6, Constants: map[string]string{"n": "10"}}, false); err != nil {
		t.Fatal(err)
	}
	before := runFiles(disk)
	m, opt := chain(10), explorer.Options{Workers: 1, Constants: map[string]string{"n": "10"}}.AsBuild("new", "", "")
	change(m, &opt)
	r, err := run(m, opt, true)
	if err != nil && !cmp.Equal(before, runFiles(disk)) {
		t.Errorf("the directory changed although the run was refused: %v", err)
	}
	return r, err
}

func TestMigrationDependsOnBehaviour(t *testing.T) {
	type chainModel = model.Model[uint16]
	goal := func(n uint16) func(*uint16) bool { return func(s *uint16) bool { return *s == n } }
	// A run that is not sharded restarts if only recomputation shows the change.
	restarts := map[string]int{"guard": 3, "property": 2, "effect": 9}
	for name, c := range map[string]struct {
		change func(*chainModel, *explorer.Options)
		steps  int // of the resulting trace; 0 means refused
	}{
		"constant": {func(_ *chainModel, o *explorer.Options) { o.Constants["n"] = "11" }, 0},
		"rule set": {func(m *chainModel, _ *explorer.Options) { m.Rules[0].Name = "Other" }, 0},
		"guard":    {func(m *chainModel, _ *explorer.Options) { m.Rules, m.Properties = chain(4).Rules, chain(4).Properties }, 0},
		"property": {func(m *chainModel, _ *explorer.Options) { m.Properties[0].Goal = goal(2) }, 0},
		"effect": {func(m *chainModel, _ *explorer.Options) {
			m.Rules[0].Expand = func(s *uint16, out *model.Steps[uint16]) {
				*out.Step() = *s + 1
				*out.Step() = 0
			}
		}, 0},
		"wording":      {func(m *chainModel, _ *explorer.Options) { m.Rules[0].Doc = "Reworded." }, 9},
		"encoding":     {func(m *chainModel, _ *explorer.Options) { *m.Widest = 15 }, 9},
		"new constant": {func(_ *chainModel, o *explorer.Options) { o.Constants["added"] = "off" }, 9},
		"property alias": {func(m *chainModel, _ *explorer.Options) {
			m.Properties[0].Name, m.Properties[0].Aliases = "last", []string{"end"}
		}, 9},
		"change beyond the saved levels": {func(m *chainModel, _ *explorer.Options) { m.Properties[0].Goal = goal(7) }, 7},
	} {
		for _, sharded := range []bool{false, true} {
			r, err := stopAndResume(t, sharded, c.change)
			var foreign *explorer.RunMismatchError
			want := c.steps
			if !sharded && restarts[name] > 0 {
				want = restarts[name]
			}
			if want == 0 && !errors.As(err, &foreign) || want > 0 && (err != nil || len(r.Properties[0].Path.Steps) != want) {
				t.Errorf("%s, sharded %t: got %+v, %v; want %d steps", name, sharded, r, err, want)
			}
		}
	}
}

func TestWhichBuildsRecompute(t *testing.T) {
	for _, c := range []struct {
		id, source, platform string
		want                 bool
	}{{"a", "v1", "amd64", false}, {"b", "v1", "arm64", false}, {"b", "v1", "amd64", true}, {"b", "v2", "arm64", true}} {
		recomputed := false
		opt := explorer.Options{Workers: 1, Warn: func(string) { recomputed = true }}.OnDisk(runstest.NewMemory(), 1)
		if err := shardsOf(t, chain(3), "run", opt.AsBuild("a", "v1", "amd64")).Init(); err != nil {
			t.Fatal(err)
		}
		err := shardsOf(t, chain(3), "run", opt.AsBuild(c.id, c.source, c.platform)).Do(context.Background(), "1/expand/0")
		if err != nil || recomputed != c.want {
			t.Errorf("%+v: recomputed %t, %v", c, recomputed, err)
		}
	}
}

func TestInterruptedMigrationKeepsTheRun(t *testing.T) {
	disk := runstest.NewMemory()
	opt := explorer.Options{Dir: "run", MaxDepth: 5}.OnDisk(disk, 1)
	decided(t, chain(10), opt)
	before := runFiles(disk)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	opt.Resume = true
	if _, err := explorer.Check(ctx, chain(10), opt.AsBuild("new", "", "")); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want an interruption", err)
	}
	if !cmp.Equal(before, runFiles(disk)) {
		t.Error("the directory changed")
	}
}

func TestShardTimeoutIgnoresIdleTime(t *testing.T) {
	opt := explorer.Options{Timeout: time.Nanosecond}.OnDisk(runstest.NewMemory(), 1)
	s := shardsOf(t, chain(5), "run", opt)
	if err := s.Init(); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		timeout time.Duration
		depth   int
		stopped explorer.ReasonKind
	}{{0, 2, explorer.Timeout}, {0, 2, explorer.Timeout}, {24 * time.Hour, 5, 0}} {
		stand, err := s.Next(context.Background(), explorer.ShardOptions{States: 10, Timeout: c.timeout})
		if err != nil || stand.Depth != c.depth || stand.Stopped.Kind != c.stopped {
			t.Fatalf("got %+v, %v; want %+v", stand, err, c)
		}
	}
}

func TestResumeAfterSystemMemoryRanOut(t *testing.T) {
	stopped := 0
	proptest.CheckUntil(t, 20, func() bool { return stopped >= 5 }, func(t *rapid.T) {
		m := randomModel(t)
		opt := explorer.Options{Workers: 1, Continue: true, Coverage: true}
		want := checkOrFail(t, m, opt)
		opt = opt.OnDisk(runstest.NewMemory(), 1)
		opt.Dir = "run"
		cut, err := explorer.RunOutOfMemory(m, opt, rapid.IntRange(1, 20).Draw(t, "states"))
		if err != nil {
			t.Fatal(err)
		}
		if cut {
			stopped++
			opt.Resume = true
			sameFindings(t, want, checkOrFail(t, m, opt))
		}
	})
	if stopped == 0 {
		t.Error("no run ran out of memory")
	}
}
