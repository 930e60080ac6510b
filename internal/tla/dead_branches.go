package tla

// This file finds the branches that the constants switch off, so that the analyses of symmetry can skip them.
// A verdict rests on the answer, so a branch is dead only if it is dead in every use of its definition.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// branches decides the conditions of some formulas. An unknown value is value.None.
type branches struct {
	*scratch
	arguments  map[*ir.Param][]*ir.Expr // of the parameters that only calls bind
	enumerated map[*ir.Expr]bool        // see findEnumerated
	values     map[*ir.Expr]value.Value
	dead       map[*ir.Expr]bool
}

// deadBranches returns the expressions that can affect neither the result nor an error of the behavior or the formulas.
// The condition that switches a branch off stays alive, and so does each operand before that condition.
func deadBranches(r *ir.Spec, formulas []*ir.Expr) map[*ir.Expr]bool {
	c, err := newScratch(r) // An expensive condition may fill this table.
	if err != nil {
		return nil
	}
	all := &ir.Expr{Op: ir.Tuple, Args: []*ir.Expr{r.Init.Expr, r.Next.Expr}}
	all.Args = union(all.Args, formulas)
	b := &branches{scratch: c, arguments: map[*ir.Param][]*ir.Expr{}, enumerated: map[*ir.Expr]bool{},
		values: map[*ir.Expr]value.Value{}, dead: map[*ir.Expr]bool{}}
	b.findEnumerated(r.Init.Expr)
	b.findEnumerated(r.Next.Expr)
	ir.Walk(all, func(e *ir.Expr) bool {
		switch e.Op {
		case ir.Call:
			for i, p := range e.Def.Params {
				b.arguments[p] = append(b.arguments[p], e.Args[i])
			}
		case ir.Enabled, ir.WeakFair, ir.StrongFair, ir.Compose:
			b.findEnumerated(e)
		}
		if e.Op == ir.Call || e.Op == ir.ParamRef { // The operator may apply ENABLED to an argument.
			b.findEnumerated(&ir.Expr{Op: ir.Tuple, Args: e.Args})
		}
		return true
	})
	ir.Walk(all, func(e *ir.Expr) bool {
		if b.dead[e] {
			return false
		}
		for _, operand := range b.deadOperands(e) {
			b.dead[operand] = true
		}
		return true
	})
	return b.dead
}

// findEnumerated marks the parts of an action that a search may evaluate to find successors.
// There, as in TLC, a disjunction evaluates every operand, even after one that is true.
// The search also takes apart the body of a function that an action applies.
func (b *branches) findEnumerated(action *ir.Expr) {
	isGuard := map[*ir.Expr]bool{}
	ir.Walk(action, func(e *ir.Expr) bool {
		if isGuard[e] || b.enumerated[e] {
			return false
		}
		b.enumerated[e] = true
		switch e.Op {
		case ir.Not, ir.Eq, ir.NotEq, ir.In, ir.NotIn, ir.Choose, ir.SetFilter, ir.SetMap, ir.Except:
			return false
		case ir.If, ir.Case, ir.Implies:
			for i := 0; i+1 < len(e.Args); i += 2 {
				isGuard[e.Args[i]] = true
			}
		}
		return true
	})
}

// deadOperands returns the parts of e that its constant conditions exclude.
func (b *branches) deadOperands(e *ir.Expr) (dead []*ir.Expr) {
	switch e.Op {
	case ir.If, ir.Case, ir.Implies:
		for arms := e.Args; len(arms) > 1; arms = arms[2:] {
			switch b.valueOf(arms[0]) {
			case value.False:
				dead = append(dead, arms[1])
			case value.True:
				return append(dead, arms[2:]...)
			}
		}
	case ir.And:
		if e.Level != ir.TemporalLevel { // Each conjunct of a property has a check of its own.
			return b.after(e.Args, value.False)
		}
	case ir.Or:
		if dead = b.after(e.Args, value.True); b.enumerated[e] {
			return b.comparedModelValues(dead)
		}
	case ir.Exists, ir.Forall:
		if b.hasEmptyBound(e) {
			return e.Args
		}
	}
	return dead
}

