package induction

// This file gives a quantifier over Nat or Int the finite range that its guard allows.
// The new formula is equivalent, and both the encoder and the evaluator can compute it.

import (
	"slices"

	"mc/model/tla/internal/ir"
)

// Computable returns an equivalent predicate whose quantifiers range over smaller sets.
func Computable(x *ir.Expr) *ir.Expr {
	return rewriteBinders(x, func(x *ir.Expr) *ir.Expr { return withLargestSubsets(withGuardedRanges(x, ir.StateLevel)) })
}

// rewriteBinders applies change to each binder. It returns x itself if nothing changes.
func rewriteBinders(x *ir.Expr, change func(*ir.Expr) *ir.Expr) *ir.Expr {
	if !contains(x, func(x *ir.Expr) bool { return change(x) != x }) {
		return x
	}
	x = ir.Rewrite(x, func(_, copied *ir.Expr) *ir.Expr { return copied })
	var binders []*ir.Expr // from the outside in, as the encoder changes them
	ir.Walk(x, func(x *ir.Expr) bool {
		if len(x.Bounds) > 0 {
			binders = append(binders, x)
		}
		return true
	})
	for _, binder := range binders {
		*binder = *change(binder)
	}
	return ir.Rewrite(x, func(_, copied *ir.Expr) *ir.Expr { return copied }) // The result must be a tree.
}

// contains reports whether x, or a definition that it uses, has an expression that passes the test.
func contains(x *ir.Expr, test func(*ir.Expr) bool) (found bool) {
	ir.Walk(x, func(x *ir.Expr) bool {
		found = found || test(x)
		return !found
	})
	return found
}

// mentions reports whether x uses an identifier of the bounds.
func mentions(x *ir.Expr, bounds []ir.Bound) bool {
	return contains(x, func(x *ir.Expr) bool {
		return x.Op == ir.ParamRef && slices.ContainsFunc(bounds, func(b ir.Bound) bool { return slices.Contains(b.Params, x.Param) })
	})
}

// mayBeInfinite reports whether the set of a bound is missing, or is made from an infinite set.
func mayBeInfinite(set *ir.Expr) bool {
	return set == nil || usesBuiltin(set, "Naturals!Nat", "Integers!Int", "Sequences!Seq") || contains(set, func(x *ir.Expr) bool { return x.Op == ir.Strings })
}

// RangesOverInfiniteSet reports whether an evaluation of x may need the elements of an infinite set.
func RangesOverInfiniteSet(x *ir.Expr) bool {
	return contains(x, func(x *ir.Expr) bool {
		return x.Op == ir.SubsetEq && mayBeInfinite(x.Args[0]) || slices.ContainsFunc(x.Bounds, func(b ir.Bound) bool { return mayBeInfinite(b.Set) })
	})
}

// A builder creates expressions at the place of another one.
type builder struct{ at *ir.Expr }

func (b builder) complete(x ir.Expr) *ir.Expr {
	x.Span, x.Instance = b.at.Span, b.at.Instance
	for child := range x.Children() {
		x.Level = max(x.Level, child.Level)
	}
	return &x
}

func (b builder) apply(op ir.Op, args ...*ir.Expr) *ir.Expr {
	return b.complete(ir.Expr{Op: op, Args: args})
}

func (b builder) native(name string, args ...*ir.Expr) *ir.Expr {
	return b.complete(ir.Expr{Op: ir.Builtin, Text: name, Args: args})
}

func (b builder) bind(op ir.Op, body *ir.Expr, bounds ...ir.Bound) *ir.Expr {
	return b.complete(ir.Expr{Op: op, Bounds: bounds, Args: []*ir.Expr{body}})
}

// withSet returns a copy of the binder x in which bound i has another set.
func withSet(x *ir.Expr, i int, set *ir.Expr) *ir.Expr {
	changed := *x
	changed.Bounds = slices.Clone(x.Bounds)
	changed.Bounds[i].Set = set
	return &changed
}

// bodyOf returns the expression that a name stands for.
func bodyOf(x *ir.Expr) *ir.Expr {
	for isName(x) {
		x = x.Def.Body
	}
	return x
}

// integerSet returns the name of Nat or Int if a set is one of them, less some elements, and otherwise "".
func integerSet(set *ir.Expr) string {
	if set == nil {
		return ""
	}
	switch set = bodyOf(set); {
	case set.Op == ir.Difference:
		return integerSet(set.Args[0])
	case set.Op == ir.SetFilter:
		return integerSet(set.Bounds[0].Set)
	case set.Op == ir.Builtin && (set.Text == "Naturals!Nat" || set.Text == "Integers!Int"):
		return set.Text
	}
	return ""
}

// guards has the conditions without which a value of a binder's identifiers does not affect its result.
type guards struct {
	builder
	conditions []*ir.Expr
	bounds     []ir.Bound // of the binder and of the quantifiers around the conditions
}

