package resolve

import (
	"math"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

var quantifiers = map[string]ir.Op{`\A`: ir.Forall, `\E`: ir.Exists, `\AA`: ir.TemporalForall, `\EE`: ir.TemporalExists}

func (b *binder) validExpr(expr syntax.Expr) *term {
	at := expr.Where()
	switch e := expr.(type) {
	case *syntax.Apply, *syntax.Qualified:
		return b.application(e)
	case *syntax.Number:
		if !e.Value.IsInt64() || e.Value.Int64() > math.MaxInt32 {
			return &term{op: ir.Unsupported, span: at, text: "an integer above 2147483647"}
		}
		return &term{op: ir.Int, span: at, number: int32(e.Value.Int64())}
	case *syntax.Decimal:
		return &term{op: ir.Unsupported, span: at, text: "a real number"}
	case *syntax.String:
		return &term{op: ir.String, span: at, text: e.Value}
	case *syntax.At:
		return b.oldValue(at)
	case *syntax.Junction:
		return b.node(languageOperators[2][e.Op], at, e.Items...)
	case *syntax.Quantifier:
		return b.binding(quantifiers[e.Op], at, e.Body, e.Bounds...)
	case *syntax.Choose:
		return b.binding(ir.Choose, at, e.Body, e.Bound)
	case *syntax.SetFilter:
		return b.binding(ir.SetFilter, at, e.Pred, e.Bound)
	case *syntax.SetMap:
		return b.binding(ir.SetMap, at, e.Body, e.Bounds...)
	case *syntax.Function:
		return b.binding(ir.Function, at, e.Body, e.Bounds...)
	case *syntax.If:
		return b.node(ir.If, at, e.Cond, e.Then, e.Else)
	case *syntax.Case:
		return b.caseArms(e)
	case *syntax.Let:
		return b.letIn(e)
	case *syntax.SetEnum:
		return b.node(ir.SetEnum, at, e.Elems...)
	case *syntax.Tuple:
		return b.node(ir.Tuple, at, e.Elems...)
	case *syntax.FunctionSet:
		return b.node(ir.FunctionSet, at, e.Domain, e.Range)
	case *syntax.Index:
		return b.index(e)
	case *syntax.Record:
		return b.record(ir.Record, at, e.Fields)
	case *syntax.RecordSet:
		return b.record(ir.RecordSet, at, e.Fields)
	case *syntax.Dot:
		return &term{op: ir.Field, span: at, text: e.Field.Name, args: b.exprs(e.Record)}
	case *syntax.Except:
		return b.except(e)
	case *syntax.Subscripted:
		if e.Angle {
			return b.node(ir.AngleAction, at, e.Action, e.Sub)
		}
		return b.node(ir.BoxAction, at, e.Action, e.Sub)
	case *syntax.Fairness:
		if e.Strong {
			return b.node(ir.StrongFair, at, e.Action, e.Sub)
		}
		return b.node(ir.WeakFair, at, e.Action, e.Sub)
	case *syntax.Label:
		return b.label(e)
	case *syntax.AssumeProve:
		b.push()
		defer b.pop()
		return b.node(sequentOp, at, append(slices.Clip(e.Assumptions), e.Goal)...)
	case *syntax.New:
		t := b.node(sequentOp, at)
		if e.Set != nil {
			t.args = b.exprs(e.Set)
		}
		b.parameters(e.Param)
		return t
	}
	panic(semanticError(at, "expected an expression, found an operator").
		WithRemedy("pass a LAMBDA only for a parameter that is declared like F(_)"))
}

func (b *binder) exprs(exprs ...syntax.Expr) []*term {
	terms := make([]*term, len(exprs))
	for i, e := range exprs {
		terms[i] = b.expr(e)
	}
	return terms
}

func (b *binder) node(op ir.Op, at source.Span, args ...syntax.Expr) *term {
	return &term{op: op, span: at, args: b.exprs(args...)}
}

func (b *binder) binding(op ir.Op, at source.Span, body syntax.Expr, bounds ...syntax.Bound) *term {
	return b.boundBody(&term{op: op, span: at, bounds: b.boundSets(bounds)}, body)
}

// boundSets binds the sets of a binder, in which its identifiers are not visible.
func (b *binder) boundSets(bounds []syntax.Bound) []bound {
	result := make([]bound, len(bounds))
	for i, from := range bounds {
		result[i].tuple = from.Tuple
		if from.Set != nil {
			result[i].set = b.expr(from.Set)
		}
		for _, name := range from.Names {
			result[i].names = append(result[i].names, b.newSymbol(parameterSymbol, name))
		}
	}
	return result
}

func (b *binder) boundBody(t *term, body syntax.Expr) *term {
	b.push()
	for _, s := range t.boundNames() {
		b.define(s)
	}
	t.args = b.exprs(body)
	b.pop()
	return t
}

func (b *binder) caseArms(e *syntax.Case) *term {
	t := &term{op: ir.Case, span: e.Span}
	for _, arm := range e.Arms {
		t.args = append(t.args, b.expr(arm.Guard), b.expr(arm.Value))
	}
	if e.Other != nil {
		t.args = append(t.args, b.expr(e.Other))
	}
	return t
}

func (b *binder) letIn(e *syntax.Let) *term {
	outer := b.let
	b.push()
	b.let = b.scope
	b.units(e.Defs)
	t := b.node(ir.Let, e.Span, e.Body)
	t.let, b.let = b.let, outer
	b.pop()
	return t
}

func (b *binder) index(e *syntax.Index) *term {
	if len(e.Args) == 1 {
		return b.node(ir.Apply, e.Span, e.Func, e.Args[0])
	}
	f := b.expr(e.Func)
	if f.op == ir.Call && f.symbol.function && f.symbol.body != nil {
		if n := len(f.symbol.body.boundNames()); 1 < n && n < len(e.Args) {
			panic(semanticError(e.Span, "the function %s takes %s, but is given %d", f.symbol.name, arguments(n), len(e.Args)))
		}
	}
	tuple := b.node(ir.Tuple, e.Args[0].Where().To(e.Args[len(e.Args)-1].Where()), e.Args...)
	return &term{op: ir.Apply, span: e.Span, args: []*term{f, tuple}}
}

func (b *binder) record(op ir.Op, at source.Span, fields []syntax.Field) *term {
	t := &term{op: op, span: at}
	seen := map[string]bool{}
	for _, f := range fields {
		if seen[f.Name.Name] {
			b.loader.errors.report(semanticError(f.Name.Span, "the field %s occurs twice", f.Name.Name))
		}
		seen[f.Name.Name] = true
		t.fields = append(t.fields, f.Name.Name)
		t.args = append(t.args, b.expr(f.Value))
	}
	return t
}

func (b *binder) except(e *syntax.Except) *term {
	t := b.node(ir.Except, e.Span, e.Func)
	for _, from := range e.Updates {
		u := update{path: b.exprs(from.Path...), at: &symbol{kind: parameterSymbol, name: "@", span: from.Span}}
		b.push()
		b.scope.put(u.at, firm)
		u.value = b.expr(from.Value)
		b.pop()
		t.updates = append(t.updates, u)
	}
	return t
}

func (b *binder) oldValue(at source.Span) *term {
	s := b.scope.lookup("@")
	if s == nil {
		panic(semanticError(at, "@ is defined only in the new value of an EXCEPT clause"))
	}
	s.used = true
	return call(at, s)
}

func (b *binder) label(e *syntax.Label) *term {
	var names []*symbol
	for _, name := range e.Params {
		s := b.scope.lookup(name.Name)
		if s == nil || s.kind != parameterSymbol || slices.Contains(names, s) {
			panic(semanticError(name.Span, "the parameters of a label must be distinct bound identifiers"))
		}
		names = append(names, s)
	}
	return &term{op: labelOp, span: e.Span, text: e.Name.Name, bounds: []bound{{names: names}}, args: b.exprs(e.Body)}
}
