package eval

import (
	"cmp"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// A Fact is a Boolean expression with the value that it has in one evaluation.
type Fact struct {
	Expr   *ir.Expr
	True   bool
	Primed bool    // a prime around the expression makes it read the next state
	Bound  []Named // the identifiers in scope
}

// Failure identifies the part of a formula that makes it false. Under a negation, that part is true.
type Failure struct {
	Fact // Bound also has the witnesses of the quantifiers on the way

	Span     source.Span // of Expr
	Path     []string    // the definitions that lead to Expr, outermost first
	Premises []Fact      // of the implications on the way, outermost first
}

// Explain finds the smallest part that decides a formula that is false for s and t.
// It looks into definitions, quantifiers, conditionals, implications and negations.
func (m *Machine) Explain(f *Formula, s, t State) (Failure, error) {
	u, err := f.plain()
	if err != nil {
		return Failure{}, err
	}
	defer m.mute()()
	var failure Failure
	_, err = m.execute(u, func(m *Machine) bool {
		failure = m.descend(u, f.expr)
		return true
	}, s, t)
	return failure, err
}

// descend follows the deciding operands from the root of u, which is the false formula whole.
func (m *Machine) descend(u *unit, whole *ir.Expr) (failure Failure) {
	var witnesses []Named
	n, libraryCall := u.root, (*ir.Expr)(nil)
	for !n.scope.inLibrary() {
		operand, isTrue := m.decidingOperand(u, n, failure.True)
		if operand == nil || operand.op == opSlot || operand.op == opConst && n.op == ir.If {
			break
		}
		if operand.scope.inLibrary() {
			if libraryCall = callFrom(n.scope, operand.scope); libraryCall == nil {
				break
			}
		}
		switch {
		case n.op == ir.Forall || n.op == ir.Exists:
			// The nodes of a quantifier are nested from its last bound to its first.
			if witnesses = append(m.witnesses(n), witnesses...); len(n.args) == 2 {
				failure.addBound(witnesses)
				witnesses = nil
			}
		case n.op == ir.If && n.scope.expr.Op == ir.Implies:
			failure.Premises = append(failure.Premises, Fact{n.scope.expr.Args[0], true, n.scope.bank != 0, m.boundValues(u, n.scope)})
		}
		if failure.True = isTrue; libraryCall != nil {
			break
		}
		n = operand
	}
	failure.addBound(m.boundValues(u, n.scope))
	failure.Expr, failure.Primed = cmp.Or(libraryCall, n.scope.expr), n.scope.bank != 0
	calls := n.scope.calls
	if failure.Expr.Op == ir.Bool && calls != nil && calls.call != whole && calls.call.Def.Body == failure.Expr {
		failure.Expr, calls = calls.call, calls.caller // The name of a constant says more than its value.
	}
	for ; calls != nil; calls = calls.caller {
		failure.Path = append(failure.Path, calls.call.Def.Name)
	}
	slices.Reverse(failure.Path)
	failure.Span = failure.Expr.Span
	return failure
}

// callFrom returns the operand of outer that calls the library definition around inner, or nil.
func callFrom(outer, inner scope) *ir.Expr {
	for c := inner.calls; c != nil; c = c.caller {
		if slices.Contains(outer.expr.Args, c.call) && c.call.Def.Library && (outer.expr.Op == ir.And || outer.expr.Op == ir.Or || outer.expr.Op == ir.Not) {
			return c.call
		}
	}
	return nil
}

// addBound adds values. An inner identifier hides an outer one of the same name.
func (f *Failure) addBound(values []Named) {
	for _, v := range values {
		if i := slices.IndexFunc(f.Bound, func(old Named) bool { return old.Name == v.Name }); i >= 0 {
			f.Bound[i] = v
		} else {
			f.Bound = append(f.Bound, v)
		}
	}
}

func (s scope) inLibrary() bool { return s.calls != nil && s.calls.call.Def.Library }

// decidingOperand returns the operand that gives n its value, and the value of that operand.
// It returns nil if there is no single one.
func (m *Machine) decidingOperand(u *unit, n *node, isTrue bool) (*node, bool) {
	test := func(n *node) bool { return inspect(u, func(g *generator) testCode { return g.test(n) })(m) }
	switch written := n.scope.expr.Op; {
	case n.op == ir.Not && written == ir.Not:
		return n.args[0], !isTrue
	case n.op == ir.And && !isTrue, n.op == ir.Or && isTrue:
		for _, a := range n.args {
			if test(a) == isTrue {
				return a, isTrue
			}
		}
	case n.op == ir.Or && written == ir.BoxAction: // The step changes the subscript, so the action is what fails.
		return n.args[0], false
	case n.op == ir.If && test(n.args[0]):
		return n.args[1], isTrue
	case n.op == ir.If:
		return n.args[2], isTrue
	case n.op == ir.Forall && !isTrue, n.op == ir.Exists && isTrue:
		if inspect(u, func(g *generator) *loop { return g.loop(n, g.test(n.args[1]), isTrue) }).run(m) {
			return n.args[1], isTrue
		}
	}
	return nil, false
}

// witnesses returns the identifiers that the node n of a quantifier has bound.
func (m *Machine) witnesses(n *node) []Named {
	bound := n.scope.expr.Bounds[len(n.args)-2]
	values := []value.Value{m.heap.Keep(m.cells[n.slots[0].index].val)}
	if bound.Tuple {
		values = m.heap.Items(values[0])
	}
	named := make([]Named, len(values))
	for i, v := range values {
		named[i] = Named{bound.Params[i].Name, v, bound.Params[i]}
	}
	return named
}

// boundValues returns the parameters and bound identifiers of a scope that is being evaluated.
func (m *Machine) boundValues(u *unit, s scope) []Named {
	var named []Named
	current := m.activation
	for _, entry := range s.env.since(nil) {
		n, a := entry.arg.first(), current
		if i := slices.IndexFunc(entry.arg.views, func(v view) bool { return v.viewpoint == s.viewpoint }); i >= 0 && s.bank != 0 {
			n = entry.arg.views[i].node
		}
		for a != nil && a.frame != entry.arg.scope.frame {
			a = a.parent
		}
		if n == nil || a == nil {
			continue
		}
		m.switchTo(a)
		code := inspect(u, func(g *generator) valueCode { return g.value(n) })
		if v := m.attempt(code, foldingWork); v != value.None {
			named = append(named, Named{entry.param.Name, v, entry.param})
		}
	}
	m.switchTo(current)
	return named
}

// inspect generates further code for a plain unit that may be running.
func inspect[Code any](u *unit, generate func(*generator) Code) Code {
	p := u.generator.lowerer.program
	p.mu.Lock()
	defer p.mu.Unlock()
	return generate(u.generator)
}
