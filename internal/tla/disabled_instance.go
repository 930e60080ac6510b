package tla

// This file explains why one instance of an action is disabled in a state.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/tlatext"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// whyDisabled implements transition.Source.WhyDisabled. It prefers a conjunct of the instance, and
// then the guard or quantifier that concerns the most of its arguments.
func (w *worker) whyDisabled(s transition.Ptr, rule string, args []string) (reason string, exists bool) {
	observer, quiet, state := w.explainer(), w.explainer(), w.state(s)
	agrees := func(arg eval.Named, text string) bool {
		return arg.Value == value.None || tlatext.Equal(quiet.field(arg.Name, quiet.expandSmallSet(arg.Value)).Value, text)
	}
	var own *eval.Attempt
	var around *eval.Exclusion
	exclusions := &eval.Exclusions{Action: rule}
	exclusions.Evaluate = func(e *ir.Expr, bindings []eval.Binding) value.Value { return quiet.tryValue(e, bindings, state) }
	exclusions.Visit = func(x eval.Exclusion) {
		if slices.EqualFunc(x.Args, args, agrees) && (around == nil || knownArguments(&x) > knownArguments(around)) {
			around = &x
		}
	}
	// The caller has generated the successors, so it has seen any evaluation error.
	_ = observer.machine(0).AttemptsWith(state, exclusions, func(a eval.Attempt) {
		if a.Name == rule && !a.Enabled && a.False != nil && slices.EqualFunc(a.Args, args, agrees) && (own == nil || a.Passed > own.Passed) {
			own = &a
		}
	})
	switch exists = own != nil; {
	case exists:
	case around == nil:
		return rule + " has no step with these arguments", false
	case around.Quantifier:
		return quiet.explainQuantifier(around.Attempt, state), false
	default:
		own = &around.Attempt
	}
	d := quiet.explainAttempt(transition.Label{}, *own, state)
	return fmt.Sprintf("%s (%s)", d.Reason, d.Location), exists
}

func knownArguments(x *eval.Exclusion) (n int) {
	for _, arg := range x.Args {
		if arg.Value != value.None {
			n++
		}
	}
	return n
}

// tryValue returns the value of e in a state, or value.None if e has effects or fails.
func (w *worker) tryValue(e *ir.Expr, bindings []eval.Binding, state eval.State) value.Value {
	if e.Level > ir.StateLevel || refuseEffects(e, true) != nil {
		return value.None
	}
	if code, err := w.spec.program.PlainFormula(e, bindings...); err == nil {
		if v, err := w.machine(0).Value(code, state, nil); err == nil {
			return v
		}
	}
	return value.None
}

// explainQuantifier returns a clause such as `no t \in ready yields this step, where ready = {}`.
func (w *worker) explainQuantifier(a eval.Attempt, state eval.State) string {
	x := &operands{w: w, bound: a.Bound, state: state, next: a.Next}
	var bounds []string
	for _, b := range a.False.Bounds {
		var names []string
		for _, p := range b.Params {
			names = append(names, p.Name)
		}
		pattern := strings.Join(names, ", ")
		if b.Tuple {
			pattern = "<<" + pattern + ">>"
		}
		bounds = append(bounds, pattern+` \in `+quoteSource(b.Set.Span))
		x.addIdentifiers(b.Set)
		x.addValue(b.Set)
	}
	return fmt.Sprintf("no %s yields this step%s (%s)", strings.Join(bounds, ", "), assignments(", where ", x.values), location(a.False.Span))
}
