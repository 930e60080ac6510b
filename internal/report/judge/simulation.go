package judge

import "mc/model"

// Walks describes a finished simulation.
type Walks struct {
	Properties   []Sampled
	Interrupted  bool
	Inconclusive bool // the walks tested too little to count as a pass
	Omissions    Omissions
}

// Sampled is the result of a simulation for one property.
type Sampled struct {
	Kind      model.Kind
	Part      string // as in Property
	Found     bool   // a walk violated the property, or reached the goal
	Expected  bool   // see Sampled.Meets
	Forbidden bool   // the goal must be unreachable
}

// Meets reports whether the walks confirm the expected verdict. They can confirm only a violation or a reached goal.
func (p Sampled) Meets(want model.Verdict) bool {
	if p.Kind.IsGoal() {
		return p.Found && want == model.Reached
	}
	return p.Found && want == model.Violated
}

// Fails reports whether p is an unexpected violation, or a forbidden goal that a walk reached.
// Walks can miss an expected violation, so its absence is no failure.
func (p Sampled) Fails() bool {
	if p.Kind.IsGoal() {
		return p.Found && p.Forbidden
	}
	return p.Found && !p.Expected
}

// Simulation returns the exit code of a simulation. A violation takes precedence over an
// interrupt, which is a normal way to end the walks.
func Simulation(w Walks, o Options) (code Code) {
	for _, p := range w.Properties {
		if p.Fails() && p.Kind.IsGoal() {
			code = Worse(code, Unmet)
		} else if p.Fails() {
			code = Worse(code, Violation(Property{Kind: p.Kind, Part: p.Part}, o))
		}
	}
	switch {
	case code != OK:
		return code
	case w.Interrupted:
		return Interrupted
	}
	return Worse(w.Omissions.Code(o), codeIf(w.Inconclusive, Inconclusive))
}
