package eval

// This file finds the actions inside a wrapper, such as Old /\ UNCHANGED v in
// Next == (Old /\ UNCHANGED v) \/ New. Those actions keep their own names.

import (
	"slices"
	"strings"

	"mc/internal/tla/ir"
	"mc/internal/tla/unchanged"
)

// FormerNames maps each action inside a wrapper to the name that it has with Options.WholeWrappers.
func (p *Program) FormerNames() map[string]string { return p.formerNames }

// onlyEffect returns the one conjunct of e that is neither a guard nor UNCHANGED, or nil.
func onlyEffect(e *ir.Expr) *ir.Expr {
	effects := slices.DeleteFunc(slices.Clone(e.Args), func(a *ir.Expr) bool { return a.Level < ir.ActionLevel || keepsVariables(a) })
	if len(effects) != 1 {
		return nil
	}
	return effects[0]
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

// addUnchanged adds the variables of the conjuncts that precede a wrapped part. Each conjunct is a guard or UNCHANGED.
func (p *Program) addUnchanged(set variableSet, conjuncts []*ir.Expr) variableSet {
	members := []byte(strings.Repeat("0", p.variables))
	copy(members, set)
	for _, e := range conjuncts {
		if !keepsVariables(e) {
			continue
		}
		for _, v := range unchanged.Variables(e) {
			if isConcrete := 0 <= v.Index && v.Index < p.variables; isConcrete {
				members[v.Index] = '1'
			}
		}
	}
	return variableSet(members)
}

// namedAlternatives returns the calls among the alternatives of e, which may be nil.
func namedAlternatives(e *ir.Expr) (calls []*ir.Expr) {
	switch {
	case e == nil:
	case isNamedAction(e):
		return []*ir.Expr{e}
	case e.Op == ir.And:
		return namedAlternatives(onlyEffect(e))
	case e.Op == ir.Or, e.Op == ir.Exists, e.Op == ir.Let:
		for _, part := range e.Args {
			calls = append(calls, namedAlternatives(part)...)
		}
	}
	return calls
}

// callsRelation reports whether e calls a definition that has no parameters and chooses among named actions.
// Inside a wrapper, such a definition is split like the whole relation, so it can have a wrapper of its own.
func callsRelation(e *ir.Expr) bool {
	if !isNamedAction(e) || len(e.Args) > 0 {
		return false
	}
	calls := namedAlternatives(e.Def.Body)
	return len(calls) > 1 || len(calls) == 1 && callsRelation(calls[0])
}
