package property

// This file expands the calls of recursive temporal operators.
//
// Each call gets its own copy of the definition, in which every identifier is new. A recursion
// thus becomes a chain of ordinary definitions, and no identifier hides one of an outer call.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// maxRecursion limits the nested calls of recursive temporal operators.
const maxRecursion = 250

// expanded is like term.unfolded, but also unfolds the temporal calls of recursive operators.
func (tr *Translator) expanded(t term) term {
	for {
		t = t.unfolded()
		if t.Op != ir.Call || !t.Def.Recursive || t.Def.Function || t.level() < ir.TemporalLevel {
			return t
		}
		if tr.count(t); t.in.recursion() >= maxRecursion {
			panic(failure{source.Errorf(source.Limit, t.Span, "the recursion of the temporal operator %s is more than %d calls deep", t.Def.Name, maxRecursion).
				WithRemedy(`end the recursion with a condition on constants, or use \A or \E over a constant set`)})
		}
		t = tr.enter(t)
	}
}

// enter returns the body of a recursive call. It passes constant arguments as values, so that
// the size of an argument does not grow with the depth.
func (tr *Translator) enter(call term) term {
	def := copier{map[*ir.Param]*ir.Param{}, map[*ir.Def]*ir.Def{}}.def(call.Def)
	site, params := *call.Expr, def.Params
	site.Args, def.Params, def.Recursive = nil, nil, false
	var values []eval.Binding
	for i, p := range params {
		if b, known := tr.constantArgument(p, call.arg(i)); known {
			values = append(values, b)
		} else {
			site.Args, def.Params = append(site.Args, call.Args[i]), append(def.Params, p)
		}
	}
	return term{def.Body, &context{parent: call.in, site: &site, def: def, values: values, recursive: true}}
}

// constantArgument evaluates an argument if it is a constant. An error matters only if the operator uses the argument.
func (tr *Translator) constantArgument(p *ir.Param, arg term) (b eval.Binding, known bool) {
	if p.Arity > 0 || arg.level() != ir.ConstantLevel {
		return b, false
	}
	code := tr.compile(arg)
	if effects, _, _ := code.Effects(); effects != 0 {
		return b, false
	}
	v, err := tr.machine.Value(code, nil, nil)
	return eval.Binding{Param: p, Value: v}, err == nil
}

// recursion returns the number of recursive calls in c.
func (c *context) recursion() (depth int) {
	for ; c != nil; c = c.parent {
		if c.recursive {
			depth++
		}
	}
	return depth
}

// copier copies a definition. The copy has its own parameters, bound identifiers and local definitions.
type copier struct {
	params map[*ir.Param]*ir.Param
	defs   map[*ir.Def]*ir.Def
}

func (c copier) declare(params []*ir.Param) (fresh []*ir.Param) {
	for _, p := range params {
		c.params[p] = new(*p)
		fresh = append(fresh, c.params[p])
	}
	return fresh
}

func (c copier) def(d *ir.Def) *ir.Def {
	own := *d
	own.Params = c.declare(d.Params)
	own.Body = c.expr(d.Body)
	return &own
}

func (c copier) exprs(list []*ir.Expr) (copied []*ir.Expr) {
	for _, e := range list {
		copied = append(copied, c.expr(e))
	}
	return copied
}

func (c copier) expr(e *ir.Expr) *ir.Expr {
	if e == nil {
		return nil
	}
	own := *e
	own.Defs, own.Bounds, own.Updates = nil, slices.Clone(e.Bounds), slices.Clone(e.Updates)
	for _, d := range e.Defs { // A local definition can call itself and later ones.
		c.defs[d] = new(ir.Def)
		own.Defs = append(own.Defs, c.defs[d])
	}
	for _, d := range e.Defs {
		*c.defs[d] = *c.def(d)
	}
	for i, b := range e.Bounds {
		own.Bounds[i].Set, own.Bounds[i].Params = c.expr(b.Set), c.declare(b.Params)
	}
	for i, u := range e.Updates {
		if u.At != nil {
			own.Updates[i].At = c.declare([]*ir.Param{u.At})[0]
		}
		own.Updates[i].Path, own.Updates[i].Value = c.exprs(u.Path), c.expr(u.Value)
	}
	if p := c.params[e.Param]; p != nil {
		own.Param = p
	}
	if e.Op == ir.Lambda {
		own.Def = c.def(e.Def)
	} else if d := c.defs[e.Def]; d != nil {
		own.Def = d
	}
	own.Args = c.exprs(e.Args)
	return &own
}
