package unbounded

// This file builds a state that can be each state of the inductive invariant.

import "mc/internal/tla/ir"

// A candidate can be each state with finite sets that satisfies the type conditions.
type candidate struct {
	outcome
	typedBy int // the number of leading lemmas that include all those conditions
}

// A typeCondition is a conjunct x = e, x \in S or x \subseteq S of a lemma.
type typeCondition struct {
	variable *ir.Variable
	expr     *ir.Expr
	scope    *scope
	lemma    int
}

func (t *translator) typeConditions(x *ir.Expr, s *scope, lemma int) (conditions []typeCondition) {
	t.Spend(16)
	switch x, s = s.Resolve(x, binding{}); x.Op {
	case ir.And:
		for _, conjunct := range x.Args {
			conditions = append(conditions, t.typeConditions(conjunct, s, lemma)...)
		}
	case ir.Eq, ir.In, ir.SubsetEq:
		if v := s.Target(x.Args[0], true); v != nil {
			return []typeCondition{{v, x, s, lemma}}
		}
	}
	return conditions
}

// candidate gives each variable the form of its first type condition that has a translation.
// The conditions may come in any order, so it repeats them while that assigns more variables.
// Their doubts count when the lemmas are evaluated.
func (t *translator) candidate(lemmas []ir.Formula, empty *state) (c candidate, err error) {
	var conditions []typeCondition
	for i, lemma := range lemmas {
		conditions = append(conditions, t.typeConditions(lemma.Expr, nil, i)...)
	}
	c.outcome = outcome{t.True, empty}
	for previous := (*state)(nil); c.state != previous; {
		previous, err = c.state, nil
		for _, condition := range conditions {
			v := condition.variable
			if c.variables[v.Index] != nil {
				continue
			}
			refusal := t.try(func() {
				t.enter(condition.expr)
				x := t.assignable(condition.expr, inState(c.state).in(condition.scope), supply{name: v.Name, finite: true})
				c = candidate{outcome{t.And(c.when, x.when), c.with(v, x.value)}, max(c.typedBy, condition.lemma+1)}
			})
			if err == nil {
				err = refusal
			}
		}
	}
	complete := &state{}
	for _, v := range c.variables {
		if v == nil {
			v = t.untyped
		}
		complete.variables = append(complete.variables, v)
	}
	c.state = complete
	return c, err
}
