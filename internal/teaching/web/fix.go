package web

// This file asks package diagnose for the fix of a trace, and turns it into the second version of a comparison.

import (
	"cmp"
	"context"
	"maps"

	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/traces"
)

// maxStatesForFix limits the search for a spec's counterexample when only its fix is wanted.
const maxStatesForFix = 2_000_000

// lacksFix reports whether f names no fix, although it is a kind of counterexample that can have one.
func lacksFix(f *traces.File) bool {
	violatesSafety := f.Verdict == model.Violated && f.Loop == nil && f.Property.Name != "" && f.Property.Name != model.DeadlockName
	return violatesSafety && f.Source == nil && f.Closed == nil
}

// addFix searches for the fix of a counterexample that lacks one.
func (e *Engine) addFix(ctx context.Context, p *place, f *traces.File) error {
	if !lacksFix(f) {
		return nil
	}
	hasCheck := (p.place.Mode != "" || p.place.Spec != "") && p.spec.Script() == nil // An exercise has only the bounds of its steps.
	checked := *f
	checked.Symmetry = f.Symmetry || hasCheck && p.spec.Symmetry == specfile.On
	c := diagnose.Counterexample{Models: e.suite.Models, Entry: p.entry, Trace: &checked, HasCheck: hasCheck}
	d, err := diagnose.Find(ctx, c, nil)
	f.Closed = d.Cure(p.entry)
	return cmp.Or(err, ctx.Err())
}

// fixOf returns the change that fixes a reader's trace: the fix of the spec, unless the
// trace is a counterexample, which has its own. The result is empty if no fix is known.
func (e *Engine) fixOf(ctx context.Context, p *place, steps []string) (Change, error) {
	r, err := e.recordingOf(p, steps)
	if err != nil {
		return Change{}, err
	}
	f := r.result
	if lacksFix(f) {
		err = e.addFix(ctx, p, f)
	} else if f.Closed == nil {
		f.Closed, err = e.fixOfSpec(ctx, p)
	}
	return changeOfFix(f), err
}

// changeOfFix returns the fix that f names, or an empty change.
func changeOfFix(f *traces.File) Change {
	if f.Closed == nil {
		return Change{}
	}
	return changeOf(diagnose.RecordedFix(f))
}

// fixOfSpec returns the fix that mc check names for an unchanged spec that expects a violation, or nil.
func (e *Engine) fixOfSpec(ctx context.Context, p *place) (*traces.Fix, error) {
	changed := len(p.place.Set) > 0 || len(p.place.Without) > 0 || p.place.Init != nil
	if changed || p.isModule() || !expectsViolation(p.spec) {
		return nil, nil
	}
	f, err := e.checkedTrace(ctx, p.place.Spec, Limits{States: maxStatesForFix}, func(Progress) {})
	if f == nil {
		return nil, err
	}
	return f.Closed, nil
}

// constantsOfFix returns the constants that apply the fix of f to a place. The result is empty if f
// has no fix, or if the fix is another model.
func (e *Engine) constantsOfFix(p *place, f *traces.File) map[string]string {
	set := map[string]string{}
	if f.Closed == nil {
		return set
	}
	rules := diagnose.RecordedFix(f)
	change, err := diagnose.ChangeFor(rules, e.suite.Models, p.entry, f)
	if err != nil || change.Entry.Name() != p.entry.Name() {
		return set
	}
	for name, value := range change.Set {
		if value != f.Constants[name] {
			set[name] = value
		}
	}
	if m := p.modes.Mode(rules.As); m != nil && p.place.Mode != "" {
		implied := p.modes.Constants(p.entry, m)
		maps.DeleteFunc(set, func(name, value string) bool { return implied[name] == value && p.place.Set[name] == "" })
		set[modeKey] = m.Name
		return set
	}
	// The rules of a version replace those that the spec sets.
	given := p.spec.Constants()
	fixed, _ := registry.Values(change.Entry, change.Set) // The diagnosis has built this model.
	constants, _ := change.Entry.Constants(change.Set)
	for _, k := range constants {
		if value, isGiven := given[k.Name]; isGiven && k.Role == model.OfVariant && value != fixed[k.Name] {
			set[k.Name] = fixed[k.Name]
		}
	}
	return set
}
