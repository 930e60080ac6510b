package transition

// This file derives a smaller model from a model that describes how to do so.

import (
	"slices"
	"unsafe"

	"mc/model"
)

// Abstraction describes an abstract model, which has fewer states than the original.
//
// For each trace of the original, the abstract model must have a trace that is no longer,
// and whose last state agrees with it on the reducible properties. An invariant that holds in
// the abstract model then holds in the original. If the actions of a shortest counterexample
// also violate the invariant in the original, they are a shortest counterexample there.
// Any other counterexample is spurious, and proves nothing.
type Abstraction struct {
	// Doc completes the sentence "states are counted".
	Doc string

	// Rule returns the abstract form of a rule, which has the same arguments.
	Rule func(name string, expand func(Ptr, *Steps)) func(Ptr, *Steps)
	// Erase removes details from each successor.
	Erase func(s Ptr)
	// Widest replaces the field of the model.
	Widest Ptr

	// Observable has the details that a state predicate may read in the abstract model.
	Observable Details

	// Secured has a test for some invariants. The test is true only if the invariant holds
	// in every state that can follow s.
	Secured map[string]func(s Ptr) bool

	// Audit, if set, tests the assumptions of the abstraction on steps of the original. It takes
	// a fraction of the time of the search, which has visited the given number of abstract states.
	// The result does not depend on the number of workers.
	Audit func(searched uint64, workers int) error
	// AuditState, if set with Audit, receives each successor before Erase does. It tests the same assumptions
	// on the steps of the original from there. Once it has returned an error, Audit returns one too.
	AuditState func(s Ptr, workers int) error

	// Coarser, if set, describes a still smaller model. Its steps are not those of the original,
	// so it yields no counterexample. It can only show that the invariants in its field Preserves hold.
	Coarser *Abstraction
	// Preserves maps the name of an invariant to nil, or to a test for the states in which the
	// coarse model may disagree with the original about it. Such a state counts as a violation.
	Preserves map[string]func(s Ptr) bool
	// Exception is Preserves for a user's predicate. Only a coarse model has it.
	Exception func(ReadSet) func(s Ptr) bool

	// Fit, if set, describes the smallest model that preserves the reducible invariants and the predicates with
	// a reading. That model is coarse only if mayBeCoarse is true. Like Coarser, it can only show a pass.
	//
	// For each state of the original, it must reach a state that agrees on the terms. For each step that
	// changes a primed term, it must have a step from such a state whose result agrees on the primed terms.
	Fit func(r ReadSet, mayBeCoarse bool) *Abstraction

	// Cycles, if set, lets a search for invariants decide liveness properties.
	// It is the only field of an abstraction that does not apply to safety properties.
	Cycles *Cycles
	// Restore gives an abstract state the details that are least favorable to progress. If the state stands for
	// one on a fair cycle, the steps of the original must reach such a cycle from the result, at the same rank.
	Restore func(s Ptr)
	// Image turns a state of the original into an abstract state that stands for it.
	Image func(s Ptr)

	// Kept has the details that a fitted abstraction does not erase.
	Kept Details

	shipped snapshot // the model for which the declarations are valid
}

// SetAbstraction attaches a to m, and to later copies of m. Nil removes the abstraction.
// The abstraction, which may be empty, applies only while [System.IsShipped] is true.
func SetAbstraction[S comparable](m *model.Model[S], a *Abstraction) {
	if a != nil {
		Of(m).SetAbstraction(a)
	}
	*untyped.Abstraction(unsafe.Pointer(m)) = a
}

// MarkReducible declares that an invariant or a goal reads no detail that its model's
// abstraction erases. Replacing the predicate of p removes the mark.
func MarkReducible(p *Property) {
	m := markOf(p)
	m.reducible = true
	*untyped.Reducible(p) = m
}

// IsReducible reports whether p has the mark of [MarkReducible].
func IsReducible(p *Property) bool {
	readsState := p.State != nil || p.Goal != nil
	return readsState && p.Step == nil && markOf(p).reducible
}

func predicatesOf(p *Property) any {
	return [...]unsafe.Pointer{closureOf(p.State), closureOf(p.Goal), closureOf(p.Step),
		closureOf(p.To), closureOf(p.Taken), unsafe.Pointer(unsafe.SliceData(p.Each))}
}

// closureOf returns an address that only the copies of the function value f share.
func closureOf[F any](f F) unsafe.Pointer { return *(*unsafe.Pointer)(unsafe.Pointer(&f)) }

// Abstraction returns the abstraction of the model. It returns nil unless the model is the shipped one.
func (sys *System) Abstraction() *Abstraction {
	if a := sys.declarations(); a != nil && a.Rule != nil {
		return a
	}
	return nil
}

// SetAbstraction is the function of that name for an untyped model.
func (sys *System) SetAbstraction(a *Abstraction) {
	if a != nil {
		a.shipped = snapshotOf(sys)
	}
	*untyped.Abstraction(unsafe.Pointer(&sys.definition)) = a
}

// Abstract returns the abstract model. It returns nil unless the model has an abstraction
// that preserves all the given properties.
func (sys *System) Abstract(properties []*Property) *System {
	a := sys.Abstraction()
	if a == nil || slices.ContainsFunc(properties, func(p *Property) bool { return !IsReducible(p) }) {
		return nil
	}
	return sys.abstractedBy(a)
}

func (sys *System) abstractedBy(a *Abstraction) *System {
	abstract := *sys
	abstract.SetAbstraction(nil)
	abstract.abstract, abstract.Widest, abstract.Rules = a, a.Widest, slices.Clone(sys.Rules)
	for i, rule := range sys.Rules {
		abstract.Rules[i].Expand = a.Rule(rule.Name, rule.Expand)
	}
	return &abstract
}

// OnFailedAudit makes an abstract model pass each error of [Abstraction.AuditState] to report,
// which several workers may call at once.
func (sys *System) OnFailedAudit(report func(error)) { sys.onFailedAudit = report }

// SetAuditWorkers lets [Abstraction.AuditState] divide a long audit among the given number of goroutines.
func (sys *System) SetAuditWorkers(n int) { sys.auditWorkers = n }

// erase audits a successor of an abstract model, and then removes its details.
func (sys *System) erase(s Ptr) {
	if audit := sys.abstract.AuditState; audit != nil && sys.abstract.Audit != nil {
		if err := audit(s, sys.auditWorkers); err != nil && sys.onFailedAudit != nil {
			sys.onFailedAudit(err)
		}
	}
	sys.abstract.Erase(s)
}

// Secured returns the test that [Abstraction.Secured] has for p, if sys is an abstract model.
// A search for a violation of p alone can skip the successors of a state that passes the test.
func (sys *System) Secured(p *Property) func(s Ptr) bool {
	if sys.abstract == nil {
		return nil
	}
	return sys.abstract.Secured[p.Name]
}

// TypedSteps converts the argument of an untyped rule.
func TypedSteps[S comparable](out *Steps) *model.Steps[S] {
	return (*model.Steps[S])(unsafe.Pointer(out))
}
