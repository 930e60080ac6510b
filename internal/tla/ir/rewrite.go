package ir

// Rewrite copies e and the definitions that it uses. It passes each expression and its copy
// to replace, whose result takes the place of the copy. The copy shares the Params of e.
func Rewrite(e *Expr, replace func(original, copied *Expr) *Expr) *Expr {
	r := rewriter{replace, map[*Def]*Def{}}
	return r.expr(e)
}

// Rewrite returns a copy of s with [Rewrite] applied to all formulas, which still share their definitions.
func (s *Spec) Rewrite(replace func(original, copied *Expr) *Expr) *Spec {
	r, copied := rewriter{replace, map[*Def]*Def{}}, *s
	formula := func(f Formula) Formula {
		f.Expr = r.expr(f.Expr)
		return f
	}
	for _, list := range []*[]Formula{&copied.Assumptions, &copied.Temporal, &copied.Invariants, &copied.Properties, &copied.Predicates,
		&copied.Constraints, &copied.ActionConstraints, &copied.Postconditions, &copied.Possible} {
		*list = copyAll(*list, formula)
	}
	for _, f := range []**Formula{&copied.Init, &copied.Next, &copied.Symmetry, &copied.View, &copied.Alias, &copied.Periodic} {
		if *f != nil {
			*f = new(formula(**f))
		}
	}
	copied.Specification, copied.Subscript = r.defs[s.Specification], r.expr(s.Subscript)
	return &copied
}

type rewriter struct {
	replace func(original, copied *Expr) *Expr
	defs    map[*Def]*Def
}

func copyAll[T any](list []T, copyOne func(T) T) (copied []T) {
	for _, item := range list {
		copied = append(copied, copyOne(item))
	}
	return copied
}

func (r rewriter) def(d *Def) *Def {
	if d != nil && r.defs[d] == nil {
		copied := *d
		r.defs[d] = &copied
		copied.Body = r.expr(d.Body)
	}
	return r.defs[d]
}

func (r rewriter) expr(e *Expr) *Expr {
	if e == nil {
		return nil
	}
	copied := *e
	copied.Args, copied.Def, copied.Defs = copyAll(e.Args, r.expr), r.def(e.Def), copyAll(e.Defs, r.def)
	copied.Bounds = copyAll(e.Bounds, func(b Bound) Bound { return Bound{b.Params, b.Tuple, r.expr(b.Set)} })
	copied.Updates = copyAll(e.Updates, func(u Update) Update { return Update{copyAll(u.Path, r.expr), u.At, r.expr(u.Value)} })
	return r.replace(e, &copied)
}
