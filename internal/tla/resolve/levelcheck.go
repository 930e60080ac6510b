package resolve

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

var levelPhrases = [...]string{"a constant expression", "a state expression", "an action", "a temporal formula"}

// checkLevels reports the level errors in the definitions, assumptions and
// instances of modules. It lowers them without a configuration and discards the IR.
// It also defines each @ that may be primed.
func checkLevels(modules []*module, errors *errorList) {
	l := newLevelChecker(errors)
	for _, m := range modules {
		for _, in := range m.instances {
			l.checkInstance(in)
		}
		for _, s := range m.ownDefinitions() {
			l.applied(s, l.root)
		}
		for _, s := range m.assumptions {
			if s.module != m {
				continue
			}
			if e := l.formula(s.body, l.root); e.Level > ir.ConstantLevel {
				errors.report(withCause(semanticError(e.Span, "an assumption must be a constant expression, but this is %s", levelPhrases[e.Level]), e).
					WithRemedy("to check a formula in every state, make it an INVARIANT"))
			}
		}
	}
	l.definePrimedOldValues()
}

// newLevelChecker returns a lowerer that reports level errors. If errors is nil, it panics with the first.
func newLevelChecker(errors *errorList) *lowerer {
	l := newLowerer(&overrides{})
	l.levels.limits, l.levels.primed, l.levels.errors = map[*ir.Param]ir.Level{}, map[*ir.Param]bool{}, errors
	return l
}

// applied lowers the application of s to its own parameters.
func (l *lowerer) applied(s *symbol, f *frame) *ir.Expr {
	return l.formula(call(s.span, s, references(s.span, s.params)...), f.bind(s.params...))
}

// checkInstance checks the substitutions of an instance. Those for a module
// without variables may have any level.
func (l *lowerer) checkInstance(in *instance) {
	hasVariables := slices.ContainsFunc(in.module.declared, func(s *symbol) bool { return s.kind == variableSymbol })
	for _, declared := range in.module.declared {
		s := in.substitutes[declared]
		if s == nil {
			continue
		}
		limit := ir.ConstantLevel
		if declared.kind == variableSymbol {
			limit = ir.StateLevel
		}
		if e := l.applied(s, l.root.bind(in.params...)); hasVariables && e.Level > limit {
			l.levels.errors.report(withCause(semanticError(in.span, "the substitution for %s must be %s, but is %s", declared.name, levelPhrases[limit], levelPhrases[e.Level]), e))
		}
	}
}

func (ls *levels) limit(p *ir.Param) ir.Level {
	if limit, ok := ls.limits[p]; ok {
		return limit
	}
	return ir.TemporalLevel
}

// operandLimit returns the highest level of a child of e.
func (ls *levels) operandLimit(e *ir.Expr, position int) ir.Level {
	switch e.Op {
	case ir.Call:
		return ls.limit(e.Def.Params[position])
	case ir.Prime, ir.Unchanged:
		return ir.StateLevel
	case ir.BoxAction, ir.AngleAction, ir.WeakFair, ir.StrongFair:
		if position == 1 {
			return ir.StateLevel
		}
	case ir.Forall, ir.Exists, ir.Function:
		if e.Bounds[0].Set == nil || position == len(e.Bounds) {
			return ir.TemporalLevel
		}
	case ir.Not, ir.And, ir.Or, ir.Implies, ir.Equiv, ir.If, ir.Case, ir.Record, ir.Let, ir.Lambda,
		ir.ParamRef, ir.Builtin, ir.Unsupported,
		ir.Always, ir.Eventually, ir.LeadsTo, ir.WhilePlus, ir.TemporalForall, ir.TemporalExists:
		return ir.TemporalLevel
	}
	return ir.ActionLevel
}

// checkOperand checks a child of e and restricts the parameters that decide its level.
func (ls *levels) checkOperand(e *ir.Expr, position int, child *ir.Expr, info levelInfo) {
	limit := ls.operandLimit(e, position)
	for _, p := range info.params {
		ls.limits[p] = min(limit, ls.limit(p))
		if ls.mayPrime(e, position) {
			ls.primed[p] = true
		}
	}
	if info.level <= limit {
		return
	}
	role := "an operand of this operator"
	switch {
	case e.Op == ir.Call:
		role = "the argument " + e.Def.Params[position].Name + " of " + e.Def.Name
	case e.Op == ir.Prime:
		role = "primed"
	case e.Op == ir.Unchanged:
		role = "the operand of UNCHANGED"
	case limit == ir.StateLevel:
		role = "a subscript"
	}
	ls.errors.report(withCause(semanticError(child.Span, "%s cannot be %s", levelPhrases[info.level], role), child))
}

// checkTemporal rejects the temporal formulas that stuttering steps could falsify.
func (ls *levels) checkTemporal(e *ir.Expr) {
	switch e.Op {
	case ir.Always, ir.Eventually, ir.LeadsTo, ir.WhilePlus, ir.And, ir.Or, ir.Implies, ir.Equiv, ir.Forall, ir.Exists:
	default:
		return
	}
	for child := range e.Children() {
		for child.Op == ir.Let {
			child = child.Args[0]
		}
		allowed := e.Op == ir.Always && child.Op == ir.BoxAction || e.Op == ir.Eventually && child.Op == ir.AngleAction
		if child.Level == ir.ActionLevel && !allowed {
			ls.errors.report(withCause(semanticError(child.Span, "an action cannot be used directly in a temporal formula"), child).
				WithRemedy("write [][A]_v or <><<A>>_v for an action A"))
		}
	}
}

// withCause notes a variable or operator in e that gives e its level.
func withCause(d *source.Diagnostic, e *ir.Expr) *source.Diagnostic {
	var cause *ir.Expr
	ir.Walk(e, func(x *ir.Expr) bool {
		if cause != nil || x.Level != e.Level {
			return false
		}
		inherited := x.Op == ir.Call
		for child := range x.Children() {
			inherited = inherited || child.Level == e.Level
		}
		if !inherited {
			cause = x
		}
		return inherited
	})
	if cause != nil && cause.Span.IsValid() && cause.Span != d.Span {
		d.WithNote(cause.Span, "%s is %s", cause.Span.Summary(40), levelPhrases[e.Level])
	}
	return d
}
