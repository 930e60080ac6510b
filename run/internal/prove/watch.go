package prove

// This file enforces the limits of a proof, which the prover does not know, and reports progress.

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"

	"mc/explorer"
	"mc/report"
)

// programBytes estimates the resident memory outside the heap, most of which is the program's code.
const programBytes = 24 << 20

// A watch cancels its context when a limit is reached.
type watch struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	ended  sync.WaitGroup

	goLimit int64 // the memory limit of the Go runtime before the watch

	mutex       sync.Mutex
	done, total int
}

// startWatch starts a watch of the limits of q.
func startWatch(ctx context.Context, q Request) *watch {
	const interval = 10 * time.Millisecond
	timeout, memory := q.Spec.Limits.Time, cmp.Or(uint64(q.Spec.Limits.Memory), explorer.DefaultMemory().Bytes)
	w, began, heap := new(watch), time.Now(), (memory-min(programBytes, memory/2))/8*7 // A large allocation needs the rest.
	if w.goLimit = debug.SetMemoryLimit(-1); memory > 0 && heap < uint64(w.goLimit) {  // The runtime then returns free pages to the system.
		debug.SetMemoryLimit(int64(heap))
	}
	w.ctx, w.cancel = context.WithCancelCause(ctx)
	look := func() {
		switch elapsed := time.Since(began); {
		case timeout > 0 && elapsed >= timeout:
			w.cancel(fmt.Errorf("the time limit of %v ended; raise %s, or use smaller constants or bounds", timeout, q.Flags.Timeout))
		case memory > 0 && heapExceeds(heap):
			w.cancel(fmt.Errorf("the memory limit of %v was reached; raise %s, or use fewer workers, smaller constants or smaller bounds", report.Size(memory), q.Flags.Memory))
		case q.Progress != nil:
			q.Progress(w.line(elapsed))
		}
	}
	look()
	w.ended.Go(func() {
		ticker := time.NewTicker(interval)
		defer ticker.Stop()
		for w.ctx.Err() == nil {
			select {
			case <-ticker.C:
				look()
			case <-w.ctx.Done():
			}
		}
	})
	return w
}

func (w *watch) stop() {
	w.cancel(nil)
	w.ended.Wait()
	debug.SetMemoryLimit(w.goLimit)
}

func (w *watch) advance(done, total int) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.done, w.total = done, total
}

func (w *watch) line(elapsed time.Duration) string {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	doing := "encoding the specification"
	if w.total > 0 {
		doing = fmt.Sprintf("%d of %d groups of obligations", w.done, w.total)
	}
	return fmt.Sprintf("%s, memory %v, %v", doing, report.Size(heapBytes()), elapsed.Round(time.Second))
}

// heapExceeds reports whether the live heap leaves too little room within limit. It collects
// garbage before the heap reaches the limit; the gap between the two shares avoids thrashing.
func heapExceeds(limit uint64) bool {
	const collectAt, stopAt = 0.8, 0.7
	if float64(heapBytes()) < collectAt*float64(limit) {
		return false
	}
	runtime.GC()
	return float64(heapBytes()) > stopAt*float64(limit)
}

func heapBytes() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
