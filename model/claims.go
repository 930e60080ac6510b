package model

import "unsafe"

// Invariant returns the property that check returns nil in every reachable state. An error from
// check is a violation, and its text appears in the counterexample. The argument doc is one
// sentence that states the property.
func Invariant[S comparable](name, doc string, check func(s *S) error) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: Always, State: check}
}

// ActionProperty returns a property of steps. It holds if check returns nil for every step from a
// reachable state. That includes a step to a state that the search has already visited. Use it for
// a requirement that compares the states before and after a step, such as "the counter never
// decreases".
func ActionProperty[S comparable](name, doc string, check func(before *S, a Action, after *S) error) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: Step, Step: check}
}

// Goal returns the property that some reachable state satisfies reached. Use a goal to show that
// the invariants do not hold merely because nothing happens. A goal has OnRequest set, so mc looks
// for it only if a check names it.
func Goal[S comparable](name, doc string, reached func(s *S) bool) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: Reachable, Goal: reached, OnRequest: true}
}

// Guarantee returns the liveness property that every fair trace eventually reaches a state that
// satisfies to. In TLA+, this is <>to.
func Guarantee[S comparable](name, doc string, to func(s *S) bool) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: Eventually, To: to}
}

// Recurrence returns the liveness property that to is true infinitely often in every fair trace. In
// TLA+, this is []<>to.
func Recurrence[S comparable](name, doc string, to func(s *S) bool) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: AlwaysEventually, To: to}
}

// Persistence returns the liveness property that to eventually stays true forever in every fair
// trace. In TLA+, this is <>[]to.
func Persistence[S comparable](name, doc string, to func(s *S) bool) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: EventuallyAlways, To: to}
}

// Response returns the liveness property that from leads to to. In every fair trace, whenever from
// is true, to must be true in the same state or a later one. In TLA+, this is from ~> to.
func Response[S comparable](name, doc string, from, to func(s *S) bool) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: LeadsTo, From: from, To: to}
}

// RecurringStep returns the liveness property that every fair trace has infinitely many steps that
// satisfy taken. In TLA+, this is []<><<taken>>_vars.
//
// A step is a pair of states. It counts if any action between the two states satisfies taken. A
// step that leaves the state unchanged never counts.
func RecurringStep[S comparable](name, doc string, taken func(before *S, a Action, after *S) bool) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: AlwaysEventuallyHas, Taken: taken}
}

// CeasingStep returns the liveness property that every fair trace has only finitely many steps that
// satisfy taken. Steps count as for [RecurringStep].
func CeasingStep[S comparable](name, doc string, taken func(before *S, a Action, after *S) bool) Property[S] {
	return Property[S]{Name: name, Doc: doc, Kind: EventuallyNeverHas, Taken: taken}
}

// ForEach returns the conjunction of several liveness properties, such as one for each node. All of
// them must have the same [Kind]. A counterexample names the member that is violated.
func ForEach[S comparable](name, doc string, each ...Property[S]) Property[S] {
	p := Property[S]{Name: name, Doc: doc, Each: each}
	if len(each) > 0 {
		p.Kind = each[0].Kind
	}
	return p
}

// Instances returns the members of a property that [ForEach] made. Each member gets the fairness,
// the premise and the Given conditions of p. For any other property, the result contains only p.
func (p *Property[S]) Instances() []Property[S] {
	return *(*[]Property[S])(instances(unsafe.Pointer(p)))
}

// instances returns a pointer to the result of Property.Instances.
//
//go:noinline
func instances(property unsafe.Pointer) unsafe.Pointer {
	p := (*Property[raw])(property)
	if len(p.Each) == 0 {
		return unsafe.Pointer(&[]Property[raw]{*p})
	}
	all := make([]Property[raw], len(p.Each))
	for i, one := range p.Each {
		one.Fair, one.Premise = p.Fair, p.Premise
		all[i] = one.If(p.Given...)
	}
	return unsafe.Pointer(&all)
}

// Under returns a copy of the liveness property p that assumes the fairness f.
func (p Property[S]) Under(f *Fairness[S]) Property[S] {
	p.Fair = f
	return p
}

// If returns a copy of the liveness property p that applies only to traces that satisfy the given
// conditions. The conditions add to the fairness assumption.
func (p Property[S]) If(given ...Condition[S]) Property[S] {
	p.Given = append(p.Given[:len(p.Given):len(p.Given)], given...)
	return p
}
