package web

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation/storyboard"
)

// where tells where a course stands: what happened from a step on, what can be done
// next, and what its claims say.
func (p *place) where(steps []string, from int, brief bool) (*At, error) {
	p.Lock()
	defer p.Unlock()
	halt, err := p.follow(steps)
	if err != nil {
		return nil, err
	}
	last, skipped := p.session.Steps(), 0
	from = min(max(from, 0), last)
	if p.isModule() { // Only the description of a Go model's step depends on earlier steps.
		if skipped = max(from-1, 0); brief {
			skipped = max(skipped, last-2)
		}
	}
	f, err := p.session.Between(skipped, last, traces.Meta{Constants: p.spec.Constants(), Without: p.spec.Without})
	if err != nil {
		return nil, err
	}
	at := &At{Halt: halt, Possible: p.possible(f.Last().View), Impossible: p.impossible(f.Last().View)}
	actionErr := p.session.Err()
	names := p.session.Names()
	drawn, problem := f.Diagram()
	pictures, err := p.pictures(f, drawn, skipped)
	if err != nil {
		return nil, err
	}
	var propertyErr error
	for i := from; i <= last; i++ {
		at.Claims, propertyErr = p.evaluateProperties(i)
		event := p.event(f, skipped, names[:i], at.Claims)
		if p.isModule() {
			event.Outcome = p.session.OutcomeAt(i)
		}
		switch n := i - skipped; {
		case n < 0:
		case problem != nil:
			event.Diagram = &Event{Words: problem.Error()}
		case drawn != f && n > 0:
			event.Diagram = &Event{View: drawn.Steps[n-1].View, Changes: drawn.Steps[n-1].Changes}
		case drawn != f:
			event.Diagram = &Event{View: drawn.Start.View}
		}
		if n := len(pictures) - 1 - (last - i); n >= 0 && !event.Brief {
			event.Picture = pictures[n]
		}
		if event.Brief && i == 0 {
			initial, err := p.session.Between(0, 0, traces.Meta{})
			if err != nil {
				return nil, err
			}
			event.View, event.Brief = initial.Start.View, false
		}
		at.Steps = append(at.Steps, event)
	}
	if err := errors.Join(propertyErr, actionErr); err != nil {
		at.Failure = err.Error()
	}
	for i, c := range at.Claims {
		at.Claims[i].Witness = p.witness(c.Name, c.Witness)
	}
	return at, nil
}

// maxPainted is the longest TLA+ trace whose pictures take all earlier states into account.
const maxPainted = 200

// pictures returns the pictures of the last states of the session, at least those of f, which
// omits the skipped first steps. A TLA+ module has pictures only if drawn is its diagram.
func (p *place) pictures(f, drawn *traces.File, skipped int) ([]*stateview.Picture, error) {
	if p.isModule() && drawn == f {
		return nil, nil
	}
	if last := p.session.Steps(); skipped > 0 && last <= maxPainted {
		whole, err := p.session.Between(0, last, traces.Meta{Constants: p.spec.Constants(), Without: p.spec.Without})
		if err != nil {
			return nil, err
		}
		if diagram, problem := whole.Diagram(); problem == nil {
			drawn = diagram
		}
	}
	return storyboard.Of(drawn, stateview.Painter{}), nil
}

// event is the last of the named steps with the state after it. The file omits the
// skipped first steps, whose events are brief.
func (p *place) event(f *traces.File, skipped int, names []string, results []ClaimHere) Event {
	i := len(names)
	e := Event{Title: f.Title(0), View: f.Start.View}
	switch {
	case i <= skipped && skipped > 0:
		if e.View, e.Brief = (model.View{}), true; i > 0 {
			e.Name, e.Title = names[i-1], names[i-1]
		}
	case i > 0:
		e = told(&f.Steps[i-skipped-1])
		e.Name, e.View = names[i-1], f.Frame(i-skipped).View
	}
	for _, here := range results {
		if here.Decided && !p.isGoal(here.Name) {
			here.Parts = nil
			e.Broken = append(e.Broken, here)
		}
	}
	p.worstFirst(e.Broken)
	return e
}

