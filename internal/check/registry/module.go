package registry

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/sourcefs"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/traces"
)

// OfModule returns the entry for a loaded TLA+ specification.
func OfModule(spec *tla.Spec) *Entry {
	return &Entry{template: spec.Template(), language: schedule.PlainSystem()}
}

// OfUnloadedModule returns an entry that has only the name of a TLA+ module, which is enough
// to list the module's specs. The entry has no constants and no properties, and cannot be checked.
func OfUnloadedModule(name string) *Entry {
	return &Entry{isUnloaded: true, template: transition.Template{
		Name:      name,
		Constants: func(map[string]string) ([]model.Constant, error) { return nil, nil },
		New: func(model.Values) (*transition.System, error) {
			return nil, fmt.Errorf("the module %s is not loaded", name)
		},
	}}
}

// Keeper returns nil for a model in Go.
func (e *Entry) Keeper() transition.ModuleCache { return e.template.Keeper }

// Module returns nil for a model in Go, and for a discarded specification that does not load without its effects.
func (e *Entry) Module() *tla.Spec {
	if e == nil || e.Keeper() == nil {
		return nil
	}
	module, err := e.Keeper().Get()
	if err != nil {
		return nil
	}
	return module.(*tla.Spec)
}

// EvaluationError reports an expression of a TLA+ specification that has no value.
type EvaluationError struct {
	Err error

	// Trace leads to the state in which the evaluation failed. It is nil for an error in Init.
	Trace *traces.File

	// Property names the property that could not be evaluated, if any, and Part is as in report.Property.
	Property, Part string

	// Violated names the properties that were found violated before the error.
	Violated []string

	notes string
}

func (e *EvaluationError) Error() string { return e.Err.Error() + e.notes }

func (e *EvaluationError) Unwrap() error { return e.Err }

// withTrace converts a failure of an interpreted model to an EvaluationError.
// It returns other errors unchanged.
func withTrace(m *transition.System, job Job, constants map[string]string, err error) error {
	failure, ok := errors.AsType[*transition.Failure](err)
	if !ok {
		return err
	}
	out := &EvaluationError{Err: failure.Err, Violated: failure.Violated, notes: translationNotes(m)}
	if p, known := m.Property(failure.Property); known {
		out.Property, out.Part = m.WholeName(p), m.PartKind(p)
	}
	if failure.Path != nil {
		cause, _, _ := strings.Cut(failure.Err.Error(), "\n")
		if m.Source != nil { // A trace does not store the working directory.
			for _, file := range m.Source.Files {
				if rest, ok := strings.CutPrefix(cause, file.Path); ok {
					cause = sourcefs.Portable(file.Path) + rest
				}
			}
		}
		job.Spec.Title = "This trace ends in an error at " + cause
		// The error matters more than its trace, so a trace that cannot be recorded is omitted.
		out.Trace, _ = traces.RecordSystem(m, failure.Path, traces.Meta{
			MC: job.Version, Spec: job.Spec, Constants: constants, Without: job.Without, Verdict: model.Inconclusive})
	}
	return out
}

func translationWarnings(m *transition.System) (warnings []report.TranslationWarning) {
	if m.Source != nil {
		for _, w := range m.Source.TranslationWarnings {
			warnings = append(warnings, report.TranslationWarning(w))
		}
	}
	return warnings
}

// translationNotes returns lines for an error that a PlusCal translation may have caused.
func translationNotes(m *transition.System) (notes string) {
	for _, w := range translationWarnings(m) {
		notes += fmt.Sprintf("\n  %s:%d: warning: %s", w.File, w.Line, w.Message)
	}
	return notes
}

// describeModule returns what a report says about a TLA+ specification, or nil for another model.
func (e *Entry) describeModule(system *transition.System, job Job) *report.Module {
	s := e.Module()
	if s == nil {
		return nil
	}
	m := &report.Module{Path: s.Files()[0], Config: s.Config(), Assumptions: s.Assumptions(), NoBehavior: !s.HasBehavior(),
		View: s.View(), Constraints: slices.Concat(s.Constraints(), s.ActionConstraints()), Skipped: s.Skipped(),
		Stale: system.Source.Stale, TranslationWarnings: translationWarnings(system)}
	if s.ChecksDeadlock() && !slices.Contains(job.Options.Check, model.DeadlockName) {
		m.Skipped = append(m.Skipped, model.DeadlockName)
	}
	if job.Options.Symmetry {
		m.Symmetry = s.Symmetry()
	}
	return m
}

// describeEffects adds the inputs and the effects of a finished search to out.
func describeEffects(m *transition.System, r *explorer.Result[transition.State], out *report.Module) {
	out.Effects, out.Seed = !m.Source.Repeatable, m.Source.Seed
	if r.StrictOrder != "" {
		status, _ := m.Effects.Ended()
		out.Order, out.Exited = r.StrictOrder, status.Exit && r.Cut.Frontier > 0 && r.Cut.Reasons == nil
	}
	files, variables := m.Source.Inputs()
	for _, f := range files {
		out.Inputs = append(out.Inputs, f.Path)
	}
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		out.Inputs = append(out.Inputs, "$"+name)
	}
}

// moduleOmissions returns what every check of a module with the job's settings leaves out.
// A partial search also names the mistakes that may matter in other states.
func moduleOmissions(m *transition.System, job Job, isPartial bool) judge.Omissions {
	if m.Source != nil && isPartial {
		return append(judge.OfSource(m.Source, true), judge.OfOpenSuspects(m.Source)...)
	}
	isSearchedHere := !job.Options.Resume && job.Options.Result == ""
	return judge.OfSource(m.Source, isSearchedHere)
}
