// Package readonly detects a function of a Go model that modifies the state that it receives.
//
// A search passes the same state to several functions without copying it. One such write
// therefore corrupts the search, which may then miss a violation or blame another action.
//
// The package only observes the calls that a search makes. It calls no function of the model itself.
package readonly

import (
	"slices"

	"mc/model/transition"
)

// Watch returns an equivalent model whose actions, constraint, properties and fairness conditions
// compare their input with a copy, in at least their first 10,000 calls. A function that has modified
// its input panics with a [transition.Error], which ends a search. Watch returns sys if it is not a Go model.
func Watch(sys *transition.System) *transition.System {
	if sys.Source != nil || sys.HasNext() || sys.CheckPlain() != nil {
		return sys
	}
	w := newWatcher(sys)
	return sys.Edit(func(m *transition.System) {
		if !m.IsShipped() { // Wrapped actions would lose their reductions.
			m.Rules = mapped(m.Rules, w.rule)
			m.Within = watchState(w.function("function", "Within"), m.Within)
		}
		m.Fairness = mapped(m.Fairness, w.fairness)
		m.Properties = mapped(m.Properties, func(p transition.Property) transition.Property { return w.property(p.Name, p) })
	})
}

// property watches the predicates of p, which is the named property or a part of it.
func (w *watcher) property(name string, original transition.Property) transition.Property {
	p, f := original, func() *function { return w.function("property", name) }
	p.State, p.Goal, p.Waived = watchState(f(), p.State), watchState(f(), p.Goal), watchState(f(), p.Waived)
	p.Premise, p.From, p.To = watchState(f(), p.Premise), watchState(f(), p.From), watchState(f(), p.To)
	p.Step, p.Taken = watchStep(f(), p.Step), watchStep(f(), p.Taken)
	p.Each = mapped(p.Each, func(part transition.Property) transition.Property { return w.property(name, part) })
	p.Given, p.Fair = w.conditions("property", name, p.Given), w.fairness(p.Fair)
	if transition.IsReducible(&original) {
		transition.MarkReducible(&p)
	}
	if reading := transition.ReadSetOf(&original); reading != nil {
		transition.DeclareReadSet(&p, *reading)
	}
	return p
}

// fairness watches the conditions of f, which may be nil. A built-in assumption stays as it is, so that it keeps its reduction.
func (w *watcher) fairness(f *transition.Fairness) *transition.Fairness {
	if f == nil || w.sys.IsShipped(f) {
		return f
	}
	watched := *f
	watched.Conditions = w.conditions("fairness", f.Name, f.Conditions)
	once, _ := w.fairnessOf.LoadOrStore(f, &watched)
	return once.(*transition.Fairness)
}

func (w *watcher) conditions(kind, name string, list []transition.Condition) []transition.Condition {
	return mapped(list, func(c transition.Condition) transition.Condition {
		c.At, c.When = watchState(w.function(kind, name), c.At), watchStep(w.function(kind, name), c.When)
		return c
	})
}

// mapped returns a copy of list with change applied to each element.
func mapped[T any](list []T, change func(T) T) []T {
	list = slices.Clone(list)
	for i := range list {
		list[i] = change(list[i])
	}
	return list
}
