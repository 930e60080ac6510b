package tla

import (
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
)

// Compiled has the forms of a specification on which the provers work.
type Compiled struct {
	Resolved *ir.Spec
	Scope    resolve.Scope
	Program  *eval.Program
}

// Compiled returns the resolved and the compiled form of s.
func (s *Spec) Compiled() Compiled { return Compiled{s.resolved, s.scope, s.program} }

// Explain says why a formula is false in a state, and where.
func (s *Spec) Explain(m *eval.Machine, name string, f *eval.Formula, state eval.State) (reason, at string) {
	quiet := &worker{spec: s, machines: []*eval.Machine{m}, muted: true}
	return quiet.explainFormula(name, f, state, nil)
}

// ErrorOf converts a diagnostic to an [Error]. It returns other errors unchanged.
func ErrorOf(err error) error { return publicError(err) }
