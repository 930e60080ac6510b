package compiler

// This file compiles an ENABLED that is part of a value, which the code of package eval cannot evaluate.

import (
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

const uncompiledEnabled = "that is in a recursion, uses an identifier that the value binds, is one of many, or has many choices in an instance"

// splitOnEnabled compiles t once for each result of an ENABLED in it. It returns nil if it cannot.
func (p *Program) splitOnEnabled(t *eval.Term, sc *scope, compile func(*eval.Term) operation) operation {
	const maxEnabled = 6 // Each one doubles the code.
	list := t.EnabledSubterms()
	if len(list) == 0 || len(list) > maxEnabled || t.HasEffects() {
		return nil
	}
	condition := p.predicate(list[0], sc)
	given := func(holds bool) operation {
		return compile(p.terms.Replace(t, list[0], p.terms.ConstantFor(list[0], value.Bool(holds))))
	}
	// Package eval might not reach the ENABLED, so its work is limited.
	return &branch{&function{func(m *Machine) (holds bool) {
		m.require(m.speculate(func() { holds = condition.run(m) }))
		return holds
	}}, given(true), given(false)}
}
