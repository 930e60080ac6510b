package tla

// This file attributes the work of a search to the parts of the model. A machine polls at regular intervals
// of work, and each poll charges the interval to the part that is running. The result is a sample of the
// real search, with its caches and its compiled code, and it costs nothing between the polls.

import (
	"fmt"
	"slices"
	"sync/atomic"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/model/transition"
)

// An account is a part of a model whose work is counted separately.
type account struct {
	name     string // as a message shows it
	formulas []*eval.Formula
	ofSteps  bool // the formulas need a successor
}

// These accounts precede those of the constraints and properties.
const (
	otherAccount = iota // such as the work of SYMMETRY
	initAccount
	nextAccount
)

// openAccounts lists the parts of s. Every copy of s has the same list.
func (s *Spec) openAccounts() {
	if s.accounts = []account{{}}; !s.HasBehavior() {
		return
	}
	s.accountIndex = map[*ir.Expr]int{}
	add := func(name string, ofSteps bool, formulas ...*eval.Formula) {
		for _, f := range formulas {
			if _, taken := s.accountIndex[f.Expr()]; !taken {
				s.accountIndex[f.Expr()] = len(s.accounts)
			}
		}
		s.accounts = append(s.accounts, account{name, formulas, ofSteps})
	}
	addEach := func(kind string, ofSteps bool, formulas []formula) {
		for _, f := range formulas {
			add(describeFormula(kind, f.Formula), ofSteps, f.code)
		}
	}
	add("the initial predicate", false, s.program.Behavior()[0])
	add("the next-state relation", false, s.program.Behavior()[1])
	addEach("invariant", false, s.invariants)
	addEach("constraint", false, s.constraints)
	addEach("action constraint", true, s.actionConstraints)
	for _, p := range s.asked {
		add("the predicate "+p.Name, true, p.negated)
	}
	for _, part := range s.parts {
		add(describeFormula("property", part.whole), part.kind == transition.ActionPart, part.conjuncts...)
	}
	if l := s.liveness; l != nil {
		add("the liveness properties and fairness conditions", true, slices.Concat(l.states, l.steps)...)
	}
	for _, part := range s.view {
		if part.code != nil {
			add(describeFormula("VIEW", *s.resolved.View), false, part.code)
		}
	}
}

func describeFormula(kind string, f ir.Formula) string {
	if !f.Span.IsValid() {
		return fmt.Sprintf("the %s %s", kind, f.Name)
	}
	return fmt.Sprintf("the %s %s (%s)", kind, f.Name, location(f.Span))
}

// accountOf returns the account of some formulas that are evaluated together, or otherAccount if they have several.
func (s *Spec) accountOf(formulas []*eval.Formula) (index int) {
	for i, f := range formulas {
		if own := s.accountIndex[f.Expr()]; i == 0 {
			index = own
		} else if own != index {
			return otherAccount
		}
	}
	return index
}

// A ledger has the work of each account. The workers and copies of a System share one. It may be nil.
type ledger []atomic.Int64

func (l ledger) charge(account int, work int64) {
	if account < len(l) {
		l[account].Add(work)
	}
}

// since returns the work of each account after an earlier result of since, which may be nil.
func (l ledger) since(earlier []int64) []int64 {
	work := make([]int64, len(l))
	for i := range l {
		if work[i] = l[i].Load(); earlier != nil {
			work[i] -= earlier[i]
		}
	}
	return work
}
