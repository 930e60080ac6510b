package replay

// This file runs the script of a saved trace again. That gives its commands, and the steps after its violation, which are shown but not judged.

import (
	"slices"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/traces"
	"mc/traces/explanation/page"
)

// Script returns the whole run of the script that produced the named trace, without a property.
// It returns nil if the script is unavailable, has changed or ends with the trace.
func Script(l *load.Loader, f *traces.File, name string) *traces.File {
	if script := playAgain(l, f, name); script != nil && script.Trace.Continues(f) {
		return script.Trace
	}
	return nil
}

// Outline returns the commands of the script that produced the named trace. It returns nil if the script is unavailable or has changed.
func Outline(l *load.Loader, f *traces.File, name string) []page.ScriptStep {
	if f.Source != nil || f.Explored != nil { // A command of a module takes one step, and a search has no commands.
		return nil
	}
	script := playAgain(l, f, name)
	sameAction := func(a, b traces.Event) bool { return a.Action == b.Action }
	if script == nil || !slices.EqualFunc(script.Trace.Steps[:min(len(script.Trace.Steps), len(f.Steps))], f.Steps, sameAction) {
		return nil
	}
	return script.Outline.Steps
}

// playAgain runs the script that produced the named trace, or returns nil.
func playAgain(l *load.Loader, f *traces.File, name string) *report.Script {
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
	return out.Script
}
