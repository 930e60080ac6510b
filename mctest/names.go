package mctest

// This file chooses between the inner and the outer names of actions.
//
// The steps of Next == (A \/ B) /\ UNCHANGED h are named A and B, but release caf6cdcf named them Next.
// Drivers of both kinds call t.Fatal for a name that they do not know, and nothing undoes that call.
// A driver therefore cannot be asked which names it knows, and its source code has to tell.

import (
	"hash/maphash"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/core"
	"mc/internal/testgen"
)

// searchByName is driver.search with the inner names, unless the driver was written for the outer ones.
func searchByName(t *testing.T, sys *core.System, impl implementation, o *options) (*driver, *failure, error) {
	t.Helper()
	search := func(impl implementation, outerNames bool) (*driver, *failure, error) {
		d := newDriver(t, o)
		d.outerNames = outerNames
		failed, err := d.search(sys, impl)
		return d, failed, err
	}
	m, err := testgen.NewModel(sys)
	if err != nil || o.refusals || m.Groups() == "" {
		return search(impl, false)
	}
	inner, outer := distinctNames(m)
	hasInner, hasOuter := impl.source.mentions(inner, outer)
	d, failed, err := search(impl, hasOuter && !hasInner)
	if hasInner != hasOuter || failed == nil && err == nil {
		return d, failed, err
	}

	// The source does not tell. The failure stands, unless the driver makes no difference
	// between the inner names and implements the outer ones.
	t.Logf("The action %s. The tests failed with the inner names, and are repeated with the outer ones.", m.Groups())
	type response struct {
		passed bool
		states uint64
	}
	respond := func(name string) response {
		d, failed, err := search(renaming(impl, outer, name), true)
		return response{failed == nil && err == nil, d.stateHash}
	}
	if len(inner) > 1 {
		first := respond(inner[0])
		repeatable := respond(inner[0]) == first // The states of a random driver differ under any name.
		if slices.ContainsFunc(inner[1:], func(name string) bool {
			r := respond(name)
			return r.passed != first.passed || repeatable && r != first
		}) {
			return d, failed, err
		}
	}
	old, oldFailed, oldErr := search(impl, true)
	if old.groupChangedState || oldFailed == nil && oldErr == nil && !respond("unknown action").passed {
		return old, oldFailed, oldErr
	}
	return d, failed, err
}

// distinctNames returns the names that only an inner action has, and those that only an outer one has.
func distinctNames(m *testgen.Model) (inner, outer []string) {
	all := m.ActionNames()
	for i, rule := range m.Rules {
		if m.InnerNames(i) != nil && !slices.Contains(all, rule.Name) {
			outer = append(outer, rule.Name)
		}
	}
	return slices.DeleteFunc(all, func(name string) bool { return m.Rule(name) >= 0 }), outer
}

// renaming returns an implementation that receives another name in place of the given ones.
func renaming(impl implementation, names []string, to string) implementation {
	apply := impl.apply
	impl.apply = func(step Step) error {
		if slices.Contains(names, step.Action) {
			step.Action = to
		}
		return apply(step)
	}
	return impl
}

var stateSeed = maphash.MakeSeed()

// noteGroup records the state after a correct step, and whether a step with an outer name has
// changed the state. A driver that ignores the name can pass without such a step.
func (d *driver) noteGroup(to *position) {
	if !d.outerNames {
		return
	}
	d.stateHash = 31*d.stateHash + maphash.Comparable(stateSeed, to.state)
	if !d.groupChangedState && d.model.InnerNames(int(to.Action.Rule)) != nil {
		d.groupChangedState = !cmp.Equal(to.before.view, to.view, comparison)
	}
}

// grouped says what a pass under the outer names leaves untested, or returns "".
func (d *driver) grouped() string {
	if !d.outerNames {
		return ""
	}
	return "The action " + d.model.Groups() + ". The driver does not know these inner actions, so a wrong or missing one can pass; handle each of them by name."
}
