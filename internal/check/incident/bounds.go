package incident

// This file raises the bounds of a design, to find the steps that they hide and to let the brokers return.
// A search of such a module enforces the bounds of the question itself; see runs.charge.

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/budget"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model/transition"
)

// limit is a bound that a module has raised, with its value in the question.
type limit struct {
	bound
	value, room int
}

// limitsOf returns the bounds that have a value among some constants.
func (t *table) limitsOf(constants map[string]string) (limits []limit) {
	for _, b := range t.Bounds {
		if value, err := strconv.Atoi(constants[b.Constant]); err == nil {
			limits = append(limits, limit{bound: b, value: value, room: 1})
		}
	}
	return limits
}

// roomForReturns returns the bounds that would keep the brokers from returning.
func (t *table) roomForReturns(constants map[string]string) (limits []limit) {
	brokers := 1 + strings.Count(constants[t.Brokers], ",")
	for _, l := range t.limitsOf(constants) {
		if slices.ContainsFunc(l.Actions, func(action string) bool { return t.returnOf(action) != nil }) {
			l.room = 2 * brokers // The design may fence a broker again after its return.
			limits = append(limits, l)
		}
	}
	return limits
}

// raised returns the values of some limits in a module.
func raised(limits []limit) map[string]string {
	set := map[string]string{}
	for _, l := range limits {
		set[l.Constant] = strconv.Itoa(l.value + l.room)
	}
	return set
}

// raise loads a design with higher bounds.
func raise(ctx context.Context, design *tla.Spec, limits []limit) (*module, error) {
	sys, err := design.System().Source.Reload(transition.Reload{Set: raised(limits)})
	if err != nil {
		return nil, err
	}
	return newModule(ctx, sys, limits), nil
}

// hiddenSteps returns a gap if a bound that mc has derived hides a step of the design.
// It tests all of them at once, because few designs have such a step.
func (t *trial) hiddenSteps(ctx context.Context) (judge.Omissions, error) {
	derived := slices.DeleteFunc(t.table.limitsOf(t.design.Constants()), func(l limit) bool { return slices.Contains(t.Given, l.Constant) })
	together, isValid := t.stepsBeyond(ctx, derived)
	if together == nil && isValid {
		return nil, budget.Err(ctx)
	}
	for _, l := range derived {
		if alone, _ := t.stepsBeyond(ctx, []limit{l}); alone != nil {
			return alone, budget.Err(ctx)
		}
	}
	return together, budget.Err(ctx)
}

// stepsBeyond returns a gap if the design has more steps with some bounds raised, although the runs have the same events.
// It reports whether the design accepts those bounds, which its assumptions may forbid.
func (t *trial) stepsBeyond(ctx context.Context, limits []limit) (gaps judge.Omissions, isValid bool) {
	m, err := raise(ctx, t.design, limits)
	if err != nil {
		return nil, false
	}
	r := t.newRuns(m, &t.Schedule)
	err = r.search(ctx, nil, int(t.out.States.Distinct))
	if gaps := r.blockedSteps(); gaps != nil || err == nil && r.Complete && r.steps <= t.first.steps {
		return gaps, true
	}
	return judge.Omissions{hiddenBy(limits, "some steps of the design")}, true
}

// blockedSteps returns a gap if an action of the design counts toward a derived bound, and that bound has blocked a step.
func (r *runs) blockedSteps() judge.Omissions {
	for i, l := range r.limits {
		if r.exceeded[i] && r.spenders[i] != "" && !slices.Contains(r.Given, l.Constant) {
			return judge.Omissions{hiddenBy([]limit{l}, r.spenders[i])}
		}
	}
	return nil
}

func hiddenBy(limits []limit, steps string) judge.Omission {
	var values, flags []string
	for _, l := range limits {
		values, flags = append(values, fmt.Sprintf("%s=%d", l.Constant, l.value)), append(flags, fmt.Sprintf("--set %s=%d", l.Constant, l.value+1))
	}
	return gap(fmt.Sprintf("mc derived %s from the incident, which leaves no room for %s", strings.Join(values, ", "), steps),
		fmt.Sprintf("To search those steps too, add %s, or the same to the key set of the spec.", strings.Join(flags, " ")))
}
