package tla

// This file lets package flattest take the decisions that a recoder otherwise bases on its measurements.

import (
	"mc/internal/tla/compiler"
	"mc/internal/tla/eval"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// CompileNow changes to a new Program. It first extends the sample by about the given number of
// stored states, and by that many steps of random walks. After an error, the encoding is unchanged.
func (r *recoder) CompileNow(p transition.Progress, stored, steps int, v compiler.Variation) (*transition.Recoding, error) {
	previous := r.current
	if err := eval.Catch(func() {
		if layout := r.sample(p, effort{stored: uint64(stored), steps: uint64(steps)}, v); layout != nil {
			r.current = r.newCompilation(layout, 0)
		}
	}); err != nil {
		return nil, err
	}
	if r.current == previous {
		return nil, source.Errorf(source.Limit, source.Span{}, "a packed state would be too large")
	}
	r.layouts++
	return r.recoding(previous, r.current), nil
}

// EvaluateNow changes to the original System.
func (r *recoder) EvaluateNow() *transition.Recoding {
	restore := r.Restore()
	r.current = nil
	return restore
}

// GivenUp returns the number of states on whose successors the current Program has given up.
func (r *recoder) GivenUp() int { return int(r.current.givenUp.Load()) }
