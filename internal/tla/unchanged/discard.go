package unchanged

// This file builds the predicate that tells whether a conflict discards a step from a state.

import (
	"slices"

	"mc/internal/tla/ir"
)

// Discards returns a state predicate that is true if the action would have a step that changes the variable of c,
// were it not for the UNCHANGED of c. The predicate ignores all the conflicts, because one can hide another.
// Discards returns nil if it cannot follow the action to c, which may be in an argument or a recursive definition.
func Discards(action *ir.Expr, c Conflict, all []Conflict) *ir.Expr {
	s := &slicer{conflict: c, all: all}
	steps := s.slice(action, nil)[assigns|keeps]
	if steps == nil {
		return nil
	}
	before := variableAt(action, c.Variable)
	changes := combine(ir.NotEq, action, combine(ir.Prime, action, before), before)
	enabled := combine(ir.Enabled, action, combine(ir.And, action, steps, changes))
	enabled.Level = ir.StateLevel
	return enabled
}

// These bits say which of the two sides of a conflict a step evaluates.
const (
	assigns = 1 << iota
	keeps
)

// A slice has, for each set of sides, the steps of an action that evaluate at least those sides, or nil if there are none.
type slice [(assigns | keeps) + 1]*ir.Expr

type slicer struct {
	analysis
	conflict Conflict
	all      []Conflict
}

func variableAt(at *ir.Expr, v *ir.Variable) *ir.Expr {
	return &ir.Expr{Op: ir.Var, Level: ir.StateLevel, Span: at.Span, Var: v}
}

// combine returns an action-level expression at the position of another.
func combine(op ir.Op, at *ir.Expr, args ...*ir.Expr) *ir.Expr {
	return &ir.Expr{Op: op, Level: ir.ActionLevel, Span: at.Span, Instance: at.Instance, Args: args}
}

func withArgs(e *ir.Expr, args ...*ir.Expr) *ir.Expr {
	copied := *e
	copied.Args = args
	return &copied
}

// wrap applies a function to each action of a slice.
func (s slice) wrap(around func(*ir.Expr) *ir.Expr) slice {
	for sides, e := range s {
		if e != nil {
			s[sides] = around(e)
		}
	}
	return s
}

// add adds the steps of e, which may be nil.
func (s *slice) add(sides int, e *ir.Expr) {
	switch {
	case e == nil:
	case s[sides] == nil:
		s[sides] = e
	default:
		s[sides] = combine(ir.Or, e, s[sides], e)
	}
}

func (s *slicer) slice(e *ir.Expr, scope *binding) slice {
	s.expressions++
	s.depth++
	defer func() { s.depth-- }()
	if s.depth > maxDepth || s.expressions > maxExpressions {
		return slice{e}
	}
	out := s.parts(e, scope)
	if out[assigns] == nil && out[keeps] == nil && !s.hasConflict(e) {
		return slice{e}
	}
	return out
}

// hasConflict reports whether e has the UNCHANGED of any conflict.
func (s *slicer) hasConflict(e *ir.Expr) (found bool) {
	ir.Walk(e, func(x *ir.Expr) bool {
		found = found || x.Op == ir.Unchanged && slices.ContainsFunc(s.all, func(c Conflict) bool { return c.Kept == x.Span })
		return !found && x.Level >= ir.ActionLevel
	})
	return found
}

func (s *slicer) parts(e *ir.Expr, scope *binding) (out slice) {
	switch e.Op {
	case ir.And:
		return s.both(e, scope)
	case ir.Or:
		for _, branch := range e.Args {
			for sides, steps := range s.slice(branch, scope) {
				out.add(sides, steps)
			}
		}
		return out
	case ir.If, ir.Case:
		return s.conditional(e, scope)
	case ir.Let, ir.Exists, ir.AngleAction:
		return s.slice(e.Args[0], scope).wrap(func(body *ir.Expr) *ir.Expr {
			return withArgs(e, append([]*ir.Expr{body}, e.Args[1:]...)...)
		})
	case ir.Forall, ir.BoxAction, ir.Implies:
		return s.optional(e, scope)
	case ir.Call:
		return s.call(e, scope)
	case ir.Unchanged:
		return s.relax(e, scope)
	case ir.Eq, ir.In, ir.SubsetEq:
		if left, inner := s.expand(e.Args[0], scope); left.Op == ir.Prime && s.variable(left.Args[0], inner) == s.conflict.Variable {
			out[assigns] = e
		}
	}
	out[0] = e
	return out
}

