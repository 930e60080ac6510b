package resolve

// ENABLED A asks whether values exist for the primed variables of the module that contains
// it. Substitution therefore does not apply to those variables: in a refinement, ENABLED
// and fairness speak about the abstract variables, not about the refinement mapping.

import (
	"slices"

	"mc/model/tla/internal/ir"
)

// abstractions holds the variables of instances that are replaced by expressions.
type abstractions struct {
	numbers   map[*instance]int32
	enabling  map[int32]bool // the instances that contain an ENABLED
	variables map[instanceVariable]*ir.Variable
	ordered   []*ir.Variable
}

type instanceVariable struct {
	instance *instance
	symbol   *symbol
}

func newAbstractions() *abstractions {
	return &abstractions{numbers: map[*instance]int32{}, enabling: map[int32]bool{}, variables: map[instanceVariable]*ir.Variable{}}
}

func (a *abstractions) number(in *instance) int32 {
	if a.numbers[in] == 0 {
		a.numbers[in] = int32(len(a.numbers) + 1)
	}
	return a.numbers[in]
}

// enabledIn returns the number of the instance to which an ENABLED in f belongs, or 0.
func (a *abstractions) enabledIn(f *frame) int32 {
	for ; f != nil; f = f.outer {
		if f.instance != nil {
			a.enabling[a.number(f.instance)] = true
			return a.number(f.instance)
		}
	}
	return 0
}

// markSubstitution wraps e, the meaning of s in f, if s is a variable of an instance. A
// variable that is only renamed needs no mark.
func (l *lowerer) markSubstitution(e *ir.Expr, s *symbol, f *frame) *ir.Expr {
	if s.kind != variableSymbol {
		return e
	}
	for f != nil && (f.instance == nil || f.instance.substitutes[s] == nil) {
		f = f.outer
	}
	if f == nil || e.Op == ir.Var && !l.isShared(s, f) {
		return e
	}
	a, key := l.abstractions, instanceVariable{f.instance, s}
	if a.variables[key] == nil {
		a.variables[key] = &ir.Variable{Name: s.name, Index: -1, Span: s.span, Instance: a.number(f.instance)}
		a.ordered = append(a.ordered, a.variables[key])
	}
	return &ir.Expr{Op: ir.Substituted, Span: e.Span, Var: a.variables[key], Args: []*ir.Expr{e}}
}

// isShared reports whether the instance of f maps another variable to the same one as s.
func (l *lowerer) isShared(s *symbol, f *frame) bool {
	for other := range f.instance.substitutes {
		if other != s && other.kind == variableSymbol && l.meaning(other, f).symbol == l.meaning(s, f).symbol {
			return true
		}
	}
	return false
}

// assignable numbers the variables that an ENABLED can assign, starting at first.
func (a *abstractions) assignable(first int) []*ir.Variable {
	variables := slices.DeleteFunc(slices.Clone(a.ordered), func(v *ir.Variable) bool { return !a.enabling[v.Instance] })
	for i, v := range variables {
		v.Index = first + i
	}
	return variables
}
