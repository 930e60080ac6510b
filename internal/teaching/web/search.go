package web

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/internal/teaching/coach"
)

// options are those of a search that a question asks for.
func (e *Engine) options(limits Limits, progress func(Progress)) explorer.Options {
	return explorer.Options{Workers: e.Workers, Memory: e.Memory, MaxStates: limits.States,
		Timeout:  time.Duration(limits.Seconds * float64(time.Second)),
		Progress: func(p explorer.Progress) { progress(Progress{p.States, p.Depth, p.Elapsed.Seconds(), p.Doing}) }}
}

// seek searches the shortest way from where a course stands to trouble.
func (e *Engine) seek(ctx context.Context, p *place, q Question, progress func(Progress)) (*Sought, error) {
	names, err := p.sought(q)
	if err != nil {
		return nil, err
	}
	wider := e.checkBeyondBounds(ctx, p, q, names, progress)
	if wider != nil && len(q.Steps) == 0 {
		return e.seekByCheck(ctx, p, *wider, names)
	}
	p, note, err := e.finite(p)
	if err != nil {
		return nil, err
	}
	search, already, err := p.prepare(q.Steps, names)
	if err != nil || already != nil {
		return already, err
	}
	way, err := search(ctx, e.options(q.Limits, progress))
	switch {
	case err != nil:
		return nil, err
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case way.Failure != nil:
		text, steps := way.Failure.Error(), append([]string{}, way.Names...)
		return &Sought{Says: text, Steps: steps, Failure: &Failure{text, append(append([]string{}, q.Steps...), steps...), p.place.Start}}, nil
	}
	s := &Sought{Found: way.Property != "", Claim: way.Property, Impact: p.impact(way.Property), Witness: way.Witness, Steps: append([]string{}, way.Names...),
		Whole: way.Result.Whole, States: way.Result.States, Depth: way.Result.Depth, Seconds: way.Result.Seconds, Constrained: way.Result.Constrained}
	if wider != nil && !s.Found {
		note += " From the initial state, this search also tries higher bounds, as mc check does."
	}
	s.Says = s.sentence(names, p.outcome(cmp.Or(s.Claim, names[0])), p.constraints()) + note
	return s, p.describe(s, q.Steps)
}

// finite bounds a place that has infinitely many states, as that of a script may. The note names the bounds.
func (e *Engine) finite(p *place) (_ *place, note string, err error) {
	if p.words.Endless == "" {
		return p, "", nil
	}
	rules, err := coach.Read(e.suite, p.entry.Name())
	if err != nil {
		return nil, "", err
	}
	bounds := rules.Finite()
	for _, name := range slices.Sorted(maps.Keys(bounds)) {
		note += fmt.Sprintf(" The search used the bound %s, where the spec has no limit.", p.entry.Words().Setting(name, bounds[name]))
	}
	p, err = e.at(p.place.with(bounds))
	return p, note, err
}

// describe adds the step titles and the full witness to a trace that was found after the steps from.
func (p *place) describe(s *Sought, from []string) error {
	p.Lock()
	defer p.Unlock()
	if err := p.session.Follow(from); err != nil {
		return err
	}
	for _, name := range s.Steps {
		enabled := p.session.Enabled()
		i := slices.IndexFunc(enabled, func(e registry.Enabled) bool { return e.Name == name })
		if err := p.session.Take(i); err != nil {
			return err
		}
		s.Titles = append(s.Titles, p.distinctTitle(enabled[i], enabled))
	}
	s.Witness = p.witness(s.Claim, s.Witness)
	return nil
}

// prepare goes to the end of a course, and says what is so there already.
func (p *place) prepare(steps, names []string) (func(context.Context, explorer.Options) (*registry.Way, error), *Sought, error) {
	p.Lock()
	defer p.Unlock()
	if err := p.followAll(steps); err != nil {
		return nil, nil, err
	}
	for _, name := range names {
		judged, err := p.session.Judge(name)
		if err != nil {
			return nil, nil, err
		}
		if judged.Decided {
			return nil, &Sought{Found: true, Claim: name, Impact: p.impact(name), Witness: p.witness(name, judged.Witness), Steps: []string{},
				Says: fmt.Sprintf("The property %s is already %s in this state.", name, p.outcome(name))}, nil
		}
	}
	search, err := p.session.Seek(names)
	return search, nil, err
}

// sought are the properties that a question is after: of the impacts that it names those
// that the spec is about, or else all that the model has by itself. A model that knows no
// impacts has claims, and one is as bad as the other.
func (p *place) sought(q Question) (names []string, err error) {
	names = append(names, q.Properties...)
	any := len(p.entry.Impacts()) == 0 && len(q.Properties)+len(q.Impacts) == 0
	about := func(c registry.Property) bool { return any && !goal(c) || slices.Contains(q.Impacts, c.Impact) }
	for _, c := range p.claims {
		if about(c) && slices.Contains(p.spec.Check, c.Name) {
			names = append(names, c.Name)
		}
	}
	if len(names) > 0 {
		return names, nil
	}
	for _, c := range p.claims {
		if about(c) {
			names = append(names, c.Name)
		}
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("model %s has no property that detects %q; choose a specific property to search for", p.entry.Name(), strings.Join(q.Impacts, " or "))
	}
	return names, nil
}

func (p *place) impact(name string) string {
	for _, c := range slices.Concat(p.claims, p.asked) {
		if c.Name == name {
			return c.Impact
		}
	}
	return ""
}

// outcome is the verdict on a property when a search finds a trace for it.
func (p *place) outcome(name string) string {
	if slices.ContainsFunc(p.words.Properties, func(c registry.Property) bool { return c.Name == name && goal(c) }) {
		return "reached"
	}
	return "violated"
}

// anyOfProperties names the properties of a search as alternatives.
func anyOfProperties(names []string) string {
	if len(names) > 4 {
		return fmt.Sprintf("any of the %d checked properties", len(names))
	}
	return english.List(names, "or")
}

// sentence says what was found, and what it rests on.
func (s *Sought) sentence(names []string, outcome, constraints string) string {
	claims := anyOfProperties(names)
	switch {
	case s.Found:
		return fmt.Sprintf("The property %s is %s after %s. No shorter trace exists. The search explored %s.", s.Claim, outcome, english.Quantity(len(s.Steps), "step"), english.Quantity(int(s.States), "state"))
	case s.Constrained:
		return fmt.Sprintf("No trace exists within %s in which %s is %s. The search explored %s from the current state.", constraints, claims, outcome, english.Quantity(int(s.States), "state"))
	case s.Whole:
		return fmt.Sprintf("No trace exists in which %s is %s. The search explored every state that is reachable from the current state within the model's bounds (%s).", claims, outcome, english.Quantity(int(s.States), "state"))
	}
	return fmt.Sprintf("Inconclusive: the search stopped at a limit. The search explored %s, up to %s from the current state, without finding the requested trace.", english.Quantity(int(s.States), "state"), english.Quantity(max(s.Depth-1, 0), "step"))
}
