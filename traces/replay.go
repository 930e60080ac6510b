package traces

import (
	"fmt"
	"strings"

	"mc/internal/core"
	"mc/model"
	"mc/traces/internal/words"
)

// Kinds of Divergence.
const (
	StartDiffers = "start differs" // the first state is no initial state of the model
	NotEnabled   = "not enabled"   // the model cannot take the step there
	StateDiffers = "state differs" // it can, but ends in another state
	NotBroken    = "not broken"    // every step fits, but the property does not fail at the end
	NotClosed    = "not closed"    // every step fits, but none leads back to where the loop begins
)

// Divergence is the first step at which a model does something else than a
// trace says. The file is sound; the model (or its spec) has changed since.
type Divergence struct {
	Step    int    // 1 is the first step, 0 the start
	Action  string // what the trace does there
	Kind    string
	Detail  string
	Changes []Change // StateDiffers: what the trace has, and what the model has
	Enabled []string // NotEnabled: what the model could do instead

	// Correction describes the model correction that explains the divergence, if one is known.
	Correction string
}

// Error is the step, what it does, and how the model differs.
func (d *Divergence) Error() string {
	at := fmt.Sprintf("step %d (%s)", d.Step, d.Action)
	if d.Step == 0 {
		at = "the initial state"
	}
	text := fmt.Sprintf("traces: %s: %s", at, d.Detail)
	if d.Correction != "" {
		text += ". The model was corrected after this trace was recorded: " + d.Correction + " (see docs/upgrading.md)"
	}
	return text
}

// Replayed is a trace that a model was seen to follow to its end.
type Replayed[S comparable] struct {
	Path    model.Path[S]
	Broken  bool   // the property fails at the end (a goal: it is reached)
	Witness string // as the model words it today
}

// Replay takes every step of f again under m and compares the states. It
// returns a *FileError if f is of another model, and a *Divergence at the
// first step that m does not do. On a divergence the path up to it is
// returned too. It finds again what the witness of f speaks of, and what its steps
// mean for the run, which a file does not keep.
func Replay[S comparable](m *model.Model[S], f *File) (*Replayed[S], error) {
	r, err := ReplaySystem(core.Of(m), f)
	if r == nil {
		return nil, err
	}
	return &Replayed[S]{Path: *core.TypedPath[S](&r.Path), Broken: r.Broken, Witness: r.Witness}, err
}

// ReplaySystem is Replay for an untyped model. It is for mc's own packages.
// If no initial state matches, the path has no start.
func ReplaySystem(sys *core.System, f *File) (*Replayed[core.State], error) {
	m := newExecutor(sys)
	out := &Replayed[core.State]{}
	if f.Source != nil && m.Source != nil { // An edited copy of a module may have another name.
		return out, m.run(func() error { return replayVariables(m, f, out) })
	}
	if f.Model != m.Name || f.Source != nil || m.Source != nil {
		return nil, &FileError{`key "model"`, fmt.Sprintf("the trace was recorded with model %s, not %s", f.Model, m.Name),
			"replay it with the model that it names"}
	}
	return out, m.run(func() error { return replay(m, f, out) })
}

// replay stores in out the part of f that m allows.
func replay(m *executor, f *File, out *Replayed[core.State]) error {
	start, err := findStart(m, f)
	if err != nil {
		return err
	}
	out.Path.Start = start
	told := news{}
	for i := range f.Steps {
		before := out.Path.Last()
		step, err := takeStep(m, before, f, i+1)
		if err != nil {
			return err
		}
		f.turnsOf(i, m.Story(step.Action, before.Ptr(), step.After.Ptr()), told)
		out.Path.Steps = append(out.Path.Steps, step)
	}
	if err := closes(m, &out.Path, f); err != nil {
		return err
	}
	return judge(m, out, f)
}

// judge evaluates the property at the end and asks that it fails as the file
// says. What a run that goes on for ever breaks is not decided at its end.
func judge(m *executor, r *Replayed[core.State], f *File) error {
	p, _, err := propertyOf(m, partOf(m, f.Property.Name, &r.Path, f.Loop != nil))
	if err != nil && m.Source != nil {
		return &FileError{`key "property"`, fmt.Sprintf("the configuration does not check %q", f.Property.Name),
			"add it to the configuration"}
	}
	if err != nil {
		return &FileError{`key "property"`, fmt.Sprintf("the current %s model has no property %q", m.Name, f.Property.Name),
			Remedy("replay it with the mc that wrote it (" + f.MC + ")")}
	}
	if p != nil && p.Kind.Temporal() && f.Loop != nil {
		return judgeRun(m, r, p, f)
	}
	broken, why, _ := explained(m, p, &r.Path)
	r.Broken, r.Witness = broken, why.Text
	if broken {
		f.speakOf(why)
	}
	decides := f.Verdict == model.Violated || f.Verdict == model.Reached
	if f.Property.Name == "" || r.Broken || !decides || f.Loop != nil && m.Source == nil {
		return nil
	}
	d := &Divergence{Step: len(f.Steps), Action: f.lastAction(), Kind: NotBroken,
		Detail: fmt.Sprintf("the trace records %s as %s in this state, but the model disagrees", f.Property.Name, f.Verdict)}
	if _, ok := migrated(m, f.Last()); ok {
		d.Correction = m.Migration.Properties[f.Property.Name]
	}
	return d
}