// told is an event as the explorer has it.
func told(from *traces.Event) Event {
	e := Event{Name: from.Action, Title: from.Title, Words: from.Words, Ref: from.Ref, Rule: from.Rule, Arrows: from.Arrows,
		View: from.View, Changes: from.Changes}
	for _, t := range from.Turns {
		e.Turns = append(e.Turns, Turn{string(t.Kind), t.Words})
	}
	return e
}

// evaluateProperties returns the result of each property after n steps. It omits a property
// that has no value, so that the error hides no violation, and returns the errors of all such properties.
func (p *place) evaluateProperties(n int) (results []ClaimHere, undefined error) {
	results = []ClaimHere{}
	properties := p.claims
	if n == p.session.Steps() { // No earlier state is a deadlock.
		properties = p.decidable()
	}
	for _, c := range properties {
		judged, err := p.session.JudgeAt(c.Name, n)
		if err != nil {
			undefined = errors.Join(undefined, fmt.Errorf("%s has no value: %w", c.Name, err))
			continue
		}
		results = append(results, ClaimHere{Name: c.Name, Decided: judged.Decided, Witness: judged.Witness, Impact: c.Impact, Parts: judged.Parts})
	}
	return results, undefined
}

func (p *place) isGoal(property string) bool {
	return slices.ContainsFunc(p.claims, func(c registry.Property) bool { return c.Name == property && goal(c) })
}

// worstFirst orders claims by what they mean.
func (p *place) worstFirst(claims []ClaimHere) {
	impacts := p.entry.Impacts()
	slices.SortStableFunc(claims, func(a, b ClaimHere) int { return impacts.Rank(a.Impact) - impacts.Rank(b.Impact) })
}

// maxOutcomeText limits the values that the title of a nondeterministic step lists, in characters.
const maxOutcomeText = 80

// possible are the steps that can be taken now.
func (p *place) possible(now model.View) []Choice {
	all := []Choice{}
	enabled, outcomes := p.session.Enabled(), p.session.Outcomes()
	for _, e := range enabled {
		title := p.distinctTitle(e, enabled)
		if values := outcomes[e.Name]; len(values) > 0 {
			title += " → " + term.Clip(strings.Join(values, ", "), maxOutcomeText)
		}
		all = append(all, Choice{Name: e.Name, Title: title, Rule: e.Rule, Fault: e.Fault, Lane: laneOf(now, e.Args)})
	}
	return all
}

// distinctTitle returns the title of a step. If other steps have the same title, it adds
// the arguments that differ, as in "(acks=1)", or else the name of the action.
func (p *place) distinctTitle(e registry.Enabled, all []registry.Enabled) string {
	var params, differing []string
	if i := slices.IndexFunc(p.words.Rules, func(r registry.Rule) bool { return r.Name == e.Rule }); i >= 0 {
		params = p.words.Rules[i].Params
	}
	for _, other := range all {
		if other.Title != e.Title || other.Name == e.Name {
			continue
		}
		if other.Rule != e.Rule || len(e.Args) != len(params) || len(other.Args) != len(params) || slices.Equal(other.Args, e.Args) {
			if strings.HasPrefix(e.Name, e.Title) { // The name only adds a number.
				return e.Name
			}
			return e.Title + " (" + e.Name + ")"
		}
		for i, arg := range e.Args {
			if text := params[i] + "=" + arg; arg != other.Args[i] && !slices.Contains(differing, text) {
				differing = append(differing, text)
			}
		}
	}
	if differing == nil {
		return e.Title
	}
	return e.Title + " (" + strings.Join(differing, ", ") + ")"
}

// laneOf is the first of some arguments that is a participant.
func laneOf(now model.View, args []string) string {
	for _, arg := range args {
		if slices.ContainsFunc(now.Lanes, func(l model.Lane) bool { return l.Name == arg }) {
			return arg
		}
	}
	return ""
}

// impossible are the steps that cannot be taken now, with what keeps them from being
// taken.
func (p *place) impossible(now model.View) []Refused {
	all := []Refused{}
	for _, r := range p.session.Impossible() {
		all = append(all, Refused{Name: r.Action, Rule: r.Rule, Doc: r.Doc, Why: r.Why, Lane: laneOf(now, strings.Fields(r.Action)[1:])})
	}
	return all
}
