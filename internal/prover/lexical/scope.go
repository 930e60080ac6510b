// Package lexical binds the names of package ir for the symbolic evaluators of the provers.
// As in TLC, an argument or a LET definition stays an expression until it is used.
package lexical

import "mc/internal/tla/ir"

// Scope is a binding together with the bindings around it. The empty Scope is nil.
// T is what an evaluator keeps for a name, such as its value.
type Scope[T any] struct {
	Outer *Scope[T]
	Name  any       // an *ir.Param or *ir.Def
	Expr  *ir.Expr  // nil if the name is bound to a value
	Home  *Scope[T] // the scope of Expr
	Def   *ir.Def   // set if the name is a definition
	Data  T
}

// With binds an identifier to a value.
func (s *Scope[T]) With(name *ir.Param, value T) *Scope[T] {
	return &Scope[T]{Outer: s, Name: name, Data: value}
}

// Lookup returns the binding of an *ir.Param or a local *ir.Def.
func (s *Scope[T]) Lookup(name any) *Scope[T] {
	for s.Name != name {
		s = s.Outer
	}
	return s
}

// Lambda returns the definition that an operator argument stands for, with its scope.
func (s *Scope[T]) Lambda(x *ir.Expr) (*ir.Def, *Scope[T]) {
	for x.Op != ir.Lambda {
		if x.Op == ir.ParamRef {
			b := s.Lookup(x.Param)
			x, s = b.Expr, b.Home
		} else {
			x = x.Args[0]
		}
	}
	return x.Def, s
}

// Unfold returns the expression that a name, call or LET stands for, with its scope. Each new
// binding gets the data. Unfold returns nil for other expressions, for the name of a function
// definition, and for a name that is bound to a value.
func (s *Scope[T]) Unfold(x *ir.Expr, data T) (*ir.Expr, *Scope[T]) {
	var def *ir.Def
	var inner *Scope[T]
	switch {
	case x.Op == ir.Substituted || x.Op == ir.InLambda:
		return x.Args[0], s
	case x.Op == ir.Let:
		inner = s
		for _, def := range x.Defs {
			inner = &Scope[T]{Outer: inner, Name: def, Expr: def.Body, Def: def, Data: data}
		}
		for local := inner; local != s; local = local.Outer {
			local.Home = inner
		}
		return x.Args[0], inner
	case x.Op == ir.Call && !x.Def.Function:
		if def = x.Def; def.Local {
			inner = s.Lookup(def).Home
		}
	case x.Op == ir.ParamRef:
		b := s.Lookup(x.Param)
		if len(x.Args) == 0 {
			return b.Expr, b.Home
		}
		def, inner = b.Home.Lambda(b.Expr)
	default:
		return nil, nil
	}
	for i, p := range def.Params {
		inner = &Scope[T]{Outer: inner, Name: p, Expr: x.Args[i], Home: s, Data: data}
	}
	return def.Body, inner
}

// Resolve unfolds x as far as it can without entering a recursion.
func (s *Scope[T]) Resolve(x *ir.Expr, data T) (*ir.Expr, *Scope[T]) {
	for x.Op != ir.Call || !x.Def.Recursive {
		inner, innerScope := s.Unfold(x, data)
		if inner == nil {
			break
		}
		x, s = inner, innerScope
	}
	return x, s
}

// Target returns the variable that an equation with the left operand x can assign, or nil.
// The variable needs a prime unless primed is set.
func (s *Scope[T]) Target(x *ir.Expr, primed bool) *ir.Variable {
	var unused T
	switch x, s = s.Resolve(x, unused); {
	case x.Op == ir.Prime && !primed:
		return s.Target(x.Args[0], true)
	case x.Op == ir.Var && primed:
		return x.Var
	}
	return nil
}
