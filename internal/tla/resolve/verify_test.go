package resolve

import (
	"slices"
	"testing"

	"mc/internal/tla/ir"
)

// A verifier checks the guarantees that package ir documents.
type verifier struct {
	t       *testing.T
	spec    *ir.Spec
	seen    map[any]bool // expressions, parameters and definitions
	inScope map[any]bool // parameters and local definitions
	pending []*ir.Def
}

func verify(t *testing.T, spec *ir.Spec) {
	v := &verifier{t: t, spec: spec, seen: map[any]bool{}, inScope: map[any]bool{}}
	for _, f := range slices.Concat(spec.Assumptions, spec.Invariants, spec.Properties, spec.Temporal, spec.Constraints, spec.ActionConstraints) {
		v.expr(f.Expr, 0)
	}
	for _, f := range []*ir.Formula{spec.Init, spec.Next, spec.Symmetry, spec.View, spec.Alias} {
		if f != nil {
			v.expr(f.Expr, 0)
		}
	}
	for i := 0; i < len(v.pending); i++ {
		v.under(v.pending[i].Params, v.pending[i].Body)
	}
}

func (v *verifier) require(ok bool, e *ir.Expr, problem string) {
	if !ok {
		v.t.Errorf("%s: %v: %s", e.Span, e.Op, problem)
	}
}

func (v *verifier) under(params []*ir.Param, body *ir.Expr) {
	for _, p := range params {
		v.require(p == nil || !v.seen[p], body, "a parameter has two binders")
		v.seen[p], v.inScope[p] = true, true
		defer delete(v.inScope, p)
	}
	v.expr(body, 0)
}

// expr checks an expression or an operator argument. An arity of -1 allows both.
func (v *verifier) expr(e *ir.Expr, arity int) {
	v.require(!v.seen[e] && e.Span.IsValid(), e, "shared, or without a location")
	v.seen[e] = true
	actual := 0
	switch e.Op {
	case ir.String, ir.Field, ir.ModelValue:
		v.require(slices.Contains(v.spec.Names, e.Text), e, "no rank")
	case ir.Var:
		v.require(e.Var == v.spec.Variables[e.Var.Index] && e.Level == ir.StateLevel, e, "wrong variable")
	case ir.ParamRef:
		v.require(v.inScope[e.Param], e, "out of scope")
		actual = e.Param.Arity - len(e.Args)
	case ir.Call:
		v.require(e.Def.Local == v.inScope[e.Def], e, "out of scope")
		v.require(len(e.Args) == len(e.Def.Params) && e.Level >= e.Def.Body.Level, e, "wrong arguments or level")
		if !e.Def.Local && !v.seen[e.Def] {
			v.seen[e.Def], v.pending = true, append(v.pending, e.Def)
		}
	case ir.Lambda:
		actual = len(e.Def.Params)
		v.under(e.Def.Params, e.Def.Body)
	case ir.Let:
		for _, def := range e.Defs {
			v.inScope[def] = true
			defer delete(v.inScope, def)
		}
		for _, def := range e.Defs {
			v.under(def.Params, def.Body)
		}
	}
	v.require(arity < 0 || arity == actual, e, "wrong arity")
	var bound []*ir.Param
	for _, b := range e.Bounds {
		bound = append(bound, b.Params...)
		if b.Set != nil {
			v.expr(b.Set, 0)
		}
	}
	for i, arg := range e.Args {
		switch e.Op {
		case ir.Call:
			v.expr(arg, e.Def.Params[i].Arity)
		case ir.Builtin, ir.Unsupported:
			v.expr(arg, -1)
		default:
			v.under(bound, arg)
		}
	}
	for _, u := range e.Updates {
		for _, step := range u.Path {
			v.expr(step, 0)
		}
		v.under([]*ir.Param{u.At}, u.Value)
	}
}
