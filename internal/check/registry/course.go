package registry

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/explorer"
	"mc/internal/report/deadactions"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// Stopped says where a course that was asked for ends before its time.
type Stopped struct {
	Step int    // that cannot be taken, from 1
	Name string // of the step
}

func (e *Stopped) Error() string { return fmt.Sprintf("step %d (%s) is not enabled", e.Step, e.Name) }

// Follow makes the course the one with these steps, by the names that Enabled gives
// them. What it has in common with the present one is kept. Where a step cannot be
// taken it ends before that, and the error is a *Stopped.
func (s *Session) Follow(names []string) (err error) {
	defer s.entry.guard(&err)
	same := 0
	for same < min(len(names), len(s.knownNames)) && names[same] == s.knownNames[same] {
		same++
	}
	s.path.Steps, s.taken = slices.Clone(s.known[:same]), slices.Clone(s.knownNames[:same])
	defer func() {
		if len(s.taken) > same {
			s.known, s.knownNames = slices.Clone(s.path.Steps), slices.Clone(s.taken)
		}
	}()
	for i, name := range names[same:] {
		action, n := splitName(name)
		outcomes := s.m.Outcomes(s.next(), action)
		if n > len(outcomes) {
			return &Stopped{same + i + 1, name}
		}
		s.path.Steps, s.taken = append(s.path.Steps, outcomes[n-1]), append(s.taken, name)
	}
	return nil
}

// Names are the steps of the course.
func (s *Session) Names() []string { return slices.Clone(s.taken) }

// JudgeAt is Judge after the first n steps.
func (s *Session) JudgeAt(name string, n int) (_ *Judged, err error) {
	defer s.entry.guard(&err)
	if n < 0 || n > len(s.path.Steps) {
		return nil, fmt.Errorf("registry: the trace has no step %d; it has %d steps", n, len(s.path.Steps))
	}
	j, path := &Judged{}, prefix(s.path, n)
	p := s.m.PartAt(name, path)
	if p == nil {
		return nil, fmt.Errorf("registry: %s has no property %q", s.m.Name, name)
	}
	decided, why := s.m.DecidedAt(p, path)
	if j.Decided = decided; why != nil {
		j.Witness = s.worded(model.AsWitness(why).Text)
	}
	if p.Parts != nil {
		j.Parts = p.Parts(path.Last().Ptr())
	}
	return j, nil
}

// File is the course as a trace.
func (s *Session) File(meta traces.Meta) (_ *traces.File, err error) {
	defer s.entry.guard(&err)
	return traces.RecordSystem(s.m, &s.path, meta)
}

// Lasso records the first n steps as a trace that then returns to the state after step to.
// It fails unless a replay confirms the cycle and the verdict.
func (s *Session) Lasso(n, to int, meta traces.Meta) (_ *traces.File, err error) {
	defer s.entry.guard(&err)
	if to < 0 || to > n || n > s.Steps() {
		return nil, fmt.Errorf("registry: the trace has no cycle from step %d to step %d", n, to)
	}
	f, err := traces.RecordLassoSystem(s.m, &transition.Lasso{Path: prefix(s.path, n), Loop: to}, meta)
	if err == nil {
		_, err = s.replay(f)
	}
	return f, err
}

// Course are the names of the steps of a trace of this model.
func (s *Session) Course(f *traces.File) (_ []string, err error) {
	defer s.entry.guard(&err)
	path, err := s.replay(f)
	if err != nil {
		return nil, err
	}
	names := s.namesOf(path)
	if path.Start == s.path.Start {
		s.known, s.knownNames = path.Steps, slices.Clone(names)
	}
	return names, nil
}

// StartOf returns the number of the initial state in which a trace of this model starts.
func (s *Session) StartOf(f *traces.File) (_ int, err error) {
	defer s.entry.guard(&err)
	path, err := s.replay(f)
	if err != nil {
		return 0, err
	}
	return slices.Index(s.starts, path.Start), nil
}

