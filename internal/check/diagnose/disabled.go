package diagnose

// This file finds the parts of a model that a change has switched off.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/report"
	"mc/model/profile"
	"mc/model/transition"
)

// disabledAction returns a skipped action of the trace that the model still defines and that is not among
// those taken, or "". It also reports whether the model declares the action to be a fault or a request.
// A version may make any event but a write impossible, such as a request from a deposed controller,
// and a Go model that declares its events may drop a step of its protocol.
func (t *trial) disabledAction(taken map[string]bool) (action string, isDeclared bool) {
	sys, err := t.system(t.with())
	var names []string
	for _, step := range skipped(t.replay) {
		names = append(names, t.trace.Steps[step-1].Rule)
	}
	for _, name := range append(names, t.closingAction()...) {
		switch {
		case t.occurs(name, taken) || t.isVersion && name != t.env.Write || slices.Contains(t.env.Bugs, name):
		case err != nil || slices.Contains(t.env.Events, name):
			return name, true
		case sys.Rule(name) >= 0 && sys.Rules[sys.Rule(name)].Fault:
			return name, true
		case slices.ContainsFunc(sys.ActionsNamed(name), func(current string) bool { return taken[current] }):
		case !t.declaresProtocol() && !isGone(sys, name):
			action = cmp.Or(action, name)
		}
	}
	return action, false
}

// closingAction returns the action that closes the trace's cycle, if there is one.
// A version of a model may make that action impossible.
func (t *trial) closingAction() []string {
	loop := t.trace.Loop
	if loop == nil || loop.Stays() || t.isVersion || t.declaresProtocol() {
		return nil
	}
	name, _, _ := strings.Cut(loop.Action, "(")
	return []string{name}
}

// Defines reports whether a TLA+ specification has an action or a definition of some name.
func Defines(sys *transition.System, name string) bool {
	return sys.ActionsNamed(name) != nil || sys.Source.Defines(name)
}

// mayBeRenamed reports whether a module has lost the definition of an action, and has gained another action.
func (t *trial) mayBeRenamed(action string) bool {
	return t.NewActions != nil && !Defines(t.Entry.Module().System(), action)
}

// occurs reports whether an action is among those taken, possibly under a new name.
func (t *trial) occurs(action string, taken map[string]bool) bool {
	if t.mayBeRenamed(action) {
		return slices.ContainsFunc(t.NewActions, func(name string) bool { return taken[name] })
	}
	return taken[action]
}

// declaresProtocol reports whether the model is a Go model that tells its events from the steps of its protocol.
func (t *trial) declaresProtocol() bool { return t.trace.Source == nil && t.env.Events != nil }

// isGone reports whether a model no longer defines an action. After a merge or a split, the
// definition may remain as a part of other actions. A definition that nothing uses is not gone.
func isGone(sys *transition.System, action string) bool {
	if sys.Source == nil {
		i := sys.Rule(action)
		return i < 0 || sys.Rules[i].Absent
	}
	return sys.ActionsNamed(action) == nil && (!sys.Source.Defines(action) || sys.Source.NextUses(action))
}

// goneActions returns the actions of the trace that an edit has removed from the model.
func (t *trial) goneActions() (names []string) {
	if t.isVersion || t.declaresProtocol() {
		return nil
	}
	sys, err := t.system(t.with())
	if err != nil { // The search reports the error.
		return nil
	}
	var recorded []string
	for _, step := range t.trace.Steps {
		recorded = append(recorded, step.Rule)
	}
	for _, name := range append(recorded, t.closingAction()...) {
		if !slices.Contains(names, name) && isGone(sys, name) {
			names = append(names, name)
		}
	}
	return names
}

// differences states the changed constants and the actions that are gone, or returns "".
// Only the author of a model knows whether it still describes the system.
func (t *trial) differences() string {
	facts := slices.Clone(t.constants)
	if gone := t.goneActions(); len(gone) == 1 {
		facts = append(facts, "the action "+gone[0]+" is gone")
	} else if len(gone) > 1 {
		facts = append(facts, "the actions "+english.List(gone, "and")+" are gone")
	}
	if facts == nil {
		return ""
	}
	return "Changes since the trace was recorded: " + strings.Join(facts, "; ") + "."
}

// blockedFault returns the first step that the replay skips, if it is a fault that no protocol can prevent. Otherwise it returns "".
func (t *trial) blockedFault() string {
	steps := skipped(t.replay)
	if steps == nil {
		return ""
	}
	if name := t.trace.Steps[steps[0]-1].Rule; t.env.Faults[name] != "" && !t.mayBeRenamed(name) {
		return t.trace.Title(steps[0])
	}
	return ""
}

// missingFault returns a fault that the bounds allow and that a complete search never took, or "".
func (t *trial) missingFault(out *report.Outcome) string {
	for _, name := range slices.Sorted(maps.Keys(t.env.Faults)) {
		allowed := t.Entry.Module().Constants()[t.env.Faults[name]] != "0" && !slices.Contains(t.trace.Without, name)
		if allowed && out.Actions != nil && !t.occurs(name, takenIn(out)) {
			return name
		}
	}
	return ""
}

func takenIn(out *report.Outcome) map[string]bool {
	taken := map[string]bool{}
	for _, a := range out.Actions {
		taken[a.Rule] = taken[a.Rule] || a.Fired > 0
	}
	return taken
}

// progress holds the kinds of progress that a trace makes and that a search has yet to see.
type progress struct {
	missing []profile.Progress
	sys     *transition.System
}

func (t *trial) newProgress(sys *transition.System) *progress {
	p := &progress{sys: sys}
	if t.isVersion || t.env.Progress == nil {
		return p
	}
	start, _ := t.trace.Variables(0) // The replay has read these states.
	for _, kind := range t.env.Progress {
		for i := range t.trace.States() {
			if now, _ := t.trace.Variables(i); hasProgressed(kind, start, now) {
				p.missing = append(p.missing, kind)
				break
			}
		}
	}
	return p
}

// observe notes the progress of a step.
func (p *progress) observe(before, after transition.Ptr, isNew bool) {
	if !isNew || len(p.missing) == 0 {
		return
	}
	variables := func(s transition.Ptr) map[string]string {
		values := map[string]string{}
		for _, v := range p.sys.Describe(s).Lanes[0].Fields {
			values[v.Name] = v.Value
		}
		return values
	}
	was, is := variables(before), variables(after)
	p.missing = slices.DeleteFunc(p.missing, func(kind profile.Progress) bool { return hasProgressed(kind, was, is) })
}

func hasProgressed(kind profile.Progress, before, after map[string]string) bool {
	value := func(variables map[string]string) string {
		names, values := fieldsOf(variables[kind.Variable])
		if i := slices.Index(names, kind.Field); i >= 0 {
			return values[i]
		}
		return variables[kind.Variable]
	}
	return before[kind.Variable] != after[kind.Variable] && value(after) != value(before) && value(after) != kind.Except
}
