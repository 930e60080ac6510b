package registry

import (
	"errors"

	"mc/traces"
)

// Minimize finds the trace that breaks the same property and is easiest to
// follow, as seen by taking it again, and says what kept it from looking at all
// others.
func (e *Entry) Minimize(f *traces.File, o traces.MinimizeOptions) (_ *traces.File, _ traces.StopReason, err error) {
	defer e.guard(&err)
	m, _, err := e.buildFor(f)
	if err != nil {
		return nil, 0, err
	}
	r, err := traces.ReplaySystem(m, f)
	if err != nil {
		return nil, 0, err
	}
	if f.Loop != nil {
		return nil, 0, errors.New("a liveness counterexample cannot be minimized")
	}
	meta := traces.Meta{
		MC: f.MC, Spec: f.Spec, Constants: f.Constants, Without: f.Without, Symmetry: f.Symmetry,
		Explored: f.Explored, Property: f.Property.Name, Verdict: f.Verdict,
	}
	least, short, err := recordLeast(m, &r.Path, meta, o)
	if err != nil {
		return nil, 0, err
	}
	least.Label(f.Labels)
	return least, short, nil
}
