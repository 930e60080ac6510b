// Package unchanged finds the variables that an action both assigns and lists under UNCHANGED.
// Such an action has no step that changes the variable, which can hide a violation.
//
// TLC warns when it evaluates such a step. This package reads the formula instead, so the result
// does not depend on the kind of search. It reports a conjunction in which one conjunct assigns
// a variable and another keeps it, if at least one of the two does so in all of its branches,
// or if the first already gives the variable a value in every branch. Other conditional conjuncts
// are not reported, because their conditions may exclude each other. Neither is an UNCHANGED that
// selects among the disjuncts of an action; see filter.go.
package unchanged

import (
	"cmp"
	"maps"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// The analysis does not look beyond these limits.
const (
	maxExpressions = 1_000_000
	maxDepth       = 1_000
)

// Conflict is a variable that one conjunct assigns and another lists under UNCHANGED.
type Conflict struct {
	Variable       *ir.Variable
	Assigned, Kept source.Span
}

// Find returns the conflicts of an action. The function constant returns the value of a
// Boolean expression without parameters or variables, so that Find can skip dead branches.
// Find calls it only for an action that seems to have a conflict.
func Find(action *ir.Expr, constant func(*ir.Expr) (value, known bool)) []Conflict {
	a := &analysis{}
	if a.action(action, nil) == nil || len(a.conflicts) == 0 {
		return nil
	}
	a = &analysis{constant: constant}
	a.action(action, nil)
	return a.conflicts
}

// Variables returns the variables to which every step of an action gives a value. For UNCHANGED e,
// they are the variables that e names directly or in tuples. If a condition in e is not
// literally TRUE or FALSE, the result includes the variables of both branches.
func Variables(action *ir.Expr) (variables []*ir.Variable) {
	literal := func(e *ir.Expr) (value, known bool) { return e.Int == 1, e.Op == ir.Bool }
	a := &analysis{constant: literal, keepsBranches: true}
	if s := a.action(action, nil); s != nil {
		variables = slices.DeleteFunc(sorted(s.valued), func(v *ir.Variable) bool { return !s.valued[v].always })
	}
	return variables
}

type analysis struct {
	constant           func(*ir.Expr) (value, known bool) // nil in the first pass
	keepsBranches      bool                               // UNCHANGED of an IF or a CASE keeps the variables of each possible branch
	frozen             uses                               // if set, a step that assigns one of these variables is impossible, and no conflict is reported
	conflicts          []Conflict
	expressions, depth int
	recursing          []*ir.Def
}

// A use is an assignment of a variable, or its occurrence under UNCHANGED.
type use struct {
	at     source.Span
	always bool // every branch of the action has such a use
	choice bool // the assignment has the form x' \in S

	inDisjunct bool // the assignment is in one of the actions that a disjunction lists
}

type uses map[*ir.Variable]use

// A summary describes the steps of an action. A nil summary stands for an action without steps.
type summary struct {
	assigned, kept uses
	valued         uses // assigned, kept, or equated with their old values
}

func newSummary() *summary { return &summary{uses{}, uses{}, uses{}} }

// A binding is a list of the arguments in scope.
type binding struct {
	param    *ir.Param
	argument *ir.Expr
	scope    *binding // of the argument
	outer    *binding
}

func bind(params []*ir.Param, args []*ir.Expr, scope, outer *binding) *binding {
	for i, p := range params {
		outer = &binding{p, args[i], scope, outer}
	}
	return outer
}

// expand replaces the definitions and parameters at the top of e by what they stand for.
func (a *analysis) expand(e *ir.Expr, scope *binding) (*ir.Expr, *binding) {
	for ; a.expressions < maxExpressions; a.expressions++ {
		switch {
		case e.Op == ir.Let || e.Op == ir.InLambda || e.Op == ir.Substituted:
			e = e.Args[0]
		case e.Op == ir.Call && !e.Def.Recursive && !e.Def.Function:
			var outer *binding
			if e.Def.Local {
				outer = scope
			}
			e, scope = e.Def.Body, bind(e.Def.Params, e.Args, scope, outer)
		case e.Op == ir.ParamRef:
			b := scope
			for b != nil && b.param != e.Param {
				b = b.outer
			}
			switch {
			case b != nil && len(e.Args) == 0:
				e, scope = b.argument, b.scope
			case b != nil && b.argument.Op == ir.Lambda:
				e, scope = b.argument.Def.Body, bind(b.argument.Def.Params, e.Args, scope, b.scope)
			default:
				return e, scope
			}
		default:
			return e, scope
		}
	}
	return e, scope
}

func (a *analysis) action(e *ir.Expr, scope *binding) *summary {
	a.expressions++
	a.depth++
	defer func() { a.depth-- }()
	s := newSummary()
	if a.depth > maxDepth || a.expressions > maxExpressions {
		return s
	}
	if value, known := a.truth(e, scope); known && !value {
		return nil
	}
	written := e
	switch e, scope = a.expand(e, scope); e.Op {
	case ir.And:
		return a.conjunction(e.Args, scope)
	case ir.Or:
		if s = a.disjunction(e.Args, scope); listsActions(written, e) {
			return inDisjuncts(s)
		}
		return s
	case ir.If, ir.Case:
		return a.disjunction(a.arms(e.Args, scope), scope)
	case ir.Exists, ir.AngleAction:
		if s = a.action(e.Args[0], scope); written.Op == ir.Call && withoutQuantifiers(e).Op == ir.Or {
			return inDisjuncts(s) // The name also stands for the disjunction in Next == \E n \in Nodes : A \/ B.
		}
		return s
	case ir.Forall, ir.BoxAction:
		return either(a.action(e.Args[0], scope), s)
	case ir.Implies:
		if value, known := a.truth(e.Args[0], scope); value || !known {
			return either(a.action(e.Args[1], scope), s)
		}
	case ir.Call: // The recursive calls in the body add no assignment.
		if e.Def.Recursive && !e.Def.Function && !slices.Contains(a.recursing, e.Def) {
			a.recursing = append(a.recursing, e.Def)
			defer func() { a.recursing = a.recursing[:len(a.recursing)-1] }()
			return a.action(e.Def.Body, bind(e.Def.Params, e.Args, scope, scope))
		}
	case ir.Compose: // The steps of the parts have different variables.
		a.disjunction(e.Args, scope)
	case ir.Unchanged:
		a.keep(s.kept, e.Args[0], scope, e.Span)
		s.valued.addConjunct(s.kept)
	case ir.Eq, ir.In, ir.SubsetEq:
		if left, inner := a.expand(e.Args[0], scope); left.Op == ir.Prime && (e.Op == ir.Eq || !a.isType(e.Args[1], scope)) {
			if v := a.variable(left.Args[0], inner); v != nil {
				if s.valued[v] = (use{at: e.Span, always: true, choice: e.Op != ir.Eq}); v != a.variable(e.Args[1], scope) {
					if _, isFrozen := a.frozen[v]; isFrozen {
						return nil
					}
					s.assigned[v] = s.valued[v]
				}
			}
		}
	}
	return s
}

// variable returns the variable that e stands for, or nil.
func (a *analysis) variable(e *ir.Expr, scope *binding) *ir.Variable {
	if e, _ = a.expand(e, scope); e.Op == ir.Var {
		return e.Var
	}
	return nil
}

// isType reports whether e is a standard infinite set. Membership in it is a test, and cannot assign a variable.
func (a *analysis) isType(e *ir.Expr, scope *binding) bool {
	e, _ = a.expand(e, scope)
	return e.Op == ir.Strings || e.Op == ir.Builtin && slices.Contains([]string{"Naturals!Nat", "Integers!Int", "Sequences!Seq"}, e.Text)
}

// keep adds the variables of the operand of UNCHANGED.
func (a *analysis) keep(kept uses, e *ir.Expr, scope *binding, at source.Span) {
	switch e, scope = a.expand(e, scope); e.Op {
	case ir.Var:
		kept[e.Var] = use{at: at, always: true}
	case ir.Tuple:
		for _, component := range e.Args {
			a.keep(kept, component, scope, at)
		}
	case ir.If, ir.Case:
		if !a.keepsBranches {
			return
		}
		for _, arm := range a.arms(e.Args, scope) {
			a.keep(kept, arm, scope, at)
		}
	}
}

// truth returns the value of a condition that depends only on constants.
func (a *analysis) truth(e *ir.Expr, scope *binding) (value, known bool) {
	if a.constant == nil {
		return false, false
	}
	switch e, scope = a.expand(e, scope); {
	case e.Op == ir.Not:
		value, known = a.truth(e.Args[0], scope)
		return !value, known
	case e.Level != ir.ConstantLevel:
		return false, false
	}
	closed := true
	ir.Walk(e, func(x *ir.Expr) bool {
		closed = closed && x.Op != ir.ParamRef && (x.Op != ir.Call || !x.Def.Local)
		return closed
	})
	if !closed {
		return false, false
	}
	return a.constant(e)
}

// arms returns the values of an IF or a CASE whose guards are not always false.
func (a *analysis) arms(args []*ir.Expr, scope *binding) (arms []*ir.Expr) {
	for ; len(args) > 1; args = args[2:] {
		if value, known := a.truth(args[0], scope); known && value {
			return append(arms, args[1])
		} else if !known {
			arms = append(arms, args[1])
		}
	}
	return append(arms, args...)
}

func (a *analysis) disjunction(branches []*ir.Expr, scope *binding) (s *summary) {
	for _, branch := range branches {
		s = either(s, a.action(branch, scope))
	}
	return s
}

// either returns the summary of a disjunction. It reuses its arguments.
func either(s, t *summary) *summary {
	if s == nil || t == nil {
		return cmp.Or(s, t)
	}
	s.assigned.addBranch(t.assigned)
	s.kept.addBranch(t.kept)
	s.valued.addBranch(t.valued)
	return s
}

func (u uses) addBranch(branch uses) {
	for v, old := range u {
		old.always = old.always && branch[v].always
		u[v] = old
	}
	for v, added := range branch {
		if _, ok := u[v]; !ok {
			added.always = false
			u[v] = added
		}
	}
}

func (u uses) addConjunct(conjunct uses) {
	for v, added := range conjunct {
		if old, ok := u[v]; !ok || added.always && !old.always {
			u[v] = added
		}
	}
}

func (a *analysis) conjunction(conjuncts []*ir.Expr, scope *binding) *summary {
	s, before := newSummary(), len(a.conflicts)
	for i, conjunct := range conjuncts {
		next := a.action(conjunct, scope)
		if next == nil {
			a.conflicts = a.conflicts[:before]
			return nil
		}
		earlier, later := a.newSelection(conjuncts[:i], scope, s, next), a.newSelection(conjuncts[i:i+1], scope, next, s)
		for _, v := range sorted(next.kept) {
			if assigned, ok := s.assigned[v]; ok && (s.valued[v].always || next.kept[v].always) && !earlier.isFilter(v) {
				a.report(Conflict{v, assigned.at, next.kept[v].at})
			}
		}
		// After UNCHANGED, an assignment is only a test. That is a common way to select steps, as in
		// Next /\ x' \in Allowed, unless the UNCHANGED is in every branch or no branch assigns x.
		for _, v := range sorted(next.assigned) {
			assigned := next.assigned[v]
			kept, isKept := s.kept[v]
			_, isAssigned := s.assigned[v]
			if assigned.choice && isKept { // A choice counts only if the UNCHANGED is itself one of the conjuncts.
				isKept = slices.ContainsFunc(conjuncts, func(e *ir.Expr) bool {
					e, _ = a.expand(e, scope)
					return e.Span == kept.at
				})
			}
			if isKept && (kept.always || assigned.always && !isAssigned) && !later.isFilter(v) {
				a.report(Conflict{v, assigned.at, kept.at})
			}
		}
		s.assigned.addConjunct(next.assigned)
		s.kept.addConjunct(next.kept)
		s.valued.addConjunct(next.valued)
	}
	return s
}

func sorted(u uses) []*ir.Variable {
	return slices.SortedFunc(maps.Keys(u), func(v, w *ir.Variable) int { return cmp.Compare(v.Index, w.Index) })
}

// report adds a conflict, unless its variable has one at the same UNCHANGED.
func (a *analysis) report(c Conflict) {
	if !slices.ContainsFunc(a.conflicts, func(old Conflict) bool { return old.Variable == c.Variable && old.Kept == c.Kept }) {
		a.conflicts = append(a.conflicts, c)
	}
}
