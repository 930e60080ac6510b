package tla

// This file counts the conjuncts of the next-state relation.

import (
	"cmp"
	"errors"
	"strings"

	"mc/internal/tla/ir"
	"mc/model/transition"
)

// conjuncts implements transition.System.Conjuncts. Counting evaluates each action a second time,
// so it is not available if an action is random or has an effect outside the model.
func (s *Spec) conjuncts() (list []transition.Conjunct, counters int, err error) {
	random := false
	ir.Walk(s.resolved.Next.Expr, func(e *ir.Expr) bool {
		random = random || e.Op == ir.Builtin && strings.Contains(e.Text, "!Random")
		return !random
	})
	if random || refuseEffects(s.resolved.Next.Expr, true) != nil {
		return nil, 0, errEffects
	}
	all, counters, err := s.program.Conjuncts()
	for _, c := range all {
		rule := cmp.Or(s.resolved.Next.Name, "Next")
		if c.Action >= 0 {
			rule = s.rules[c.Action].Name
		}
		list = append(list, transition.Conjunct{Rule: rule, Text: quoteSource(c.Expr.Span), Location: location(c.Expr.Span), Depth: c.Depth, Counter: 2 * c.Index})
	}
	return list, counters, err
}

var errEffects = errors.New("an action is random or has an effect outside the model, so it cannot be evaluated twice")

// countConjuncts implements transition.System.CountConjuncts.
func (w *worker) countConjuncts(s transition.Ptr, counters []uint64) bool {
	defer w.endExpansion()
	return w.beginExpansion().Count(w.state(s), counters) == nil
}
