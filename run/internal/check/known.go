package check

import (
	"context"
	"maps"
	"slices"

	"mc/internal/wording"
	"mc/model"
	"mc/report"
	"mc/run/matrix"
)

// confirmationStates limits the searches that confirm recorded violations for one check.
const confirmationStates = 300_000

// record reads the recorded matrix once.
func (c *Checker) record() (*matrix.Record, error) {
	r := &c.recorded
	r.Do(func() { r.record, r.err = matrix.NewRecord(c.Suite) })
	return r.record, r.err
}

// addKnownViolations lists the recorded violations that a result could hide. These
// concern the properties that hold, and those that a bug found by mc violates first.
func (c *Checker) addKnownViolations(ctx context.Context, q Request, r *report.Report) error {
	if q.IsQuestion() && len(q.Overrides.Set) > 0 { // The overrides may lower the bounds that mc chose.
		return c.noteSmallBounds(ctx, q, r)
	}
	var properties, masked, reported []string
	for _, p := range r.Outcome.Properties {
		switch {
		case p.Verdict == model.Holds, p.Verdict == model.Vacuous, p.Verdict == model.HoldsWithinBounds && r.Met:
			properties = append(properties, p.Name)
		case len(p.Known) > 0 && p.Known[0].Finding != "":
			properties, masked = append(properties, p.Name), append(masked, p.Name)
			reported = append(reported, p.Known[0].Specs...)
		}
	}
	if properties == nil && !r.Grouped() || q.Spec.Script() != nil || q.Entry.Variants().Key() == "" || q.IsQuestion() || c.unmodifiedBuiltin(q) {
		return nil
	}
	record, err := c.record()
	if err != nil {
		return err
	}
	if r.Grouped() {
		r.Fixed = record.Fixed(q.Entry, q.Job.Set, nil)
		r.Fixed = slices.DeleteFunc(r.Fixed, func(ticket string) bool { // Part of this ticket's bug remains.
			return slices.ContainsFunc(r.Causes, func(c report.Cause) bool { return c.Ticket == ticket })
		})
	} else if masked != nil {
		r.Fixed = record.Fixed(q.Entry, q.Job.Set, masked)
	}
	if properties == nil {
		return nil
	}
	if r.Widened != nil && IsBareModel(q.Spec) && !slices.ContainsFunc(r.Outcome.Properties, func(p report.Property) bool { return p.Kind.Temporal() }) {
		return nil // The widening has tried each known violation of a safety property.
	}
	var states uint64
	if q.Confirm {
		states = confirmationStates
	}
	if q.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, q.Timeout-elapsed(r.Outcome))
		defer cancel()
	}
	for _, v := range record.Violations(ctx, q.Entry, q.Job.Set, properties, states) {
		if !slices.Contains(masked, v.Row.Property) || !slices.Contains(reported, v.Name) {
			r.Beyond = append(r.Beyond, report.KnownViolation{Property: v.Row.Property, Spec: v.Name,
				Title:       wording.Title(v.Name, v.Row.Spec.Title),
				Description: v.Description(), Command: q.Commands.Recorded(inRequestedRelease(q, v.Story)), Unconfirmed: v.Unconfirmed})
		}
	}
	return c.noteSmallBounds(ctx, q, r)
}

// inRequestedRelease names the release of a search as the user named it.
func inRequestedRelease(q Request, s matrix.Story) matrix.Story {
	if meant, err := q.Entry.Variants().Resolve(q.Spec.Asked); err == nil && q.Spec.Asked != "" {
		s.Job.Set = maps.Clone(s.Job.Set)
		maps.DeleteFunc(s.Job.Set, func(name, value string) bool { return meant.Set[name] == value })
		s.Job.Set[q.Entry.Variants().Key()], s.Column.Name = q.Spec.Asked, q.Spec.Asked
	}
	return s
}

// unmodifiedBuiltin reports whether q checks a built-in spec with its own constants.
func (c *Checker) unmodifiedBuiltin(q Request) bool {
	if _, exists := c.Suite.Specs.Path(c.Suite.Specs.Current(q.Spec.Name)); !exists || q.Modified {
		return false
	}
	builtin, err := c.Suite.Embedded(q.Spec.Name)
	return err == nil && builtin.Hash == q.Spec.Hash
}

// dropUnprovenCause removes a spec's title and tickets from counterexamples that were
// found with other constants, unless the fix for one of these tickets removes them.
func dropUnprovenCause(q Request, r *report.Report) {
	refs := wording.Refs(q.Spec.Refs)
	cited := func(k report.Known) bool {
		return slices.ContainsFunc(k.Refs, func(ref string) bool { return slices.Contains(refs, ref) })
	}
	for _, p := range r.Outcome.Properties {
		f, changed := p.Trace, q.Modified || p.Wider != nil
		if f == nil || p.Verdict != model.Violated || !changed || len(refs) == 0 {
			continue
		}
		if f.Closed != nil && slices.Contains(refs, f.Closed.Ref) || slices.ContainsFunc(p.Known, cited) {
			continue
		}
		f.Spec.Title, f.Spec.Refs = "", nil
		if f == r.Trace() {
			r.Subject.Title = ""
		}
	}
}