// after returns the operands that follow the first one with a given value.
func (b *branches) after(operands []*ir.Expr, decisive value.Value) []*ir.Expr {
	for i, operand := range operands[:len(operands)-1] {
		if b.valueOf(operand) == decisive {
			return operands[i+1:]
		}
	}
	return nil
}

// comparedModelValues returns the constants of the disjuncts that have the form x = Leader or x \in Leaders.
// After a true disjunct, only an error can matter, and a comparison with an untyped model value has none.
func (b *branches) comparedModelValues(disjuncts []*ir.Expr) (constants []*ir.Expr) {
	h := b.machine.Heap()
	canFail := func(v value.Value) bool { return v == value.None || !h.IsUntypedModel(v) }
	for _, e := range disjuncts {
		switch e.Op {
		case ir.Eq, ir.NotEq:
			constants = append(constants, slices.DeleteFunc(slices.Clone(e.Args), func(x *ir.Expr) bool { return canFail(b.valueOf(x)) })...)
		case ir.In, ir.NotIn:
			if elements, ok := h.Explicit(b.valueOf(e.Args[1])); ok && !slices.ContainsFunc(elements, canFail) {
				constants = append(constants, e.Args[1])
			}
		}
	}
	return constants
}

func (b *branches) hasEmptyBound(quantifier *ir.Expr) bool {
	return slices.ContainsFunc(quantifier.Bounds, func(bound ir.Bound) bool {
		return bound.Set != nil && b.valueOf(bound.Set) == value.EmptySet
	})
}

// valueOf returns the value that e has wherever its evaluation succeeds.
func (b *branches) valueOf(e *ir.Expr) value.Value {
	v, seen := b.values[e]
	if seen {
		return v
	}
	b.values[e] = value.None // for recursive definitions
	if v = value.None; isConstantLevel(e) {
		v = b.evaluate(e, b.knownIn(e))
	}
	if v == value.None {
		v = b.truthOf(e)
	}
	b.values[e] = v
	return v
}

// truthOf decides a condition of which only some operands are constant.
func (b *branches) truthOf(e *ir.Expr) value.Value {
	switch e.Op {
	case ir.And, ir.Or:
		decisive := value.Bool(e.Op == ir.Or)
		if slices.ContainsFunc(e.Args, func(operand *ir.Expr) bool { return b.valueOf(operand) == decisive }) {
			return decisive
		}
	case ir.Not:
		if v := b.valueOf(e.Args[0]); v == value.True || v == value.False {
			return value.Bool(v == value.False)
		}
	case ir.Let:
		return b.valueOf(e.Args[0])
	case ir.Call:
		if !e.Def.Recursive {
			return b.valueOf(e.Def.Body)
		}
	}
	return value.None
}

// knownIn returns the parameters around e that have the same constant argument in every call.
func (b *branches) knownIn(e *ir.Expr) (k known) {
	isOutOfScope := map[*ir.Expr]bool{}
	ir.Walk(e, func(x *ir.Expr) bool {
		switch {
		case isOutOfScope[x]:
			return false
		case x.Op == ir.Call && !x.Def.Local:
			isOutOfScope[x.Def.Body] = true
		case x.Op == ir.ParamRef && len(b.arguments[x.Param]) > 0:
			k = k.with(x.Param, b.commonValue(b.arguments[x.Param]))
		}
		return true
	})
	return k
}

func (b *branches) commonValue(arguments []*ir.Expr) value.Value {
	first := b.valueOf(arguments[0])
	if first == value.None || slices.ContainsFunc(arguments[1:], func(a *ir.Expr) bool { return b.valueOf(a) != first }) {
		return value.None
	}
	return first
}
