package tla

// This file selects and evaluates the values that the explanation of a formula shows.

import (
	"slices"
	"strings"

	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
)

// Limits on the operands of one clause.
const (
	maxOperands  = 6               // that it shows
	maxEvaluated = 4 * maxOperands // that it evaluates
)

// operands collects the values that explain a Boolean expression.
type operands struct {
	w           *worker
	bound       []eval.Named
	state, next eval.State
	stated      []model.Field // the values that the explanation has already given
	isPremise   bool          // the explanation does not look into definitions

	values    []model.Field
	evaluated int
}

// truth is what the reader knows about the value of a Boolean expression.
type truth int8

const (
	knownFalse truth = -1
	unknown    truth = 0
	knownTrue  truth = 1
)

// addFact adds the identifiers and the compared values of a fact, and the values that reach it from other modules or files.
func (x *operands) addFact(fact eval.Fact) {
	known := knownFalse
	if fact.True {
		known = knownTrue
	}
	x.addIdentifiers(fact.Expr)
	x.addCondition(fact.Expr, known)
	if x.isPremise {
		return
	}
	x.addMapped(fact.Expr)
	if x.state == nil { // An assumption depends only on constants.
		for _, call := range x.w.spec.constantsIn(fact.Expr) {
			if call.Def != fact.Expr.Def {
				x.addValue(call)
			}
		}
	}
}

func lookup(bound []eval.Named, p *ir.Param) (value.Value, bool) {
	if i := slices.IndexFunc(bound, func(b eval.Named) bool { return b.Param == p }); i >= 0 {
		return bound[i].Value, true
	}
	return value.None, false
}

// compileAgain returns nil if e cannot be evaluated again on its own.
func (w *worker) compileAgain(e *ir.Expr, bound []eval.Named) *eval.Formula {
	var bindings []eval.Binding
	safe := refuseEffects(e, true) == nil
	ir.Walk(e, func(part *ir.Expr) bool {
		if part.Op == ir.ParamRef && part.Param.Arity == 0 {
			if v, found := lookup(bound, part.Param); found {
				bindings = append(bindings, eval.Binding{Param: part.Param, Value: v})
			}
		}
		// A parameter is bound to its value, so priming it would have no effect.
		safe = safe && !(part.Op == ir.Prime && usesParameters(part, bound))
		return safe
	})
	if !safe {
		return nil
	}
	code, _ := w.spec.program.PlainFormula(e, bindings...)
	return code
}

// usesParameters reports whether e, or a definition that it calls, uses one of some identifiers.
func usesParameters(e *ir.Expr, bound []eval.Named) (uses bool) {
	ir.Walk(e, func(part *ir.Expr) bool {
		if part.Op == ir.ParamRef {
			_, found := lookup(bound, part.Param)
			uses = uses || found
		}
		return !uses
	})
	return uses
}

// evaluate returns the value of e, or value.None if it has none on its own or might get another one now.
func (x *operands) evaluate(e *ir.Expr, state, next eval.State) value.Value {
	code := x.w.compileAgain(e, x.bound)
	if effects, _ := effectsOf(code); code == nil || effects&(effect.Random|effect.Clock) != 0 {
		return value.None
	}
	h := x.w.heap()
	output := h.Output
	h.Output = nil
	v, err := x.w.machine(0).Value(code, state, next)
	if h.Output = output; err != nil {
		return value.None
	}
	return v
}

// show adds a value, unless the reader already has it.
func (x *operands) show(name string, v value.Value) {
	f := model.Field{Name: name, Value: x.w.heap().Brief(v)}
	isLiteral := strings.ReplaceAll(f.Name, " ", "") == strings.ReplaceAll(f.Value, " ", "")
	isStated := false
	for _, old := range slices.Concat(x.stated, x.values) {
		if old.Name == name {
			isStated = old.Value == f.Value
		}
	}
	if !isLiteral && !isStated {
		x.values = append(x.values, f)
	}
}

// addIdentifiers adds the parameters and bound identifiers in the text of e.
func (x *operands) addIdentifiers(e *ir.Expr) {
	if e.Op == ir.ParamRef {
		if v, found := lookup(x.bound, e.Param); found {
			x.show(e.Param.Name, v)
		}
	}
	for child := range e.Children() {
		x.addIdentifiers(child)
	}
}

// addCondition adds the operands of the comparisons in a Boolean expression.
// It omits the values that follow from what is known about the expression.
func (x *operands) addCondition(e *ir.Expr, known truth) {
	switch e.Op {
	case ir.Not, ir.And, ir.Or, ir.Implies, ir.Equiv, ir.If, ir.Case, ir.Let, ir.Forall, ir.Exists:
		for _, b := range e.Bounds {
			if b.Set != nil {
				x.addValue(b.Set)
			}
		}
		if e.Op == ir.Exists && e.Level == ir.ActionLevel && len(x.values) > 0 {
			return // The body of an action is too large to explain without a witness.
		}
		for i, a := range e.Args {
			x.addCondition(a, truthOfOperand(e, i, known))
		}
	case ir.Eq, ir.NotEq, ir.In, ir.NotIn, ir.SubsetEq, ir.Builtin:
		isEqual := e.Op == ir.Eq && known == knownTrue || e.Op == ir.NotEq && known == knownFalse
		if isEqual && slices.ContainsFunc(e.Args, isLiteral) {
			return
		}
		for _, a := range e.Args {
			x.addValue(a)
		}
	case ir.Unchanged:
		x.addChanged(e)
	case ir.Call:
		x.addCall(e, known)
	default:
		if known == unknown {
			x.addValue(e)
		}
	}
}

