package induction

// This file decides \E A \in SUBSET S : v = F(A) without listing the subsets.
//
// If F(A \cup B) = F(A) \cup F(B), and some A satisfies the equation, then so does
// {a \in S : F({a}) \subseteq v}. The same holds for functions and records of such sets.

import (
	"slices"

	"mc/model/tla/internal/ir"
)

// maxListedBase is the size of a set up to which \E still visits all its subsets.
const maxListedBase = 8

// withLargestSubsets limits each bound of such a formula to that one subset, or returns x.
func withLargestSubsets(x *ir.Expr) *ir.Expr {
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
	for _, c := range conjunctsOf(body) {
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
