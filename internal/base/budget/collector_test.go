package budget

import (
	"context"
	"runtime"
	"runtime/debug"
	"testing"
)

const mib = 1 << 20

// useDefaultCollector gives the test the settings of a program without GOGC.
func useDefaultCollector(t *testing.T) {
	t.Setenv("GOGC", "")
	before := debug.SetGCPercent(100)
	t.Cleanup(func() { debug.SetGCPercent(before) })
	runtime.GC()
}

func TestCollectorSettings(t *testing.T) {
	useDefaultCollector(t)
	limit := RuntimeLimit()
	defer tuneCollector(0, 0)()
	if got := currentPercent(); got != 100 {
		t.Errorf("without a limit, GOGC is %d", got)
	}
	large := tuneCollector(8<<30, 0)
	first, second := tuneCollector(32*mib, 16*mib), tuneCollector(32*mib, 16*mib)
	if first(); currentPercent() != 25 || debug.SetMemoryLimit(-1) > 32*mib || RuntimeLimit() != limit {
		t.Errorf("while one small budget runs, GOGC is %d, the limit is %d and RuntimeLimit is %d", currentPercent(), debug.SetMemoryLimit(-1), RuntimeLimit())
	}
	if second(); currentPercent() <= 100 || debug.SetMemoryLimit(-1) != limit {
		t.Errorf("after both small budgets, GOGC is %d and the limit is %d", currentPercent(), debug.SetMemoryLimit(-1))
	}
	if large(); currentPercent() != 100 {
		t.Errorf("after all budgets, GOGC is %d", currentPercent())
	}
}

func TestUsersCollectorSettingWins(t *testing.T) {
	useDefaultCollector(t)
	debug.SetGCPercent(-1)
	restore := tuneCollector(8<<30, 0)
	during := currentPercent()
	if restore(); during != -1 || currentPercent() != -1 {
		t.Errorf("the program turned the collector off, but GOGC is %d and then %d", during, currentPercent())
	}
	t.Setenv("GOGC", "50")
	debug.SetGCPercent(50)
	for _, memory := range []uint64{32 * mib, 8 << 30} {
		defer tuneCollector(memory, 0)()
		if got := currentPercent(); got != 50 {
			t.Errorf("with GOGC=50 and a limit of %d, the percentage is %d", memory, got)
		}
	}
}

// The runtime's own heap goal is the oracle.
func TestFloorFollowsTheLiveHeap(t *testing.T) {
	useDefaultCollector(t)
	for _, memory := range []uint64{128 * mib, 1 << 30, 64 << 30} {
		restore, floor := tuneCollector(memory, 0), min(128*mib, memory/32)
		for _, size := range []uint64{0, 20 * mib, 70 * mib, 3 * mib} {
			data := make([]byte, size)
			for range 2 { // A cleanup that is already running can miss the first collection.
				awaitRetuning()
			}
			live, goal := metric("/gc/heap/live:bytes"), metric("/gc/heap/goal:bytes")
			const slack = 8 * mib // for stacks and global variables
			most := min(2*live+floor, live+(memory-live)/4*3)
			least := min(most, 9*live)
			if goal+slack < least || goal > most+slack {
				t.Errorf("limit %d MiB, live heap %d MiB: the goal is %d MiB, want %d to %d", memory/mib, live/mib, goal/mib, least/mib, most/mib)
			}
			runtime.KeepAlive(data)
		}
		restore()
	}
}

func TestLimitGarbage(t *testing.T) {
	useDefaultCollector(t)
	const memory, slack = 512 * mib, 8 * mib
	defer tuneCollector(memory, 0)()
	data := make([]byte, 70*mib)
	garbage := func() uint64 {
		awaitRetuning()
		awaitRetuning()
		return metric("/gc/heap/goal:bytes") - metric("/gc/heap/live:bytes")
	}
	restore := LimitGarbage()
	during := garbage()
	restore()
	if after := garbage(); during > memory/32+slack || after < uint64(len(data)) {
		t.Errorf("the garbage may take %d MiB under the limit, and %d MiB afterward", during/mib, after/mib)
	}
	runtime.KeepAlive(data)
}

// awaitRetuning collects garbage and waits for the cleanups.
func awaitRetuning() {
	runtime.GC()
	for metric("/gc/cleanups/executed:cleanups") < metric("/gc/cleanups/queued:cleanups") {
		runtime.Gosched()
	}
}

var garbage []byte

func TestEarlierGarbageDoesNotRaiseALimit(t *testing.T) {
	useDefaultCollector(t)
	_, stop := Start(context.Background(), Limits{Memory: 64 << 30, Metered: true})
	defer stop()
	garbage = make([]byte, 100*mib)
	runtime.GC()
	garbage = nil
	if got := heapLimit(64 * mib); got != heapWithin(64*mib) {
		t.Errorf("the heap may grow to %d MiB under a limit of 64 MiB", got/mib)
	}
}
