package resolve

import (
	"mc/internal/tla/ir"
	"mc/internal/tla/syntax"
)

// callee returns the symbol that a plain or qualified name denotes, with the
// arguments of all its parts. The symbol is nil for any other expression.
func (b *binder) callee(expr syntax.Expr) (s *symbol, args []syntax.Expr) {
	switch e := expr.(type) {
	case *syntax.Apply:
		s, _ = b.qualified(b.scope, []syntax.Selector{{Ident: e.Op}})
		return s, e.Args
	case *syntax.Qualified:
		for _, part := range e.Parts {
			args = append(args, part.Args...)
		}
		return b.subexpression(b.qualified(b.scope, e.Parts)), args
	}
	return nil, nil
}

// qualified resolves the leading parts I!J!Op and returns the remaining parts.
func (b *binder) qualified(sc *scope, parts []syntax.Selector) (*symbol, []syntax.Selector) {
	name := parts[0].Ident
	for {
		s := sc.lookup(name.Name)
		parts = parts[1:]
		switch {
		case s == nil:
			panic(b.undefined(name))
		case s.kind != instanceSymbol:
			s.used = s.used || s.recursive && s.body == nil
			return s, parts
		case len(parts) == 0:
			panic(semanticError(name.Span, "%s is an instance, not an operator", s.name).
				WithRemedy("name one of its definitions, as in %s!Name", s.name))
		}
		name = syntax.Ident{Span: name.To(parts[0].Span), Name: name.Name + "!" + parts[0].Name}
	}
}

func (b *binder) application(e syntax.Expr) *term {
	at := e.Where()
	s, args := b.callee(e)
	if s.kind == languageSymbol && (len(args) == len(s.params) || s.body.op == ir.Product && len(args) > 2) {
		return &term{op: s.body.op, span: at, number: s.body.number, text: s.body.text, args: b.exprs(args...)}
	}
	if len(args) != len(s.params) {
		d := semanticError(at, "%s takes %s, but is given %d", s.name, arguments(len(s.params)), len(args))
		if s.kind != languageSymbol && !s.origin().module.library {
			d.WithNote(s.origin().span, "the definition")
		}
		if len(s.params) == 0 {
			d.WithRemedy("to apply a function, use square brackets")
		}
		panic(d)
	}
	t := call(at, s)
	for i, arg := range args {
		t.args = append(t.args, b.argument(arg, len(s.params[i].params)))
	}
	return t
}

// argument binds an expression or, for a positive arity, an operator argument.
// An operator that is passed by name becomes an ir.Call without arguments.
func (b *binder) argument(e syntax.Expr, arity int) *term {
	if arity == 0 {
		return b.expr(e)
	}
	t := &term{op: ir.Call, span: e.Where()}
	if lambda, ok := e.(*syntax.Lambda); ok {
		t.op, t.symbol = ir.Lambda, b.newSymbol(argumentSymbol, syntax.Ident{Span: t.span, Name: "LAMBDA"})
		b.push()
		t.symbol.params = b.parameters(lambda.Params...)
		t.symbol.body = b.expr(lambda.Body)
		b.pop()
	} else if s, args := b.callee(e); s != nil && len(args) == 0 {
		t.symbol = s
	} else {
		panic(semanticError(t.span, "expected an operator with %s, found an expression", arguments(arity)).
			WithRemedy("pass the name of an operator or a LAMBDA"))
	}
	if n := len(t.symbol.params); n != arity {
		panic(semanticError(t.span, "expected an operator with %s, but %s takes %s", arguments(arity), t.symbol.name, arguments(n)))
	}
	if !t.symbol.firstOrder() {
		panic(semanticError(t.span, "%s cannot be an argument, because it has an operator as a parameter", t.symbol.name))
	}
	return t
}

// asSymbol returns a symbol that means the same as an argument.
func asSymbol(name string, arg *term, m *module) *symbol {
	if arg.op == ir.Lambda || arg.op == ir.Call && len(arg.args) == 0 {
		return arg.symbol
	}
	return &symbol{kind: argumentSymbol, name: name, span: arg.span, extent: arg.span, module: m, body: arg}
}
