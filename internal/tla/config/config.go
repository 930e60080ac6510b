// Package config reads TLC's model configuration files.
//
// The package checks syntax only. Name resolution decides whether the names
// exist and whether the sections fit together.
package config

import (
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// A Config is a parsed configuration. An absent section is a zero Ident or an
// empty list.
type Config struct {
	File      *source.File
	Constants []Assignment // in file order; a name may occur more than once

	Specification, Init, Next syntax.Ident
	View, Symmetry, Alias     syntax.Ident
	Periodic, Reward          syntax.Ident // _PERIODIC and _RL_REWARD

	Invariants, Properties         []syntax.Ident
	Constraints, ActionConstraints []syntax.Ident
	Postconditions, Possible       []syntax.Ident // POSTCONDITION and _POSSIBLE

	CheckDeadlock bool // true unless the file turns the check off
}

// An Assignment is Name(Args) = [Module] Value or Name <- [Module] Replacement.
type Assignment struct {
	source.Span
	Name        syntax.Ident // may be qualified, as in "I!Op"
	Args        []*Value
	Module      syntax.Ident // may be zero
	Value       *Value       // nil for <-
	Replacement syntax.Ident // zero for =
}

// A Kind is the type of a Value.
type Kind int

// The kinds of values that a configuration can express.
const (
	Int Kind = iota
	Bool
	String
	ModelValue
	Set
)

// A Value is a literal in a configuration.
type Value struct {
	Span  source.Span
	Kind  Kind
	Int   int32
	Bool  bool
	Text  string   // the characters of a String or the name of a ModelValue
	Elems []*Value // as written, including duplicates
}

// Words lists the strings and model values of c.Constants in order, with
// repetitions. TLC ranks these before the words of any module. It does not rank
// the other names in a configuration.
func (c *Config) Words() []string {
	var words []string
	var visit func(values ...*Value)
	visit = func(values ...*Value) {
		for _, v := range values {
			if v.Kind == String || v.Kind == ModelValue {
				words = append(words, v.Text)
			}
			visit(v.Elems...)
		}
	}
	for _, a := range c.Constants {
		if a.Value != nil {
			visit(a.Args...)
			visit(a.Value)
		}
	}
	return words
}
