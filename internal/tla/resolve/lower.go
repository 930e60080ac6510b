package resolve

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// A lowerer copies terms into the IR. It lowers a definition when it meets the
// first use, so the IR has only what the formulas reach.
type lowerer struct {
	*overrides
	root         *frame
	levels       *levels
	abstractions abstractions
	variables    map[string]*ir.Variable
	defs         map[closure]*ir.Def
	pending      []closure  // definitions whose bodies are not yet lowered
	lets         []*ir.Expr // made since the last formula, outer before inner
	texts        []string   // every string and field name, with repetitions
	oldValues    []oldValue // each @ that is used
	size         int
}

func newLowerer(o *overrides) *lowerer {
	return &lowerer{overrides: o, root: &frame{}, levels: newLevels(), abstractions: abstractions{variables: map[instanceVariable]*ir.Variable{}},
		variables: map[string]*ir.Variable{}, defs: map[closure]*ir.Def{}}
}

// formula lowers a term with all that it uses, and computes the levels. No Let
// may own the frame.
func (l *lowerer) formula(t *term, f *frame) *ir.Expr {
	e := l.expr(t, f)
	for i := 0; i < len(l.pending); i++ {
		l.fill(l.defs[l.pending[i]], l.pending[i])
	}
	for _, let := range slices.Backward(l.lets) {
		if len(let.Defs) == 0 {
			*let = *let.Args[0]
		}
	}
	l.pending, l.lets = l.pending[:0], l.lets[:0]
	l.levels.analyze(e)
	return e
}

func (l *lowerer) expr(t *term, f *frame) *ir.Expr {
	e := l.unplaced(t, f)
	e.Instance = f.within
	return e
}

// unplaced is expr without Expr.Instance.
func (l *lowerer) unplaced(t *term, f *frame) *ir.Expr {
	if l.size++; l.size > maxExpressions {
		panic(source.Errorf(source.Limit, t.span, "the model has more than %d expressions after its instances are expanded", maxExpressions))
	}
	switch t = t.unlabeled(); t.op {
	case ir.Call:
		c := l.meaning(t.symbol, f)
		if t.passesOperator() && c.symbol.kind != parameterSymbol {
			return l.lambda(wrapOperator(t), f)
		}
		return l.apply(t.span, c, l.exprs(t.args, f))
	case ir.Lambda:
		return l.lambda(t.symbol, f)
	case ir.Let, instanceOp:
		return l.let(t, f)
	case sequentOp:
		panic(semanticError(t.span, "a theorem of the form ASSUME ... PROVE cannot be used as an expression"))
	case ir.String, ir.Field:
		l.texts = append(l.texts, t.text)
	}
	l.texts = append(l.texts, t.fields...)
	e := &ir.Expr{Op: t.op, Span: t.span, Int: t.number, Text: t.text, Fields: t.fields}
	if e.Op == ir.Enabled || e.Op == ir.WeakFair || e.Op == ir.StrongFair {
		l.abstractions.enabling = true
	}
	if len(t.bounds) > 0 {
		e.Bounds, f = l.bounds(t, f)
	}
	e.Args = l.exprs(t.args, f)
	if (e.Op == ir.And || e.Op == ir.Or) && e.Args[0].Op == e.Op {
		e.Args = append(e.Args[0].Args, e.Args[1:]...)
	}
	for i, u := range t.updates {
		inner := f.bind(u.at)
		lowered := ir.Update{Path: l.exprs(u.path, f), Value: l.expr(u.value, inner)}
		if u.at.used {
			lowered.At = inner.params[0]
			l.oldValues = append(l.oldValues, oldValue{t, i, lowered.At})
		}
		e.Updates = append(e.Updates, lowered)
	}
	return e
}

func (l *lowerer) exprs(terms []*term, f *frame) []*ir.Expr {
	exprs := slices.Grow([]*ir.Expr(nil), len(terms))
	for _, t := range terms {
		exprs = append(exprs, l.expr(t, f))
	}
	return exprs
}

