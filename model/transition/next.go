package transition

// This file supports models that generate all successors of a state in one function.
// The successors of different rules can then interleave, as they do in the TLA+
// action \E p \in P : A(p) \/ B(p).

import (
	"slices"

	"mc/model"
)

// NextFunc is a next-state function, which generates the successors of all rules at once. TLA+
// models have one in place of a function for each rule.
//
// A NextFunc passes each successor of s to emit, which copies it. The emit function may call other
// functions of the model, and it may panic. A successor must be aligned like the fields of a state,
// and must not change until emit returns. A returned error becomes a [Failure].
type NextFunc func(s Ptr, emit func(model.Action, Ptr)) error

// SetNext makes next the next-state function of sys, and derives the Expand function of every rule
// from it. The field Rules must already list the rules.
func (sys *System) SetNext(next NextFunc) {
	if sys.Effects != nil {
		next = sys.recallSteps(next)
	}
	sys.next, sys.ListNext, sys.Rules = next, nil, slices.Clone(sys.Rules)
	for i := range sys.Rules {
		sys.Rules[i].Expand = func(s Ptr, out *Steps) {
			err := next(s, func(a model.Action, after Ptr) {
				if int(a.Rule) == i {
					untyped.Emit(out, a, after)
				}
			})
			if err != nil {
				Fail(err)
			}
		}
	}
}

// Next returns the next-state function that [System.SetNext] has set, or nil.
func (sys *System) Next() NextFunc { return sys.next }

// HasNext reports whether the model has a [NextFunc]. If so, the Expand function of one rule costs
// as much as expanding all rules.
func (sys *System) HasNext() bool { return sys.next != nil }

// Sequential reports whether a breadth-first search of sys must give the same result as a
// single-threaded search with a FIFO queue, as in TLC. That is true of a model with a [NextFunc], a
// Key or SideData.
func (sys *System) Sequential() bool { return sys.next != nil || sys.Key != nil || sys.SideData != nil }

// disableRulesExcept marks the rules that kept lacks as absent. Removing them would
// change the indices that a NextFunc emits.
func (sys *System) disableRulesExcept(kept *model.Model[Raw]) {
	sys.Rules = slices.Clone(sys.Rules)
	for i := range sys.Rules {
		if r := &sys.Rules[i]; kept.Rule(r.Name) < 0 {
			r.Absent, sys.ListNext = true, nil
		}
	}
}

// AbsentRules returns the Absent flag of each rule, which marks a disabled rule, by index. It
// returns nil if no rule is absent.
func AbsentRules(rules []Rule) (absent []bool) {
	for i := range rules {
		if !rules[i].Absent {
			continue
		}
		if absent == nil {
			absent = make([]bool, len(rules))
		}
		absent[i] = true
	}
	return absent
}

// receiveWith sets the function that receives the wanted successors from a NextFunc.
func (g *Stepper) receiveWith(receive func(model.Action, Ptr)) {
	g.emit = func(a model.Action, s Ptr) {
		if (g.rule == allRules || g.rule == int(a.Rule)) && !g.sys.Rules[a.Rule].Absent {
			receive(a, s)
		}
	}
}

// callNext applies the model's NextFunc to the current state.
func (g *Stepper) callNext(rule int) {
	g.rule = rule
	if err := g.sys.next(g.current, g.emit); err != nil {
		g.gatherer.Flush() // These successors precede the failure.
		Fail(err)
	}
}
