package transition

// This file holds the liveness properties of interpreted models, and checks their counterexamples.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"mc/model"
	"mc/model/temporal"
)

// Temporal holds the liveness properties and the fairness of a TLA+ specification as temporal
// formulas. Those properties have the kind [model.TemporalFormula]. The leaves of the formulas are
// numbered state predicates and step predicates, which are called atoms.
type Temporal struct {
	// Fairness has the fairness conjuncts of the specification.
	Fairness []temporal.Conjunct
	// Properties has the conjuncts of each liveness property, by the name of the property.
	Properties map[string][]temporal.Conjunct

	// State evaluates a state predicate in s.
	State func(atom int, s Ptr) bool
	// Step evaluates a step predicate. It is never called for a step that leaves the state
	// unchanged.
	Step func(atom int, before, after Ptr) bool

	// Explain, if set, names the conjunct that makes a state predicate false in s. It returns "" if
	// the given text of the formula already shows that conjunct.
	Explain func(atom int, s Ptr, formula string) string
}

// ClosingStep finds the step that leads from the last state of a lasso back to the start of its
// cycle. It prefers a step to exactly that state over a step to a state that is only alike (see
// [System.Alike]). If mc has added variables to the VIEW, the cycle needs to repeat only the
// configured VIEW.
func (sys *System) ClosingStep(lasso *Lasso) (step Transition, found bool, err error) {
	if step, found, err = sys.ExactClosingStep(lasso); !found && err == nil && sys.HasExtendedView() {
		step, found, err = sys.WithView().ExactClosingStep(lasso)
	}
	mayNeedWiderView := found && err == nil && sys.HasFurtherViews() && !sys.Source.Views.isChosen && sys.Temporal != nil
	if mayNeedWiderView && step.After != (Path{Start: lasso.Start, Steps: lasso.Steps[:lasso.Loop]}).Last() {
		step, err = sys.violatingStep(lasso, step)
	}
	return step, found, err
}

// violatingStep returns first, unless only the step that closes a lasso under a further view makes it a counterexample.
// A search under that view may have found the lasso, and the configured view cannot tell its step from others.
func (sys *System) violatingStep(lasso *Lasso, first Transition) (Transition, error) {
	if violates, err := sys.violatesWith(lasso, first); violates || err != nil {
		return first, err
	}
	for _, view := range slices.Backward(sys.Source.Views.Further) {
		step, isCandidate, err := sys.WithView(view.Variables...).ExactClosingStep(lasso)
		if isCandidate && err == nil {
			isCandidate, err = sys.violatesWith(lasso, step)
		}
		if isCandidate || err != nil {
			return step, err
		}
	}
	return first, nil
}

// violatesWith reports whether a lasso with the given closing step is fair and violates a liveness property.
func (sys *System) violatesWith(lasso *Lasso, closing Transition) (violates bool, err error) {
	err = sys.NewStepper(Exact).Guard(func() {
		for _, property := range slices.Sorted(maps.Keys(sys.Temporal.Properties)) {
			violates = violates || sys.assessClosed(property, lasso, closing.After).Broken
		}
	})
	return violates, err
}

// Repeats reports whether the states a and b are similar enough to be the two ends of a cycle. They
// must be alike, or must agree on the configured VIEW. See [System.ClosingStep].
func (sys *System) Repeats(a, b Ptr) bool {
	return sys.Alike(a, b) || sys.HasExtendedView() && sys.WithView().Alike(a, b)
}

// ExactClosingStep is like [System.ClosingStep], but requires the cycle to repeat the entire Key of
// sys, including the variables that mc has added to the VIEW.
func (sys *System) ExactClosingStep(lasso *Lasso) (step Transition, found bool, err error) {
	to := Path{Start: lasso.Start, Steps: lasso.Steps[:lasso.Loop]}.Last()
	err = sys.NewStepper(Exact).Successors(lasso.Last().Ptr(), func(st *Step) {
		if step.After != to && (sys.Equal(st.State, to.Ptr()) || !found && sys.Alike(st.State, to.Ptr())) {
			step, found = Transition{Action: st.Action, After: sys.State(st.State)}, true
		}
	})
	return step, found, err
}

// assessFormula is Assess for a property of kind TemporalFormula. A lasso whose cycle
// starts at its last state stutters there.
func (sys *System) assessFormula(p *Property, lasso *Lasso) (*model.LassoEvaluation, error) {
	if lasso.Loop < 0 || lasso.Loop > len(lasso.Steps) {
		return nil, fmt.Errorf("core: the cycle starts at state %d, but the trace has states 0 to %d", lasso.Loop, len(lasso.Steps))
	}
	after := lasso.Last()
	if lasso.Loop < len(lasso.Steps) {
		step, found, err := sys.ClosingStep(lasso)
		if err != nil || !found {
			return &model.LassoEvaluation{Why: "no step leads from the last state to the start of the cycle"}, err
		}
		after = step.After
	}
	return sys.assessClosed(p.Name, lasso, after), nil
}

