package property

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
)

// A context holds what the free identifiers of a subformula stand for. Each entry is a
// call, a LET or one instance of a quantifier. The nil context is empty.
type context struct {
	parent *context

	site   *ir.Expr // the call or LET, which belongs to parent
	def    *ir.Def  // the definition or LAMBDA that site calls
	values []eval.Binding

	recursive bool // def is a copy of a recursive definition
}

// A term is an expression with its context.
type term struct {
	*ir.Expr
	in *context
}

func (t term) arg(i int) term { return term{t.Args[i], t.in} }

// argument returns the term that an operator parameter stands for, if p is such a parameter.
func (c *context) argument(p *ir.Param) (term, bool) {
	for ; c != nil; c = c.parent {
		if c.def != nil {
			if i := slices.Index(c.def.Params, p); i >= 0 {
				return term{c.site.Args[i], c.parent}, true
			}
		}
	}
	return term{}, false
}

// bindings returns the values of the bound identifiers, outermost first.
func (c *context) bindings() (all []eval.Binding) {
	for ; c != nil; c = c.parent {
		all = slices.Concat(c.values, all)
	}
	return all
}

// closed returns t with its calls and LETs around it. Only bound identifiers remain free.
func (t term) closed() *ir.Expr {
	e := t.Expr
	around := func(op ir.Op, in *ir.Instance, args ...*ir.Expr) *ir.Expr {
		return &ir.Expr{Op: op, Level: e.Level, Span: t.Span, Args: args, Instance: in}
	}
	for c := t.in; c != nil; c = c.parent {
		if c.site == nil {
			continue
		}
		defs := c.site.Defs
		if c.def != nil {
			e = around(ir.Let, c.def.Body.Instance, e)
		}
		if c.site.Op == ir.ParamRef {
			e = around(ir.InLambda, nil, e)
			e.Param = c.site.Param
		}
		if c.def != nil && len(c.site.Args) > 0 {
			defs = []*ir.Def{{Name: c.def.Name, Module: c.def.Module, Span: c.def.Span, Params: c.def.Params, Body: e, Local: true}}
			e = around(ir.Call, nil, c.site.Args...)
			e.Def = defs[0]
		}
		e = around(ir.Let, c.site.Instance, e)
		e.Defs = defs
	}
	return e
}

// unfold replaces a LET, a call or a parameter by its body. It fails for any other term.
func (t term) unfold() (term, bool) {
	switch t.Op {
	case ir.Let:
		return term{t.Args[0], &context{parent: t.in, site: t.Expr}}, true
	case ir.Call:
		return term{t.Def.Body, &context{parent: t.in, site: t.Expr, def: t.Def}}, !t.Def.Recursive && !t.Def.Function
	case ir.ParamRef:
		arg, known := t.in.argument(t.Param)
		for known && arg.Op == ir.ParamRef && len(t.Args) > 0 { // An operator may be passed on.
			arg, known = arg.in.argument(arg.Param)
		}
		if known && arg.Op == ir.Lambda {
			return term{arg.Def.Body, &context{parent: t.in, site: t.Expr, def: arg.Def}}, true
		}
		return arg, known
	}
	return t, false
}

// unfolded applies unfold as often as possible.
func (t term) unfolded() term {
	for {
		next, ok := t.unfold()
		if !ok {
			return t
		}
		t = next
	}
}

// level returns an upper bound of the level of t, which accounts for its arguments.
func (t term) level() ir.Level {
	level := t.Level
	if level == ir.TemporalLevel || t.in == nil {
		return level
	}
	seen := map[*ir.Param]bool{}
	ir.Walk(t.Expr, func(e *ir.Expr) bool {
		if e.Op == ir.ParamRef && !seen[e.Param] {
			seen[e.Param] = true
			if arg, known := t.in.argument(e.Param); known {
				level = max(level, arg.level())
			}
		}
		return e.Op != ir.Call || e.Def.Local || len(e.Args) > 0 // Any other call has no free parameters.
	})
	return level
}