func (l *lowerer) bounds(t *term, f *frame) (bounds []ir.Bound, inner *frame) {
	inner = f.bind(t.boundNames()...)
	params := inner.params
	for _, b := range t.bounds {
		width := 1
		if b.tuple {
			width = len(b.names)
		}
		for group := range slices.Chunk(params[:len(b.names)], width) {
			lowered := ir.Bound{Params: group, Tuple: b.tuple}
			if b.set != nil {
				lowered.Set = l.expr(b.set, f)
			}
			bounds = append(bounds, lowered)
		}
		params = params[len(b.names):]
	}
	return bounds, inner
}

func (l *lowerer) let(t *term, f *frame) *ir.Expr {
	e := &ir.Expr{Op: ir.Let, Span: t.span}
	l.lets = append(l.lets, e)
	inner := f.child()
	inner.owner, inner.let = e, t.let
	if t.op == instanceOp {
		e.Args = []*ir.Expr{l.apply(t.span, l.definition(t.symbol.target, inner.enter(t.symbol.via)), l.exprs(t.args, f))}
		e.Args[0].Instance = f.within
	} else {
		e.Args = l.exprs(t.args, inner)
	}
	return e
}

func (l *lowerer) apply(at source.Span, c closure, args []*ir.Expr) *ir.Expr {
	e := &ir.Expr{Span: at, Args: args}
	switch s := c.symbol; {
	case s.primitive:
		e.Op, e.Int, e.Text = s.body.op, s.body.number, s.body.text
	case s.kind == variableSymbol && c.frame.instance != nil:
		return l.substituted(at, c)
	case s.kind == variableSymbol:
		e.Op, e.Var = ir.Var, l.variables[s.name]
	case s.kind == constantSymbol: // checkLevels and Options.DefinitionsOnly need no value
		e.Op, e.Text, e.Fields = ir.Unsupported, "the constant "+s.name+" without a value", []string{s.name}
	case s.kind == parameterSymbol:
		i := slices.Index(c.frame.names, s)
		if i < 0 {
			panic(semanticError(at, "a subexpression name selects this expression but gives no value for %s", s.name).
				WithRemedy("list every bound identifier as a parameter of the label"))
		}
		e.Op, e.Param = ir.ParamRef, c.frame.params[i]
	default:
		e.Op, e.Def = ir.Call, l.def(c)
	}
	return e
}

// wrapOperator returns LAMBDA x, y : F(x, y) for the operator argument F.
func wrapOperator(t *term) *symbol {
	params := placeholders(len(t.symbol.params))
	return &symbol{
		kind: argumentSymbol, name: "LAMBDA", extent: t.span, module: t.symbol.module,
		params: params, body: call(t.span, t.symbol, references(t.span, params)...),
	}
}

func (l *lowerer) lambda(s *symbol, f *frame) *ir.Expr {
	def := newDef(s)
	def.Local = true
	l.fill(def, closure{s, f})
	return &ir.Expr{Op: ir.Lambda, Span: s.extent, Def: def}
}

func newDef(s *symbol) *ir.Def {
	def := &ir.Def{Name: s.name, Span: s.extent, Function: s.function, Replaced: s.replaced, DisabledAction: s.disabled}
	if m := s.origin().module; m != nil {
		def.Module, def.Library = m.name, m.library
	}
	return def
}

func (l *lowerer) def(c closure) *ir.Def {
	if def := l.defs[c]; def != nil {
		return def
	}
	def := newDef(c.symbol)
	if c.symbol.let == nil {
		def.Name = c.frame.prefix + def.Name
	}
	if owner := c.frame.owner; owner != nil {
		def.Local, owner.Defs = true, append(owner.Defs, def)
		l.levels.depth[def] = c.frame.depth + 1
	}
	l.defs[c] = def
	l.pending = append(l.pending, c)
	return def
}

func (l *lowerer) fill(def *ir.Def, c closure) {
	inner := c.frame.bind(c.symbol.params...)
	inner.depth++
	def.Params, def.Body = inner.params, l.expr(c.symbol.body, inner)
}
