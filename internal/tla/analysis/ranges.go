// Package analysis inspects and rewrites resolved expressions, for the loader and the provers.
package analysis

import (
	"mc/internal/tla/ir"
	"slices"
)

// UsesBuiltin reports whether x uses one of the native operators.
func UsesBuiltin(x *ir.Expr, names ...string) bool {
	return Contains(x, func(x *ir.Expr) bool { return x.Op == ir.Builtin && slices.Contains(names, x.Text) })
}

// Computable returns an equivalent predicate whose quantifiers range over smaller sets.
func Computable(x *ir.Expr) *ir.Expr {
	return RewriteBinders(x, func(x *ir.Expr) *ir.Expr { return WithLargestSubsets(WithGuardedRanges(x, ir.StateLevel)) })
}

// RewriteBinders applies change to each binder. It returns x itself if nothing changes.
func RewriteBinders(x *ir.Expr, change func(*ir.Expr) *ir.Expr) *ir.Expr {
	if !Contains(x, func(x *ir.Expr) bool { return change(x) != x }) {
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

// Contains reports whether x, or a definition that it uses, has an expression that passes the test.
func Contains(x *ir.Expr, test func(*ir.Expr) bool) (found bool) {
	ir.Walk(x, func(x *ir.Expr) bool {
		found = found || test(x)
		return !found
	})
	return found
}

// mentions reports whether x uses an identifier of the bounds.
func mentions(x *ir.Expr, bounds []ir.Bound) bool {
	return Contains(x, func(x *ir.Expr) bool {
		return x.Op == ir.ParamRef && slices.ContainsFunc(bounds, func(b ir.Bound) bool { return slices.Contains(b.Params, x.Param) })
	})
}

// MayBeInfinite reports whether the set of a bound is missing, or is made from an infinite set.
func MayBeInfinite(set *ir.Expr) bool {
	return set == nil || UsesBuiltin(set, "Naturals!Nat", "Integers!Int", "Sequences!Seq") || Contains(set, func(x *ir.Expr) bool { return x.Op == ir.Strings })
}

// RangesOverInfiniteSet reports whether an evaluation of x may need the elements of an infinite set.
func RangesOverInfiniteSet(x *ir.Expr) bool {
	return Contains(x, func(x *ir.Expr) bool {
		return x.Op == ir.SubsetEq && MayBeInfinite(x.Args[0]) || slices.ContainsFunc(x.Bounds, func(b ir.Bound) bool { return MayBeInfinite(b.Set) })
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
	for IsName(x) {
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

// WithGuardedRanges narrows the sets of a binder, or returns x. For \E, it uses only the guards
// up to the given level, because the others may assign variables.
func WithGuardedRanges(x *ir.Expr, level ir.Level) *ir.Expr {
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
		if c.Op == ir.In && c.Args[0].Op == ir.ParamRef && c.Args[0].Param == p && !mentions(c.Args[1], g.bounds) && !MayBeInfinite(c.Args[1]) {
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

// maxListedBase is the size of a set up to which \E still visits all its subsets.
const maxListedBase = 8

// WithLargestSubsets rewrites \E A \in SUBSET S : v = F(A) so that it does not list the subsets, or returns x.
// If F(A \cup B) = F(A) \cup F(B), and some A satisfies the equation, then so does
// {a \in S : F({a}) \subseteq v}. The same holds for functions and records of such sets.
func WithLargestSubsets(x *ir.Expr) *ir.Expr {
	if x.Op != ir.Exists || slices.ContainsFunc(x.Bounds, func(b ir.Bound) bool { return b.Tuple || b.Set == nil || bodyOf(b.Set).Op != ir.PowerSet }) {
		return x
	}
	b, bounds, body := builder{x}, slices.Clone(x.Bounds), x.Args[0]
	for body.Op == ir.Exists && !slices.ContainsFunc(body.Bounds, func(inner ir.Bound) bool {
		return inner.Tuple || inner.Set == nil || bodyOf(inner.Set).Op != ir.PowerSet || mentions(inner.Set, bounds)
	}) {
		bounds, body = append(bounds, body.Bounds...), body.Args[0]
	}
	var conditions []*ir.Expr
	for _, c := range ConjunctsOf(body) {
		switch {
		case !mentions(c, bounds):
		case c.Op == ir.Eq && !mentions(c.Args[0], bounds):
			c = b.included(c.Args[1], c.Args[0], bounds)
		case c.Op == ir.Eq && !mentions(c.Args[1], bounds):
			c = b.included(c.Args[0], c.Args[1], bounds)
		default:
			return x
		}
		conditions = append(conditions, c)
	}
	if slices.Contains(conditions, nil) {
		return x
	}
	for i, bound := range x.Bounds {
		element, base := &ir.Param{Name: "element", Span: x.Span}, bodyOf(bound.Set).Args[0]
		single := slices.Clone(bounds)
		for k := range single {
			single[k].Set = b.apply(ir.SetEnum, b.apply(ir.SetEnum))
		}
		single[i].Set = b.apply(ir.SetEnum, b.apply(ir.SetEnum, b.complete(ir.Expr{Op: ir.ParamRef, Param: element})))
		largest := b.bind(ir.SetFilter, b.bind(ir.Exists, b.apply(ir.And, conditions...), single...), ir.Bound{Params: []*ir.Param{element}, Set: base})
		isSmall := b.native(`Naturals!\leq`, b.native("FiniteSets!Cardinality", base), b.complete(ir.Expr{Op: ir.Int, Int: int32(maxListedBase / len(bounds))}))
		if base.Level == ir.ConstantLevel {
			x = withSet(x, i, b.apply(ir.If, isSmall, bound.Set, b.apply(ir.SetEnum, largest)))
		}
	}
	return x
}

// included returns the condition that each set in f is a subset of the same part of v.
// It returns nil unless those sets distribute over unions.
func (b builder) included(f, v *ir.Expr, bounds []ir.Bound) *ir.Expr {
	var conditions []*ir.Expr
	part := func(key, f *ir.Expr) *ir.Expr {
		if inner := b.included(f, b.apply(ir.Apply, v, key), bounds); inner != nil {
			return b.apply(ir.And, b.apply(ir.In, key, b.apply(ir.Domain, v)), inner)
		}
		return nil
	}
	switch {
	case !mentions(f, bounds):
		return b.apply(ir.Eq, f, v)
	case distributes(f, bounds):
		return b.apply(ir.SubsetEq, f, v)
	case f.Op == ir.Function && len(f.Bounds) == 1 && !f.Bounds[0].Tuple && !mentions(f.Bounds[0].Set, bounds):
		if body := part(b.complete(ir.Expr{Op: ir.ParamRef, Param: f.Bounds[0].Params[0]}), f.Args[0]); body != nil {
			return b.bind(ir.Forall, body, f.Bounds...)
		}
	case f.Op == ir.Record:
		for i, name := range f.Fields {
			conditions = append(conditions, part(b.complete(ir.Expr{Op: ir.String, Text: name}), f.Args[i]))
		}
		if !slices.Contains(conditions, nil) {
			return b.apply(ir.And, conditions...)
		}
	}
	return nil
}

// distributes reports whether each element of the set f depends on at most one element of the bound subsets.
func distributes(f *ir.Expr, bounds []ir.Bound) bool {
	switch {
	case !mentions(f, bounds) || f.Op == ir.ParamRef && len(f.Args) == 0:
		return true
	case f.Op == ir.Union:
		return distributes(f.Args[0], bounds) && distributes(f.Args[1], bounds)
	case f.Op == ir.Intersect || f.Op == ir.Difference:
		return distributes(f.Args[0], bounds) && !mentions(f.Args[1], bounds)
	case f.Op == ir.SetFilter || f.Op == ir.SetMap:
		return len(f.Bounds) == 1 && distributes(f.Bounds[0].Set, bounds) && !mentions(f.Args[0], bounds)
	}
	return false
}
