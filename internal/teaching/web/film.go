package web

// This file plays traces as sequences of pictures, on one or two versions of a model.

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/teaching/coach"
	"mc/model"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/storyboard"
)

// film is a trace with a picture of each state. It is the response to askPlay.
type film struct {
	// Place and Other are the models on which a reader can continue from any step.
	Place  Place             `json:"place"`
	Other  *Place            `json:"other,omitempty"`
	Labels map[string]string `json:"labels,omitempty"`

	Steps    []string   `json:"steps"`
	Sides    []filmSide `json:"sides"`
	Possible []Choice   `json:"possible,omitempty"` // after the steps of the request

	Marks map[int][]string `json:"marks,omitempty"` // by step
}

type filmSide struct {
	Title    string      `json:"title,omitempty"`
	Subtitle string      `json:"subtitle,omitempty"`
	Frames   []filmFrame `json:"frames"` // the initial state, one for each step, and those of the ending
}

type filmFrame struct {
	Title   string             `json:"title"`
	Note    string             `json:"note,omitempty"` // explains the step better than Title
	Picture *stateview.Picture `json:"picture"`
}

// film takes the steps of a request. With Settle, the cluster then continues by itself.
// With ending, a comparison that loses a record goes on until the replicas agree.
func (e *Engine) film(p *place, q Question, ending bool) (*film, error) {
	out := &film{Place: q.Place, Labels: q.Labels}
	steps, err := e.continued(p, q, out)
	if err != nil {
		return nil, err
	}
	f, names, err := p.record(e, steps)
	if err != nil {
		return nil, err
	}
	f.Label(q.Labels)
	for i := range out.Possible {
		out.Possible[i].Title = f.Labelled(out.Possible[i].Title)
	}
	var c *traces.Comparison
	if cmp.Or(q.Other.Spec, q.Other.Model, q.Other.Mode) != "" {
		there, err := e.at(q.Other)
		if err != nil {
			return nil, err
		}
		if c, err = p.entry.Compare(f, there.entry, there.spec.Constants(), [2]string{}); err != nil {
			return nil, err
		}
		out.Other = &q.Other
		if ending {
			c = c.PlayedOut()
			f = c.File
		}
	}
	out.Steps, out.Sides = append([]string{}, names...), sidesOf(f, c, nil)
	return out, nil
}

// continued sets the choices after the steps of a request, and returns all steps to play.
func (e *Engine) continued(p *place, q Question, out *film) ([]string, error) {
	p.Lock()
	defer p.Unlock()
	if err := p.followAll(q.Steps); err != nil {
		return nil, err
	}
	out.Possible = p.possible(p.session.View())
	if !q.Settle {
		return q.Steps, nil
	}
	rules, err := coach.Read(e.suite, p.entry.Name())
	if err != nil {
		return nil, err
	}
	return settle(rules, p.session)
}

// maxRounds stops a cluster that never settles.
const maxRounds = 12

// settle takes the automatic actions in rounds, and returns the steps up to the last
// round that reached a new state.
func settle(g *coach.Rules, s *registry.Session) ([]string, error) {
	unordered := slices.DeleteFunc(slices.Clone(g.WhenDown), func(rule string) bool { return slices.Contains(g.Automatic, rule) })
	var seen []model.View
	for range maxRounds {
		steps := s.Names()
		seen = append(seen, s.View())
		for _, rule := range slices.Concat(unordered, g.Automatic) {
			for _, step := range s.Enabled() {
				if step.Rule != rule || slices.Contains(g.WhenDown, rule) && !isDown(s.View(), step.Args) {
					continue
				}
				// An earlier step of the round may have disabled this one.
				if i := slices.IndexFunc(s.Enabled(), func(e registry.Enabled) bool { return e.Name == step.Name }); i >= 0 {
					if err := s.Take(i); err != nil {
						return nil, err
					}
				}
			}
		}
		now := s.View()
		if slices.ContainsFunc(seen, func(v model.View) bool { return reflect.DeepEqual(v, now) }) {
			return steps, nil
		}
	}
	return s.Names(), nil
}

func isDown(view model.View, names []string) bool {
	return slices.ContainsFunc(view.Lanes, func(l model.Lane) bool { return l.Off && slices.Contains(names, l.Name) })
}

// sidesOf draws a trace and, if c is not nil, the same steps on the other version.
func sidesOf(f *traces.File, c *traces.Comparison, show map[string]string) []filmSide {
	sides := []filmSide{{}}
	for i, picture := range storyboard.Of(f, stateview.Painter{Show: show, Brief: true}) {
		sides[0].Frames = append(sides[0].Frames, filmFrame{Title: f.Title(i), Picture: picture})
	}
	if c == nil {
		return sides
	}
	other := filmSide{}
	for i, picture := range storyboard.OfOther(c, stateview.Painter{Show: show, Brief: true}) {
		var titles []string
		for _, step := range storyboard.OtherSteps(&c.Pairs[i]) {
			titles = append(titles, cmp.Or(step.Title, explanation.Account(&step)))
		}
		frame := filmFrame{Title: cmp.Or(strings.Join(titles, "; then "), f.Title(i)), Picture: picture}
		if c.Pairs[i].Kind == traces.NotTaken {
			frame.Title = "this version cannot take the step, so nothing happens"
		}
		other.Frames = append(other.Frames, frame)
	}
	return append(sides, other)
}
