package replay

// This file finds the steps that a script takes after its violation. They are shown, but not judged.

import (
	"bytes"
	"slices"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/suite"
	"mc/traces"
)

// Script returns the whole run of the script that produced the named trace, without a property.
// It returns nil if the script is unavailable, has changed or ends with the trace.
func Script(l *load.Loader, f *traces.File, name string) *traces.File {
	spec := specOf(l, f, name)
	if !produced(spec, f) || spec.Script() == nil {
		return nil
	}
	spec = spec.Clone()
	target, err := load.Resolve(&l.Suite, spec)
	if err != nil {
		return nil
	}
	job := suite.Job(spec, explorer.Options{}, f.MC)
	job.Set, job.Without = f.Constants, f.Without
	out, err := target.Entry.Play(job, *spec.Script())
	if err != nil {
		return nil
	}
	whole, n := out.Script.Trace, len(f.Steps)
	same := func(a, b traces.Event) bool { return a.Action == b.Action && bytes.Equal(a.State, b.State) }
	if len(whole.Steps) <= n || !slices.EqualFunc(whole.Steps[:n], f.Steps, same) {
		return nil
	}
	return whole
}
