package diagnose

// This file finds and replays the fix that a trace records.

import (
	"context"
	"slices"
	"strings"

	"mc/run/registry"
	"mc/traces"
)

// FindFix returns the fix that removes counterexample f, or nil if none is known.
func FindFix(ctx context.Context, models registry.Models, own registry.Entry, f *traces.File) (*traces.Cure, error) {
	if f.Source != nil { // A TLA+ specification has no known fixes.
		return nil, nil
	}
	c := Counterexample{Models: models, Entry: own, Trace: f}
	limit := Limit{States: SearchLimit(f), Budget: NewBudget(0)}
	d, err := Diagnose(ctx, c, slices.Values(Candidates(c, nil)), limit)
	return d.Cure(own), err
}

// ReplayWithFix replays f with the fix that f names. It returns nil if f names none, or one
// that the model no longer has.
func ReplayWithFix(ctx context.Context, models registry.Models, own registry.Entry, f *traces.File) (*traces.Comparison, error) {
	if f.Closed == nil {
		return nil, nil
	}
	var r Rules
	for word := range strings.FieldsSeq(f.Closed.Rules) {
		if name, text, isConstant := strings.Cut(word, "="); isConstant {
			r.Set = append(r.Set, Value{Name: name, Text: text})
		} else {
			r.As = word
		}
	}
	c := Counterexample{Models: models, Entry: own, Trace: f}
	d, err := Diagnose(ctx, c, Only(Fix{Rules: r, Suspected: true}), Limit{})
	if d == nil {
		return nil, err
	}
	if !d.Replay.Inconclusive() { // The diagnosis that named the fix has searched the model.
		return d.Replay, nil
	}
	return d.Replay, Confirm(ctx, models, r, d.Replay)
}
