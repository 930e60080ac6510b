// Package parallel divides numbered pieces of work among goroutines.
package parallel

import (
	"sync"
	"sync/atomic"
)

// Do calls do for each piece from 0 up to n, on at most the given number of goroutines. The pieces
// start in order, and calls with the same worker number never overlap.
//
// A failed piece prevents the start of others. Do returns the error of the first piece that fails, or
// repeats its panic, so the outcome does not depend on the number of workers.
func Do(workers, n int, do func(worker, piece int) error) error {
	if workers = min(workers, n); workers > 1 {
		return doConcurrently(workers, n, do)
	}
	for piece := range n {
		if err := do(0, piece); err != nil {
			return err
		}
	}
	return nil
}

// Ranges is Do for the numbers below n, in ranges of the given size.
func Ranges(workers int, n, size uint64, do func(worker int, from, to uint64) error) error {
	return Do(workers, int((n+size-1)/size), func(worker, piece int) error {
		from := uint64(piece) * size
		return do(worker, from, min(n, from+size))
	})
}

type outcome struct {
	piece    int
	err      error
	panicked any
}

func doConcurrently(workers, n int, do func(worker, piece int) error) error {
	var (
		next atomic.Int64
		all  sync.WaitGroup
	)
	last := make([]outcome, workers)
	for worker := range workers {
		all.Go(func() {
			var o outcome
			defer func() {
				o.panicked = recover()
				last[worker] = o
				next.Store(int64(n))
			}()
			for o.err == nil {
				if o.piece = int(next.Add(1) - 1); o.piece >= n {
					return
				}
				o.err = do(worker, o.piece)
			}
		})
	}
	all.Wait()
	first := outcome{piece: n}
	for _, o := range last {
		if o.piece < first.piece {
			first = o
		}
	}
	if first.panicked != nil {
		panic(first.panicked)
	}
	return first.err
}
