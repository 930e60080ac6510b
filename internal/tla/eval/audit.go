package eval

// This file compiles a variant of a formula that fails wherever the order of permuted values may matter.
//
// A permuted state gives the permuted result if CHOOSE and the folds take values in the permuted
// order. So the audited code replaces each site, which is such an operator, by one that fails unless
// all orders agree. A region, such as (CHOOSE m \in M : P).val or the call of a recursive sum, may
// hide a disagreement. It becomes a function of the order, and fails unless that function is constant.
// The result is pure code, and errors are never cached, so every cache stays valid.

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/tla/builtin"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// An Audit maps sites and regions to their replacements, and dead expressions to nil.
type Audit map[*ir.Expr]*ir.Expr

// SetAudit sets the Audit and the group of the audited code. It must precede every use of that code.
func (p *Program) SetAudit(a Audit, g *value.Group) {
	p.audit = a
	p.table.SetOrders(g)
}

// Audit makes sp lower the audited code.
func (sp *Specializer) Audit() { sp.l.audited = sp.original.audit }

// NeedsAudit reports whether the audited code of f differs from its usual code.
func (f *Formula) NeedsAudit() bool { return f.needsAudit() }

// Skip declares some expressions dead, so a formula needs no audit for a site that it reaches only through them.
func (a Audit) Skip(dead map[*ir.Expr]bool) {
	for e := range dead {
		a[e] = nil
	}
}

func (a Audit) changes(e *ir.Expr) (found bool) {
	ir.Walk(e, func(x *ir.Expr) bool {
		replacement, isListed := a[x]
		found = found || replacement != nil
		return !found && !isListed
	})
	return found
}

// AuditedHolds is like Holds. It is not ok if the order may matter, or after any error.
func (m *Machine) AuditedHolds(f *Formula, s, t State) (holds, ok bool) {
	u, err := f.audited()
	if err == nil {
		holds, err = m.execute(u, u.test, s, t)
	}
	return holds, err == nil
}

// AuditedNext is like AuditedHolds for NextOf, or for Next if the action is negative.
func (m *Machine) AuditedNext(action int, s State, yield func(int, State) bool) (ok bool) {
	f := m.program.next
	if action >= 0 {
		formulas, err := m.program.byAction()
		if err != nil {
			return false
		}
		f = formulas[action]
	}
	m.yield = yield
	_, ok = m.AuditedHolds(f, s, nil)
	return ok
}

// PassesAudit reports whether f has a result under an Audit of its own, which it compiles for this one evaluation.
// If the action is not negative, f must be the next-state relation, and only that action is evaluated.
func (m *Machine) PassesAudit(a Audit, f *Formula, action int, s, t State) bool {
	r := f.role
	if action >= 0 {
		r = firstActionRole + role(action)
	}
	u, err := m.program.compileFor(purpose{audit: a}, f.expr, r, f.bound, !m.program.options.Unoptimized)
	if err == nil {
		m.yield = func(int, State) bool { return true }
		_, err = m.execute(u, u.test, s, t)
	}
	return err == nil
}

type planner struct {
	sites, exempt map[*ir.Expr]bool
	reaches       map[*ir.Def]bool
}

// NewAudit plans the audit of the given sites in some formulas. The exempt expressions are symmetric constants.
func NewAudit(formulas []*ir.Expr, sites, exempt map[*ir.Expr]bool) Audit {
	p := &planner{sites: sites, exempt: exempt, reaches: map[*ir.Def]bool{}}
	all, audit := &ir.Expr{Op: ir.Tuple, Args: formulas}, Audit{}
	ir.Walk(all, func(e *ir.Expr) bool {
		if exempt[e] {
			return false
		}
		if p.isRegion(e) && p.hasSite(e) {
			audit[e] = p.region(e)
		} else if sites[e] {
			audit[e] = p.inOrder(e, &ir.Expr{Op: ir.Int, Int: value.EveryOrder, Span: e.Span})
		}
		return true
	})
	return audit
}

func (p *planner) hasSite(e *ir.Expr) (found bool) {
	ir.Walk(e, func(x *ir.Expr) bool {
		found = found || p.sites[x] && !p.exempt[x]
		return !found && !p.exempt[x]
	})
	return found
}

