package transition

// This file holds what a model declares about its cycles, so that a search for invariants
// can decide its liveness properties. docs/internals/liveness.md has the argument.

// Cycles describes the steps that can lie on a cycle of a model. Package faircycle audits every
// declaration but Phase, on which no verdict depends.
type Cycles struct {
	// Rank is a bounded number that no step lowers. A step that raises it therefore lies on no cycle.
	Rank func(s Ptr) uint64

	// Persistent names rules. If a step of one raises the rank and serves a fairness condition, then until
	// the rank changes, that condition stays enabled and only steps that raise the rank serve it.
	Persistent []string

	// Phase summarizes the faults and the repairs that have led to a state. It reads no detail that an abstraction erases.
	Phase func(s Ptr) uint64

	// Lifted names a bound that the abstractions can lift. They then follow the runs that would wait for it.
	Lifted string

	// CatchUp names the rule by which a participant learns what it has missed.
	CatchUp string

	// Fit returns the abstractions that preserve a reading on fair cycles, the smallest first. Each has
	// Restore and Image. catchesUp says that CatchUp is fair for every participant in every state.
	Fit func(r ReadSet, catchesUp bool) []*Abstraction
}

// Cycles returns the declarations of the model. It returns nil unless the model is the shipped one.
func (sys *System) Cycles() *Cycles {
	if a := sys.declarations(); a != nil {
		return a.Cycles
	}
	return nil
}

// CycleModels returns the abstract models of [Cycles.Fit].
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

// InheritCycles gives sys the declarations about cycles of a model that reaches its initial states, and has the
// same actions. The abstractions rely on the original initial states, so sys gets none.
func (sys *System) InheritCycles(original *System) {
	if c := original.Cycles(); c != nil {
		a := &Abstraction{Cycles: new(*c)}
		sys.SetAbstraction(a)
		a.Cycles.Fit, a.shipped.fairness = nil, original.attached().shipped.fairness
	}
}
