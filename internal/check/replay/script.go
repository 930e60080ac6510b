package replay

// This file finds the steps that a script takes after its violation. They are shown, but not judged.

import (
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
	if whole := out.Script.Trace; whole.Continues(f) {
		return whole
	}
	return nil
}