// assessClosed assesses a lasso whose closing step leads to the given state.
func (sys *System) assessClosed(property string, lasso *Lasso, after State) *model.LassoEvaluation {
	states := []State{lasso.Start}
	for _, step := range lasso.Steps {
		states = append(states, step.After)
	}
	states = append(states, after)
	l := &temporal.Lasso{Length: len(states) - 1, Loop: lasso.Loop,
		State: func(atom, i int) bool { return sys.Temporal.State(atom, states[i].Ptr()) },
		Step: func(atom, i int) bool {
			return states[i] != states[i+1] && sys.Temporal.Step(atom, states[i].Ptr(), states[i+1].Ptr())
		}}
	out := sys.Temporal.assess(property, l, states)
	if out.Broken && after != states[lasso.Loop] {
		out.Why += "; only the VIEW repeats in the cycle, so the counterexample is valid only if the variables outside the VIEW do not matter"
	}
	return out
}

func (t *Temporal) assess(property string, l *temporal.Lasso, states []State) *model.LassoEvaluation {
	out := &model.LassoEvaluation{}
	for _, c := range t.Fairness {
		e := evidence(c, l)
		if out.Evidence = append(out.Evidence, e); !e.Met && out.Why == "" {
			out.Why = "the trace violates the fairness of the specification: " + e.Condition + ": " + e.Words
		}
	}
	for _, c := range t.Properties[property] {
		if out.Why == "" && !l.Holds(c.Formula) {
			out.Broken, out.Why = true, violation(c, l)
			if atom, at, found := falseAtom(c.Formula, l, 0); found && t.Explain != nil {
				if reason := t.Explain(atom, states[at].Ptr(), c.Text); reason != "" {
					out.Why += "; " + model.AfterStep(at) + ", " + reason
				}
			}
		}
	}
	out.Why = cmp.Or(out.Why, "the trace satisfies the property")
	return out
}

// falseAtom returns a state atom and a position that make f false from position i of a lasso.
// Of an implication, it explains the conclusion.
func falseAtom(f *temporal.Formula, l *temporal.Lasso, i int) (atom, at int, found bool) {
	switch f.Op {
	case temporal.State:
		return f.Atom, i, true
	case temporal.Eventually:
		return falseAtom(f.Args[0], l, max(i, l.Loop))
	case temporal.Always:
		i = min(i, l.Loop)
		return falseAtom(f.Args[0], l, i+slices.Index(l.Values(f.Args[0])[i:], false))
	case temporal.And, temporal.Or:
		for _, arg := range slices.Backward(f.Args) {
			if !l.Values(arg)[i] {
				return falseAtom(arg, l, i)
			}
		}
	}
	return 0, 0, false
}

// evidence says how a lasso meets a fairness condition, or fails to.
func evidence(c temporal.Conjunct, l *temporal.Lasso) model.Evidence {
	e := model.Evidence{Condition: c.Text + c.Where, Met: l.Holds(c.Formula)}
	if c.Op != temporal.Weak && c.Op != temporal.Strong {
		e.Words = map[bool]string{true: "true for this trace", false: "false for this trace"}[e.Met]
		return e
	}
	e.Condition = map[temporal.Op]string{temporal.Weak: "weak", temporal.Strong: "strong"}[c.Op] + " fairness of " + e.Condition
	enabled, taken := l.Values(c.Args[0])[l.Loop:], slices.Index(l.Values(c.Args[1])[l.Loop:], true)
	switch stutters := len(enabled) == 1; {
	case taken >= 0:
		e.Words = fmt.Sprint("taken in step ", l.Loop+taken+1)
	case !e.Met && stutters:
		e.Words = "enabled in the last state but never taken"
	case !e.Met:
		e.Words = "enabled " + model.AfterStep(l.Loop+slices.Index(enabled, true)) + " but never taken in the cycle"
	case stutters:
		e.Words = "not enabled in the last state"
	case !slices.Contains(enabled, true):
		e.Words = "never enabled in the cycle"
	default:
		e.Words = "not enabled " + model.AfterStep(l.Loop+slices.Index(enabled, false))
	}
	return e
}

// violation describes a conjunct that is false for a lasso.
func violation(c temporal.Conjunct, l *temporal.Lasso) string {
	if c.Op == temporal.Weak || c.Op == temporal.Strong {
		e := evidence(c, l)
		return fmt.Sprintf("%s is violated (%s): the action is %s", e.Condition, c.Ref, e.Words)
	}
	text := fmt.Sprintf("the formula `%s` is false%s (%s)", c.Text, c.Where, c.Ref)
	if c.Op != temporal.Always {
		return text
	}
	at := model.AfterStep(slices.Index(l.Values(c.Args[0]), false))
	if body := c.Args[0]; body.Op == temporal.Or && len(body.Args) == 2 && body.Args[0].Op == temporal.Not && body.Args[1].Op == temporal.Eventually {
		return text + ". Its first condition is true " + at + ", but the second condition never follows"
	}
	return text + ": it first fails " + at
}
