package tracecheck

import (
	"context"
	"unsafe"

	"mc/model"
	"mc/model/evidence"
	"mc/model/transition"
)

// Find calls FindSystem with a typed model.
func Find[S comparable](ctx context.Context, m *model.Model[S], r *evidence.Recording[S], o Options) (*Outcome[S], error) {
	start, err := r.Start(m)
	if err != nil {
		return nil, err
	}
	// A Recording holds no state by value, so its layout does not depend on S.
	start = transition.ValueOf[S](transition.StateOf(&start)) // This pins any pointers.
	out, err := FindSystem(ctx, transition.Of(m), transition.PtrOf(&start), (*evidence.Recording[transition.Raw])(unsafe.Pointer(r)), o)
	if err != nil {
		return nil, err
	}
	return &Outcome[S]{out.Found, out.Cut, *transition.TypedPath[S](&out.Path), out.Lines, out.Stale,
		out.Stuck, out.Could, out.Nodes, out.Memory, out.Full}, nil
}
