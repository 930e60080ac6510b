package registry

import (
	"fmt"
	"maps"

	"mc/model"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/traces"
)

// Session is one course through a model, taken action by action by whoever
// drives it, forward and back. It touches no files and no terminal.
//
// A panic in a rule becomes an *explorer.ModelError. The methods that return no
// error panic with it.
type Session struct {
	// Starts is the number of initial states; the course is at the first.
	Starts int

	entry  *Entry
	m      *transition.System
	starts []transition.State
	path   transition.Path
	taken  []string // the names of its steps

	// The steps of the longest path that Follow has taken from this start, and their names.
	known      []transition.Transition
	knownNames []string

	tooWide map[transition.State]error // the latest state whose steps exceeded the budget

	replayed     *traces.File // the latest trace that was opened
	replayedPath transition.Path

	whyNot  schedule.Refuses[transition.Raw] // nil: the model's language knows no reasons
	set     map[string]string
	without []string
	more    map[model.Budgets]*transition.System // with more of these budgets; nil if there is none
}

// Enabled is an action that can be taken now.
type Enabled struct {
	Action string // "Fetch b2"
	Title  string // what it would do, in a few words

	Name  string   // Action, with a number where several are called the same
	Rule  string   // its rule
	Fault bool     // nobody asked for it
	Args  []string // its arguments, as Action has them
}

// Judged is what the end of a course says of a property.
type Judged struct {
	Decided bool         // it is broken or, if it is a goal, reached
	Witness string       // what is wrong
	Parts   []model.Part // the conditions of the claim in the present state
}

// Steps is the number of actions taken.
func (s *Session) Steps() int { return len(s.path.Steps) }

// View is the present state as people see it.
func (s *Session) View() model.View { return s.m.Describe(s.path.Last().Ptr()) }

// Enabled lists the actions that can be taken now, in the model's order.
func (s *Session) Enabled() (all []Enabled) {
	now, next := s.path.Last(), s.next()
	names := s.named(next)
	for i, t := range next {
		rule := &s.m.Rules[t.Action.Rule]
		one := Enabled{Action: s.m.Text(t.Action), Title: s.worded(s.m.Story(t.Action, now.Ptr(), t.After.Ptr()).Title),
			Name: names[i], Rule: rule.Name, Fault: rule.Fault}
		for n, param := range rule.Params {
			one.Args = append(one.Args, param.Text(t.Action.Args[n]))
		}
		all = append(all, one)
	}
	return all
}

// Take takes the i-th of the enabled actions.
func (s *Session) Take(i int) (err error) {
	defer s.entry.guard(&err)
	next := s.next()
	if i < 0 || i >= len(next) {
		return fmt.Errorf("registry: there is no action %d; %d are enabled", i, len(next))
	}
	s.path.Steps, s.taken = append(s.path.Steps, next[i]), append(s.taken, s.named(next)[i])
	return nil
}

// Restart goes to one of the initial states, from 0.
func (s *Session) Restart(start int) error {
	if start < 0 || start >= s.Starts {
		return fmt.Errorf("registry: there is no initial state %d; the model has %d", start, s.Starts)
	}
	s.path, s.taken, s.known, s.knownNames = transition.Path{Start: s.starts[start]}, nil, nil, nil
	return nil
}

// Judge asks a property of the course as it ends now.
func (s *Session) Judge(property string) (*Judged, error) { return s.JudgeAt(property, s.Steps()) }

// Begin starts a course through the model under set, without the named rules.
func (e *Entry) Begin(set map[string]string, without []string) (_ *Session, err error) {
	defer e.guard(&err)
	m, values, err := e.build(set, without)
	if err != nil {
		return nil, err
	}
	s := &Session{entry: e, without: without, m: m.Labelled(), set: maps.Clone(set), more: map[model.Budgets]*transition.System{}}
	if e.language.WhyNot != nil {
		if s.whyNot, err = e.language.WhyNot(m, values); err != nil {
			return nil, err
		}
	}
	err = m.NewStepper(transition.Exact).Initial(func(st *transition.Step) { s.starts = append(s.starts, m.State(st.State)) })
	if err != nil {
		return nil, err
	}
	if len(s.starts) == 0 {
		return nil, fmt.Errorf("registry: %s has no initial state", m.Name)
	}
	s.Starts, s.path.Start = len(s.starts), s.starts[0]
	return s, nil
}

// next are the transitions out of the present state.
func (s *Session) next() []transition.Transition { return s.from(s.path.Last()) }
