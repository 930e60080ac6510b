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
	defer s.c.entry.guard(&err)
	return s.c.follow(names)
}

// Names are the steps of the course.
func (s *Session) Names() []string { return slices.Clone(s.c.taken) }

// JudgeAt is Judge after the first n steps.
func (s *Session) JudgeAt(property string, n int) (_ *Judged, err error) {
	defer s.c.entry.guard(&err)
	return s.c.judgeAt(property, n)
}

// File is the course as a trace.
func (s *Session) File(meta traces.Meta) (_ *traces.File, err error) {
	defer s.c.entry.guard(&err)
	return traces.RecordSystem(s.c.m, &s.c.path, meta)
}

// Lasso records the first n steps as a trace that then returns to the state after step to.
// It fails unless a replay confirms the cycle and the verdict.
func (s *Session) Lasso(n, to int, meta traces.Meta) (_ *traces.File, err error) {
	defer s.c.entry.guard(&err)
	if to < 0 || to > n || n > s.Steps() {
		return nil, fmt.Errorf("registry: the trace has no cycle from step %d to step %d", n, to)
	}
	f, err := traces.RecordLassoSystem(s.c.m, &transition.Lasso{Path: s.c.prefix(n), Loop: to}, meta)
	if err == nil {
		_, err = s.c.replay(f)
	}
	return f, err
}

// Course are the names of the steps of a trace of this model.
func (s *Session) Course(f *traces.File) (_ []string, err error) {
	defer s.c.entry.guard(&err)
	return s.c.ofTrace(f)
}

// StartOf returns the number of the initial state in which a trace of this model starts.
func (s *Session) StartOf(f *traces.File) (_ int, err error) {
	defer s.c.entry.guard(&err)
	path, err := s.c.replay(f)
	if err != nil {
		return 0, err
	}
	return slices.Index(s.c.starts, path.Start), nil
}

// replay returns the path of a trace. It remembers the latest one, because a long replay takes seconds.
func (c *course) replay(f *traces.File) (transition.Path, error) {
	if c.replayed != f {
		r, err := traces.ReplaySystem(c.m, f)
		if err != nil {
			return transition.Path{}, err
		}
		c.replayed, c.replayedPath = f, r.Path
	}
	return c.replayedPath, nil
}

