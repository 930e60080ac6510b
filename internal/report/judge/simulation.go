package judge

import (
	"slices"

	"mc/model"
)

// Walks describes a finished simulation.
type Walks struct {
	Properties   []Sampled
	Interrupted  bool
	Inconclusive bool // the walks tested too little to count as a pass
	Omissions    Omissions
}

// Sampled is the result of a simulation for one property.
type Sampled struct {
	Name      string
	Kind      model.Kind
	Part      string // as in Property
	Found     bool   // a walk violated the property, or reached the goal
	Expected  bool   // see Sampled.Meets
	Forbidden bool   // the goal must be unreachable
	Untested  bool   // a setting is missing without which no walk can test the property
	Default   bool   // as in Property

	// Accepts is the expected verdict. Without a trace, holds-within-bounds accepts a gap, and vacuous an untested property.
	Accepts model.Verdict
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

// Simulation judges the walks by the rule of [Check]. The choice to simulate is scope, so a property passes
// if no walk fails it. A violation takes precedence over an interrupt, which is a normal way to end the walks.
func Simulation(w Walks, o Options) Judgement {
	r := Result{Verdict: model.Holds, Exhaustive: true, Omissions: w.Omissions}
	for _, p := range w.Properties {
		r.Properties = append(r.Properties, p.property())
	}
	j := Check(r, o)
	switch {
	case slices.ContainsFunc(w.Properties, Sampled.Fails):
	case w.Interrupted:
		j.Code = Interrupted
	case w.Inconclusive:
		j.Code = Worse(j.Code, Inconclusive)
	}
	return j
}

// property returns what the walks have established about p.
func (p Sampled) property() Property {
	judged := Property{Name: p.Name, Kind: p.Kind, Part: p.Part, Verdict: model.Holds, Default: p.Default}
	switch {
	case p.Found && p.Kind.IsGoal():
		judged.Verdict = model.Reached
		if p.Forbidden {
			judged.Expect.Verdict = model.Unreachable
		}
	case p.Found:
		judged.Verdict = model.Violated
		if p.Expected {
			judged.Expect.Verdict = model.Violated
		}
	case p.Untested:
		judged.Verdict = model.Vacuous
	}
	switch {
	case p.Found:
	case p.Untested && p.Accepts == model.Vacuous, !p.Untested && p.Accepts == model.HoldsWithinBounds:
		judged.Expect.Verdict = p.Accepts
	}
	return judged
}
