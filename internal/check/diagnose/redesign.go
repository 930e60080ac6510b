package diagnose

// This file recognizes a change that has another action for a step of the trace.
// Its replay skips that step although the event can still occur, so the replay is no evidence for the change.

import (
	"slices"

	"mc/internal/check/registry"
	"mc/traces"
)

// replacesStep reports whether the changed model has another action for a step of the trace.
// It returns false if the model refuses the change.
func (m *catalog) replacesStep(change Rules) bool {
	entry, set, err := change.target(m.Models, m.Entry, m.Trace)
	if err != nil {
		return false
	}
	vocabulary, err := entry.Vocabulary(set)
	if err != nil {
		return false
	}
	return slices.ContainsFunc(vocabulary.Rules, func(r registry.Rule) bool {
		isReplaced := func(step traces.Event) bool { return step.Rule == r.Counterpart }
		return !r.Absent && r.Counterpart != "" && slices.ContainsFunc(m.Trace.Steps, isReplaced)
	})
}

// isRedesign reports whether a change replaces a step even without its prerequisites.
func (d *Diagnosis) isRedesign() bool {
	return d.model.replacesStep(Rules{As: d.Rules.As, Set: without(d.Rules.Set, d.Prerequisites)})
}

// withoutRedesign returns those changes that stop the trace although they neither replace a step nor rely on a change that does.
// It returns nil if none of the changes replaces a step.
func (t *tester) withoutRedesign(changes []Value) []Value {
	m := t.model
	if !m.replacesStep(Rules{Set: m.withPrerequisites(changes)}) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(changes), func(v Value) bool {
		alone := Rules{Set: m.withPrerequisites([]Value{v})}
		return m.replacesStep(alone) || !t.stops(alone)
	})
}
