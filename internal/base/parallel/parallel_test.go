package parallel

import (
	"fmt"
	"slices"
	"testing"
)

func TestRangesVisitEachNumberOnce(t *testing.T) {
	for _, workers := range []int{0, 1, 3, 64} {
		for _, n := range []uint64{0, 1, 7, 8, 1001} {
			visits, byWorker := make([]int, n), make([]int, max(1, workers))
			err := Ranges(workers, n, 7, func(worker int, from, to uint64) error {
				byWorker[worker]++ // The race detector reports calls that overlap.
				for i := from; i < to; i++ {
					visits[i]++
				}
				return nil
			})
			if err != nil || !slices.Equal(visits, slices.Repeat([]int{1}, int(n))) {
				t.Errorf("%d workers: got the visits %v, %v", workers, visits, err)
			}
		}
	}
}

func TestFirstFailureDecides(t *testing.T) {
	run := func(workers, firstError, firstPanic int) (got string) {
		defer func() {
			if p := recover(); p != nil {
				got = fmt.Sprint("panic ", p)
			}
		}()
		return fmt.Sprint(Do(workers, 100, func(_, piece int) error {
			if piece >= firstPanic && piece != firstError {
				panic(piece)
			}
			if piece >= firstError {
				return fmt.Errorf("error %d", piece)
			}
			return nil
		}))
	}
	for workers := 1; workers < 20; workers++ {
		if got := run(workers, 40, 42) + ", " + run(workers, 41, 40); got != "error 40, panic 40" {
			t.Errorf("%d workers: got %s", workers, got)
		}
	}
}