// judgeRun asks whether the run breaks a claim about what goes on for ever.
func judgeRun(m *executor, r *Replayed[core.State], p *core.Property, f *File) error {
	got, err := assess(m, p, f.Loop, &core.Lasso{Path: r.Path, Loop: f.Loop.To})
	if err != nil {
		return err
	}
	r.Broken, r.Witness = got.Broken, got.Why
	if r.Broken || f.Verdict != model.Violated {
		return nil
	}
	return &Divergence{Step: len(f.Steps), Action: f.lastAction(), Kind: NotBroken,
		Detail: fmt.Sprintf("the trace records %s as %s, but the model disagrees: %s", m.WholeName(p), f.Verdict, got.Why)}
}

func (f *File) lastAction() string {
	if n := len(f.Steps); n > 0 {
		return f.Steps[n-1].Action
	}
	return "start"
}

// findStart finds the initial state of m that f starts in.
func findStart(m *executor, f *File) (start core.State, err error) {
	starts := m.initialStates()
	for _, s := range starts {
		if same, err := matches(m, &f.Start, s.Ptr()); same || err != nil {
			return s, err
		}
	}
	const detail = "the trace's first state matches none of the model's %d initial states"
	d := &Divergence{Kind: StartDiffers, Detail: fmt.Sprintf(detail, len(starts))}
	if len(starts) == 1 {
		d.tell(differences(m, f, &f.Start, starts[0].Ptr()))
	}
	return start, d
}

// takeStep takes step i of f from s.
func takeStep(m *executor, s core.State, f *File, i int) (core.Transition, error) {
	e := &f.Steps[i-1]
	moves := movesOf(m, s.Ptr(), e)
	for _, move := range moves {
		if same, err := matches(m, &e.Frame, move.After.Ptr()); same || err != nil {
			return move, err
		}
	}
	if len(moves) == 0 {
		return core.Transition{}, nameCorrection(notEnabled(m, s.Ptr(), e, i), m, e, s.Ptr(), nil)
	}
	d := &Divergence{Step: i, Action: e.Action, Kind: StateDiffers, Detail: "the model reaches a different state"}
	d.tell(differences(m, f, &e.Frame, moves[0].After.Ptr()))
	return core.Transition{}, nameCorrection(d, m, e, s.Ptr(), moves[0].After.Ptr())
}

// tell adds differences to what is said of a divergence.
func (d *Divergence) tell(changes []Change) {
	d.Changes = changes
	d.Detail += changesInWords(changes)
}

// differences are those that people see, or else those of the exact states.
func differences(m *executor, f *File, was *Frame, is core.Ptr) []Change {
	view := was.View
	if current, ok := recordedView(m, was, is); ok {
		view = f.describe(current)
	}
	if changes := Diff(view, f.describe(m.Describe(is))); len(changes) > 0 {
		return changes
	}
	text, err := stateJSON(m.System, is)
	if err != nil {
		return nil
	}
	return diffStates(was.State, text)
}

// movesOf are the steps of m from s that carry e's rule and arguments.
// Arguments are compared as texts, so that a file outlives a renumbering.
func movesOf(m *executor, s core.Ptr, e *Event) (moves []core.Transition) {
	m.visitSuccessors(s, func(step *core.Step) {
		a := step.Action
		current := m.Rules[a.Rule].Name == e.Rule && m.Text(a) == e.Action || m.Source != nil && sameLabel(m, a, e)
		if current || m.Migration != nil && m.Migration.FormerAction(m.Text(a)) == e.Action {
			moves = append(moves, m.transition(step))
		}
	})
	return moves
}

// notEnabled describes why m cannot take step i from s. If the step's rule overflows
// in s, the step may well be enabled, so the operation fails.
func notEnabled(m *executor, s core.Ptr, e *Event, i int) *Divergence {
	d := &Divergence{Step: i, Action: e.Action, Kind: NotEnabled}
	if m.Rule(e.Rule) < 0 {
		d.Detail = fmt.Sprintf("%s has no action %s", m.Name, e.Rule)
		return d
	}
	_, overflow := m.ruleSuccessors(m.Rule(e.Rule), s)
	m.fail(overflow)
	listed := map[string]bool{}
	m.visitSuccessors(s, func(step *core.Step) {
		if text := m.Text(step.Action); !listed[text] {
			listed[text], d.Enabled = true, append(d.Enabled, text)
		}
	})
	d.Detail = "the action is not enabled in this state"
	if len(d.Enabled) > 0 {
		d.Detail += "; enabled actions: " + strings.Join(d.Enabled[:min(len(d.Enabled), 6)], ", ")
	}
	return d
}

// changesInWords continues a sentence with the first few differences.
func changesInWords(changes []Change) string {
	const few = 4
	told := make([]string, 0, few)
	for _, c := range changes[:min(len(changes), few)] {
		told = append(told, fmt.Sprintf("%s %s is %s in the model but %s in the trace", c.Lane, c.Field, words.OrNothing(c.After),
			words.OrNothing(c.Before)))
	}
	return ": " + strings.Join(told, "; ")
}
