package datafiles

import (
	"context"
	"io/fs"

	"mc/model"
	"mc/model/ask"
	"mc/run/registry"
	"mc/traces"
)

// wrapper carries the files of an entry that a program has implemented. That entry never receives a wrapper.
type wrapper struct {
	registry.Entry
	files fs.FS
}

// Unwrap returns the entry that a program has implemented, if e wraps one, and otherwise e.
func Unwrap(e registry.Entry) registry.Entry {
	if w, ok := e.(*wrapper); ok {
		return w.Entry
	}
	return e
}

func (w *wrapper) Files() fs.FS                            { return w.files }
func (w *wrapper) Starting(g []model.Given) registry.Entry { return Join(w.Entry.Starting(g), w.files) }
func (w *wrapper) Asking(q []ask.Question) registry.Entry  { return Join(w.Entry.Asking(q), w.files) }
func (w *wrapper) SameState(other registry.Entry) bool     { return w.Entry.SameState(Unwrap(other)) }

func (w *wrapper) Compare(f *traces.File, other registry.Entry, set map[string]string, names [2]string) (*traces.Comparison, error) {
	return w.Entry.Compare(f, Unwrap(other), set, names)
}

func (w *wrapper) Between(ctx context.Context, job registry.Job, other registry.Entry, theirs registry.Job, most int) (*registry.Apart, error) {
	return w.Entry.Between(ctx, job, Unwrap(other), theirs, most)
}
