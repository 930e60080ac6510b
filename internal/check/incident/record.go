package incident

// This file records a run in which the brokers have returned without counting toward a bound.
// A trace must replay, so it belongs to the same design with room for those steps.

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

var errNoRoom = errors.New("the design has another meaning with room for the returns of the brokers")

// record returns the trace of a run of m. If the run violates a part of a property, violated is its index among the parts of the open properties.
// Otherwise it is -1.
func (t *trial) record(ctx context.Context, m *module, path *transition.Path, violated int) (*traces.File, error) {
	room := t.roomFor(m, path)
	sys, err := t.design.System().Source.Reload(transition.Reload{Set: room})
	if err != nil { // An assumption may limit the bounds.
		return nil, errNoRoom
	}
	roomy := t.table.newModule(ctx, sys)
	if path, err = roomy.repeat(m, path); err != nil {
		return nil, err
	}
	meta := traces.Meta{MC: t.job.Version, Spec: t.job.Spec, Constants: collect.Merged(registry.Notable(t.out.Constants), room), Verdict: model.Holds}
	if violated >= 0 {
		p := partsOf(roomy.sys, t.open())[violated]
		if isViolated, _ := roomy.sys.DecidedAt(p, *path); !isViolated {
			return nil, errNoRoom
		}
		meta.Property, meta.Verdict = roomy.sys.WholeName(p), model.Violated
	}
	return traces.RecordSystem(roomy.sys, path, meta)
}

// roomFor returns the bounds that a run needs for its returns.
func (t *trial) roomFor(m *module, path *transition.Path) map[string]string {
	room := map[string]string{}
	for _, b := range t.table.returnBounds() {
		n, err := strconv.Atoi(t.design.Constants()[b.Constant])
		if err != nil { // The design has no such bound.
			continue
		}
		before, spends := path.Start, t.table.countersOf(b).spends
		for _, step := range path.Steps {
			if slices.Contains(b.Actions, m.sys.Rules[step.Action.Rule].Name) && !m.holds(spends, before.Ptr(), step.After.Ptr()) {
				n++
			}
			before = step.After
		}
		room[b.Constant] = strconv.Itoa(n)
	}
	return room
}

// repeat returns the run of m that has the actions of a run of another module, and the same states apart from the counters.
func (m *module) repeat(other *module, path *transition.Path) (*transition.Path, error) {
	stepper := m.sys.NewStepper(transition.Exact)
	var (
		want, found transition.Transition
		isFound     bool
	)
	match := func(step *transition.Step) {
		if !isFound && step.Action.Rule == want.Action.Rule && slices.Equal(m.protocolState(step.State), other.protocolState(want.After.Ptr())) {
			found, isFound = transition.Transition{Action: step.Action, After: m.sys.State(step.State)}, true
		}
	}
	want.After = path.Start
	m.err = stepper.Initial(match)
	repeated := &transition.Path{Start: found.After}
	for _, want = range path.Steps {
		if !isFound {
			break
		}
		isFound = false
		m.successors(stepper, repeated.Last().Ptr(), match)
		repeated.Steps = append(repeated.Steps, found)
	}
	if !isFound {
		return nil, cmp.Or(m.err, errNoRoom)
	}
	return repeated, m.err
}

// protocolState returns the values of the variables of a state, without the counters.
func (m *module) protocolState(s transition.Ptr) (values []string) {
	for _, variable := range m.sys.Source.Variables(s) {
		if variable.Name != m.Counters {
			values = append(values, variable.Value)
		}
	}
	return values
}