// replay returns the path of a trace. It remembers the latest one, because a long replay takes seconds.
func (s *Session) replay(f *traces.File) (transition.Path, error) {
	if s.replayed != f {
		r, err := traces.ReplaySystem(s.m, f)
		if err != nil {
			return transition.Path{}, err
		}
		s.replayed, s.replayedPath = f, r.Path
	}
	return s.replayedPath, nil
}

// Err returns the error, if any, of evaluating the actions in the present state.
func (s *Session) Err() error {
	err := s.expand(s.path.Last(), func(*transition.Step) {})
	if failure, ok := errors.AsType[*transition.Failure](err); ok {
		return failure
	}
	return nil
}

// Way is the shortest course on from a state to where some claim is broken, or a goal
// reached.
type Way struct {
	Property string // empty if there is none
	Witness  string
	Names    []string
	Result   Searched

	// Failure is an evaluation error that has ended the search. Names then leads to the state in which it occurred.
	Failure error
}

// Searched is how far a search went.
type Searched struct {
	States, Generated uint64
	Depth             int
	Whole             bool // every state that can be reached was visited
	Seconds           float64

	Constrained bool // as in report.Outcome
}

// Seek prepares a search from the end of the course for the nearest place where one of
// the named properties is decided. The search itself may go on beside the session.
// It uses a model whose only property is that none of them is decided, and which starts in the present state.
func (s *Session) Seek(names []string) (func(context.Context, explorer.Options) (*Way, error), error) {
	steps := false
	for _, name := range names {
		parts := s.m.Parts(name)
		switch {
		case len(parts) == 0:
			return nil, fmt.Errorf("registry: %s has no property %q", s.m.Name, name)
		case parts[0].Kind.Temporal() || parts[0].Kind.Subject() == model.OfSuccessors:
			return nil, fmt.Errorf("registry: %s cannot be evaluated on a single state or step; run a full check", name)
		}
		steps = steps || slices.ContainsFunc(parts, func(p *transition.Property) bool { return p.Kind.Subject() == model.OfSteps })
	}
	// The search may run concurrently with the session, so it needs its own context.
	own, now := &Session{m: s.m.ForWorker()}, s.path.Last()
	names = append([]string{}, names...)
	m := own.m.Edit(func(m *transition.System) {
		targets, _ := claims(m, names)
		m.Init, m.Claims, m.Start = func(add func(transition.Ptr)) { add(now.Ptr()) }, nil, nil
		m.Properties = []transition.Property{decidedBy(targets, steps)}
	})
	return func(ctx context.Context, o explorer.Options) (*Way, error) {
		o.Check = []string{sought}
		r, err := explorer.CheckSystem(ctx, m.WithoutPostconditions(), o)
		if failure, ok := errors.AsType[*transition.Failure](err); ok && failure.Path != nil {
			return &Way{Names: own.namesOf(*failure.Path), Failure: failure.Err}, nil
		}
		if err != nil {
			return nil, err
		}
		way := &Way{Result: Searched{r.States.Distinct, r.States.Generated, r.States.Depth, r.Exhaustive, r.Elapsed.Seconds(),
			!r.Exhaustive && deadactions.Finished(m, r)}}
		if path := r.Properties[0].Path; path != nil {
			targets, _ := claims(own.m, names)
			own.tell(way, *path, targets)
		}
		return way, nil
	}, nil
}

// named gives the transitions out of a state names: their texts, and a number where
// several have the same.
func (s *Session) named(all []transition.Transition) []string {
	names, seen := make([]string, len(all)), map[string]int{}
	for i, t := range all {
		text := s.m.Text(t.Action)
		if seen[text]++; seen[text] > 1 {
			text = fmt.Sprintf("%s #%d", text, seen[text])
		}
		names[i] = text
	}
	return names
}

// from are the transitions out of a state.
func (s *Session) from(now transition.State) (all []transition.Transition) {
	mustExpand(s.expand(now, func(st *transition.Step) {
		all = append(all, transition.Transition{Action: st.Action, After: s.m.State(st.State)})
	}))
	if s.tooWide[now] != nil {
		return nil
	}
	return all
}

