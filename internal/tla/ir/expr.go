// Package ir is the resolved form of a TLA+ model: a module together with its
// configuration.
//
// Package resolve builds it and guarantees the following.
//
//   - Names are pointers. Modules, INSTANCE, labels, subexpression names and
//     configuration overrides no longer appear. A CONSTANT is a Def.
//   - Every application has the right number of arguments, each of the right arity.
//   - Scoping is lexical, and each Param has exactly one binder.
//   - Expressions form trees. Only Expr.Def leads to sharing or to a cycle.
//   - Nothing changes after loading, so goroutines may share a Spec.
//
// # Substitution
//
// INSTANCE replaces each variable of a module by an expression, with one exception
// (section 17.8 of Specifying Systems). ENABLED, WF and SF ask whether next values exist
// for the variables of the module, so they keep the primed variables:
//
//	A primed variable of an instance is not replaced if an ENABLED binds the prime, and
//	the evaluation reached both the ENABLED and the variable through the same use of
//	the instance, such as one occurrence of I!Op.
//
// The rule applies to each of several nested instances in turn. It does not matter which
// module contains the text of the ENABLED. The arguments of I!Op lie outside that use.
//
// A variable that an instance only renames is the variable that replaces it, unless the
// instance maps another variable to the same one. Every other variable of an instance is
// abstract: package resolve marks it as Substituted, and package eval applies the rule.
package ir

import (
	"iter"

	"mc/internal/tla/source"
)

// Level is the level of an expression, as TLA+ defines it.
type Level uint8

// The levels, in increasing order.
const (
	ConstantLevel Level = iota
	StateLevel
	ActionLevel
	TemporalLevel
)

func (l Level) String() string {
	return [...]string{"constant", "state", "action", "temporal"}[l]
}

// Expr is an expression. The comment of each Op names the fields that it uses.
type Expr struct {
	Op Op
	// Level counts every free Param as a constant. An operator parameter may
	// stand for an argument of any level, so only an expression without free
	// parameters is certain to be constant. The level of a Call accounts for
	// the body of the definition and for the arguments that the body uses.
	Level   Level
	Int     int32
	Span    source.Span
	Text    string
	Args    []*Expr
	Var     *Variable
	Param   *Param
	Def     *Def
	Defs    []*Def
	Bounds  []Bound
	Fields  []string
	Updates []Update
	// Instance is the innermost instance that contains the expression, or nil.
	Instance *Instance
}

// Instance is an INSTANCE statement together with the instances that enclose it.
type Instance struct {
	Statement int32 // positive
	Outer     *Instance
}

// Variable is a state variable.
type Variable struct {
	Name  string
	Index int // in Spec.Variables, followed by Spec.Abstract; -1 if it is in neither
	Span  source.Span

	// Instance is the Statement of the instance that declares an abstract variable, and
	// otherwise 0. An abstract variable occurs only in an expression with Op Substituted.
	Instance int32
}

// Param is an operator parameter, a bound identifier or the @ of an EXCEPT.
type Param struct {
	Name  string
	Arity int // positive for a parameter that is an operator
	Span  source.Span
}

// Def is an operator definition. I(p)!Op(q) is a definition with the parameters
// p and q, whose Body is a Let of the definitions that it needs from the instance.
//
// The function definition f[x \in S] == e has Function set and a Body with Op
// Function, in which a Call of the definition itself stands for f. It has no
// Params.
type Def struct {
	Name   string // qualified by named instances, as in "I!Next"
	Module string // the module that contains the text
	Span   source.Span
	Params []*Param
	Body   *Expr
	// Local is set if the definition belongs to a Let or Lambda. Only then may
	// Body use the parameters and bound identifiers around the definition.
	Local    bool
	Function bool
	// Recursive is set if Body reaches a Call of the definition, directly or
	// through other definitions. For a Local definition, a path that evaluates
	// its Let again does not count. Every cycle of calls has a Recursive member.
	Recursive bool
	// Replaced is set if the configuration replaces the name by a definition, which Body calls.
	Replaced bool
	// DisabledAction is set if the configuration replaces an action by FALSE.
	DisabledAction bool
	// Library is set if the text belongs to a built-in module.
	Library bool
}

// Bound is x \in Set or, with Tuple set, <<x, y>> \in Set. The form x, y \in Set
// gives two Bounds. Set cannot use the other identifiers of the same binder. It
// is nil in an unbounded quantifier or CHOOSE, whose evaluation is an error.
type Bound struct {
	Params []*Param
	Tuple  bool
	Set    *Expr
}

// Update is one clause of an EXCEPT. In Path, .f is a String and [a, b] is a Tuple.
type Update struct {
	Path  []*Expr
	At    *Param // nil if Value does not use @
	Value *Expr
}

// Children yields the direct subexpressions: the sets of Bounds, Args, the parts
// of Updates and the body of a Lambda. It yields the body of no other Def.
func (e *Expr) Children() iter.Seq[*Expr] {
	return func(yield func(*Expr) bool) {
		for _, b := range e.Bounds {
			if b.Set != nil && !yield(b.Set) {
				return
			}
		}
		for _, a := range e.Args {
			if !yield(a) {
				return
			}
		}
		for _, u := range e.Updates {
			for _, p := range u.Path {
				if !yield(p) {
					return
				}
			}
			if !yield(u.Value) {
				return
			}
		}
		if e.Op == Lambda {
			yield(e.Def.Body)
		}
	}
}

// Walk calls visit for e, its subexpressions and the body of every definition
// that they call, once each. It skips what lies below an expression for which
// visit returns false.
func Walk(e *Expr, visit func(*Expr) bool) { Origins(nil).Walk(e, visit) }

// Contains reports whether Walk reaches an expression that matches.
func Contains(e *Expr, matches func(*Expr) bool) (found bool) {
	Walk(e, func(x *Expr) bool {
		found = found || matches(x)
		return !found
	})
	return found
}
