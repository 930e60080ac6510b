package resolve

import (
	"mc/internal/tla/ir"
	"mc/internal/tla/syntax"
	"mc/model/transition"
)

// A binder resolves the names of one module.
type binder struct {
	loader   *loader
	module   *module
	top      *module // the top-level module of the file
	scope    *scope
	let      *scope   // the innermost LET
	defining []string // the operators whose definitions enclose the current expression
}

func bindModule(l *loader, tree *syntax.Module, library bool) *module {
	m := &module{name: tree.Name.Name, tree: tree, scope: newScope(l.language), library: library}
	(&binder{loader: l, module: m, top: m, scope: m.scope}).moduleBody()
	return m
}

func (b *binder) moduleBody() {
	for _, name := range b.module.tree.Extends {
		b.extend(name)
	}
	b.units(b.module.tree.Units)
	if !b.module.library {
		b.loader.bound = append(b.loader.bound, b.module)
	}
}

func (b *binder) push() { b.scope = newScope(b.scope) }
func (b *binder) pop()  { b.scope = b.scope.outer }

// units binds the statements of a module or LET.
func (b *binder) units(units []syntax.Unit) {
	var recursive []*symbol
	for _, unit := range units {
		switch u := unit.(type) {
		case *syntax.Variables:
			for _, name := range u.Names {
				b.declaration(variableSymbol, syntax.Param{Ident: name})
			}
		case *syntax.Constants:
			for _, p := range u.Params {
				b.declaration(constantSymbol, p)
			}
		case *syntax.Recursive:
			for _, p := range u.Params {
				s := b.newSymbol(definitionSymbol, p.Ident)
				s.params, s.recursive = placeholders(p.Arity), true
				recursive = append(recursive, b.define(s))
			}
		case *syntax.OperatorDef:
			b.operator(u)
		case *syntax.FunctionDef:
			b.function(u)
		case *syntax.Instance:
			b.instance(u)
		case *syntax.Assume:
			if s := b.fact(u, u.Name, u.Body); !u.Axiom {
				b.module.assumptions = append(b.module.assumptions, s)
			}
		case *syntax.Theorem:
			b.fact(u, u.Name, u.Body).theorem = true
		case *syntax.Module:
			b.nestedModule(u)
		}
	}
	for _, s := range recursive {
		if s.body == nil {
			panic(semanticError(s.span, "%s is declared RECURSIVE but is not defined", s.name).WithNeed(transition.NeedsMoreText))
		}
	}
}

func (b *binder) newSymbol(kind symbolKind, name syntax.Ident) *symbol {
	return &symbol{kind: kind, name: name.Name, span: name.Span, extent: name.Span, module: b.module, let: b.let}
}

// define adds s to the innermost scope. TLA+ forbids hiding an outer name.
func (b *binder) define(s *symbol) *symbol {
	old, held := b.scope.find(s.name)
	switch {
	case old == nil, held == retired:
	case held == weak:
		s.shadows = true
	case old.kind == languageSymbol:
		b.loader.errors.report(semanticError(s.span, "%s is part of TLA+ and cannot be redefined", s.name))
		return s
	default:
		b.loader.errors.report(semanticError(s.span, "%s is already defined", s.name).
			WithNote(old.origin().span, "the earlier definition").WithRemedy("choose another name"))
	}
	b.scope.put(s, firm)
	return s
}

func (b *binder) declaration(kind symbolKind, p syntax.Param) {
	if old := b.scope.lookup(p.Name); old != nil && old.kind == kind && len(old.params) == p.Arity {
		b.loader.warn(p.Span, "%s is already declared at %s", p.Name, old.span)
		return
	}
	s := b.newSymbol(kind, p.Ident)
	s.params = placeholders(p.Arity)
	b.module.declared = append(b.module.declared, b.define(s))
}

func (b *binder) parameters(params ...syntax.Param) []*symbol {
	symbols := make([]*symbol, len(params))
	for i, p := range params {
		symbols[i] = b.define(b.newSymbol(parameterSymbol, p.Ident))
		symbols[i].params = placeholders(p.Arity)
	}
	return symbols
}

// definition returns the symbol that RECURSIVE declared for name, or a new symbol.
func (b *binder) definition(name syntax.Ident, arity int) *symbol {
	s := b.scope.symbols[name.Name]
	if s == nil || !s.recursive || s.body != nil {
		return b.newSymbol(definitionSymbol, name)
	}
	if len(s.params) != arity {
		panic(semanticError(name.Span, "%s takes %s, but its RECURSIVE declaration has %s", s.name, arguments(arity), arguments(len(s.params))).
			WithNote(s.span, "the declaration"))
	}
	s.span = name.Span
	return s
}

func (b *binder) operator(u *syntax.OperatorDef) {
	s := b.definition(u.Name, len(u.Params))
	s.local, s.extent, s.unit = u.Local, u.Span, u
	b.push()
	s.params = b.parameters(u.Params...)
	if s.used && !s.firstOrder() {
		panic(semanticError(s.span, "%s has an operator as a parameter, so it cannot be used before its definition", s.name).
			WithRemedy("move the definition of %s before the definitions that use it", s.name))
	}
	s.body = b.module.markedBody(u)
	if s.primitive = s.body != nil; !s.primitive {
		b.defining = append(b.defining, s.name)
		s.body = b.expr(u.Body)
		b.defining = b.defining[:len(b.defining)-1]
	}
	b.pop()
	if !s.recursive {
		b.define(s)
	}
}

func (b *binder) function(u *syntax.FunctionDef) {
	s := b.definition(u.Name, 0)
	s.local, s.extent, s.unit, s.function = u.Local, u.Span, u, true
	bounds := b.boundSets(u.Bounds)
	if !s.recursive {
		b.define(s)
	}
	s.body = b.boundBody(&term{op: ir.Function, span: u.Span, bounds: bounds}, u.Body)
}

// fact binds an assumption or theorem. Its name, if any, denotes the formula.
func (b *binder) fact(u syntax.Unit, name syntax.Ident, body syntax.Expr) *symbol {
	s := b.newSymbol(definitionSymbol, name)
	s.extent, s.body = u.Where(), b.expr(body)
	if s.name != "" {
		b.define(s)
	}
	return s
}

func (b *binder) nestedModule(tree *syntax.Module) {
	m := &module{name: tree.Name.Name, tree: tree, scope: newScope(b.scope)}
	(&binder{loader: b.loader, module: m, top: b.top, scope: m.scope}).moduleBody()
	b.define(&symbol{kind: moduleSymbol, name: moduleKey(m.name), span: tree.Name.Span, module: m})
}
