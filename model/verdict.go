package model

import "slices"

// Verdict is the result of checking one property, or of a whole check. Its value is the word that
// specs, traces and JSON results use.
type Verdict string

const (
	// Holds means that a complete search, or a theorem, shows that no trace violates the property.
	Holds Verdict = "holds"

	// HoldsWithinBounds means that the search found no violation, but excluded some states, for
	// example through a state constraint.
	HoldsWithinBounds Verdict = "holds-within-bounds"

	// Violated means that the search found a counterexample. Breadth-first search finds a shortest
	// trace, or a lasso with a shortest prefix.
	Violated Verdict = "violated"

	// Vacuous means that the check could not have failed, for example because the property's
	// premise was never true.
	Vacuous Verdict = "vacuous"

	// Inconclusive means that the search did not decide the property, for example because it stopped
	// at a limit. An unreached goal is also inconclusive if the search excluded some states.
	Inconclusive Verdict = "inconclusive"

	// Reached means that the search found a trace to a goal. Breadth-first search finds a shortest
	// one.
	Reached Verdict = "reachable"

	// Unreachable means that no reachable state satisfies a goal.
	Unreachable Verdict = "unreachable"
)

// HasTrace reports whether the verdict comes with a trace, as [Violated] and [Reached] do.
func (v Verdict) HasTrace() bool { return v == Violated || v == Reached }

// Expectable returns the verdicts that a spec may expect of a property: all except [Inconclusive].
// They are in the order in which messages list them.
func Expectable() []Verdict {
	return []Verdict{Holds, HoldsWithinBounds, Violated, Reached, Unreachable, Vacuous}
}

// OverallVerdict combines the verdicts of the properties into the verdict of a whole check. The
// argument exhaustive says whether the search visited every reachable state. The result is the
// first of these that applies:
//
//   - Violated, Unreachable or Inconclusive, in this order, if any property has that verdict.
//   - Reached, if there are properties and all of them are reached goals.
//   - HoldsWithinBounds, if any property has that verdict or the search was not exhaustive.
//   - Vacuous, if some property is vacuous and all others are vacuous or reached goals.
//   - Holds.
func OverallVerdict(properties []Verdict, exhaustive bool) Verdict {
	for _, worst := range []Verdict{Violated, Unreachable, Inconclusive} {
		if slices.Contains(properties, worst) {
			return worst
		}
	}
	only := func(v Verdict) bool {
		other := func(p Verdict) bool { return p != v && p != Reached }
		return slices.Contains(properties, v) && !slices.ContainsFunc(properties, other)
	}
	switch {
	case only(Reached):
		return Reached
	case !exhaustive, slices.Contains(properties, HoldsWithinBounds):
		return HoldsWithinBounds
	case only(Vacuous):
		return Vacuous
	}
	return Holds
}

// Impact is a consequence that a violated property, or a reached goal, has for the system's users.
// Property.Impact refers to it by name, and mc ranks findings by it.
type Impact struct {
	Name string // a noun phrase, such as "acknowledged record lost"
	Doc  string // which users notice it, and what they see
}

// Impacts lists the consequences that violations can have in one system, worst first. The last
// entry stands for a violation that is internal, so that users notice nothing.
type Impacts []Impact

// Rank returns the index of the named impact, so 0 is the worst. It returns len(l) for an unknown
// name.
func (l Impacts) Rank(name string) int {
	if i := slices.IndexFunc(l, func(one Impact) bool { return one.Name == name }); i >= 0 {
		return i
	}
	return len(l)
}

// Worst returns the worst of the named impacts, or "" if there are no names.
func (l Impacts) Worst(names ...string) (worst string) {
	for i, name := range names {
		if i == 0 || l.Rank(name) < l.Rank(worst) {
			worst = name
		}
	}
	return worst
}

// Names returns the names of the impacts, worst first.
func (l Impacts) Names() []string {
	names := make([]string, len(l))
	for i := range l {
		names[i] = l[i].Name
	}
	return names
}