// mustExpand panics if a rule did. After an overflow, a session still offers the
// actions whose successors fit in a state.
func mustExpand(err error) {
	if fault, failed := errors.AsType[*transition.Error](err); failed && !fault.Overflow {
		panic(ErrorOf(err))
	}
}

// splitName is the inverse of named. It returns the action and the number of its outcome, from 1.
func splitName(name string) (action string, outcome int) {
	action, number, _ := strings.CutLast(name, " #")
	if n, err := strconv.Atoi(number); err == nil && n > 1 {
		return action, n
	}
	return name, 1
}

// prefix returns the first n steps of a path.
func prefix(path transition.Path, n int) transition.Path {
	return transition.Path{Start: path.Start, Steps: path.Steps[:n]}
}

// worded is a text with the names that a given start has for things.
func (s *Session) worded(text string) string {
	if s.m.Start == nil {
		return text
	}
	return (&traces.File{Labels: s.m.Start.Labels}).Labelled(text)
}

const sought = "sought"

var errSought = errors.New("sought")

// namesOf names the steps of a path.
func (s *Session) namesOf(path transition.Path) (names []string) {
	before := path.Start
	for _, step := range path.Steps {
		all := s.from(before)
		names = append(names, s.named(all)[slices.Index(all, step)])
		before = step.After
	}
	return names
}

// decidedBy is the claim that nothing decides any of others.
func decidedBy(claims []*transition.Property, steps bool) transition.Property {
	p := transition.Property{Name: sought, Doc: "None of the target conditions is true.", Kind: model.Always}
	p.State = func(s transition.Ptr) error {
		for _, claim := range claims {
			if claim.Kind.Subject() != model.OfStates {
				continue
			}
			if decided, _ := claim.DecidedIn(s); decided {
				return errSought
			}
		}
		return nil
	}
	if !steps {
		return p
	}
	states := p.State
	p.Kind, p.State = model.Step, nil
	p.Step = func(before transition.Ptr, a model.Action, after transition.Ptr) error {
		for _, claim := range claims {
			if claim.Kind.Subject() != model.OfSteps {
				continue
			}
			if decided, _ := claim.DecidedBy(before, a, after); decided {
				return errSought
			}
		}
		return states(after)
	}
	return p
}

// tell names the steps of a way, and what it comes to.
func (s *Session) tell(way *Way, path transition.Path, claims []*transition.Property) {
	way.Names = s.namesOf(path)
	for _, claim := range claims {
		decided, why := s.m.DecidedAt(claim, path)
		if !decided {
			continue
		}
		way.Property = s.m.WholeName(claim)
		if why != nil {
			way.Witness = s.worded(model.AsWitness(why).Text)
		}
		return
	}
}

// Outcomes returns, by the name of each enabled step that shares its action with another, the
// values that tell its next state from theirs, such as "n = 2".
func (s *Session) Outcomes() map[string][]string {
	next := s.next()
	names, byAction := s.named(next), map[string][]int{}
	for i, t := range next {
		action := s.m.Text(t.Action)
		byAction[action] = append(byAction[action], i)
	}
	outcomes := map[string][]string{}
	for _, group := range byAction {
		if len(group) < 2 {
			continue
		}
		fields, count := map[int][]string{}, map[string]int{}
		for _, i := range group {
			fields[i] = fieldTexts(s.m.Describe(next[i].After.Ptr()))
			for _, text := range fields[i] {
				count[text]++
			}
		}
		for _, i := range group {
			outcomes[names[i]] = slices.DeleteFunc(fields[i], func(text string) bool { return count[text] == len(group) })
		}
	}
	return outcomes
}

// fieldTexts returns each field of a view as an equation. It names the lane if there are several.
func fieldTexts(v model.View) (texts []string) {
	for _, lane := range v.Lanes {
		for _, f := range lane.Fields {
			text := f.Name + " = " + f.Value
			if len(v.Lanes) > 1 {
				text = lane.Name + ": " + text
			}
			texts = append(texts, text)
		}
	}
	return texts
}
