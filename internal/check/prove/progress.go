package prove

// This file reports the progress of a proof.

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"mc/internal/base/budget"
	"mc/internal/report"
)

// reportProgress regularly passes a line to show, which may be nil, until stop is called.
// The prover calls advance.
func reportProgress(show func(line string)) (advance func(done, total int), stop func()) {
	if show == nil {
		return func(int, int) {}, func() {}
	}
	var activity atomic.Value
	activity.Store("encoding the specification")
	var reporter sync.WaitGroup
	began, stopped := time.Now(), make(chan struct{})
	reporter.Go(func() {
		for {
			show(fmt.Sprintf("%s, memory %v, %v", activity.Load(), report.Size(budget.HeapBytes()), time.Since(began).Round(time.Second)))
			select {
			case <-time.After(100 * time.Millisecond):
			case <-stopped:
				return
			}
		}
	})
	advance = func(done, total int) { activity.Store(fmt.Sprintf("%d of %d groups of obligations", done, total)) }
	return advance, func() {
		close(stopped)
		reporter.Wait()
	}
}
