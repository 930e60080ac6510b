package resolve

// This file gives a primed @ its meaning. In [f EXCEPT ![k] = e], @ stands for the expression f[k], so @' is f'[k'].
// The evaluators bind @ to a value, which a prime does not affect. An @ that may be primed therefore becomes a LET definition.

import (
	"slices"

	"mc/internal/tla/ir"
)

// An oldValue is the @ of one clause of an EXCEPT.
type oldValue struct {
	except *term
	clause int
	param  *ir.Param
}

// mayPrime reports whether e may evaluate one of its operands in the next state.
func (ls *levels) mayPrime(e *ir.Expr, position int) bool {
	if e.Op == ir.Call {
		return ls.primed[e.Def.Params[position]]
	}
	return e.Op == ir.ParamRef || ls.operandLimit(e, position) == ir.StateLevel
}

// definePrimedOldValues defines each @ that the level check has found to be primed.
func (l *lowerer) definePrimedOldValues() {
	for _, old := range l.oldValues {
		if l.levels.primed[old.param] {
			old.define()
		}
	}
}

// define replaces the @ by a LET definition around the clause's new value.
func (o oldValue) define() {
	t, u := o.except, &o.except.updates[o.clause]
	at := u.at
	if !at.used { // The clause was lowered more than once, and already has its definition.
		return
	}
	at.body = t.args[0]
	if o.clause > 0 {
		at.body = &term{op: ir.Except, span: t.span, args: t.args, updates: slices.Clip(t.updates[:o.clause])}
	}
	for _, key := range u.path {
		at.body = &term{op: ir.Apply, span: at.span, args: []*term{at.body, key}}
	}
	at.kind, at.let, at.extent = definitionSymbol, newScope(nil), at.span
	u.at = &symbol{kind: parameterSymbol, name: at.name, span: at.span}
	u.value = &term{op: ir.Let, span: u.value.span, let: at.let, args: []*term{u.value}}
}
