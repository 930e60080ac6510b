package diagnose

// This file finds and replays the fix that a trace records.

import (
	"context"
	"errors"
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
	d, err := Diagnose(ctx, c, slices.Values(Candidates(c, nil)))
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
	d := &Diagnosis{Fix: Fix{Rules: r}}
	if err := (Counterexample{Models: models, Entry: own, Trace: f, limit: new(string)}).try(ctx, d); errors.As(err, new(*traces.Divergence)) {
		return nil, err
	} else if err != nil || d.Replay.Broken[1] {
		return nil, nil
	}
	return d.Replay, nil
}
