package explorer

import (
	"fmt"
	"slices"

	"mc/explorer/internal/store"
	"mc/model"
	"mc/model/transition"
)

// sound refuses models that cannot be explored or whose results nobody could
// read. What depends on states is found on the way.
func sound(m *transition.System) error {
	fault := func(format string, args ...any) error { return &ModelError{m.Name, fmt.Sprintf(format, args...)} }
	if err := m.CheckPlain(); err != nil {
		return fault("%v", err)
	}
	maxRules := store.MaxRules
	if m.Sequential() {
		maxRules = store.MaxRankedRules
	}
	switch {
	case m.Init == nil:
		return fault("it has no Init")
	case m.Key != nil && m.KeyWords < 1:
		return fault("it has a Key function but no KeyWords")
	case m.Sequential() && m.Widest != nil:
		return fault("it has Widest, but a search in sequential order does not pack states")
	case len(m.Rules) == 0 && !m.HasNext():
		return fault("it has no actions (Rules is empty)")
	case len(m.Rules) > maxRules:
		return fault("it has %d actions, but the limit is %d; merge some actions", len(m.Rules), maxRules)
	}
	names := map[string]bool{}
	for i := range m.Rules {
		r := &m.Rules[i]
		if names[r.Name] {
			return fault("two actions are named %q; rename one", r.Name)
		}
		if r.Expand == nil {
			return fault("action %s has no Expand function", r.Name)
		}
		if most := len(model.Args{}); len(r.Params) > most {
			return fault("action %s has %d Params, but the limit is %d; combine parameters", r.Name, len(r.Params), most)
		}
		names[r.Name] = true
	}
	names = map[string]bool{}
	for i := range m.Properties {
		p := &m.Properties[i]
		for _, name := range append([]string{p.Name}, p.Aliases...) {
			if name == model.DeadlockName || p.Kind.Subject() == model.OfSuccessors {
				return fault("property %s: %q is built into every model; give the property another name and kind", p.Name, model.DeadlockName)
			}
			if names[name] {
				return fault("two properties are named %q; rename one", name)
			}
			names[name] = true
		}
		if p.Kind == model.TemporalFormula && m.Temporal == nil {
			return fault("property %s is of kind %s, which only a TLA+ specification can use; change Kind", p.Name, p.Kind)
		}
		if what := missing(p); what != "" {
			return fault("property %s is of kind %s and has no %s; set that field, or change Kind", p.Name, p.Kind, what)
		}
	}
	return soundFairness(m, fault)
}

// soundFairness refuses sets of fairness that could not be told apart, or that
// name steps which the model does not have.
func soundFairness(m *transition.System, fault func(string, ...any) error) error {
	names := map[string]bool{model.NoFairness: true}
	for _, f := range m.Fairness {
		if names[f.Name] {
			return fault("two fairness assumptions are named %q; rename one", f.Name)
		}
		names[f.Name] = true
		// The limit on the number of conditions applies only if a liveness check uses them.
		for conditions := range slices.Chunk(f.Conditions, model.MaxConditions) {
			if _, err := m.Obligations(conditions); err != nil {
				return fault("fairness %s: %v", f.Name, err)
			}
		}
	}
	return nil
}

// missing is the function that a property of its kind needs and has not.
func missing(p *transition.Property) string {
	for i := range p.Each {
		switch part := &p.Each[i]; {
		case !p.Kind.Temporal() || part.Kind != p.Kind || len(part.Each) > 0:
			return "valid Each (unnested liveness properties of the same kind)"
		case missing(part) != "":
			return missing(part)
		}
	}
	if len(p.Each) > 0 {
		return ""
	}
	from, to, taken := p.Kind.Asks()
	switch {
	case from && p.From == nil:
		return "From"
	case to && p.To == nil:
		return "To"
	case taken && p.Taken == nil:
		return "Taken"
	case p.Kind.Subject() == model.OfSteps && p.Step == nil:
		return "Step"
	case p.Kind.Subject() == model.OfStates && p.Kind.IsGoal() && p.Goal == nil:
		return "Goal"
	case p.Kind.Subject() == model.OfStates && !p.Kind.IsGoal() && p.State == nil:
		return "State"
	}
	return ""
}
