package mctest

// This file keeps drivers working that were written for release caf6cdcf.
//
// That release gave every step of Next == (A \/ B) /\ UNCHANGED h the outer name Next. Its drivers may call
// t.Fatal for any other name, so they must receive none after a pass. The exception is a pass in which Next
// could change the state but never did, because a driver for the inner names A and B may just ignore Next.

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/core"
	"mc/internal/testgen"
)

// outerRun is the evidence from tests with outer names.
type outerRun struct {
	// explaining has, for each rule, the inner actions that explain all its changes of the state.
	explaining map[uint16][]string
	// chose is set if the driver has performed different inner actions of a rule, or its only one.
	chose bool
	// idled is set if a step with an outer name left the state unchanged, although it could have changed it.
	idled bool
}

func (o *outerRun) changedState() bool { return len(o.explaining) > 0 }

// note takes account of a correct step.
func (o *outerRun) note(f *follower, to *position, label string) {
	m, rule := f.model, to.Action.Rule
	inner := m.InnerNames(int(rule))
	if o.chose || inner == nil {
		return
	}
	if cmp.Equal(to.before.view, to.view, comparison) {
		o.idled = o.idled || slices.ContainsFunc(to.before.outcomes[label], func(other outcome) bool {
			return !cmp.Equal(f.lookUp(other.After).view, to.view, comparison)
		})
		return
	}
	if o.explaining[rule] == nil {
		o.explaining[rule] = slices.Clone(inner)
	}
	o.explaining[rule] = slices.DeleteFunc(o.explaining[rule], func(name string) bool {
		return !slices.ContainsFunc(to.before.outcomes[label], func(other outcome) bool {
			return m.InnerName(other.Action) == name && cmp.Equal(f.lookUp(other.After).view, to.view, comparison)
		})
	})
	o.chose = len(inner) == 1 || len(o.explaining[rule]) == 0
}

// searchWithEitherNames is driver.search with the names that the implementation knows.
func searchWithEitherNames(t *testing.T, sys *core.System, impl implementation, o *options) (*driver, *failure, error) {
	t.Helper()
	search := func(impl implementation, outerNames bool) (*driver, *failure, error) {
		d := newDriver(t, o)
		if outerNames {
			d.outer = &outerRun{explaining: map[uint16][]string{}}
		}
		failed, err := d.search(sys, impl)
		return d, failed, err
	}
	m, err := testgen.NewModel(sys)
	if err != nil || o.refusals || m.Groups() == "" {
		return search(impl, false)
	}
	t.Logf("The action %s. Without mctest.Refusals, the outer name is tried first.", m.Groups())
	d, failed, err := search(impl, true)
	if passed := failed == nil && err == nil; d.outer.chose || passed && (d.outer.changedState() || !d.outer.idled) {
		return d, failed, err
	}
	// A driver that knows a name treats it differently from an unknown one.
	other, otherFailed, _ := search(withUnknownNames(m, impl), true)
	if failed == nil && otherFailed != nil || d.outer.changedState() && !other.outer.changedState() {
		return d, failed, err
	}
	return search(impl, false)
}

// grouped says what a pass under the outer names leaves untested, or returns "".
func (d *driver) grouped() string {
	if d.outer == nil {
		return ""
	}
	return "The action " + d.model.Groups() + ". The tests did not apply these inner actions by name, so a wrong one can pass; add mctest.Refusals()."
}

// withUnknownNames changes the outer names that are not also inner names.
func withUnknownNames(m *testgen.Model, impl implementation) implementation {
	apply, known := impl.apply, m.ActionNames()
	impl.apply = func(step Step) error {
		if m.Rule(step.Action) >= 0 && !slices.Contains(known, step.Action) {
			step.Action = "unknown"
		}
		return apply(step)
	}
	return impl
}
