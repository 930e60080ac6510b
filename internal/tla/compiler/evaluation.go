package compiler

import (
	"sync"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// speculativeWork limits an evaluation that package eval might not start, and that may therefore never end.
const speculativeWork = 1 << 16

// An evaluation runs the code of package eval for a term. That code is generated on first use.
type evaluation func() *boundCode

type boundCode struct {
	code   *eval.Code
	inputs []input
}

// An input is a field of the state at a register or, if field is nil, the register itself.
type input struct {
	field    *field
	register uint8
}

func (p *Program) evaluation(t *eval.Term, sc *scope) evaluation {
	// Many terms share a costly subterm, so even a term that reads few bits gains from memo tables.
	// A memo table would keep a whole copy of a chunked value.
	memoize := !p.reads(t, sc).overlaps(p.layout.chunked)
	return sync.OnceValue(func() (c *boundCode) {
		p.extend(func() {
			code := p.terms.Code(t, memoize)
			inputs := make([]input, len(code.Inputs))
			for i, in := range code.Inputs {
				inputs[i] = p.input(in, sc)
			}
			c = &boundCode{code, inputs}
		})
		return c
	})
}

func (p *Program) input(in eval.Input, sc *scope) input {
	switch {
	case in.Identifier != nil:
		return input{register: sc.register(in.Identifier)}
	case in.Primed:
		return input{&p.layout.fields[in.Field], nextBase}
	}
	return input{&p.layout.fields[in.Field], currentBase}
}

// evaluate passes the value of e to use. The Machine fails if the evaluation fails or use returns false.
func (m *Machine) evaluate(e evaluation, use func(value.Value) bool) {
	c := e()
	if m.require(c != nil); m.failed() {
		return
	}
	m.inputs = m.inputs[:0]
	m.evaluations++
	for _, in := range c.inputs {
		if in.field == nil {
			m.inputs = append(m.inputs, value.Value(m.registers[in.register]))
		} else {
			m.inputs = append(m.inputs, in.field.get(m.registers[in.register:]))
		}
	}
	m.require(m.evaluator.Evaluate(c.code, m.inputs, m.workLimit(), use))
}
