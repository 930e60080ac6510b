package tla

// This file keeps the decisions of a recoder when a simulation replaces its table of values.

import (
	"mc/internal/tla/compiler"
	"mc/internal/tla/eval"
	"mc/model/transition"
)

// Inherit makes a new recoder continue the work of one for another copy of the model, which must not be
// used again. The result refers to nothing in that copy. It compiles the model for the layout that was
// in use, and returns the conversion from the original System, or nil if the evaluator continues.
func (r *recoder) Inherit(previous transition.Recoder, steps uint64) (compile func() *transition.Recoding) {
	old := previous.(*recoder)
	r.history = old.history
	offset := r.meter.Load() - old.meter.Load()
	r.since.work += offset
	r.metered.work += offset
	layout := r.moveSample(old)
	if layout == nil {
		return func() *transition.Recoding { return nil }
	}
	misfits, givenUp, actionsGivenUp := old.current.misfits.Load(), old.current.givenUp.Load(), old.current.actionsGivenUp.Load()
	return func() *transition.Recoding {
		if r.recompile(layout, int64(steps)); r.current == nil {
			return nil
		}
		r.current.misfits.Store(misfits)
		r.current.givenUp.Store(givenUp)
		r.current.actionsGivenUp.Store(actionsGivenUp)
		return r.recoding(nil, r.current)
	}
}

// moveSample takes over the sample of old, and returns the equivalent of its layout or nil.
func (r *recoder) moveSample(old *recoder) (layout *compiler.Layout) {
	if old.sampler == nil {
		return nil
	}
	if old.current != nil {
		layout = old.current.program.Layout()
	}
	r.sampler = r.newSampler()
	r.sampler.profile = old.sampler.profile
	if err := eval.Catch(func() { layout = r.sampler.profile.MoveTo(r.sampler.worker.heap(), layout) }); err != nil {
		r.stop(firstLine(err))
		return nil
	}
	return layout
}

// recompile compiles the model for an inherited layout. The stopwatch counts that time as a loss.
func (r *recoder) recompile(layout *compiler.Layout, steps int64) {
	if err := eval.Catch(func() { r.current = r.newCompilation(layout, 0) }); err != nil {
		r.stop(firstLine(err))
		return
	}
	r.reviewAt = max(r.reviewAt, steps+r.warmUpStates())
}