func (p *planner) reachesSite(d *ir.Def) bool {
	found, known := p.reaches[d]
	if !known {
		found = p.hasSite(d.Body)
		p.reaches[d] = found
	}
	return found
}

// isRegion reports whether e is likely to hide the order of a site. The answer affects only the cost.
func (p *planner) isRegion(e *ir.Expr) bool {
	switch _, name, _ := strings.Cut(e.Text, "!"); e.Op {
	case ir.Field, ir.Apply:
		return slices.ContainsFunc(e.Args, p.exposes)
	case ir.Builtin:
		if strings.HasPrefix(name, "Fold") {
			return p.sites[e] || slices.ContainsFunc(e.Args, p.exposes)
		}
		forgetsOrder := slices.Contains([]string{"Len", "Cardinality", "Range", "ToSet", "SortSeq"}, name)
		return forgetsOrder && slices.ContainsFunc(e.Args, p.exposes)
	case ir.Call:
		passesSite := func(a *ir.Expr) bool { return a.Op == ir.Lambda && p.reachesSite(a.Def) }
		mayFold := e.Def.Recursive && p.reachesSite(e.Def) || slices.ContainsFunc(e.Args, passesSite)
		return mayFold && e.Def.Body.Level <= ir.StateLevel
	}
	return false
}

// exposes reports whether the value of e may be that of a site or a region.
func (p *planner) exposes(e *ir.Expr) bool {
	switch {
	case p.exempt[e]:
		return false
	case p.sites[e] || p.isRegion(e):
		return true
	case e.Op == ir.Call:
		return !e.Def.Recursive && p.reachesSite(e.Def) && p.exposes(e.Def.Body)
	}
	return (e.Op == ir.Let || e.Op == ir.If || e.Op == ir.Case) && slices.ContainsFunc(e.Args, p.exposes)
}

// region returns e as a function of the order. The order is a bound identifier, so it is part of the key of each cache.
func (p *planner) region(e *ir.Expr) *ir.Expr {
	order := &ir.Param{Name: "order", Span: e.Span}
	c := &copier{planner: p, order: order, defs: map[*ir.Def]*ir.Def{}}
	body := c.expr(e)
	body = &ir.Expr{Op: ir.Let, Level: e.Level, Span: e.Span, Defs: c.outer, Args: []*ir.Expr{body}, Instance: e.Instance}
	def := &ir.Def{Name: "LAMBDA", Span: e.Span, Params: []*ir.Param{order}, Body: body, Local: true}
	lambda := &ir.Expr{Op: ir.Lambda, Level: e.Level, Span: e.Span, Def: def, Instance: e.Instance}
	return nativeAt(e, builtin.SameInEveryOrder, &ir.Expr{Op: ir.Int, Span: e.Span}, lambda)
}

// A copier copies the parts of a region that lead to a site.
type copier struct {
	*planner
	order *ir.Param
	defs  map[*ir.Def]*ir.Def
	outer []*ir.Def // the copies of the definitions around the region
}

func (c *copier) expr(e *ir.Expr) *ir.Expr {
	if e == nil || !c.hasSite(e) {
		return e
	}
	x := *e
	var own []*ir.Def
	x.Defs = transform(e.Defs, func(d *ir.Def) *ir.Def {
		if !c.reachesSite(d) {
			return d
		}
		own = append(own, d)
		return c.declare(d)
	})
	if d := e.Def; d != nil && c.reachesSite(d) {
		if x.Def = c.defs[d]; x.Def == nil || e.Op == ir.Lambda {
			if x.Def, own = c.declare(d), append(own, d); e.Op == ir.Call {
				c.outer = append(c.outer, x.Def)
			}
		}
	}
	for _, d := range own {
		copied := c.defs[d]
		copied.Body = c.expr(d.Body)
	}
	x.Args = transform(e.Args, c.expr)
	x.Bounds = transform(e.Bounds, func(b ir.Bound) ir.Bound { b.Set = c.expr(b.Set); return b })
	x.Updates = transform(e.Updates, func(u ir.Update) ir.Update {
		u.Path, u.Value = transform(u.Path, c.expr), c.expr(u.Value)
		return u
	})
	for _, d := range e.Defs { // The copies are visible only within this LET.
		delete(c.defs, d)
	}
	if c.sites[e] {
		return c.inOrder(&x, &ir.Expr{Op: ir.ParamRef, Param: c.order, Span: e.Span, Instance: e.Instance})
	}
	return &x
}