// both slices a conjunction, in which any conjunct can supply a side.
func (s *slicer) both(e *ir.Expr, scope *binding) slice {
	out := slice{&ir.Expr{Op: ir.Bool, Int: 1, Span: e.Span}}
	for _, conjunct := range e.Args {
		var longer slice
		for more, right := range s.slice(conjunct, scope) {
			for sides, left := range out {
				if left != nil && right != nil && sides&more == 0 {
					longer.add(sides|more, combine(ir.And, e, left, right))
				}
			}
		}
		out = longer
	}
	return out
}

// conditional slices an IF or a CASE. An arm without the required sides becomes FALSE.
func (s *slicer) conditional(e *ir.Expr, scope *binding) (out slice) {
	isArm := func(i int) bool { return i%2 == 1 || i == len(e.Args)-1 }
	for i, arm := range e.Args {
		if !isArm(i) {
			continue
		}
		for sides, steps := range s.slice(arm, scope) {
			if steps == nil {
				continue
			}
			if out[sides] == nil {
				out[sides] = withArgs(e, slices.Clone(e.Args)...)
				for j := range e.Args {
					if isArm(j) {
						out[sides].Args[j] = &ir.Expr{Op: ir.Bool, Span: e.Span}
					}
				}
			}
			out[sides].Args[i] = steps
		}
	}
	return out
}

// optional slices an expression that can be true without evaluating the action in it.
func (s *slicer) optional(e *ir.Expr, scope *binding) slice {
	at := 0
	if e.Op == ir.Implies {
		at = 1
	}
	inner := s.slice(e.Args[at], scope)
	out := inner.wrap(func(steps *ir.Expr) *ir.Expr {
		switch e.Op {
		case ir.Implies:
			return combine(ir.And, e, e.Args[0], steps)
		case ir.Forall:
			some := withArgs(e, steps)
			some.Op = ir.Exists
			return some
		}
		return steps
	})
	out[0] = withArgs(e, slices.Clone(e.Args)...)
	out[0].Args[at] = inner[0]
	return out
}

// call slices a copy of the called definition.
func (s *slicer) call(e *ir.Expr, scope *binding) slice {
	if e.Def.Recursive || e.Def.Function || e.Level < ir.ActionLevel {
		return slice{e}
	}
	var outer *binding
	if e.Def.Local {
		outer = scope
	}
	return s.slice(e.Def.Body, bind(e.Def.Params, e.Args, scope, outer)).wrap(func(body *ir.Expr) *ir.Expr {
		def, call := *e.Def, *e
		if def.Body, call.Def = body, &def; !def.Local {
			return &call
		}
		let := combine(ir.Let, e, &call)
		let.Defs = []*ir.Def{&def}
		return let
	})
}

// relax removes the variables of all conflicts from an UNCHANGED.
func (s *slicer) relax(e *ir.Expr, scope *binding) (out slice) {
	if !s.hasConflict(e) {
		return slice{e}
	}
	kept, others := uses{}, &ir.Expr{Op: ir.Tuple, Level: ir.StateLevel, Span: e.Span}
	s.keep(kept, e.Args[0], scope, e.Span)
	for _, v := range sorted(kept) {
		if !slices.ContainsFunc(s.all, func(c Conflict) bool { return c.Kept == e.Span && c.Variable == v }) {
			others.Args = append(others.Args, variableAt(e, v))
		}
	}
	out[0] = withArgs(e, others)
	if _, isKept := kept[s.conflict.Variable]; isKept && e.Span == s.conflict.Kept {
		out[keeps] = out[0]
	}
	return out
}
