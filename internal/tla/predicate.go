package tla

// This file turns Options.Predicates into properties.

import (
	"errors"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model"
	"mc/model/transition"
)

// Predicate is a TLA+ expression about a state or, if it has primes, about a step. It can use the
// definitions of the root module, the model values and the standard modules. It becomes a
// property that is violated or, for a goal, reached when the expression is true.
type Predicate struct {
	Name string // of the property
	Goal bool
	Text string

	// EventuallyAlways makes the property <>[]P for a state predicate P, under the fairness of the specification.
	EventuallyAlways bool
}

// predicate is a compiled Predicate.
type predicate struct {
	Predicate
	expr    *ir.Expr
	negated *eval.Formula
}

func predicateFiles(list []Predicate) (files []*source.File) {
	for _, p := range list {
		files = append(files, source.NewFile("<"+p.Name+">", []byte(p.Text)))
	}
	return files
}

func duplicateName(name string) error {
	return source.Errorf(source.Configuration, source.Span{}, "two properties are named %s", name).WithRemedy("rename the predicate")
}

// addProgressClaims adds the PROPERTY <>[]P for each predicate P that must become true and stay true.
func (s *Spec) addProgressClaims() error {
	var claims []ir.Formula
	for i, f := range s.resolved.Predicates {
		p := s.options.Predicates[i]
		if !p.EventuallyAlways {
			continue
		}
		isNamed := func(other ir.Formula) bool { return other.Name == p.Name }
		if p.Name == model.DeadlockName || slices.ContainsFunc(slices.Concat(claims, s.resolved.Properties, s.resolved.Invariants), isNamed) {
			return duplicateName(p.Name)
		}
		if f.Expr.Level > ir.StateLevel {
			return source.Errorf(source.Semantic, f.Span, "a progress claim must be a state predicate, but this is an action").WithRemedy("remove the primes")
		}
		if err := refuseEffects(f.Expr, true); err != nil {
			return err
		}
		always := &ir.Expr{Op: ir.Always, Level: ir.TemporalLevel, Span: f.Span, Args: []*ir.Expr{f.Expr}}
		eventually := &ir.Expr{Op: ir.Eventually, Level: ir.TemporalLevel, Span: f.Span, Args: []*ir.Expr{always}}
		claims = append(claims, ir.Formula{Name: p.Name, Span: f.Span, Use: f.Span, Expr: eventually})
	}
	s.resolved.Properties = append(claims, s.resolved.Properties...)
	return nil
}

// progressClaim returns the text and the formula of the named progress claim. The formula is nil for any other property.
func (s *Spec) progressClaim(name string) (text string, formula *ir.Expr) {
	for _, p := range s.options.Predicates {
		if p.EventuallyAlways && p.Name == name {
			i := slices.IndexFunc(s.resolved.Properties, func(f ir.Formula) bool { return f.Name == name })
			return p.Text, s.resolved.Properties[i].Expr
		}
	}
	return "", nil
}

func (s *Spec) compilePredicates() error {
	for i, f := range s.resolved.Predicates {
		p := predicate{Predicate: s.options.Predicates[i], expr: f.Expr}
		if p.EventuallyAlways {
			continue
		}
		if p.Name == model.DeadlockName || slices.Contains(s.Checks(), p.Name) {
			return duplicateName(p.Name)
		}
		err := refuseEffects(p.expr, true)
		if err != nil {
			return err
		}
		if p.negated, err = s.program.Formula(&ir.Expr{Op: ir.Not, Level: f.Expr.Level, Span: f.Span, Args: []*ir.Expr{f.Expr}}); err != nil {
			return err
		}
		s.asked = append(s.asked, p)
	}
	return nil
}

func (s *Spec) predicate(name string) *predicate {
	if i := slices.IndexFunc(s.asked, func(p predicate) bool { return p.Name == name }); i >= 0 {
		return &s.asked[i]
	}
	return nil
}

func (w *worker) predicateProperty(p predicate) transition.Property {
	out := transition.Property{Name: p.Name, Asked: p.Text, Kind: model.Always, Doc: "This predicate is never true: " + p.Text}
	if p.Goal {
		out.Kind, out.Doc = model.Reachable, "This predicate can become true: "+p.Text
	}
	found := errors.New(quoteSource(p.expr.Span) + " is true")
	verdict := func(s, next eval.State) error {
		if w.holds(invariantRole, p.negated, s, next) {
			return nil
		}
		return found
	}
	switch {
	case p.expr.Level == ir.ActionLevel:
		if out.Kind = model.Step; p.Goal {
			out.Kind = model.ReachableStep
		}
		out.Step = func(before transition.Ptr, _ model.Action, after transition.Ptr) error {
			return verdict(w.state(before), w.state(after))
		}
	case p.Goal:
		out.Goal = func(s transition.Ptr) bool { return verdict(w.state(s), nil) != nil }
	default:
		out.State = func(s transition.Ptr) error { return verdict(w.state(s), nil) }
	}
	return out
}

// explainPredicate returns the values that make p true in s, or for the step to s.
func (w *worker) explainPredicate(p *predicate, before, s transition.Ptr) string {
	state, next := w.state(s), eval.State(nil)
	if p.expr.Level == ir.ActionLevel {
		state, next = w.optionalState(before), state
	}
	if state == nil {
		return ""
	}
	x, _ := w.explainFalse(p.negated, nil, state, next)
	if x.definition == "" { // The user has typed the text, so it has no location.
		return x.text
	}
	return x.located(p.Name)
}
