package property

import (
	"slices"

	"mc/model/tla/internal/eval"
	"mc/model/tla/internal/ir"
)

// A context holds what the free identifiers of a subformula stand for. Each entry is a
// call, a LET or one instance of a quantifier. The nil context is empty.
type context struct {
	parent *context

	def    *ir.Def    // the definition that was called
	args   []*ir.Expr // its arguments, which belong to parent
	let    []*ir.Def
	values []eval.Binding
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
				return term{c.args[i], c.parent}, true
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
	around := func(op ir.Op, args ...*ir.Expr) *ir.Expr {
		return &ir.Expr{Op: op, Level: e.Level, Span: t.Span, Args: args}
	}
	for c := t.in; c != nil; c = c.parent {
		switch {
		case c.let != nil:
			e = around(ir.Let, e)
			e.Defs = c.let
		case c.def != nil && len(c.args) > 0:
			def := &ir.Def{Name: c.def.Name, Module: c.def.Module, Span: c.def.Span, Params: c.def.Params, Body: e, Local: true}
			call := around(ir.Call, c.args...)
			call.Def = def
			e = around(ir.Let, call)
			e.Defs = []*ir.Def{def}
		}
	}
	return e
}

// unfold replaces a LET, a call or a parameter by its body. It fails for any other term.
func (t term) unfold() (term, bool) {
	switch t.Op {
	case ir.Let:
		return term{t.Args[0], &context{parent: t.in, let: t.Defs}}, true
	case ir.Call:
		return term{t.Def.Body, &context{parent: t.in, def: t.Def, args: t.Args}}, !t.Def.Recursive && !t.Def.Function
	case ir.ParamRef:
		arg, known := t.in.argument(t.Param)
		for known && arg.Op == ir.ParamRef && len(t.Args) > 0 { // An operator may be passed on.
			arg, known = arg.in.argument(arg.Param)
		}
		if known && arg.Op == ir.Lambda {
			return term{arg.Def.Body, &context{parent: t.in, def: arg.Def, args: t.Args}}, true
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
