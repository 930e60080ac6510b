package tla

// This file turns each PROPERTY into properties of the engine: one for each kind of conjunct.

import (
	"errors"
	"sync"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/property"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/temporal"
	"mc/model/transition"
)

// propertyPart holds the conjuncts of one kind of one PROPERTY.
type propertyPart struct {
	whole     ir.Formula
	kind      string // one of the parts of package transition
	conjuncts []*eval.Formula

	// An initial predicate applies only to initial states, which the engine does not
	// tell from others. It is therefore decided on first use, for all of them at once.
	mutex     sync.Mutex
	violators map[string]bool // the initial states that violate it; nil until then
}

func (p *propertyPart) name() string { return transition.PartName(p.whole.Name, p.kind) }

// holdsInitially reports whether an initial predicate is known to hold in every initial state.
func (p *propertyPart) holdsInitially() bool {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.violators != nil && len(p.violators) == 0
}

// liveness holds the temporal formulas of a specification and the code of their atoms.
type liveness struct {
	fairness      []temporal.Conjunct
	properties    map[string][]temporal.Conjunct
	states, steps []*eval.Formula
}

func (s *Spec) compileProperties(m *eval.Machine) error {
	tr := property.NewTranslator(s.program, m)
	formulas := map[string][]temporal.Conjunct{}
	for _, f := range s.resolved.Properties {
		if f.Name == model.DeadlockName {
			f.Name = renamedDeadlock
		}
		if s.invariant(f.Name) != nil { // The invariant implies the initial predicate.
			continue
		}
		checked := f.Expr
		if s.options.LikeTLC { // Otherwise Spec => P stays one liveness formula, as stored traces and runs record it.
			checked = property.WithoutPremise(checked, s.resolved.Specification)
		}
		parts, err := tr.Property(checked)
		if err != nil {
			return errorIn(propertyRole, err)
		}
		var trivial []*eval.Formula // nil marks a tautology
		if s.options.LikeTLC && s.options.Runtime.Simulate && parts.Initial != nil {
			if parts.Initial, trivial = nil, parts.Initial[:0]; s.options.Warn != nil {
				s.options.Warn(warning(f.Use, "as in TLC, a simulation does not check the initial predicate of "+f.Name))
			}
		}
		first := len(s.parts)
		add := func(kind string, present bool, conjuncts []*eval.Formula) {
			if present {
				s.parts = append(s.parts, &propertyPart{whole: f, kind: kind, conjuncts: conjuncts})
			}
		}
		add(transition.InitialPart, parts.Initial != nil, parts.Initial)
		add(transition.InvariantPart, parts.Invariants != nil, parts.Invariants)
		add(transition.ActionPart, parts.Actions != nil, parts.Actions)
		add(transition.LivenessPart, parts.Liveness != nil, nil)
		add(transition.InitialPart, len(s.parts) == first, trivial) // A quantifier over the empty set leaves no conjunct.
		if parts.Liveness != nil {
			conjuncts := describeConjuncts(m.Heap(), parts.Liveness)
			if _, claim := s.progressClaim(f.Name); claim != nil && len(conjuncts) == 1 { // Its source has only the predicate.
				conjuncts[0].Text = "<>[](" + conjuncts[0].Text + ")"
			}
			formulas[transition.PartName(f.Name, transition.LivenessPart)] = conjuncts
		}
	}
	if len(formulas) == 0 {
		return nil
	}
	s.liveness = &liveness{properties: formulas}
	for _, f := range s.resolved.Temporal {
		conjuncts, err := tr.Fairness(f.Expr)
		if err != nil {
			return errorIn(propertyRole, err)
		}
		s.liveness.fairness = append(s.liveness.fairness, describeConjuncts(m.Heap(), conjuncts)...)
	}
	s.liveness.states, s.liveness.steps = tr.States, tr.Steps
	return nil
}

func describeConjuncts(h *value.Heap, conjuncts []property.Conjunct) (out []temporal.Conjunct) {
	for _, c := range conjuncts {
		out = append(out, temporal.Conjunct{Formula: c.Formula, Text: quoteSource(c.Span), Where: assignments(" for ", fieldsOf(h, c.Bound)), Ref: location(c.Span)})
	}
	return out
}

// addProperties adds the parts of each PROPERTY to sys.
func (w *worker) addProperties(sys *transition.System) {
	for _, part := range w.spec.parts {
		sys.Properties = append(sys.Properties, w.property(part))
	}
	if l := w.spec.liveness; l != nil {
		sys.Temporal = &transition.Temporal{
			Fairness: l.fairness, Properties: l.properties,
			State: func(atom int, s transition.Ptr) bool {
				return w.evaluate(propertyRole, l.states[atom], w.state(s), nil)
			},
			Explain: func(atom int, s transition.Ptr, formula string) string {
				return w.explainAtom(l.states[atom], s, formula)
			},
			Step: func(atom int, before, after transition.Ptr) bool {
				return w.evaluate(propertyRole, l.steps[atom], w.state(before), w.state(after))
			},
		}
	}
}

func (w *worker) property(part *propertyPart) transition.Property {
	name := part.whole.Name
	p := transition.Property{Name: part.name(), Family: name, Kind: model.Always, Doc: "Every behavior satisfies " + name + ".", Ref: location(part.whole.Span)}
	if text, formula := w.spec.progressClaim(name); formula != nil {
		p.Asked, p.Doc, p.Ref = text, "This predicate becomes true and stays true: "+text, ""
	}
	violated := errors.New(name + " is false")
	verdict := func(holds bool) error {
		if holds {
			return nil
		}
		return violated
	}
	switch part.kind {
	case transition.InitialPart:
		var violators map[string]bool
		p.State = func(s transition.Ptr) error {
			if status := &w.context().Status; status.Live {
				return verdict(status.Level > 1 || w.firstFalse(propertyRole, part, w.state(s), nil) == nil)
			}
			if w.silent && w.spec.effects != nil { // Finding the violators would repeat the effects of Init.
				return nil
			}
			if violators == nil {
				violators = w.initialViolators(part)
			}
			if len(violators) > 0 && !violators[stateKey(w.state(s))] {
				w.auditInitialState(part, w.state(s), violators)
			}
			return verdict(len(violators) == 0 || !violators[stateKey(w.state(s))])
		}
	case transition.InvariantPart:
		p.State = func(s transition.Ptr) error {
			return verdict(w.firstFalse(invariantRole, part, w.state(s), nil) == nil)
		}
	case transition.ActionPart:
		p.Kind = model.Step
		p.Step = func(before transition.Ptr, _ model.Action, after transition.Ptr) error {
			return verdict(w.firstFalse(propertyRole, part, w.state(before), w.state(after)) == nil)
		}
	default:
		p.Kind = model.TemporalFormula
	}
	return p
}

// firstFalse returns the first conjunct of a part that is false, or nil.
func (w *worker) firstFalse(r role, part *propertyPart, s, next eval.State) *eval.Formula {
	for _, f := range part.conjuncts {
		if !w.holds(r, f, s, next) {
			return f
		}
	}
	return nil
}

// initialViolators returns the initial states that violate an initial predicate.
func (w *worker) initialViolators(part *propertyPart) map[string]bool {
	part.mutex.Lock()
	defer part.mutex.Unlock()
	if part.violators == nil {
		quiet, found := &worker{spec: w.spec, stop: w.stop, muted: true}, map[string]bool{}
		quiet.initialStates(func(s transition.Ptr) {
			if quiet.firstFalse(propertyRole, part, w.state(s), nil) != nil {
				found[stateKey(w.state(s))] = true
			}
		})
		part.violators = found
	}
	return part.violators
}
