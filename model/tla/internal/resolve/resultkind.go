package resolve

// This file recognizes the definitions that compute a number or a Boolean, without evaluating them.

import (
	"slices"

	"mc/model/tla/internal/config"
	"mc/model/tla/internal/ir"
)

// The kinds of term, and the standard operators, whose result has each kind.
var (
	opsByResult = map[config.Kind][]ir.Op{
		config.Int:  {ir.Int},
		config.Bool: {ir.Bool, ir.Not, ir.And, ir.Or, ir.Implies, ir.Equiv, ir.Eq, ir.NotEq, ir.Forall, ir.Exists, ir.In, ir.NotIn, ir.SubsetEq},
	}
	operatorsByResult = map[config.Kind][]string{
		config.Int:  {"+", "-", "-.", "*", `\div`, "%", "^", "Cardinality", "Len"},
		config.Bool: {"<", ">", `\leq`, `\geq`},
	}
)

// computes reports whether the form of a constant or definition shows that its value has a kind.
func (v settingWords) computes(name string, kind config.Kind) bool {
	seen := map[*symbol]bool{nil: true}
	var inTerm func(*term) bool
	var inSymbol func(*symbol) bool
	inSymbol = func(s *symbol) bool {
		if seen[s] {
			return false
		}
		seen[s] = true
		if i := effectiveAssignment(v.cfg, s.name); i >= 0 {
			a := v.cfg.Constants[i]
			if a.Value != nil {
				return a.Value.Kind == kind
			}
			return inSymbol(v.root.scope.symbols[a.Replacement.Name])
		}
		s = s.origin()
		return s.primitive && slices.Contains(operatorsByResult[kind], s.name) || inTerm(s.body)
	}
	inTerm = func(t *term) bool {
		switch {
		case t == nil:
			return false
		case t.op == ir.If:
			return slices.ContainsFunc(t.args[1:], inTerm)
		case t.op == ir.Case:
			arms := slices.Collect(slices.Chunk(t.args, 2))
			return slices.ContainsFunc(arms, func(arm []*term) bool { return inTerm(arm[len(arm)-1]) })
		case t.op == ir.Let:
			return inTerm(t.args[0])
		}
		return slices.Contains(opsByResult[kind], t.op) || inSymbol(t.symbol)
	}
	return inSymbol(v.root.scope.symbols[name])
}
