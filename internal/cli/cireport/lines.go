package cireport

// This file finds the line of a spec to which a result belongs.

import (
	"slices"
	"strings"

	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/model"
	"mc/traces/explanation/page"
)

// linesOf returns the function Line of a spec's result. The report may be nil.
func linesOf(spec *specfile.Spec, r *report.Report) func(property string) int {
	return func(property string) int {
		if name, ok := strings.CutPrefix(property, "control/"); ok {
			return spec.Line("controls." + name)
		}
		if step := failingStep(r, property); step > 0 {
			return spec.Line(specfile.StepPath(step))
		}
		paths := []string{"expect." + property, specfile.QuestionPath(property), "check." + property}
		if _, isExpected := spec.Expect[property]; isExpected || property == "" {
			paths = append(paths, "expect")
		}
		return spec.Line(append(paths, "check", "steps", "model")...)
	}
}

// failingStep returns the step, from 1, at which a script fails or violates a guarantee that it does not check.
// It returns 0 for any other property.
func failingStep(r *report.Report, property string) int {
	if r == nil || r.Outcome.Script == nil || r.Outcome.Script.Outline == nil {
		return 0
	}
	script := r.Outcome.Script
	for _, p := range r.Outcome.Properties {
		if p.Name == property && p.Script && p.Verdict == model.Violated {
			return len(script.Outline.Steps) // The outline ends with the step that fails.
		}
	}
	for _, o := range r.Outcome.Observed {
		if o.Property == property && o.Trace != nil {
			return 1 + slices.IndexFunc(script.Outline.Steps, func(s page.ScriptStep) bool { return s.Actions >= len(o.Trace.Steps) })
		}
	}
	return 0
}
