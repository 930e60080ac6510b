package ahead_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"mc/internal/base/ahead"
)

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// A node is a task with a loop over its children.
type node struct {
	name      string
	takes     time.Duration
	isLarge   bool // it needs all of the memory
	isSkipped bool
	endsLoop  bool
	children  []*node
}

func randomNode(r *rand.Rand, name string, depth int) *node {
	n := &node{name: name, takes: time.Duration(r.IntN(100)), isLarge: r.IntN(12) == 0, isSkipped: r.IntN(8) == 0, endsLoop: r.IntN(12) == 0}
	for i := range r.IntN(1 + 4*depth) {
		n.children = append(n.children, randomNode(r, fmt.Sprint(name, ".", i), depth-1))
	}
	return n
}

type machine struct {
	t       *testing.T
	slots   int32
	running atomic.Int32

	mutex   sync.Mutex
	printed []string
}

// run returns the names of the nodes that count, or "cancelled" in place of some.
func (m *machine) run(ctx context.Context, n *node) []string {
	share := ahead.ShareOf(ctx)
	if n.isLarge && share.GiveUp() {
		return []string{"cancelled"}
	}
	if running := m.running.Add(1); running > m.slots || running > 1 && share.IsWhole() {
		m.t.Errorf("%s is one of %d running tasks", n.name, running)
	}
	sleep(ctx, n.takes)
	if m.running.Add(-1); ctx.Err() != nil {
		return []string{"cancelled"}
	}
	ahead.InTurn(ctx, func() {
		m.mutex.Lock()
		defer m.mutex.Unlock()
		if !slices.Contains(m.printed, n.name) { // A second attempt prints again.
			m.printed = append(m.printed, n.name)
		}
	})
	queue := ahead.NewQueue[[]string](ctx)
	defer queue.Close()
	var tasks []*ahead.Task[[]string]
	for _, child := range n.children {
		tasks = append(tasks, queue.Add(0, func(ctx context.Context) []string { return m.run(ctx, child) }))
	}
	names := []string{n.name}
	for i, child := range n.children {
		if child.isSkipped {
			tasks[i].Discard()
		} else if names = append(names, tasks[i].Result()...); child.endsLoop || ctx.Err() != nil {
			break
		}
	}
	return names
}

func TestResultsAreThoseOfTheLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for seed := range uint64(60) {
			root := randomNode(rand.New(rand.NewPCG(seed, 1)), "root", 2)
			want := (&machine{t: t, slots: 1}).run(t.Context(), root)
			for _, workers := range []int{1, 2, 3, 16} {
				m := &machine{t: t, slots: int32(workers)}
				got := m.run(ahead.Within(t.Context(), ahead.Limits{Workers: workers}), root)
				if diff := cmp.Diff(want, got) + cmp.Diff(want, m.printed); diff != "" || m.running.Load() != 0 {
					t.Fatalf("seed %d, %d workers, %d still running:\n%s", seed, workers, m.running.Load(), diff)
				}
			}
		}
	})
}

// takeAll returns the results of n tasks, and the time that they take.
func takeAll[T any](ctx context.Context, n int, timeout time.Duration, do func(context.Context, int) T) (results []T, _ time.Duration) {
	began, queue := time.Now(), ahead.NewQueue[T](ctx)
	defer queue.Close()
	var tasks []*ahead.Task[T]
	for i := range n {
		tasks = append(tasks, queue.Add(timeout, func(ctx context.Context) T { return do(ctx, i) }))
	}
	for _, task := range tasks {
		results = append(results, task.Result())
	}
	return results, time.Since(began)
}

func TestTasksShareTheLimits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			limits ahead.Limits
			took   time.Duration
			memory uint64
		}{
			{ahead.Limits{Workers: 4}, 2 * time.Second, 0},
			{ahead.Limits{Workers: 4, Tasks: 1}, 8 * time.Second, 0},
			{ahead.Limits{Workers: 4, Memory: 1 << 30}, 2 * time.Second, 128 << 20},
			{ahead.Limits{Workers: 4, Memory: 128 << 20}, 4 * time.Second, 32 << 20},
			{ahead.Limits{Workers: 4, Memory: 64 << 20}, 8 * time.Second, 64 << 20},
		} {
			memories, took := takeAll(ahead.Within(t.Context(), c.limits), 8, 0, func(ctx context.Context, _ int) uint64 {
				time.Sleep(time.Second)
				return ahead.ShareOf(ctx).Memory(c.limits.Memory)
			})
			if took != c.took || slices.Max(memories) != c.memory {
				t.Errorf("%+v: the tasks take %v with %d bytes", c.limits, took, memories)
			}
		}
	})
}

func TestTheDueTaskGetsHalfOfTheWorkers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		workers, _ := takeAll(ahead.Within(t.Context(), ahead.Limits{Workers: 8}), 40, 0, func(ctx context.Context, i int) int {
			share := ahead.ShareOf(ctx)
			share.Workers(8)
			if time.Sleep(time.Second); i == 0 {
				time.Sleep(1500 * time.Millisecond)
			}
			return share.Workers(8)
		})
		if workers[0] != 4 || workers[10] != 1 {
			t.Errorf("the tasks have %d workers", workers)
		}
	})
}

// A task that needs its whole time limit when it is alone must finish, and soon after that limit.
func TestSharingNeverUsesUpATimeLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const limit = 16 * time.Second
		finished, took := takeAll(ahead.Within(t.Context(), ahead.Limits{Workers: 2}), 2, limit, func(ctx context.Context, _ int) bool {
			if !ahead.ShareOf(ctx).IsWhole() {
				sleep(ctx, limit)
				return false
			}
			sleep(ctx, limit)
			return ctx.Err() == nil
		})
		if slices.Contains(finished, false) || took > 2*limit+time.Second {
			t.Errorf("finished: %v, after %v", finished, took)
		}
	})
}

func TestAnInterruptStartsNoFurtherTask(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, interrupt := context.WithCancel(t.Context())
		time.AfterFunc(time.Second, interrupt)
		queue := ahead.NewQueue[error](ahead.Within(ctx, ahead.Limits{Workers: 2}))
		defer queue.Close()
		wait := func(ctx context.Context) error {
			<-ctx.Done()
			return ctx.Err()
		}
		first, second, third := queue.Add(0, wait), queue.Add(0, wait), queue.Add(0, wait)
		err := first.Result()
		if synctest.Wait(); err != context.Canceled || !second.HasStarted() || third.HasStarted() {
			t.Errorf("%v; started: %t, %t", err, second.HasStarted(), third.HasStarted())
		}
	})
}
