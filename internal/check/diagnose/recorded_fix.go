package diagnose

// This file finds and replays the fix that a trace records.

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"mc/internal/check/registry"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
)

// FindFix returns the fix that removes counterexample f, or nil if none is known.
func FindFix(ctx context.Context, models registry.Models, own *registry.Entry, f *traces.File) (*traces.Fix, error) {
	if f.Source != nil { // A TLA+ specification has no known fixes.
		return nil, nil
	}
	c := Counterexample{Models: models, Entry: own, Trace: f}
	d, err := Find(ctx, c, nil)
	return d.Cure(own), err
}

// RecordedFix returns the change of the fix that f names.
func RecordedFix(f *traces.File) (r Rules) {
	for word := range strings.FieldsSeq(f.Closed.Rules) {
		if name, text, isConstant := strings.Cut(word, "="); isConstant {
			r.Set = append(r.Set, Value{Name: name, Text: text})
		} else {
			r.As = word
		}
	}
	return r
}

// ReplayWithFix replays f with the fix that f names. It returns nil if f names none, or one
// that the model no longer has.
func ReplayWithFix(ctx context.Context, models registry.Models, own *registry.Entry, f *traces.File) (*traces.Comparison, error) {
	if f.Closed == nil {
		return nil, nil
	}
	r := RecordedFix(f)
	entry, set, err := r.target(models, own, f)
	if err != nil {
		return nil, nil
	}
	c, err := own.Compare(f, entry, set, r.names(own, f))
	if errors.As(err, new(*traces.Divergence)) {
		return nil, err
	} else if err != nil || c.Broken[1] {
		return nil, nil
	}
	AddTitles(c, r, own)
	Judge(ctx, c, Fix{Rules: r}.change(own, f, registry.Variant{Entry: entry, Set: set}), nil)
	return c, nil
}

// AddRepair extends the fix of a violation in a script whose run ends with diverged logs.
// It names the first released change that acts only after the violation, and makes those logs agree again.
func AddRepair(ctx context.Context, own *registry.Entry, run, violation *traces.File) {
	if violation.Closed == nil || stateview.Divergence(run.Last().View) == nil {
		return
	}
	for _, f := range Candidates(Counterexample{Entry: own, Trace: violation}, nil) {
		if f.Kind != Released || len(f.Tickets) == 0 || ctx.Err() != nil {
			continue
		}
		c, err := f.Rules.Compare(registry.Models{own}, run)
		if err != nil || c.Parting <= len(violation.Steps) || stateview.Divergence(c.Pairs[len(c.Pairs)-1].Frame.View) != nil {
			continue
		}
		if step, _ := explanation.Repair(c, 1); step > 0 {
			violation.Closed.Words += fmt.Sprintf(" %s (%s) does not prevent the violation, but makes the logs agree again in step %d.",
				f.Tickets[0], c.Label(1), step)
			return
		}
	}
}
