package property

import (
	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/model/temporal"
)

var (
	trueFormula  = temporal.New(temporal.True)
	falseFormula = temporal.New(temporal.False)
)

func not(f *temporal.Formula) *temporal.Formula { return temporal.New(temporal.Not, f) }

// apply returns an operator applied to terms of the context of t.
func (t term) apply(op ir.Op, level ir.Level, args ...*ir.Expr) term {
	return term{&ir.Expr{Op: op, Level: level, Span: t.Span, Args: args, Instance: t.Instance}, t.in}
}

// formula translates a term that is not an action.
func (tr *Translator) formula(t term) *temporal.Formula {
	tr.count(t)
	if level := t.level(); level < ir.TemporalLevel {
		return tr.statePredicate(t, level)
	}
	switch t = tr.expanded(t); t.Op {
	case ir.Not:
		return not(tr.formula(t.arg(0)))
	case ir.And, ir.Or:
		return tr.junction(t)
	case ir.Forall, ir.Exists:
		f := temporal.New(map[ir.Op]temporal.Op{ir.Forall: temporal.And, ir.Exists: temporal.Or}[t.Op])
		tr.instances(t, func(body term) { f.Args = append(f.Args, tr.formula(body)) })
		return f
	case ir.Implies:
		if premise := tr.formula(t.arg(0)); premise != falseFormula {
			return temporal.New(temporal.Or, not(premise), tr.formula(t.arg(1)))
		}
		return trueFormula
	case ir.Equiv:
		right := tr.formula(t.arg(1))
		return conditional(tr.formula(t.arg(0)), right, not(right))
	case ir.If, ir.Case:
		return tr.cases(t, t.Args)
	case ir.Always, ir.Eventually:
		return tr.modal(t)
	case ir.LeadsTo:
		follows := temporal.New(temporal.Eventually, tr.formula(t.arg(1)))
		return temporal.New(temporal.Always, temporal.New(temporal.Or, not(tr.formula(t.arg(0))), follows))
	case ir.WeakFair, ir.StrongFair:
		step := t.apply(ir.AngleAction, ir.ActionLevel, t.Args...)
		op := map[ir.Op]temporal.Op{ir.WeakFair: temporal.Weak, ir.StrongFair: temporal.Strong}[t.Op]
		enabled := t.apply(ir.Enabled, ir.StateLevel, step.Expr)
		return temporal.New(op, tr.stateAtom(enabled), tr.stepAtom(step))
	case ir.TemporalForall, ir.TemporalExists:
		panic(refuse(t, `temporal quantification (\EE or \AA)`, "supply the hidden variables with a refinement mapping"))
	case ir.WhilePlus:
		panic(refuse(t, "the operator -+->", "express the property with [], <> and ~>"))
	}
	if t.level() < ir.TemporalLevel { // The definition does not use its temporal argument.
		return tr.formula(t)
	}
	panic(refuse(t, "a temporal formula as the operand of this operator", "combine temporal formulas with Boolean operators and quantifiers"))
}

func (tr *Translator) statePredicate(t term, level ir.Level) *temporal.Formula {
	switch {
	case t.Level == ir.ActionLevel:
		panic(refuse(t, "an action in this place of a temporal formula", "write [][A]_v or <><<A>>_v"))
	case level > ir.ConstantLevel:
		return tr.stateAtom(t)
	}
	code := tr.compile(t)
	if effects, _, _ := code.Effects(); effects&effect.Varying != 0 { // TLCGet has the level of a constant.
		return tr.stateAtom(t)
	}
	if must(tr.machine.Holds(code, nil, nil)) {
		return trueFormula
	}
	return falseFormula
}

func (tr *Translator) stateAtom(t term) *temporal.Formula {
	tr.States = append(tr.States, tr.compile(t))
	return &temporal.Formula{Op: temporal.State, Atom: len(tr.States) - 1}
}

func (tr *Translator) stepAtom(t term) *temporal.Formula {
	tr.Steps = append(tr.Steps, tr.compile(t))
	return &temporal.Formula{Op: temporal.Step, Atom: len(tr.Steps) - 1}
}

// junction translates a conjunction or disjunction up to a constant that decides it.
func (tr *Translator) junction(t term) *temporal.Formula {
	f, decisive := temporal.New(temporal.And), falseFormula
	if t.Op == ir.Or {
		f, decisive = temporal.New(temporal.Or), trueFormula
	}
	for i := range t.Args {
		arg := tr.formula(t.arg(i))
		if arg == decisive {
			return arg
		}
		f.Args = append(f.Args, arg)
	}
	return f
}

// cases translates pairs of condition and formula, followed by a default.
func (tr *Translator) cases(t term, arms []*ir.Expr) *temporal.Formula {
	if len(arms) == 0 {
		panic(refuse(t, "a temporal CASE in which no constant condition is true", "add an OTHER arm"))
	}
	first := tr.formula(term{arms[0], t.in})
	switch {
	case len(arms) == 1:
		return first
	case first == trueFormula:
		return tr.formula(term{arms[1], t.in})
	case first == falseFormula:
		return tr.cases(t, arms[2:])
	}
	return conditional(first, tr.formula(term{arms[1], t.in}), tr.cases(t, arms[2:]))
}

func conditional(condition, then, otherwise *temporal.Formula) *temporal.Formula {
	return temporal.New(temporal.Or, temporal.New(temporal.And, condition, then), temporal.New(temporal.And, not(condition), otherwise))
}

// modal translates []F or <>F. A step atom must be false for a step that repeats its
// state, so [A]_v is the negation of an atom.
func (tr *Translator) modal(t term) *temporal.Formula {
	switch operand := t.arg(0); {
	case t.Op == ir.Always && tr.isAction(operand, ir.BoxAction):
		return temporal.New(temporal.Always, not(tr.stepAtom(t.apply(ir.Not, ir.ActionLevel, operand.Expr))))
	case t.Op == ir.Always:
		return temporal.New(temporal.Always, tr.formula(operand))
	case tr.isAction(operand, ir.AngleAction):
		return temporal.New(temporal.Eventually, tr.stepAtom(operand))
	default:
		return temporal.New(temporal.Eventually, tr.formula(operand))
	}
}

// isAction reports whether t is an action of the given form. It refuses any other action.
func (tr *Translator) isAction(t term, form ir.Op) bool {
	body := t.unfolded()
	if body.Op != form && body.Level == ir.ActionLevel {
		panic(refuse(t, "an action in this place of a temporal formula", "write [][A]_v or <><<A>>_v"))
	}
	return body.Op == form
}
