package transition

// This file holds what a model declares about its cycles, so that a search for invariants
// can decide its liveness properties. docs/internals/liveness.md has the argument.

// Cycles holds a model's declarations about which steps can lie on a cycle of its state graph. With
// them, package faircycle can decide a liveness property by a search for invariants, without
// building the graph. That package audits every declaration except Phase, on which no verdict
// depends.
type Cycles struct {
	// Rank returns a bounded number that no step lowers. A step that raises the rank therefore lies
	// on no cycle.
	Rank func(s Ptr) uint64

	// Persistent names rules with the following guarantee. Suppose that a step of the rule raises
	// the rank and counts as taking the action of a fairness condition. Until the rank changes,
	// that action then stays enabled, and only steps that raise the rank count as taking it.
	Persistent []string

	// Phase summarizes the faults and the repairs that have led to a state. It must read no detail
	// that an abstraction erases.
	Phase func(s Ptr) uint64

	// Lifted names a bound that the abstractions can remove. The abstract models then continue the
	// traces that this bound would block.
	Lifted string

	// CatchUp names the rule by which a participant learns of the updates that it has missed.
	CatchUp string

	// Fit returns the abstractions that preserve predicates with the read set r on fair cycles,
	// with the smallest first. Each has the functions Restore and Image. The argument catchesUp is
	// true if the rule CatchUp is fair for every participant in every state.
	Fit func(r ReadSet, catchesUp bool) []*Abstraction
}

// Cycles returns the model's declarations about its cycles. It returns nil if the model has none,
// or has been changed since it declared them (see [System.IsShipped]).
func (sys *System) Cycles() *Cycles {
	if a := sys.declarations(); a != nil {
		return a.Cycles
	}
	return nil
}

// CycleModels returns the abstract models in which a liveness property with the read set r can be
// checked, with the smallest first. It builds them with [Cycles.Fit], and returns nil if the model
// has no such function or if r is undeclared.
func (sys *System) CycleModels(r ReadSet, catchesUp bool) (models []*System) {
	c := sys.Cycles()
	if c == nil || c.Fit == nil || r.Undeclared {
		return nil
	}
	for _, fitted := range c.Fit(r, catchesUp) {
		models = append(models, sys.abstractedBy(fitted))
	}
	return models
}

// InheritCycles copies the [Cycles] declarations of original to sys. The two models must have the
// same actions, and the initial states of sys must be reachable in original. The abstractions rely
// on the original initial states, so sys does not inherit them.
func (sys *System) InheritCycles(original *System) {
	if c := original.Cycles(); c != nil {
		a := &Abstraction{Cycles: new(*c)}
		sys.SetAbstraction(a)
		a.Cycles.Fit, a.shipped.fairness = nil, original.attached().shipped.fairness
	}
}