func (c *copier) declare(d *ir.Def) *ir.Def {
	copied := *d
	copied.Local, c.defs[d] = true, &copied
	return &copied
}

func nativeAt(at *ir.Expr, name string, args ...*ir.Expr) *ir.Expr {
	return &ir.Expr{Op: ir.Builtin, Level: at.Level, Span: at.Span, Text: name, Args: args, Instance: at.Instance}
}

// inOrder returns a site that takes its values in the given order.
func (p *planner) inOrder(e, order *ir.Expr) *ir.Expr {
	const fold = "Functions!FoldFunction"
	list := func(name string, args ...*ir.Expr) *ir.Expr {
		return nativeAt(e, name, append([]*ir.Expr{order}, args...)...)
	}
	if e.Op == ir.Choose {
		candidates := *e
		candidates.Op = ir.SetFilter
		return list(builtin.First, &candidates)
	}
	switch _, name, _ := strings.Cut(e.Text, "!"); name {
	case "SetToSeq":
		return list(builtin.Sorted, e.Args[0])
	case "ToString":
		return nativeAt(e, e.Text, list(builtin.Renamed, e.Args[0]))
	case "FoldSet":
		return nativeAt(e, fold, e.Args[0], e.Args[1], list(builtin.Sorted, e.Args[2]))
	case "FoldFunction", "FoldSeq":
		return nativeAt(e, fold, e.Args[0], e.Args[1], list(builtin.Values, e.Args[2]))
	case "FoldFunctionOnSet":
		return nativeAt(e, fold, e.Args[0], e.Args[1], list(builtin.ValueOn, e.Args[2], e.Args[3]))
	case "FoldBag":
		return nativeAt(e, "SequencesExt!FoldLeft", e.Args[0], e.Args[1], list(builtin.Copies, e.Args[2]))
	}
	return list(builtin.Unknown)
}

// sameInEveryOrder evaluates a region once if its sites agree. If only one tie matters, it evaluates
// the region once for each candidate, because every order picks one of them. Otherwise it tries each order.
func (g *generator) sameInEveryOrder(n *node) valueCode {
	body, slot, cost := g.value(n.args[1]), n.slots[0].index, int64(n.args[1].cost)+2
	in := func(m *Machine, order value.Value) value.Value {
		m.bind(slot, order)
		m.spend(cost)
		return body(m)
	}
	agreed := func(m *Machine, orders value.Value) value.Value { // None if the orders may disagree
		restore := m.checkpoint()
		defer func() {
			if r := recover(); r == value.ErrOrder {
				restore()
			} else if r != nil {
				panic(r)
			}
		}()
		return in(m, orders)
	}
	forEachWinner := func(m *Machine, tie value.Value) (first value.Value) {
		for _, x := range m.heap.Elements(tie) {
			v := agreed(m, m.heap.Intern(m.heap.Tuple(tie, x)))
			if first = cmp.Or(first, v); v == value.None || !m.at(n).Equal(first, v) {
				return value.None
			}
		}
		return first
	}
	return func(m *Machine) value.Value {
		h := m.heap
		h.TakeTie()
		if v := agreed(m, h.Int(value.EveryOrder)); v != value.None {
			return v
		}
		if tie := h.TakeTie(); tie != value.None {
			if v := forEachWinner(m, tie); v != value.None {
				return v
			}
		}
		first, r := in(m, h.Int(0)), m.beginRegion()
		for i := 1; i < h.Orders(); i++ {
			if other := in(m, h.Int(h.SpreadOrder(i))); !m.at(n).Equal(first, other) {
				panic(value.ErrOrder)
			}
			r.collect(m)
		}
		r.end(m)
		return first
	}
}
