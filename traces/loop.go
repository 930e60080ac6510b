package traces

import (
	"fmt"
	"strings"

	"mc/model"
	"mc/model/transition"
)

// Loop is the cycle of a lasso, which is an infinite trace such as a liveness counterexample.
// Either one more step leads from the last state back to an earlier state, or the trace stutters in
// its last state forever.
type Loop struct {
	// To is the state at which the cycle begins: 0 is the initial state, and i is the state after
	// step i.
	To int `json:"to"`

	Action string `json:"action,omitempty"` // the step back to state To; empty if the trace stutters
	Title  string `json:"title,omitempty"`  // a short description of that step

	// Ref is the source line of that step, in a TLA+ trace.
	Ref string `json:"ref,omitempty"`

	// View shows the state after that step, in a TLA+ trace. If the configuration has a VIEW, that
	// state can differ from state To.
	View *model.View `json:"view,omitempty"`

	// Adds describes how much each pass through the cycle increases numbers that the model ignores
	// when it compares states. Apart from those numbers, the step returns to state To. Adds is
	// empty if nothing increases.
	Adds string `json:"adds,omitempty"`

	// Fairness names the fairness assumption under which the trace violates a liveness property.
	Fairness string `json:"fairness,omitempty"`

	// Evidence says how the trace satisfies each condition of that assumption.
	Evidence []model.Evidence `json:"evidence,omitempty"`

	// Longer means that the cycle may not be minimal: a trace with an equally short prefix may have
	// a shorter cycle.
	Longer bool `json:"longer,omitempty"`

	// Wants lists the conditions that the violated property requires to become true. A trace that
	// was read from a file has them only after a replay.
	Wants []transition.NeededChange `json:"-"`
}

// Stays reports whether the trace stutters: it stays in its last state forever, and takes no
// further step.
func (l *Loop) Stays() bool { return l.Action == "" }

// RecordLasso is [Record] for a lasso, which is a trace that ends in a cycle. Use it for a liveness
// counterexample. It returns an error unless the last state is the first state of the cycle, or has
// a step to that state.
func RecordLasso[S comparable](m *model.Model[S], lasso *model.Lasso[S], meta Meta) (*File, error) {
	return RecordLassoSystem(transition.Of(m), transition.LassoOf(lasso), meta)
}

// RecordLassoSystem is [RecordLasso] for a model of type transition.System, such as a TLA+
// specification.
func RecordLassoSystem(sys *transition.System, lasso *transition.Lasso, meta Meta) (*File, error) {
	m := newRecorder(sys)
	f, err := execute(m, func() (*File, error) { return recordLasso(m, lasso, meta) })
	if err == nil {
		testOnOriginal(m, f)
	}
	return f, err
}

func recordLasso(m *executor, lasso *transition.Lasso, meta Meta) (*File, error) {
	meta.Property = partOf(m, meta.Property, &lasso.Path, true)
	f, err := unlabelled(m, &lasso.Path, meta)
	if err != nil {
		return nil, err
	}
	if f.Loop, err = closing(m, lasso); err != nil {
		return nil, err
	}
	if m.Source != nil {
		if err := closeSourceLoop(m, lasso, f); err != nil {
			return nil, err
		}
		if err := recordCycleDraws(m, lasso, f); err != nil {
			return nil, err
		}
	}
	if m.Start != nil {
		defer f.Label(m.Start.Labels)
	}
	p, about, err := propertyOf(m, meta.Property)
	if err != nil || p == nil || !p.Kind.Temporal() {
		return f, err
	}
	f.Loop.Fairness, f.Loop.Longer = meta.Fairness, meta.Longer
	got, err := assess(m, p, f.Loop, lasso)
	if err != nil {
		return nil, err
	}
	about.Witness = got.Why
	f.Property, f.Loop.Evidence, f.Loop.Wants = about, got.Evidence, transition.NeededChangesOf(p, lasso)
	findReasons(m, &lasso.Path, f)
	return f, nil
}

// assess asks what a run that goes on for ever is to a claim about such runs.
func assess(m *executor, p *transition.Property, l *Loop, lasso *transition.Lasso) (*model.LassoEvaluation, error) {
	name := l.Fairness
	if name == "" {
		name = model.NoFairness
	}
	fairness, known := m.FairnessOf(p, name)
	if !known {
		return nil, &FileError{`key "fairness"`, fmt.Sprintf("%s has no fairness %q; it has %s", m.Name, name,
			strings.Join(m.FairnessNames(), ", ")), WriteAgain}
	}
	m.SetNonce(0) // Each step of the cycle has its own.
	return m.Assess(p, fairness, lasso)
}

// closing finds the step that closes the lasso, the first of the model's.
func closing(m *executor, lasso *transition.Lasso) (*Loop, error) {
	if lasso.Loop < 0 || lasso.Loop > len(lasso.Steps) {
		return nil, fmt.Errorf("the cycle begins at state %d, but the trace has states 0 to %d", lasso.Loop,
			len(lasso.Steps))
	}
	out := &Loop{To: lasso.Loop}
	if m.Source != nil {
		return out, nil // closeSourceLoop finds the step.
	}
	last, to := lasso.Last().Ptr(), stateAt(&lasso.Path, lasso.Loop).Ptr()
	for _, step := range m.successors(last) {
		if a, after := step.Action, step.After.Ptr(); m.Alike(after, to) {
			out.Action, out.Title, out.Adds = m.Text(a), m.Story(a, last, after).Title, m.Adds(to, after)
			break
		}
	}
	if out.Stays() && lasso.Loop < len(lasso.Steps) {
		return nil, fmt.Errorf("no step leads from the last state to state %d; the cycle is not a behavior of %s",
			lasso.Loop, m.Name)
	}
	return out, nil
}

// stateAt is the state after step i of a path.
func stateAt(path *transition.Path, i int) transition.State {
	return transition.Path{Start: path.Start, Steps: path.Steps[:i]}.Last()
}

// sound asks of the loop of a file that it begins in the run, and ends.
func (l *Loop) sound(steps int) error {
	switch {
	case l.To < 0 || l.To > steps:
		return &FileError{`key "loop"`, fmt.Sprintf("the cycle returns to state %d, but the trace has states 0 to %d", l.To, steps),
			WriteAgain}
	case l.Stays() && l.To != steps:
		return &FileError{`key "loop"`, fmt.Sprintf("the cycle returns to state %d, but names no step that leads there",
			l.To), WriteAgain}
	}
	return nil
}

// closes takes the step that closes the loop of f.
func closes(m *executor, path *transition.Path, f *File) error {
	if f.Loop == nil {
		return nil
	}
	if err := f.Loop.sound(len(f.Steps)); err != nil || f.Loop.Stays() {
		return err
	}
	to := stateAt(path, f.Loop.To).Ptr()
	for _, step := range m.successors(path.Last().Ptr()) {
		after := step.After.Ptr()
		isRecorded := m.Text(step.Action) == f.Loop.Action || m.HadLabel(step.Action, f.Loop.Action)
		if isRecorded && m.Repeats(after, to) && m.Adds(to, after) == f.Loop.Adds {
			return nil
		}
	}
	return &Divergence{
		Step: len(f.Steps) + 1, action: f.Loop.Action, Kind: CycleNotClosed,
		detail: fmt.Sprintf("the model has no such step from the last state back to the state after step %d", f.Loop.To),
	}
}
