package transition

// This file derives a smaller model from a model that describes how to do so.

import (
	"slices"
	"unsafe"

	"mc/model"
)

// Abstraction describes how to derive an abstract model, which has fewer states than the original
// model because it erases some details of each state. A search can check the abstract model in
// place of the original. A model declares its abstraction with [SetAbstraction].
//
// For each trace of the original, the abstract model must have a trace that is no longer, and whose
// last state agrees with it on the reducible properties (see [MarkReducible]). An invariant that
// holds in the abstract model then holds in the original. If the actions of a shortest
// counterexample also violate the invariant in the original, they are a shortest counterexample
// there. Any other counterexample is spurious, and proves nothing.
type Abstraction struct {
	// Doc tells users which states the abstraction merges. It completes the sentence "states are
	// counted".
	Doc string

	// Rule receives the name and the Expand function of an action, and returns the Expand function
	// for the abstract model. The abstract action must have the same arguments.
	Rule func(name string, expand func(Ptr, *Steps)) func(Ptr, *Steps)
	// Erase removes the details from a state, in place. The search applies it to each successor.
	Erase func(s Ptr)
	// Widest replaces the model's Widest state, which has every bit set that a reachable state may
	// use.
	Widest Ptr

	// Observable is the set of details that a state predicate may read in the abstract model.
	Observable Details

	// Secured maps the names of some invariants to a test. The test may return true only if the
	// invariant holds in every state that is reachable from s.
	Secured map[string]func(s Ptr) bool

	// Audit, if set, tests the assumptions of the abstraction on steps of the original model. The
	// argument searched is the number of abstract states that the search has visited, and the audit
	// takes a fraction of that search's time. The result does not depend on the number of workers.
	Audit func(searched uint64, workers int) error
	// AuditState, if set together with Audit, receives each successor before Erase does. It tests
	// the same assumptions on the original model's steps from that state. Once AuditState has
	// returned an error, Audit returns one too.
	AuditState func(s Ptr, workers int) error

	// Coarser, if set, describes the coarse model, which is still smaller because it merges some
	// actions into others. Its steps are not steps of the original, so it yields no counterexample.
	// It can only show that the invariants in its Preserves field hold.
	Coarser *Abstraction
	// Preserves has the names of the invariants that a coarse model preserves. Each value is nil,
	// or a test for the states in which the coarse model may disagree with the original about that
	// invariant. The search counts such a state as a violation.
	Preserves map[string]func(s Ptr) bool
	// Exception returns the same kind of test for a user's predicate with the given read set. Only
	// a coarse model has this function.
	Exception func(ReadSet) func(s Ptr) bool

	// Fit, if set, returns the smallest abstraction that preserves the reducible invariants and the
	// user's predicates with the read set r. That abstraction is coarse only if mayBeCoarse is
	// true. Like Coarser, it can only show that properties hold.
	//
	// For each state of the original, the fitted model must reach a state that agrees with it on
	// the predicates' terms. For each step that changes a primed term, the fitted model must have a
	// step from such a state whose result agrees on the primed terms.
	Fit func(r ReadSet, mayBeCoarse bool) *Abstraction

	// Cycles, if set, lets a search for invariants decide liveness properties. It is the only field
	// of the model's own abstraction that does not apply to safety properties.
	Cycles *Cycles
	// Restore fills in the erased details of an abstract state, with the values that are least
	// favorable to progress. If the abstract state stands for a state on a fair cycle, the
	// original's steps must reach such a cycle from the result, at the same rank (see [Cycles]).
	Restore func(s Ptr)
	// Image converts a state of the original, in place, to an abstract state that stands for it.
	Image func(s Ptr)

	// Kept is the set of details that an abstraction returned by Fit does not erase.
	Kept Details

	shipped snapshot // the model for which the declarations are valid
}

// SetAbstraction declares that a is the abstraction of m, and of later copies of m. A nil a removes
// the abstraction. The abstraction may be empty. It applies only while [System.IsShipped] is true,
// which means that nobody has changed the model's behavior since this call.
func SetAbstraction[S comparable](m *model.Model[S], a *Abstraction) {
	if a != nil {
		Of(m).SetAbstraction(a)
	}
	*untyped.Abstraction(unsafe.Pointer(m)) = a
}

// MarkReducible declares that the invariant or goal p reads no detail that its model's abstraction
// erases. A search can then check p in the abstract model. Replacing the predicate of p removes the
// mark.
func MarkReducible(p *Property) {
	m := markOf(p)
	m.reducible = true
	*untyped.Reducible(p) = m
}

// IsReducible reports whether p can be checked in its model's abstract model, because it is an
// invariant or a goal that [MarkReducible] has marked.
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

// Abstraction returns the model's abstraction. It returns nil if the model has none with a Rule
// function, or has been changed since it declared one (see [System.IsShipped]).
func (sys *System) Abstraction() *Abstraction {
	if a := sys.declarations(); a != nil && a.Rule != nil {
		return a
	}
	return nil
}

// SetAbstraction declares that a is the abstraction of sys, as the function [SetAbstraction] does
// for a typed model.
func (sys *System) SetAbstraction(a *Abstraction) {
	if a != nil {
		a.shipped = snapshotOf(sys)
	}
	*untyped.Abstraction(unsafe.Pointer(&sys.definition)) = a
}

// Abstract returns the abstract model of sys, which a search can check in its place. It returns nil
// unless sys has an [Abstraction] and all the given properties are reducible.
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

// OnFailedAudit registers a callback on an abstract model. The callback receives each error of
// [Abstraction.AuditState]. Several workers may call it at once.
func (sys *System) OnFailedAudit(report func(error)) { sys.onFailedAudit = report }

// SetAuditWorkers sets the number of goroutines among which [Abstraction.AuditState] may divide a
// long audit.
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

// Secured returns a test for states from which no violation of the invariant p is reachable. A
// search that checks only p can skip the successors of such a state. The result is nil unless sys
// is an abstract model and [Abstraction.Secured] has a test for p.
func (sys *System) Secured(p *Property) func(s Ptr) bool {
	if sys.abstract == nil {
		return nil
	}
	return sys.abstract.Secured[p.Name]
}

// TypedSteps casts the successor collector that an untyped rule receives to the state type S, so
// that the rule can call typed code.
func TypedSteps[S comparable](out *Steps) *model.Steps[S] {
	return (*model.Steps[S])(unsafe.Pointer(out))
}
