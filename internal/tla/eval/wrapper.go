package eval

// This file finds the actions inside a wrapper, such as Old /\ UNCHANGED v or Old /\ Update in
// Next == (Old /\ Update) \/ New. Those actions keep their own names.

import (
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/tla/ir"
	"mc/internal/tla/unchanged"
)

// Wrappers selects the conjunctions whose actions keep their names.
type Wrappers uint8

// Each value splits fewer conjunctions than the previous one.
const (
	AllWrappers       Wrappers = iota // the other conjuncts may be any actions
	UnchangedWrappers                 // the other conjuncts are guards or UNCHANGED
	NoWrappers                        // the conjunction is one action, as in TLC
)

// wrapped returns the conjunct of e whose actions name the steps of e, or nil. That is the only conjunct
// with an effect, or else the first one that chooses among named actions.
func (w Wrappers) wrapped(e *ir.Expr) *ir.Expr {
	effects := effectsOf(e)
	if w == NoWrappers || len(effects) > 1 && w == UnchangedWrappers {
		return nil
	}
	for i, effect := range effects {
		if len(effects) == 1 && w.namedAlternatives(effect) != nil || w.isChoice(effect, i == 0) {
			return effect
		}
	}
	return nil
}

// isChoice reports whether e has several named alternatives. For a leading conjunct, the instances of one action are enough.
func (w Wrappers) isChoice(e *ir.Expr, isLeading bool) bool {
	if isNamedAction(e) {
		return w.isChoice(e.Def.Body, isLeading && len(e.Args) == 0)
	}
	calls := w.namedAlternatives(e)
	return len(calls) > 1 || len(calls) == 1 && (isLeading && e.Op == ir.Exists || w.isChoice(calls[0], false))
}

// effectsOf returns the conjuncts of e that are neither guards nor UNCHANGED.
func effectsOf(e *ir.Expr) []*ir.Expr {
	return slices.DeleteFunc(slices.Clone(e.Args), func(a *ir.Expr) bool { return a.Level < ir.ActionLevel || keepsVariables(a) })
}

// keepsVariables reports whether e is UNCHANGED, or calls a definition that is.
func keepsVariables(e *ir.Expr) bool {
	return isUnchanged(e) || isNamedAction(e) && keepsVariables(e.Def.Body)
}

// A variableSet has the byte '1' at the index of each member, and '0' for each other variable.
// The empty string has no members. The type is a string so that a naming is comparable.
type variableSet string

// isComplete reports whether the set has every variable.
func (s variableSet) isComplete() bool { return s != "" && !strings.Contains(string(s), "0") }

// addAssigned adds the variables to which the conjuncts before a wrapped part may give a value.
func (p *Program) addAssigned(set variableSet, conjuncts []*ir.Expr) variableSet {
	members := []byte(strings.Repeat("0", p.variables))
	copy(members, set)
	for _, e := range conjuncts {
		for _, v := range mayAssign(e) {
			if isConcrete := 0 <= v.Index && v.Index < p.variables; isConcrete {
				members[v.Index] = '1'
			}
		}
	}
	return variableSet(members)
}

// mayAssign returns a superset of the variables to which a conjunct gives a value.
func mayAssign(conjunct *ir.Expr) (variables []*ir.Variable) {
	if keepsVariables(conjunct) {
		return unchanged.Variables(conjunct)
	}
	add := func(e *ir.Expr) bool {
		if e.Op == ir.Var {
			variables = append(variables, e.Var)
		}
		return true
	}
	isParameter := func(e *ir.Expr) bool { return e.Op == ir.ParamRef }
	ir.Walk(conjunct, func(e *ir.Expr) bool {
		switch {
		case e.Op == ir.Enabled:
			return false
		case e.Op == ir.Compose, e.Op == ir.BoxAction, e.Op == ir.AngleAction:
			ir.Walk(conjunct, add)
		case e.Op != ir.Prime && e.Op != ir.Unchanged:
		case ir.Contains(e, isParameter): // Any variable may be the argument.
			ir.Walk(conjunct, add)
		default:
			ir.Walk(e, add)
		}
		return true
	})
	return variables
}

// namedAlternatives returns the calls among the alternatives of e, which may be nil.
func (w Wrappers) namedAlternatives(e *ir.Expr) (calls []*ir.Expr) {
	switch {
	case e == nil:
	case isNamedAction(e):
		return []*ir.Expr{e}
	case e.Op == ir.And:
		return w.namedAlternatives(w.wrapped(e))
	case e.Op == ir.Or, e.Op == ir.Exists, e.Op == ir.Let:
		for _, part := range e.Args {
			calls = append(calls, w.namedAlternatives(part)...)
		}
	}
	return calls
}

// callsRelation reports whether e calls a definition that has no parameters and chooses among named actions.
// Inside a wrapper, such a definition is split like the whole relation, so it can have a wrapper of its own.
func (w Wrappers) callsRelation(e *ir.Expr) bool {
	if !isNamedAction(e) || len(e.Args) > 0 {
		return false
	}
	calls := w.namedAlternatives(e.Def.Body)
	return len(calls) > 1 || len(calls) == 1 && w.callsRelation(calls[0])
}

// FormerNames returns the names that the actions have if fewer wrappers are split, as in earlier releases.
// Each map has every action. The name "" stands for a part of the action that is not inside such a wrapper.
func (p *Program) FormerNames() (namings []map[string][]string) {
	for w := p.options.Wrappers + 1; w <= NoWrappers && len(p.actions) > 0; w++ {
		namings = append(namings, p.namesWith(w))
	}
	return namings
}

// namesWith follows the relation with both namings, until the one for w stops.
func (p *Program) namesWith(w Wrappers) map[string][]string {
	type visit struct {
		Part
		former   naming
		isInside bool // the part is inside an action of the former naming
	}
	names, seen := map[string][]string{}, map[visit]bool{}
	start := visit{Part: p.Relation(), former: p.wholeRelation()}
	start.former.wrappers = w
	for pending := []visit{start}; len(pending) > 0; pending = pending[1:] {
		v := pending[0]
		if seen[v] {
			continue
		}
		seen[v] = true
		parts, action := p.Split(v.Part)
		if !v.isInside {
			formerParts, former := p.split(v.Expr, v.former)
			v.former, v.isInside = former, formerParts == nil && parts != nil
		}
		for _, v.Part = range parts {
			pending = append(pending, v)
		}
		if parts != nil {
			continue
		}
		name, former := p.actions[action].Name, ""
		if v.isInside {
			former = v.former.Name
		}
		names[name] = collect.AppendNew(names[name], former)
	}
	return names
}
