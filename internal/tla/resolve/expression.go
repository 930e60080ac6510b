package resolve

// This file resolves expressions that a user types, which belong to no module.

import (
	"io/fs"
	"sync"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// implicitModules are visible to a typed expression even if the root module does not extend them.
var implicitModules = []string{"Integers", "Sequences", "FiniteSets", "Bags", "TLC", "Functions", "FiniteSetsExt", "SequencesExt"}

// Scope holds the names that a typed expression can use: those of the root module, the model
// values of the configuration, and the operators of the common built-in modules. A Scope is
// immutable and safe for concurrent use.
type Scope struct {
	model *sharedModel
	names *scope // nil until Define adds to the names of the model
}

// sharedModel is the state that resolving an expression extends.
type sharedModel struct {
	sync.Mutex
	*modelBuilder
	implicit *scope // nil until first use
	loaded   bool   // the abstract variables are fixed
}

// WithEmptyModule returns o with a root module that defines nothing.
func (o Options) WithEmptyModule() Options {
	o.Module, o.ReadFile = "Eval.tla", func(path string) (*source.File, error) {
		switch path {
		case "Eval.tla":
			return source.NewFile(path, []byte("---- MODULE Eval ----\n====")), nil
		case "Eval.cfg":
			return nil, fs.ErrNotExist
		}
		return source.ReadFile(path)
	}
	return o
}

// Expression resolves all of f as one expression. The error is a *source.Diagnostic.
func (s Scope) Expression(f *source.File) (_ *ir.Expr, err error) {
	s.model.Lock()
	defer s.model.Unlock()
	defer source.Catch(&err)
	return s.expression(f), nil
}

// Definition returns a use of a name of the root module, with placeholders for its arguments. It is not for evaluation.
func (s Scope) Definition(name string) (_ *ir.Expr, err error) {
	s.model.Lock()
	defer s.model.Unlock()
	defer source.Catch(&err)
	defer s.model.discardPending(s.model.size)
	return s.model.applied(s.model.lookup(s.model.module, syntax.Ident{Name: name}), s.model.root), nil
}

// Defines reports whether the root module defines or imports a name.
func (s Scope) Defines(name string) bool {
	s.model.Lock()
	defer s.model.Unlock()
	return s.model.module.scope.lookup(name) != nil
}

// Define returns a Scope that also has the definitions in f, which hide earlier ones from Define.
func (s Scope) Define(f *source.File) (_ Scope, err error) {
	s.model.Lock()
	defer s.model.Unlock()
	defer source.Catch(&err)
	b := s.binder()
	b.units(must(syntax.ParseDefinitions(f)))
	checkLevels([]*module{b.module}, nil)
	names := newScope(b.scope.outer)
	for symbol := range b.scope.all() {
		names.put(symbol, weak)
	}
	return Scope{s.model, names}, nil
}

func (s Scope) expression(f *source.File) *ir.Expr {
	t := s.binder().expr(must(syntax.ParseExpr(f)))
	checker := newLevelChecker(nil)
	checker.formula(t, checker.root)
	checker.definePrimedOldValues()

	l := s.model.lowerer
	defer l.discardPending(l.size)
	e := l.formula(t, l.root)
	if s.model.loaded {
		refuseNewEnabled(e)
	}
	return e
}

// discardPending removes the definitions that an error has left without a body, and restores the size.
func (l *lowerer) discardPending(size int) {
	for _, c := range l.pending {
		delete(l.defs, c)
	}
	l.pending, l.lets, l.size = nil, nil, size
}

// binder returns a binder for a module that extends the Scope.
func (s Scope) binder() *binder {
	outer := s.names
	if outer == nil {
		outer = s.model.implicitNames()
	}
	m := &module{name: s.model.module.name, tree: &syntax.Module{}, scope: newScope(outer)}
	return &binder{loader: s.model.loader, module: m, top: m, scope: m.scope}
}

// implicitNames returns the names of the root module and, where they do not clash, the implicit names.
func (m *sharedModel) implicitNames() *scope {
	if m.implicit != nil {
		return m.implicit
	}
	names := newScope(m.module.scope)
	add := func(s *symbol) {
		if !s.local && names.lookup(s.name) == nil {
			names.put(s, weak)
		}
	}
	for _, name := range m.spec.ModelValues {
		add(&symbol{kind: languageSymbol, name: name, primitive: true, body: &term{op: ir.ModelValue, text: name}})
	}
	for _, name := range implicitModules {
		for s := range m.loader.loadLibrary(name).scope.all() {
			add(s)
		}
	}
	m.implicit = names
	return names
}

// refuseNewEnabled fails if an ENABLED in e may assign an abstract variable for which a
// compiled model has no room.
func refuseNewEnabled(e *ir.Expr) {
	ir.Walk(e, func(enabled *ir.Expr) bool {
		if enabled.Op != ir.Enabled {
			return true
		}
		ir.Walk(enabled, func(x *ir.Expr) bool {
			if enabled.Instance != nil && x.Op == ir.Substituted && x.Var.Index < 0 {
				panic(source.Errorf(source.Unsupported, enabled.Span, "an expression cannot use this ENABLED of an instance, because the model does not use it").
					WithRemedy("use it in an invariant of the configuration"))
			}
			return true
		})
		return false
	})
}

// predicates resolves Options.Predicates.
func (s Scope) predicates(files []*source.File) (formulas []ir.Formula) {
	for _, f := range files {
		e := s.expression(f)
		if e.Level == ir.TemporalLevel {
			panic(withCause(semanticError(e.Span, "a predicate must describe a state or a step, but this is a temporal formula"), e).
				WithRemedy("define the formula in the module, and list it under PROPERTY"))
		}
		formulas = append(formulas, ir.Formula{Span: e.Span, Expr: e})
	}
	return formulas
}