// truthOfOperand returns what follows for operand i from the value of the logical operation e.
func truthOfOperand(e *ir.Expr, i int, known truth) truth {
	switch {
	case e.Op == ir.Not, e.Op == ir.Implies && known == knownFalse && i == 0:
		return -known
	case e.Op == ir.Let,
		known == knownTrue && (e.Op == ir.And || e.Op == ir.Forall),
		known == knownFalse && (e.Op == ir.Or || e.Op == ir.Exists || e.Op == ir.Implies):
		return known
	}
	return unknown
}

// isLiteral reports whether the text of e is its value.
func isLiteral(e *ir.Expr) bool {
	switch e.Op {
	case ir.Call:
		return e.Def.Body.Op == ir.ModelValue && e.Def.Body.Text == e.Def.Name
	case ir.SetEnum, ir.Tuple, ir.Builtin:
		if e.Op == ir.Builtin && e.Text != "Naturals!.." {
			return false
		}
		return !slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return !isLiteral(a) })
	}
	return e.Op <= ir.Strings
}

// addCall adds the values behind a predicate: its arguments, and the operands in its definition. Only those
// parameters have values there that the call passes under their own names, so that every name has one meaning.
func (x *operands) addCall(e *ir.Expr, known truth) {
	if known == unknown && x.addOwnValue(e) {
		return
	}
	for _, a := range e.Args {
		x.addValue(a)
	}
	d := e.Def
	if x.isPremise || d.Library || d.Recursive || e.Level > ir.StateLevel || x.isFull() {
		return
	}
	x.evaluated++
	outer := x.bound
	defer func() { x.bound = outer }()
	x.bound = slices.DeleteFunc(slices.Clone(outer), func(b eval.Named) bool { return slices.Contains(d.Params, b.Param) })
	for i, p := range d.Params {
		if v, found := lookup(outer, e.Args[i].Param); found && e.Args[i].Op == ir.ParamRef && e.Args[i].Param.Name == p.Name {
			x.bound = append(x.bound, eval.Named{Name: p.Name, Value: v, Param: p})
		}
	}
	x.addCondition(d.Body, known)
}

func (x *operands) isFull() bool { return len(x.values) >= maxOperands || x.evaluated >= maxEvaluated }

// addOwnValue adds the value of e, and reports whether e has one on its own.
func (x *operands) addOwnValue(e *ir.Expr) bool {
	if x.isFull() {
		return false
	}
	x.evaluated++
	v := x.evaluate(e, x.state, x.next)
	if v != value.None {
		x.show(quoteSource(e.Span), v)
	}
	return v != value.None
}

// addValue adds the value of e or, if it has none on its own, the values of its parts.
func (x *operands) addValue(e *ir.Expr) {
	isConstructor := e.Op == ir.SetEnum || e.Op == ir.Tuple || e.Op == ir.Record
	switch {
	case isLiteral(e), e.Op == ir.ParamRef, e.Op == ir.Lambda, x.isFull():
	case !isConstructor && x.addOwnValue(e), e.Op == ir.Prime:
	default:
		for child := range e.Children() {
			x.addValue(child)
		}
		if e.Op == ir.Call && !x.isPremise && !e.Def.Library && !e.Def.Recursive && e.Level == ir.StateLevel {
			x.addVariables(e.Def.Body)
		}
	}
}

// addVariables adds the variables that e reads.
func (x *operands) addVariables(e *ir.Expr) {
	ir.Walk(e, func(part *ir.Expr) bool {
		if part.Op == ir.Var && x.state != nil && !x.isFull() {
			x.show(part.Var.Name, x.state[part.Var.Index])
		}
		return part.Op != ir.Substituted
	})
}

// addChanged adds the variables of an UNCHANGED that have a different next value.
func (x *operands) addChanged(e *ir.Expr) {
	ir.Walk(e, func(part *ir.Expr) bool {
		if part.Op != ir.Var || x.next == nil {
			return part.Op != ir.Substituted
		}
		before, after, h := x.state[part.Var.Index], x.next[part.Var.Index], x.w.heap()
		if after != value.None && h.Show(before, transition.MaxShown) != h.Show(after, transition.MaxShown) {
			x.show(part.Var.Name, before)
			x.show(part.Var.Name+"'", after)
		}
		return false
	})
}

// addMapped adds the values that a refinement mapping gives the variables of an instance, which no trace shows.
func (x *operands) addMapped(e *ir.Expr) {
	seen := map[*ir.Variable]bool{}
	ir.Walk(e, func(e *ir.Expr) bool {
		if e.Op != ir.Substituted || seen[e.Var] {
			return e.Op != ir.Substituted
		}
		seen[e.Var] = true
		before := x.evaluate(e.Args[0], x.state, nil)
		if before == value.None { // The formula may not have needed this value.
			return false
		}
		x.show(e.Var.Name, before)
		if x.next == nil {
			return false
		}
		if after := x.evaluate(e.Args[0], x.next, nil); after != value.None && after != before {
			x.show(e.Var.Name+"'", after)
		}
		return false
	})
}

// constantsIn returns a use of each constant in e to which the configuration gives a value.
func (s *Spec) constantsIn(e *ir.Expr) (calls []*ir.Expr) {
	constants := s.Constants()
	ir.Walk(e, func(e *ir.Expr) bool {
		if e.Op != ir.Call || e.Def.Replaced {
			return true
		}
		if text := constants[e.Def.Name]; text != "" && text != e.Def.Name {
			calls = append(calls, e)
			delete(constants, e.Def.Name)
		}
		return true
	})
	return calls
}