func (g *guards) collect(x *ir.Expr, universal bool) {
	switch {
	case x.Op == ir.Forall && universal || x.Op == ir.Exists && !universal:
		g.bounds = append(g.bounds, x.Bounds...)
		g.collect(x.Args[0], universal)
	case x.Op == ir.Implies && universal:
		g.collect(x.Args[0], false)
		g.collect(x.Args[1], true)
	case x.Op == ir.And && (!universal || len(x.Args) == 1):
		for _, conjunct := range x.Args {
			g.collect(conjunct, universal)
		}
	case !universal:
		g.conditions = append(g.conditions, x)
	}
}

// withGuardedRanges narrows the sets of a binder, or returns x. For \E, it uses only the guards
// up to the given level, because the others may assign variables.
func withGuardedRanges(x *ir.Expr, level ir.Level) *ir.Expr {
	if x.Op != ir.Forall && x.Op != ir.Exists && x.Op != ir.Choose && x.Op != ir.SetFilter {
		return x
	}
	for i, b := range x.Bounds {
		if b.Tuple || integerSet(b.Set) == "" {
			continue
		}
		g := &guards{builder: builder{b.Set}, bounds: slices.Clone(x.Bounds)}
		g.collect(x.Args[0], x.Op == ir.Forall)
		all := slices.DeleteFunc(g.conditions, func(c *ir.Expr) bool { return x.Op == ir.Exists && c.Level > level })
		var set *ir.Expr
		for n := 1; n <= len(all) && set == nil; n++ {
			g.conditions = all[:n]
			set = g.rangeOf(b)
		}
		if set == nil {
			continue
		}
		set = g.apply(ir.Intersect, set, b.Set)
		for _, c := range slices.Backward(g.conditions) { // A limit may have a value only after an earlier guard.
			if !mentions(c, g.bounds) {
				set = g.apply(ir.If, c, set, g.apply(ir.SetEnum))
			}
		}
		x = withSet(x, i, set)
	}
	return x
}

// rangeOf returns a finite set with each value of b that satisfies the conditions, or nil.
func (g *guards) rangeOf(b ir.Bound) *ir.Expr {
	p := b.Params[0]
	for _, c := range g.conditions {
		if c.Op == ir.In && c.Args[0].Op == ir.ParamRef && c.Args[0].Param == p && !mentions(c.Args[1], g.bounds) && !mayBeInfinite(c.Args[1]) {
			return c.Args[1]
		}
	}
	low, high := g.limit(p, 1, map[*ir.Param]bool{}), g.limit(p, 0, map[*ir.Param]bool{})
	if low == nil && integerSet(b.Set) == "Naturals!Nat" {
		low = g.apply(ir.Int)
	}
	if low == nil || high == nil {
		return nil
	}
	return g.native("Naturals!..", low, high)
}

// smallerOperand gives the index of the smaller operand of each comparison.
var smallerOperand = map[string]int{"Naturals!<": 0, `Naturals!\leq`: 0, "Naturals!>": 1, `Naturals!\geq`: 1}

// limit returns an upper limit of p for side 0 and a lower limit for side 1, or nil.
func (g *guards) limit(p *ir.Param, side int, seen map[*ir.Param]bool) *ir.Expr {
	seen[p] = true
	for _, c := range g.conditions {
		i, compares := smallerOperand[c.Text]
		if i ^= side; c.Op != ir.Builtin || !compares || c.Args[i].Op != ir.ParamRef || c.Args[i].Param != p {
			continue
		}
		switch other := c.Args[1-i]; {
		case !mentions(other, g.bounds):
			return other
		case other.Op == ir.ParamRef && len(other.Args) == 0 && !seen[other.Param]:
			if limit := g.limit(other.Param, side, seen); limit != nil {
				return limit
			}
		}
	}
	return nil
}

// guardLevel returns the level up to which a guard assigns nothing in an initial predicate or an action.
func guardLevel(initial bool) ir.Level {
	if initial {
		return ir.ConstantLevel
	}
	return ir.StateLevel
}

// computable is like Computable for the outermost binder of x.
func (e *encoder) computable(x *ir.Expr) *ir.Expr {
	if e.binders[x] == nil {
		e.binders[x] = withLargestSubsets(withGuardedRanges(x, ir.StateLevel))
	}
	return e.binders[x]
}

// choiceSets is like boundSets for an \E whose body may assign variables.
// A range that is too large to list remains a choice within the bounds.
func (e *encoder) choiceSets(x *ir.Expr, s *scope) []*term {
	guarded := withGuardedRanges(x, guardLevel(e.mode == initializing || e.mode == generating))
	if guarded != x && e.needsAssignment(guarded, s) {
		guarded = x
	}
	sets := e.boundSets(guarded, s)
	for i, b := range x.Bounds {
		if b.Set != guarded.Bounds[i].Set && sizeOf(sets[i]) > maxEager {
			sets[i] = e.eval(b.Set, s)
		}
	}
	return sets
}

// needsAssignment reports whether the sets of a binder read a variable that may have no value yet.
// The level of a guard does not show that if the variable is in the argument for a parameter.
func (e *encoder) needsAssignment(x *ir.Expr, s *scope) bool {
	outer := e.readsUnassigned
	defer func() { e.readsUnassigned = outer }()
	e.readsUnassigned = false
	e.tentatively(func() { e.boundSets(x, s) })
	return e.readsUnassigned && e.mode != generating // The generator postpones such a conjunct.
}
