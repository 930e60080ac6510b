package incident

// This file looks beyond the bounds of a design: for the steps that they hide, and for the returns of the brokers.
// It refills the counters of single states, because a design may have another meaning with other constants.

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model/transition"
)

// counters has the table's expressions for some bounds.
type counters struct {
	bounds                     []bound
	refilled, restored, spends string
}

func (t *table) countersOf(bounds ...bound) counters {
	var names []string
	for _, b := range bounds {
		names = append(names, strconv.Quote(b.Counter))
	}
	set := "{" + strings.Join(names, ", ") + "}"
	return counters{bounds, about(t.Refilled, set), about(t.Restored, set), about(t.Spends, set)}
}

// returnBounds returns the bounds that would keep the brokers from returning.
func (t *table) returnBounds() []bound {
	isReturn := func(action string) bool { return t.returnOf(action) != nil }
	return slices.DeleteFunc(slices.Clone(t.Bounds), func(b bound) bool { return !slices.ContainsFunc(b.Actions, isReturn) })
}

// derivedBounds returns the bounds of a design that the user has not set.
func (in *Incident) derivedBounds(design *tla.Spec) []bound {
	return slices.DeleteFunc(slices.Clone(in.table.Bounds), func(b bound) bool {
		return design.Constants()[b.Constant] == "" || slices.Contains(in.Given, b.Constant)
	})
}

// An audit finds a step of a design that a derived bound hides.
type audit struct {
	*module
	derived counters
	stepper *transition.Stepper // takes no events

	action string // the first one that is hidden, or ""
	by     []bound
}

func (m *module) newAudit(derived []bound, isEvent func(*transition.Rule) bool) *audit {
	return &audit{module: m, derived: m.countersOf(derived...), stepper: m.newStepper(m.source, func(r *transition.Rule) bool { return !isEvent(r) })}
}

// examine tests the steps from a state. The receiver may be nil.
func (a *audit) examine(s transition.Ptr) {
	if a == nil || a.action != "" {
		return
	}
	if a.action, a.by = a.hiddenAction(s, a.derived), a.derived.bounds; a.action == "" {
		return
	}
	for _, b := range a.derived.bounds {
		if action := a.hiddenAction(s, a.countersOf(b)); action != "" {
			a.action, a.by = action, []bound{b}
			return
		}
	}
}

// hiddenAction returns an action that has a further step from s if some counters are refilled, or "".
// An action that counts toward them is also hidden, because the events of the incident use them up.
func (a *audit) hiddenAction(s transition.Ptr, c counters) (action string) {
	steps, refilled := make([]int, len(a.sys.Rules)), a.withCounters(c.refilled, s, nil).Ptr()
	a.successors(a.stepper, s, func(step *transition.Step) { steps[step.Action.Rule]++ })
	a.successors(a.stepper, refilled, func(step *transition.Step) {
		if steps[step.Action.Rule]--; steps[step.Action.Rule] < 0 || a.holds(c.spends, refilled, step.State) {
			action = a.sys.Rules[step.Action.Rule].Name
		}
	})
	return action
}

// hiddenSteps returns a gap if an audit has found a hidden step.
func (t *trial) hiddenSteps(a *audit) judge.Omissions {
	if a.action == "" {
		return nil
	}
	return judge.Omissions{t.needsSetting(a.by, 1, "leaves no room for "+a.action)}
}

// readBounds returns a gap if the steps of the design depend on the value of a derived bound, and not only on its counter.
func (t *trial) readBounds() judge.Omissions {
	for _, b := range t.derivedBounds(t.design) {
		if t.design.System().Source.NextUses(b.Constant) {
			return judge.Omissions{t.needsSetting([]bound{b}, 0, "the steps of the design read")}
		}
	}
	return nil
}

// needsSetting returns the gap of some derived bounds, which the user should set with a given room.
func (t *trial) needsSetting(bounds []bound, room int, clause string) judge.Omission {
	var values, settings []string
	for _, b := range bounds {
		n, _ := strconv.Atoi(t.Set[b.Constant]) // The incident has counted its events.
		values = append(values, fmt.Sprintf("%s=%d", b.Constant, n))
		settings = append(settings, fmt.Sprintf("%s=%d", b.Constant, n+room))
	}
	return gap(fmt.Sprintf("the incident sets %s, which %s", strings.Join(values, ", "), clause), judge.ChooseBounds(settings))
}

// returnSteps returns the steps with which a broker can return in a state. They count toward no bound.
func (r *runs) returnSteps(s transition.Ptr) (steps []transition.Transition) {
	refilled := r.withCounters(r.returns.refilled, s, nil).Ptr()
	r.successors(r.returner, refilled, func(step *transition.Step) {
		if row := r.returnOf(r.sys.Rules[step.Action.Rule].Name); r.holds(about(row.If, r.brokerOf(step.Action)), s, nil) {
			steps = append(steps, transition.Transition{Action: step.Action, After: r.withCounters(r.returns.restored, s, step.State)})
		}
	})
	return steps
}
