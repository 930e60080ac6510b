package resolve

// This file marks the abstract variables. Package ir describes the rule for them.

import (
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// abstractions holds the abstract variables of a model.
type abstractions struct {
	variables map[instanceVariable]*ir.Variable
	ordered   []*ir.Variable
	enabling  bool // the model contains ENABLED, WF or SF
}

type instanceVariable struct {
	instance *instance
	symbol   *symbol
}

// abstracts reports whether s, which the instance substitutes, is an abstract variable.
func (in *instance) abstracts(s *symbol) bool {
	by := in.substitutes[s]
	if s.kind != variableSymbol {
		return false
	}
	if by.kind != variableSymbol || in.substitutes[by] == nil && in.module.sees(by) {
		return true
	}
	for other, otherBy := range in.substitutes {
		if other != s && otherBy == by {
			return true
		}
	}
	return false
}

// substituted lowers the abstract variable of a closure.
func (l *lowerer) substituted(at source.Span, c closure) *ir.Expr {
	a, in := &l.abstractions, c.frame.instance
	key := instanceVariable{in, c.symbol}
	if a.variables[key] == nil {
		a.variables[key] = &ir.Variable{Name: c.symbol.name, Index: -1, Span: c.symbol.span, Instance: in.number}
		a.ordered = append(a.ordered, a.variables[key])
	}
	by := l.expr(call(at, in.substitutes[c.symbol]), c.frame.outer)
	return &ir.Expr{Op: ir.Substituted, Span: at, Var: a.variables[key], Args: []*ir.Expr{by}}
}

// assignable numbers the variables that an ENABLED can assign, starting at first.
func (a *abstractions) assignable(first int) []*ir.Variable {
	if !a.enabling {
		return nil
	}
	for i, v := range a.ordered {
		v.Index = first + i
	}
	return a.ordered
}
