package induction

// This file derives the type of a variable from conditions on its parts, such as
// DOMAIN f = S /\ \A k \in S : f[k] \in T.

import (
	"cmp"
	"slices"

	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
)

// An outline has what the invariant requires of a variable, or of a part of one, in every state.
type outline struct {
	sets     []*term // each contains the value
	round    int     // the value of outliner.round when sets was last extended
	domain   *term
	entries  map[*term]*outline // by key
	elements *outline
}

func (o *outline) entry(key *term) *outline {
	if o.entries == nil {
		o.entries = map[*term]*outline{}
	}
	if o.entries[key] == nil {
		o.entries[key] = new(outline)
	}
	return o.entries[key]
}

// An outliner collects outlines. A new variable stands for each identifier that ranges over a set in the state.
type outliner struct {
	*encoder
	values  map[*ir.Variable]*outline
	round   int
	domains *int // the number of domains that are known
}

// assignDerived gives a value to each remaining variable whose type can be derived.
func (e *encoder) assignDerived(invariant *ir.Expr, o outcome) outcome {
	l := &outliner{e, map[*ir.Variable]*outline{}, 0, new(int)}
	for _, v := range e.spec.Declared {
		if o.variables[v.Index].when != yes {
			l.values[v] = new(outline)
		}
	}
	for known := -1; known < *l.domains; l.round++ { // A quantifier over DOMAIN f may precede the equation for it.
		known = *l.domains
		for _, x := range analysis.Conjuncts(invariant) {
			if o.lacksVariableOf(x) {
				l.collect(x, nil)
			}
		}
	}
	for _, v := range e.spec.Declared {
		set := l.typeOf(l.values[v])
		if set == nil || l.values[v].sets != nil {
			continue
		}
		chosen, old := e.pick(set), o.variables[v.Index]
		o = outcome{e.and(o.when, e.or(old.when, chosen.when)), &state{slices.Clone(o.variables)}}
		o.variables[v.Index] = option{yes, e.either(old.when, old.term, chosen.term)}
		e.cutTypes = append(e.cutTypes, cutType{name: v.Name, variable: v, derived: set})
	}
	return o
}

// fixed returns the result of f if it does not depend on the state, and otherwise nil.
func (l *outliner) fixed(f func() *term) (t *term) {
	if l.capture(func() { l.within(nil, nil, func() { t = f() }) }) != no {
		return nil
	}
	return t
}

// constantOf returns the value of x if it is a constant, and otherwise nil.
func (l *outliner) constantOf(x *ir.Expr, s *scope) *term {
	if t := l.fixed(func() *term { return l.settle(l.eval(x, s)) }); t != nil && t.isConstant() {
		return t
	}
	return nil
}

// partOf returns the outline of the part of a variable that x denotes, or nil.
func (l *outliner) partOf(x *ir.Expr, s *scope) *outline {
	x, s = l.resolved(x, s)
	if x.Op == ir.Var {
		return l.values[x.Var]
	}
	if x.Op != ir.Apply && x.Op != ir.Field {
		return nil
	}
	f := l.partOf(x.Args[0], s)
	switch {
	case f == nil:
		return nil
	case x.Op == ir.Field:
		return f.entry(l.constant(l.heap.String(x.Text)))
	}
	if key := l.constantOf(x.Args[1], s); key != nil {
		return f.entry(key)
	}
	return nil
}

// functionOf returns the outline of f if x is DOMAIN f, or nil.
func (l *outliner) functionOf(x *ir.Expr, s *scope) *outline {
	if x, s = l.resolved(x, s); x.Op == ir.Domain {
		return l.partOf(x.Args[0], s)
	}
	return nil
}

func (l *outliner) collect(x *ir.Expr, s *scope) {
	l.spend()
	switch x, s = l.resolved(x, s); x.Op {
	case ir.And:
		for _, conjunct := range x.Args {
			l.collect(conjunct, s)
		}
	case ir.Forall:
		l.collectAll(x.Bounds, x.Args[0], s)
	case ir.In, ir.SubsetEq:
		l.restrictTo(l.partOf(x.Args[0], s), func() *term { return l.allowedBy(x, s) })
	case ir.Eq:
		for i, side := range x.Args {
			if f := l.functionOf(side, s); f != nil && f.domain == nil {
				if f.domain = l.constantOf(x.Args[1-i], s); f.domain != nil {
					*l.domains++
				}
			}
		}
		l.restrictTo(l.partOf(x.Args[0], s), func() *term { return l.newSet([]option{{yes, l.eval(x.Args[1], s)}}) })
	}
}

func (l *outliner) restrictTo(part *outline, set func() *term) {
	if part == nil {
		return
	}
	if t := l.fixed(set); t != nil {
		if part.round != l.round { // Each round finds the earlier sets again.
			part.sets, part.round = nil, l.round
		}
		part.sets = append(part.sets, t)
	}
}

// collectAll is collect for the body of \A.
func (l *outliner) collectAll(bounds []ir.Bound, body *ir.Expr, s *scope) {
	if len(bounds) == 0 {
		l.collect(body, s)
		return
	}
	b := bounds[0]
	if b.Tuple || b.Set == nil {
		return
	}
	// A set in the state may be empty, so the body restricts only the parts that its identifier selects.
	v, inner := new(ir.Variable), &outliner{l.encoder, map[*ir.Variable]*outline{}, l.round, l.domains}
	each := &scope{Outer: s, Name: b.Params[0], Expr: &ir.Expr{Op: ir.Var, Var: v}, Data: binding{path: yes}}
	if set := l.partOf(b.Set, s); set != nil {
		if set.elements == nil {
			set.elements = new(outline)
		}
		inner.values[v] = set.elements
		inner.collectAll(bounds[1:], body, each)
		return
	}
	keys := l.constantOf(b.Set, s)
	if f := l.functionOf(b.Set, s); f != nil {
		keys = f.domain
	}
	if keys != nil {
		for _, key := range keys.elements {
			l.collectAll(bounds[1:], body, s.With(b.Params[0], binding{value: key.term}))
		}
	}
}

// typeOf returns a set that contains each value with the outline, or nil.
func (l *outliner) typeOf(o *outline) *term {
	switch {
	case o == nil:
		return nil
	case o.sets != nil:
		if smallest := slices.MinFunc(o.sets, func(a, b *term) int { return cmp.Compare(sizeOf(a), sizeOf(b)) }); len(o.sets) == 1 || !needsCut(smallest) {
			return smallest
		}
		var all []option // Their order must not decide which values are within the bounds.
		for _, set := range o.sets {
			all = append(all, option{yes, set})
		}
		return l.unionOf(all)
	case o.domain != nil:
		r := rule{form: product}
		for _, key := range o.domain.elements {
			set := l.typeOf(o.entries[key.term])
			if set == nil {
				return nil
			}
			r.parts = append(r.parts, entry{key.term, option{yes, set}})
		}
		return l.setOf(r)
	}
	if base := l.typeOf(o.elements); base != nil {
		return l.setOf(rule{form: subsets, base: base})
	}
	return nil
}
