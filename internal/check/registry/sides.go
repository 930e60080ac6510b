package registry

// This file runs a check on both sides of a module whose PlusCal algorithm and translation differ.

import (
	"errors"
	"slices"

	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// otherSideStates is the least default limit of the search of the second side.
const otherSideStates = 1_000_000

// SidesError reports that a check ends in an error on only one side of an ambiguous module.
type SidesError struct {
	Err     error
	Dispute judge.Omission
}

func (e *SidesError) Error() string { return e.Err.Error() + "\n  " + e.Dispute.Detail }

func (e *SidesError) Unwrap() error { return e.Err }

// A side is the result of a search or a simulation of the algorithm or of the translation.
type side[R any] struct {
	result *R // nil after an error
	err    error
	judge.Side

	omitted  *judge.Omissions // these point into result
	warnings *[]report.TranslationWarning
}

// ambiguity returns nil unless the model is a module whose algorithm and translation both need a check.
func (e *Entry) ambiguity() *transition.Ambiguity {
	if module := e.Module(); module != nil {
		return module.Ambiguity()
	}
	return nil
}

// withOtherSide runs the other side of an ambiguous module, and returns the result that stands for both.
func withOtherSide[R any](e *Entry, first side[R], run func(*Entry) side[R]) (*R, error) {
	ambiguity := e.ambiguity()
	if first.err != nil && first.Error == 0 {
		return first.result, first.err
	}
	other := side[R]{Side: judge.Side{IsUnloaded: true}}
	module, err := e.Module().OtherSide()
	if err == nil {
		other = run(OfModule(module))
	}
	if other.err != nil && other.Error == 0 { // For example, the side lacks an action that the job names.
		other, err = side[R]{Side: judge.Side{IsUnloaded: true}}, other.err
	}
	dispute, showsOther := judge.CompareSides(ambiguity, first.Side, other.Side, err)
	shown, hidden := first, other
	if showsOther {
		shown, hidden = other, first
	}
	switch {
	case shown.result == nil && dispute != nil:
		return nil, &SidesError{shown.err, *dispute}
	case shown.result == nil:
		return nil, shown.err
	case hidden.result != nil:
		*shown.omitted = append(*shown.omitted, *hidden.omitted...)
	}
	*shown.omitted = judge.SettleSides(ambiguity, *shown.omitted, dispute)
	if dispute != nil || ambiguity.IsOnlyOne {
		*shown.warnings = slices.DeleteFunc(*shown.warnings, func(w report.TranslationWarning) bool { return w.IsAmbiguity })
	}
	return shown.result, shown.err
}

func searchedSide(out *report.Outcome, err error) side[report.Outcome] {
	s := side[report.Outcome]{result: out, err: err, Side: sideOfError(err)}
	if out == nil {
		return s
	}
	s.omitted, s.warnings, s.IsLimited = &out.Omitted, &out.Module.TranslationWarnings, len(out.Cut.Reasons) > 0
	for _, p := range out.Properties {
		s.Verdicts[p.Name] = p.Verdict
	}
	return s
}

func walkedSide(out *report.Simulation, err error) side[report.Simulation] {
	s := side[report.Simulation]{result: out, err: err, Side: sideOfError(err)}
	if out == nil {
		return s
	}
	s.omitted, s.warnings = &out.Omitted, &out.TranslationWarnings
	for _, p := range out.Properties {
		s.Verdicts[p.Name] = model.Inconclusive // Walks decide only what they find.
		if p.Found && p.Kind.IsGoal() {
			s.Verdicts[p.Name] = model.Reached
		} else if p.Found {
			s.Verdicts[p.Name] = model.Violated
		}
	}
	return s
}

func sideOfError(err error) judge.Side {
	s := judge.Side{Verdicts: map[string]model.Verdict{}}
	if inModule, ok := errors.AsType[*tla.Error](err); ok {
		s.Error = judge.Code(inModule.ExitCode())
	}
	return s
}
