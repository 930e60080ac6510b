package certificate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
)

// Compare says in what a run differs from its certificate, each in a sentence; the
// first levels of it where depth is not 0. Only behaviour counts. Descriptions are
// ignored, and an added or removed constant or rule matters only through its effect.
func Compare(f, again *File, depth int) (differences []string) {
	differ := func(format string, args ...any) { differences = append(differences, fmt.Sprintf(format, args...)) }
	value := func(what string, a, b any) {
		if a != b {
			differ("%s: recorded as %v, now %v", what, a, b)
		}
	}
	value("model", f.Model.Name, again.Model.Name)
	for _, name := range names(f.Constants, again.Constants) {
		if !addedOrRemoved(f, again, name) {
			value("constant "+name, cmp.Or(f.Constants[name], "none"), cmp.Or(again.Constants[name], "none"))
		}
	}
	if (f.Forgets == "") != (again.Forgets == "") {
		value("forgets", cmp.Or(f.Forgets, "none"), cmp.Or(again.Forgets, "none"))
	}
	levels(f, again, depth, differ)
	paired(f.Properties, again.Properties, func(p Property) string { return p.Name }, func(name string, a, b *Property) {
		if a != nil && b != nil {
			value("kind of property "+name, a.Kind, b.Kind)
		} else if depth > 0 {
			value("property "+name+" checked", a != nil, b != nil)
		}
	})
	if depth > 0 {
		value("levels", min(depth, len(f.Levels)), min(depth, len(again.Levels)))
		paired(f.Rules, again.Rules, func(r Rule) string { return r.Name }, func(name string, a, b *Rule) {
			if a == nil && b.Fired > 0 || b == nil && a.Fired > 0 {
				value("action "+name+" present", a != nil, b != nil)
			}
		})
		return differences
	}
	value("distinct states", f.States.Distinct, again.States.Distinct)
	value("generated states", f.States.Generated, again.States.Generated)
	value("depth", f.States.Depth, again.States.Depth)
	value("deadlocks", f.States.Deadlocks, again.States.Deadlocks)
	value("whole", f.Whole, again.Whole)
	value("states excluded by the state constraint", f.Cut.Constraint, again.Cut.Constraint)
	value("unexpanded states", f.Cut.Frontier, again.Cut.Frontier)
	value("depth limit reached", len(f.Cut.Reasons) > 0, len(again.Cut.Reasons) > 0)
	value("verdict", f.Verdict, again.Verdict)
	mapped(differ, "property", f.Properties, again.Properties, func(p Property) (string, string) { return p.Name, p.words() })
	mapped(differ, "action", f.Rules, again.Rules, func(r Rule) (string, string) {
		if r.Fired == 0 && r.New == 0 {
			return r.Name, ""
		}
		return r.Name, fmt.Sprintf("taken %s times, %s new states", english.Number(r.Fired), english.Number(r.New))
	})
	mapped(differ, "budget", f.Bounds, again.Bounds, func(b Bound) (string, string) {
		if addedOrRemoved(f, again, b.Name) {
			return b.Name, ""
		}
		return b.Name, fmt.Sprintf("limit %d, blocked a step in %s states alone and in %s together with other bounds", b.Limit, english.Number(b.Stopped), english.Number(b.Jointly))
	})
	return differences
}

// addedOrRemoved reports whether exactly one of the certificates has a constant.
func addedOrRemoved(a, b *File, constant string) bool {
	_, inA := a.Constants[constant]
	_, inB := b.Constants[constant]
	return inA != inB
}

// levels compares levels, and stops at the first that differs.
func levels(f, again *File, depth int, differ func(string, ...any)) {
	n := min(len(f.Levels), len(again.Levels))
	if depth > 0 {
		n = min(n, depth)
	}
	for i := range n {
		switch a, b := f.Levels[i], again.Levels[i]; {
		case a.States != b.States:
			differ("depth %d: recorded as %s, now %s; greater depths were not compared", i+1, english.Quantity(a.States, "state"), english.Number(b.States))
			return
		case a.Sum != b.Sum:
			differ("depth %d: the state count matches but the states differ (checksum %s, now %s); greater depths were not compared", i+1, a.Sum, b.Sum)
			return
		}
	}
}

// mapped compares lists by name.
func mapped[T any](differ func(string, ...any), what string, a, b []T, of func(T) (name, words string)) {
	was, is := map[string]string{}, map[string]string{}
	for _, one := range a {
		name, words := of(one)
		was[name] = words
	}
	for _, one := range b {
		name, words := of(one)
		is[name] = words
	}
	for _, name := range names(was, is) {
		if was[name] != is[name] {
			differ("%s %s: recorded as %s, now %s", what, name, cmp.Or(was[name], "none"), cmp.Or(is[name], "none"))
		}
	}
}

func (p Property) words() string {
	if p.Length == 0 {
		return p.Verdict
	}
	return fmt.Sprintf("%s after %s", p.Verdict, english.Quantity(uint64(p.Length-1), "step"))
}

// names are those of both, in order.
func names(a, b map[string]string) []string {
	return slices.Sorted(maps.Keys(collect.Merged(a, b)))
}
