package mctest

import (
	"slices"
	"strings"
	"testing"

	"mc/model/tla"
	"mc/model/transition"
)

// CheckTLA is [Check] for a TLA+ specification. It checks the invariants, properties and
// postconditions of the configuration, checks for deadlock unless the configuration turns that off,
// and applies its SYMMETRY.
//
// Like mc check, it stops at the first violation, and skips the subtests of the properties that are
// then undecided. The search continues if the test uses [Expect], or passes KeepGoing to [With].
func CheckTLA(t *testing.T, spec *tla.Spec, given ...Option) {
	t.Helper()
	m, o := spec.System(), optionsOf(given)
	if o.explore.Check == nil {
		o.explore.Check = spec.Checks()
	}
	o.hasBehavior = spec.HasBehavior()
	o.explore.Symmetry = o.explore.Symmetry || spec.Symmetry() != ""
	hasGoal := slices.ContainsFunc(m.Properties, func(p transition.Property) bool { return p.Kind.IsGoal() })
	o.failFast = len(o.expect) == 0 && !hasGoal && !o.explore.KeepGoing && !o.explore.Continue
	for _, warning := range spec.Warnings() {
		t.Log(warning)
	}
	skipped := slices.DeleteFunc(spec.Checks(), func(name string) bool { return slices.Contains(o.explore.Check, name) || o.expect[name] != "" })
	if skipped = append(spec.Skipped(), skipped...); len(skipped) > 0 {
		t.Logf("properties of the configuration that were not checked: %s", strings.Join(skipped, ", "))
	}
	check(t, m, o)
}

// isPostcondition reports whether every search of m appends a result with the given name.
func isPostcondition(m *transition.System, name string) bool {
	return m.Source != nil && slices.Contains(slices.Concat(m.Source.Possible, m.Source.Postconditions), name)
}