// Err returns the error, if any, of evaluating the actions in the present state.
func (s *Session) Err() error {
	err := s.c.expand(s.c.path.Last(), func(*transition.Step) {})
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
func (s *Session) Seek(properties []string) (func(context.Context, explorer.Options) (*Way, error), error) {
	return s.c.seek(properties)
}

// named gives the transitions out of a state names: their texts, and a number where
// several have the same.
func (c *course) named(all []transition.Transition) []string {
	names, seen := make([]string, len(all)), map[string]int{}
	for i, t := range all {
		text := c.m.Text(t.Action)
		if seen[text]++; seen[text] > 1 {
			text = fmt.Sprintf("%s #%d", text, seen[text])
		}
		names[i] = text
	}
	return names
}

// from are the transitions out of a state.
func (c *course) from(now transition.State) (all []transition.Transition) {
	mustExpand(c.expand(now, func(st *transition.Step) {
		all = append(all, transition.Transition{Action: st.Action, After: c.m.State(st.State)})
	}))
	if c.tooWide[now] != nil {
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

func (c *course) follow(names []string) error {
	same := 0
	for same < min(len(names), len(c.knownNames)) && names[same] == c.knownNames[same] {
		same++
	}
	c.path.Steps, c.taken = slices.Clone(c.known[:same]), slices.Clone(c.knownNames[:same])
	defer func() {
		if len(c.taken) > same {
			c.known, c.knownNames = slices.Clone(c.path.Steps), slices.Clone(c.taken)
		}
	}()
	for i, name := range names[same:] {
		action, n := splitName(name)
		outcomes := c.m.Outcomes(c.next(), action)
		if n > len(outcomes) {
			return &Stopped{same + i + 1, name}
		}
		c.path.Steps, c.taken = append(c.path.Steps, outcomes[n-1]), append(c.taken, name)
	}
	return nil
}

// splitName is the inverse of named. It returns the action and the number of its outcome, from 1.
func splitName(name string) (action string, outcome int) {
	if i := strings.LastIndex(name, " #"); i >= 0 {
		if n, err := strconv.Atoi(name[i+len(" #"):]); err == nil && n > 1 {
			return name[:i], n
		}
	}
	return name, 1
}

// prefix is the course after n steps.
func (c *course) prefix(n int) transition.Path {
	return transition.Path{Start: c.path.Start, Steps: c.path.Steps[:n]}
}

func (c *course) judgeAt(name string, n int) (*Judged, error) {
	if n < 0 || n > len(c.path.Steps) {
		return nil, fmt.Errorf("registry: the trace has no step %d; it has %d steps", n, len(c.path.Steps))
	}
	j, path := &Judged{}, c.prefix(n)
	p := c.m.PartAt(name, path)
	if p == nil {
		return nil, fmt.Errorf("registry: %s has no property %q", c.m.Name, name)
	}
	decided, why := c.m.DecidedAt(p, path)
	if j.Decided = decided; why != nil {
		j.Witness = c.worded(model.AsWitness(why).Text)
	}
	if p.Parts != nil {
		j.Parts = p.Parts(path.Last().Ptr())
	}
	return j, nil
}

// worded is a text with the names that a given start has for things.
func (c *course) worded(text string) string {
	if c.m.Start == nil {
		return text
	}
	return (&traces.File{Labels: c.m.Start.Labels}).Labelled(text)
}

const sought = "sought"

var errSought = errors.New("sought")

// namesOf names the steps of a path.
func (c *course) namesOf(path transition.Path) (names []string) {
	before := path.Start
	for _, step := range path.Steps {
		all := c.from(before)
		i := slices.IndexFunc(all, func(t transition.Transition) bool { return t == step })
		names = append(names, c.named(all)[i])
		before = step.After
	}
	return names
}

func (c *course) ofTrace(f *traces.File) ([]string, error) {
	path, err := c.replay(f)
	if err != nil {
		return nil, err
	}
	names := c.namesOf(path)
	if path.Start == c.path.Start {
		c.known, c.knownNames = path.Steps, slices.Clone(names)
	}
	return names, nil
}

// seek makes a model of which the only claim is that none of the named properties is
// decided, and of which the only start is the present state.
func (c *course) seek(names []string) (func(context.Context, explorer.Options) (*Way, error), error) {
	steps := false
	for _, name := range names {
		parts := c.m.Parts(name)
		switch {
		case len(parts) == 0:
			return nil, fmt.Errorf("registry: %s has no property %q", c.m.Name, name)
		case parts[0].Kind.Temporal() || parts[0].Kind.Subject() == model.OfSuccessors:
			return nil, fmt.Errorf("registry: %s cannot be evaluated on a single state or step; run a full check", name)
		}
		steps = steps || slices.ContainsFunc(parts, func(p *transition.Property) bool { return p.Kind.Subject() == model.OfSteps })
	}
	// The search may run concurrently with the session, so it needs its own context.
	own, now := &course{m: c.m.ForWorker()}, c.path.Last()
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
func (c *course) tell(way *Way, path transition.Path, claims []*transition.Property) {
	way.Names = c.namesOf(path)
	for _, claim := range claims {
		decided, why := c.m.DecidedAt(claim, path)
		if !decided {
			continue
		}
		way.Property = c.m.WholeName(claim)
		if why != nil {
			way.Witness = c.worded(model.AsWitness(why).Text)
		}
		return
	}
}

// Outcomes returns, by the name of each enabled step that shares its action with another, the
// values that tell its next state from theirs, such as "n = 2".
func (s *Session) Outcomes() map[string][]string {
	next := s.c.next()
	names, byAction := s.c.named(next), map[string][]int{}
	for i, t := range next {
		action := s.c.m.Text(t.Action)
		byAction[action] = append(byAction[action], i)
	}
	outcomes := map[string][]string{}
	for _, group := range byAction {
		if len(group) < 2 {
			continue
		}
		fields, count := map[int][]string{}, map[string]int{}
		for _, i := range group {
			fields[i] = fieldTexts(s.c.m.Describe(next[i].After.Ptr()))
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
