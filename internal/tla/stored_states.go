package tla

// This file reads the states of a finished search in portions.

import (
	"iter"

	"mc/internal/tla/eval"
	"mc/model/transition"
)

// portionStates is the number of adjacent states that a goroutine reads at a time.
const portionStates = 256

// A stateReader reads the states of a finished search for one goroutine.
type stateReader struct {
	spec  *Spec
	total uint64
	read  transition.StateReader
}

func (s *Spec) newStateReader(search transition.FinishedSearch) stateReader {
	return stateReader{s, search.States, search.NewReader()}
}

// states yields the given number of states from each start on, or as many as there are. An error ends the sequence.
func (r stateReader) states(size uint64, starts ...uint64) iter.Seq2[eval.State, error] {
	return func(yield func(eval.State, error) bool) {
		for _, from := range starts {
			n := min(size, r.total-from)
			words, err := r.read(from, from+n)
			if err != nil {
				yield(nil, err)
				return
			}
			stride := uint64(len(words)) / n
			if stride == 0 { // The model has no variables.
				words = []uint64{0}
			}
			for i := range n {
				if !yield(r.spec.state(transition.PtrOf(&words[i*stride])), nil) {
					return
				}
			}
		}
	}
}

// samples returns growing samples of the numbers below n, up to the given size. An action that
// few states enable usually belongs to the start or the end of a behavior, so the samples favor both.
func samples(n, largest uint64) (numbers []uint64) {
	for size := uint64(4); size <= largest; size *= 4 {
		for i := range size {
			numbers = append(numbers, (2*i+1)*(n/size)/2, i, n-1-i)
		}
	}
	return numbers
}

// portionStarts returns the first state of each portion once. Samples of the portions precede the others.
func portionStarts(states uint64) (starts []uint64) {
	n := (states + portionStates - 1) / portionStates
	isListed := make([]bool, n)
	add := func(portion uint64) {
		if !isListed[portion] {
			isListed[portion], starts = true, append(starts, portion*portionStates)
		}
	}
	for _, portion := range samples(n, n/4) {
		add(portion)
	}
	for portion := range n {
		add(portion)
	}
	return starts
}
