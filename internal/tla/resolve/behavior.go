package resolve

import (
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

const specificationForm = `write the specification as Init /\ [][Next]_vars, with any fairness conditions as further conjuncts`

// behavior sets the initial predicate, the next-state action and the temporal conjuncts.
func (b *modelBuilder) behavior() {
	spec, cfg := b.spec, b.cfg
	at, subject, remedy := source.Span{File: cfg.File}, "the configuration", "add SPECIFICATION, or both INIT and NEXT"
	if name := cfg.Specification; name.Name != "" {
		if cfg.Init.Name != "" || cfg.Next.Name != "" {
			panic(configError(name.Span, "SPECIFICATION cannot be combined with INIT or NEXT").WithRemedy("remove one of the two forms"))
		}
		at, subject, remedy = name.Span, name.Name, specificationForm
		whole := b.named("SPECIFICATION", name)
		b.split(whole, b.root, 0)
		spec.Specification = b.formula(whole, b.root).Def
	} else {
		limit := ir.ActionLevel
		if b.loader.TemporalActions {
			limit = ir.TemporalLevel
		}
		spec.Init = b.optional("INIT", limit, cfg.Init)
		spec.Next = b.optional("NEXT", limit, cfg.Next)
	}
	switch {
	case spec.Init != nil && spec.Next != nil:
	case len(spec.Variables)+len(spec.Invariants)+len(spec.Properties) == 0:
		spec.Init, spec.Next = nil, nil
	case spec.Init == nil:
		panic(configError(at, "%s has no initial predicate", subject).WithRemedy("%s", remedy))
	default:
		panic(configError(at, "%s has no next-state action", subject).WithRemedy("%s", remedy))
	}
}

// replaceInit applies transition.StartSetting. It lists the setting among the constants, so that results name it.
func (b *modelBuilder) replaceInit(scope Scope) {
	text, set := b.loader.Set[transition.StartSetting]
	if !set || b.spec.Init == nil {
		return
	}
	e := scope.expression(source.NewFile("<"+transition.StartSetting+">", []byte(text)))
	if e.Level > ir.StateLevel {
		panic(configError(e.Span, "the %s must be a state predicate", transition.StartSetting))
	}
	b.spec.Init = &ir.Formula{Name: "Init", Span: e.Span, Expr: e}
	b.spec.Constants = append(b.spec.Constants, ir.Constant{Name: transition.StartSetting, Text: text})
}

// split classifies the conjuncts of a SPECIFICATION. It passes no quantifier, so
// the LET definitions and arguments on its way become top-level definitions.
func (b *modelBuilder) split(t *term, f *frame, depth int) {
	switch t = t.unlabeled(); t.op {
	case ir.And:
		for _, conjunct := range t.args {
			b.split(conjunct, f, depth)
		}
		return
	case ir.Let:
		inner := f.child()
		inner.let = t.let
		b.split(t.args[0], inner, depth)
		return
	}
	e := b.formula(t, f)
	switch {
	case e.Level <= ir.StateLevel:
		b.addInit(e)
	case e.Level == ir.ActionLevel:
		panic(configError(e.Span, "an action cannot be a conjunct of the specification").WithRemedy(specificationForm))
	case t.op == ir.Call && e.Op == ir.Call && !e.Def.Recursive:
		init, next, known := b.initial(), b.spec.Next, len(b.spec.Temporal)
		b.splitCall(t, f, b.meaning(t.symbol, f), depth)
		// Fairness stays a call, which keeps its arguments outside the callee's instance.
		if len(t.args) > 0 && init == b.initial() && next == b.spec.Next {
			b.spec.Temporal = append(b.spec.Temporal[:known], b.conjunct(e, ""))
		}
	case t.op == instanceOp && !t.symbol.origin().primitive:
		b.splitCall(t, f, b.definition(t.symbol.target, f.enter(t.symbol.via)), depth)
	case e.Op == ir.TemporalExists || e.Op == ir.TemporalForall:
		panic(source.Errorf(source.Unsupported, e.Span, `temporal quantification (\EE or \AA) is not supported`).
			WithRemedy("check the inner specification, with the hidden variables declared"))
	case e.Op == ir.Always && e.Args[0].Op == ir.BoxAction:
		b.setNext(e.Args[0])
	case e.Op == ir.Always && e.Args[0].Level <= ir.StateLevel:
		panic(configError(e.Span, "[]P for a state predicate P cannot be a conjunct of the specification").
			WithRemedy("make P an INVARIANT to check it, or a CONSTRAINT to limit the search").WithCause(transition.TemporalForm))
	default:
		b.spec.Temporal = append(b.spec.Temporal, b.conjunct(e, ""))
	}
}

func (b *modelBuilder) splitCall(t *term, f *frame, callee closure, depth int) {
	if depth == maxNesting {
		panic(source.Errorf(source.Limit, t.span, "the definitions of the specification are nested more than %d deep", maxNesting))
	}
	inner := callee.frame.child()
	inner.names = callee.symbol.params
	for i, arg := range t.args {
		inner.arguments = append(inner.arguments, b.meaning(asSymbol(inner.names[i].name, arg, b.module), f))
	}
	b.split(callee.symbol.body, inner, depth+1)
}

// conjunct makes a formula, which takes the name of the definition that e calls, if any.
func (b *modelBuilder) conjunct(e *ir.Expr, name string) ir.Formula {
	f := ir.Formula{Name: name, Span: e.Span, Use: b.cfg.Specification.Span, Expr: e}
	if e.Op == ir.Call {
		f.Name, f.Span = e.Def.Name, e.Def.Span
	}
	return f
}

// initial returns the initial predicate so far, or nil.
func (b *modelBuilder) initial() *ir.Expr {
	if b.spec.Init == nil {
		return nil
	}
	return b.spec.Init.Expr
}

func (b *modelBuilder) addInit(e *ir.Expr) {
	if b.spec.Init == nil {
		b.spec.Init = new(b.conjunct(e, "Init"))
		return
	}
	first := b.spec.Init.Expr
	b.spec.Init.Expr = &ir.Expr{Op: ir.And, Level: max(first.Level, e.Level), Span: first.Span.To(e.Span), Args: []*ir.Expr{first, e}}
}

func (b *modelBuilder) setNext(box *ir.Expr) {
	if b.spec.Next != nil {
		panic(configError(box.Span, "the specification has more than one conjunct of the form [][Next]_vars").
			WithNote(b.spec.Next.Expr.Span, "the first next-state action").WithRemedy("combine them into one action"))
	}
	b.spec.Next, b.spec.Subscript = new(b.conjunct(box.Args[0], "Next")), box.Args[1]
	mentioned := map[*ir.Variable]bool{}
	ir.Walk(b.spec.Subscript, func(e *ir.Expr) bool {
		mentioned[e.Var] = true
		return true
	})
	for _, v := range b.spec.Declared {
		if !mentioned[v] {
			b.loader.warn(b.spec.Subscript.Span, "the subscript of the next-state action omits the variable %s; only steps of the action are explored", v.Name)
		}
	}
}
