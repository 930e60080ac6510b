package tlc

// This file writes the files of the ALIAS, as TLC does when it prints a state.

import (
	"mc/model"
	"mc/traces"
)

// writeAlias performs the writes of the ALIAS for each state of a trace that is about to be printed.
// The views of the trace were recorded without those writes, so it also keeps the new views.
func (r *run) writeAlias(f *traces.File) {
	r.written = writtenAlias{trace: f}
	write := r.system.Source.WriteAlias
	if write == nil || f == nil {
		return
	}
	states := r.states(f)
	for i, s := range states {
		next := states[min(i+1, len(states)-1)]
		if i == len(states)-1 && f.Loop != nil && !f.Loop.Stays() {
			next = states[f.Loop.To]
		}
		var view model.View
		if stopped := r.system.Optionally(func() { view = write(s.Ptr(), next.Ptr(), i+1) }); stopped != nil {
			return
		}
		r.written.views = append(r.written.views, view)
	}
}

// writtenAlias has the views of those states of a trace whose ALIAS has written its files.
type writtenAlias struct {
	trace *traces.File
	views []model.View
}

// view returns what state i of a trace shows.
func (r *run) view(f *traces.File, i int) model.View {
	if r.written.trace == f && i < len(r.written.views) {
		return r.written.views[i]
	}
	return f.Frame(i).View
}
