package unbounded_test

import (
	"io/fs"
	"path/filepath"
	"slices"
	"testing"

	"mc/internal/prover/induction"
	"mc/internal/prover/proof"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/internal/tla/source"
)

// A model is a module in memory.
type model struct {
	*testing.T
	text    string
	spec    *ir.Spec
	scope   resolve.Scope
	program *eval.Program
	machine *eval.Machine
}

const header = `---- MODULE Test ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS P, Q, N, None
Least(S) == CHOOSE m \in S : \A k \in S : m <= k
Greatest(S) == CHOOSE m \in S : \A k \in S : m >= k
`

// load loads a module with the header. The configuration may set the constants again.
func load(t *testing.T, body, configuration string) *model {
	t.Helper()
	m := &model{T: t, text: body + "\n" + configuration}
	files := map[string]string{"Test.tla": header + body + "\n====\n", "Test.cfg": "CONSTANTS P = {p1, p2} Q = {q1} N = 2 None = None " + configuration}
	var err error
	m.spec, m.scope, err = resolve.LoadWithScope(resolve.Options{Module: "Test.tla", ReadFile: func(path string) (*source.File, error) {
		if text, ok := files[filepath.Base(path)]; ok {
			return source.NewFile(path, []byte(text)), nil
		}
		return nil, fs.ErrNotExist
	}})
	m.check(err)
	m.program, err = eval.Compile(m.spec, eval.Options{})
	m.check(err)
	m.machine = m.program.NewMachine()
	return m
}

const initAndNext = " INIT Init NEXT Next"

func (m *model) check(err error) {
	m.Helper()
	if err != nil {
		m.Fatalf("%v\n%s", err, m.text)
	}
}

func (m *model) expression(text string) *ir.Expr {
	x, err := m.scope.Expression(source.NewFile("<test>", []byte(text)))
	m.check(err)
	return x
}

func (m *model) formula(text string) *eval.Formula {
	f, err := m.program.Formula(m.expression(text))
	m.check(err)
	return f
}

func (m *model) prove(invariant string, o proof.Options) *induction.Result {
	var arbitrary []*ir.Expr
	for _, name := range o.Any {
		arbitrary = append(arbitrary, m.expression(name))
	}
	r, err := induction.Prove(m.spec, m.program, []ir.Formula{{Name: "Ind", Expr: m.expression(invariant)}}, arbitrary, o,
		func(*eval.Machine, string, *eval.Formula, eval.State) (string, string) { return "", "" })
	m.check(err)
	return r
}

// proveUnbounded runs only the prover without bounds.
func (m *model) proveUnbounded(invariant string, maxWork int64, arbitrary ...string) *proof.Unbounded {
	r := m.prove(invariant, proof.Options{UnboundedOptions: proof.UnboundedOptions{Stages: proof.OnlyUnbounded, Any: arbitrary, MaxWork: maxWork}})
	if len(arbitrary) > 0 {
		return r.General
	}
	return r.Unbounded
}

// search returns the first reachable states, or the error of Init or Next.
func (m *model) search(limit int) (states []eval.State, err error) {
	add := func(s eval.State) bool {
		if !slices.ContainsFunc(states, func(old eval.State) bool { return slices.Equal(old, s) }) {
			states = append(states, slices.Clone(s))
		}
		return len(states) < limit
	}
	initial, err := m.program.Enumerator(m.spec.Init.Expr, true)
	m.check(err)
	next, err := m.program.Enumerator(m.spec.Next.Expr, false)
	m.check(err)
	err = m.machine.Enumerate(initial, nil, add)
	for i := 0; err == nil && i < len(states) && len(states) < limit; i++ {
		err = m.machine.Enumerate(next, states[i], add)
	}
	return states, err
}
