package web

// This file lets mc check answer a search from the initial state, if that command does more than one search.

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/model"
	"mc/model/view"
)

// checkBeyondBounds returns the check of some properties of a place, if that check also tries higher bounds. Otherwise it returns nil.
func (e *Engine) checkBeyondBounds(ctx context.Context, p *place, q Question, properties []string, progress func(Progress)) *load.Target {
	isFiniteSearch := p.spec.Script() == nil && p.words.Endless == ""
	if p.modes == nil || !isFiniteSearch || p.session.Starts > 1 {
		return nil
	}
	t, err := e.targetOf(ctx, p, properties, q.Limits, progress)
	if err != nil || t.Trials() == nil { // The page allows sizes that mc check refuses.
		return nil
	}
	return &t
}

// seekByCheck runs a check up to its first counterexample.
func (e *Engine) seekByCheck(ctx context.Context, p *place, t load.Target, names []string) (*Sought, error) {
	t.Job.Options.StopAtFirst = true
	r, err := e.run(ctx, t)
	if err != nil {
		return nil, err
	}
	out := r.Outcome
	s := &Sought{Steps: []string{}, States: out.States.Distinct, Depth: out.States.Depth, Seconds: out.Run.Seconds}
	found := shortestResult(out.Properties)
	if found == nil {
		isOpen := func(p report.Property) bool { return p.Verdict == model.Inconclusive }
		s.Whole = len(out.Cut.Reasons) == 0 && !slices.ContainsFunc(out.Properties, isOpen)
		if !s.Whole {
			s.Says = s.sentence(names, p.outcome(names[0]), "")
			return s, nil
		}
		summary := check.Explain(t, r).Summary
		s.Says = fmt.Sprintf("mc check finds no trace in which %s is %s.", anyOfProperties(names), p.outcome(names[0]))
		for _, text := range append([]string{summary.Answer}, summary.Caveats()...) {
			s.Says += " " + view.Sentence(text)
		}
		return s, nil
	}
	o, err := e.openResult(p, found.Trace)
	if err != nil {
		return nil, err
	}
	o.Place.Property = p.place.Property
	there, err := e.at(o.Place)
	if err != nil {
		return nil, err
	}
	s.Found, s.Claim, s.Impact, s.Witness, s.Steps = true, found.Name, found.Impact, found.Witness, append(s.Steps, o.Steps...)
	s.Says = s.sentence(names, p.outcome(found.Name), "")
	if there.key != p.key {
		s.Place = &o.Place
	}
	if isShortest := found.Caveat == "" && found.Wider == nil && s.Place == nil; !isShortest {
		s.Says = fmt.Sprintf("The property %s is %s after %s.", found.Name, p.outcome(found.Name), english.Quantity(len(s.Steps), "step"))
		s.Says = strings.TrimSpace(s.Says + p.otherConstantsNote(there) + " " + found.Caveat)
	}
	return s, there.describe(s, nil)
}

// shortestResult returns the property with the shortest trace, or nil if none has a trace.
func shortestResult(properties []report.Property) *report.Property {
	found := slices.DeleteFunc(slices.Clone(properties), func(p report.Property) bool { return p.Trace == nil })
	if len(found) == 0 {
		return nil
	}
	return new(slices.MinFunc(found, func(a, b report.Property) int { return len(a.Trace.Steps) - len(b.Trace.Steps) }))
}

// otherConstantsNote names the constants that another place of the same model has changed, in a sentence with a leading space.
func (p *place) otherConstantsNote(other *place) string {
	theirs := p.differences(other.spec.Constants())
	maps.DeleteFunc(theirs, func(name, _ string) bool { return p.entry.Profile(nil).IsTuning(name) })
	if len(theirs) == 0 {
		return ""
	}
	return " mc check found this trace with " + english.List(Change{Set: theirs}.assignments(), "and") + "."
}

// differences returns the values that other constants of the same model give differently.
func (p *place) differences(constants map[string]string) map[string]string {
	own, theirs := modes.Values(p.entry, p.spec.Constants()), modes.Values(p.entry, constants)
	maps.DeleteFunc(theirs, func(name, value string) bool { return own[name] == value })
	return theirs
}
