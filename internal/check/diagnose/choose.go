package diagnose

// This file applies the rule of the package comment.

import (
	"cmp"
	"errors"
	"iter"
	"slices"

	"mc/internal/check/registry"
	"mc/traces"
	"mc/traces/explanation"
)

func (t *tester) choose(candidates iter.Seq[Fix]) (*Diagnosis, error) {
	var rivals []*Diagnosis
	var partial *Diagnosis // fixes the trace, but not every timing of its script
	isFinal := func(d *Diagnosis) bool {
		if d != nil && t.timings != nil && !d.IsConfirmed() {
			partial = cmp.Or(partial, d)
			return false
		}
		return d != nil
	}
	index := -1
	for candidate := range candidates {
		if index++; t.ended != "" {
			break
		}
		if candidate.LastResort {
			if d := t.best(rivals); isFinal(d) {
				return d, nil
			}
			rivals = nil
		}
		d, err := t.stopping(candidate)
		if errors.As(err, new(*traces.Divergence)) {
			return nil, err
		} else if d == nil {
			continue
		}
		if d.Index = index; d.competes() {
			rivals = append(rivals, d)
		} else if d = t.best([]*Diagnosis{d}); isFinal(d) {
			return d, nil
		}
	}
	if d := t.best(rivals); isFinal(d) {
		return d, nil
	}
	return partial, nil
}

// best returns the smallest part of the rival that passes the most tests, or nil.
func (t *tester) best(rivals []*Diagnosis) *Diagnosis {
	slices.SortStableFunc(rivals, func(a, b *Diagnosis) int { return slices.Compare(a.rank(), b.rank()) })
	var accepted *Diagnosis
	var refuted []*Diagnosis
	for i, rival := range rivals {
		d, isAccepted := t.smallestPart(rival)
		d.Index = rival.Index
		switch hasNoRival := accepted == nil && i == len(rivals)-1; {
		case !isAccepted:
			refuted = append(refuted, d)
		case hasNoRival || !t.failsCheck(d):
			return d
		default:
			accepted = cmp.Or(accepted, d)
		}
	}
	if accepted != nil {
		return accepted
	}
	if i := slices.IndexFunc(refuted, t.fixesOneOfSeveralBugs); i >= 0 {
		return refuted[i]
	}
	return nil
}

// rank puts a protocol change before a setting, then fewer constants first, and then an effect nearer to the cause.
func (d *Diagnosis) rank() []int {
	table := d.test.table()
	distance := cmp.Or(table.Cause.Step, len(d.Replay.File.Steps)) - cmp.Or(table.First, d.Replay.Parting)
	rank := []int{0, len(d.Rules.Set), max(distance, -distance)}
	if d.Kind == Setting {
		rank[0] = 1
	}
	return rank
}

// accepts reports whether a change passes the search with the same faults. If a limit stops that search, the
// replay decides, unless the trace has only some events of a script.
func (t *tester) accepts(d *Diagnosis) bool {
	if t.judge(d); t.timings != nil {
		return d.IsConfirmed()
	}
	replayDecides := d.limit != "" && !d.Mitigation && t.Trace.Loop == nil // The replay of a cycle does not show progress.
	if replayDecides && d.Verdict != explanation.Fixed {
		return d.isDesign() || t.isWrittenFor(d.Fix) || d.actsOnCause()
	}
	return d.Verdict == explanation.Fixed
}

// failsCheck reports whether the user's check has a counterexample after a change. That of a rival often saves the search.
func (t *tester) failsCheck(d *Diagnosis) bool {
	if slices.ContainsFunc(t.failures, func(f *traces.File) bool { return !t.stopsOn(f, d.test.changed) }) {
		return true
	}
	t.repeatCheck(d, true)
	return d.test.check.counterexample != nil
}

// fixesOneOfSeveralBugs reports whether a change deserves its name although the same faults still cause a violation.
func (t *tester) fixesOneOfSeveralBugs(d *Diagnosis) bool {
	switch {
	case d.counterexample == nil, t.Trace.Loop != nil:
		return false
	case t.isWrittenFor(d.Fix):
		return true
	}
	isRelated := d.Mitigation || d.actsOnCause()
	return isRelated && d.counterexample.Model == t.Trace.Model && t.hasAnotherCause(d.counterexample)
}

// actsOnCause reports whether the replay reaches the situation in which the trace goes wrong.
func (d *Diagnosis) actsOnCause() bool {
	steps := skipped(d.Replay)
	if steps == nil {
		return true
	} else if d.isRedesign() {
		return false
	}
	table := d.test.table()
	cause := cmp.Or(table.Cause.Step, len(d.Replay.File.Steps))
	return table.Keeps || steps[0] > cause || table.First == cause
}

// hasAnotherCause reports whether some candidate stops a remaining counterexample, but not the original one.
func (t *tester) hasAnotherCause(rest *traces.File) bool {
	stops := func(r Rules, f *traces.File) bool {
		entry, set, err := r.target(registry.Models{t.Entry}, t.Entry, f)
		return err == nil && t.stopsOn(f, registry.Variant{Entry: entry, Set: set})
	}
	return slices.ContainsFunc(Candidates(Counterexample{Entry: t.Entry, Trace: rest}, nil), func(other Fix) bool {
		return stops(other.Rules, rest) && !stops(other.Rules, t.Trace) && t.ended == ""
	})
}

// confirmedFix returns the fix of a remaining counterexample, if a search within the budget confirms one.
func (t *tester) confirmedFix(rest *traces.File) Rules {
	if rest == nil || rest.Model != t.Trace.Model || t.remaining <= 0 {
		return Rules{}
	}
	c := Counterexample{Entry: t.Entry, Trace: rest}.Within(t.remaining)
	candidates := slices.DeleteFunc(Candidates(c, nil), func(f Fix) bool { return f.LastResort })
	next, _ := newTester(t.ctx, c) // A search has built this model.
	if d, _ := next.choose(slices.Values(candidates)); d != nil && d.IsConfirmed() {
		return Rules{Set: d.Changes()}
	}
	return Rules{}
}
