package diagnose

// This file tells a change of the protocol from a change of its faults and sizes.

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/base/tlatext"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/timing"
	"mc/internal/report"
	"mc/model"
	"mc/model/profile"
	"mc/traces"
)

// Change is a model that may fix a trace.
type Change struct {
	registry.Variant

	// Objection is a clause that says why no search can confirm the change, such as a weakened property.
	Objection string
	// IsNamed says that the change is exactly a mode or a version.
	IsNamed bool
	// NewActions lists the actions of a module that may be declared events under other names.
	NewActions []string
	// WithSetting, if set, loads the changed module with one further setting.
	WithSetting func(name, value string) (*registry.Entry, error)

	// Search, if set, runs the searches of the whole model. It may return the outcome of an earlier search.
	Search func(context.Context, *registry.Entry, registry.Job) (*report.Outcome, error)

	timings        *timing.Schedule // if set, it replaces the events of the trace
	workers        int              // 0 uses every CPU
	maxStates      uint64           // of a search of the whole model; 0 selects the default
	sharesLimit    bool             // maxStates also limits the search with the same faults
	isCurrent      bool             // see [Change.Current]
	env            *profile.Environment
	isVersion      bool     // the change only selects rules that the model itself offers
	avoidsGoals    bool     // a trace that reaches a goal, such as a loss with acks=1, counts as a counterexample
	isMitigation   bool     // see Fix.Mitigation
	lowered        string   // a constant that now allows fewer events
	lowersAndEdits bool     // a module is edited, and resized is a constant of its configuration
	resized        string   // another changed constant that may be a bound
	restorations   []Value  // if resized is gone and is the only such constant, its value under each name that it may have now
	constants      []string // a clause for each constant that an edit of a module has changed
}

// Current returns c as the present form of the model that recorded the trace. Any part
// of that model may have been edited, including the names of its events.
func (c Change) Current() Change {
	c.isCurrent, c.isVersion, c.IsNamed = true, false, false
	return c
}

// Within returns c with the resources of a search of the whole model. Zero selects the default.
func (c Change) Within(workers int, states uint64) Change {
	c.workers, c.maxStates = workers, states
	return c
}

// ChangeOf describes how a Go model differs from own, which is the model of f.
func ChangeOf(own *registry.Entry, f *traces.File, changed registry.Variant) Change {
	declared := changed.Entry.Profile(nil).Environment
	c := Change{Variant: changed, env: cmp.Or(declared, &profile.Environment{}), isVersion: true}
	before, _ := registry.Values(own, f.Constants) // A replay has built both models.
	after, _ := registry.Values(changed.Entry, changed.Set)
	constants, _ := changed.Entry.Constants(changed.Set)
	for _, k := range constants {
		was, is, versions := before[k.Name], after[k.Name], changed.Entry.Variants()
		if was == is || was == "" || k.NotThere || is == k.Prevents.By || k.Role == model.OfVariant ||
			k.Name == versions.Key() || versions.Selects(k.Name) || own.Profile(nil).IsTuning(k.Name) {
			continue
		}
		c.isVersion = false
		c.note(k.Name, k.Name, was, is, k.Role == model.OfBounds && IsLower(is, was))
	}
	return c
}

// change is ChangeOf for the model that results from a candidate.
func (candidate Fix) change(own *registry.Entry, f *traces.File, changed registry.Variant) Change {
	c := ChangeOf(own, f, changed)
	c.workers, c.avoidsGoals, c.IsNamed = 1, true, candidate.Rules.As != "" && candidate.Rules.Set == nil
	if candidate.Mitigation {
		c.isMitigation, c.isVersion, c.lowered, c.resized = true, true, "", ""
	}
	return c
}

// ModuleChange describes how a TLA+ specification differs from that of f. The environment may be nil.
// isVersion says that the change only selects a named version of unedited modules.
// newSettings names the constants of f that were added after its recording.
func ModuleChange(f *traces.File, changed *registry.Entry, env *profile.Environment, isVersion bool, newSettings ...string) Change {
	c := Change{Variant: registry.Variant{Entry: changed}, env: cmp.Or(env, &profile.Environment{})}
	source, after := changed.Module().System().Source, changed.Module().Constants()
	before := maps.Clone(f.Constants)
	added := map[string]string{} // the new constants and literal definitions
	for name, value := range after {
		if before[name] == "" || slices.Contains(newSettings, name) {
			added[name] = value
		}
	}
	for name, n := range source.Sizes() {
		if _, recorded := f.Source.Sizes[name]; recorded || tlatext.IsInteger(before[name]) {
			after[name] = strconv.Itoa(n)
		} else {
			added[name] = strconv.Itoa(n)
		}
	}
	for name, n := range f.Source.Sizes {
		before[name] = strconv.Itoa(n)
	}
	for name := range source.Set { // A setting can replace a definition whose value the trace lacks.
		if before[name] == "" {
			before[name] = "?"
		}
	}
	isGone := func(name string) bool { return after[name] == "" && !source.Defines(name) }
	for _, name := range slices.Sorted(maps.Keys(before)) {
		was, is := before[name], after[name]
		keepsSetting := source.Set[name] != "" && source.Set[name] == f.Source.Set[name] && source.Set[name] == was
		if tlatext.Equal(was, is) || keepsSetting { // A trace records a setting as the user spelled it.
			continue
		}
		if isGone(name) {
			c.noteGone(name, was, lowerSuccessors(was, added))
		} else {
			c.note(name, name, was, is, MayShrink(was, is))
		}
		switch {
		case source.Set[name] != f.Source.Set[name]: // The name of the change has this setting.
		case isGone(name):
			c.constants = append(c.constants, name+" is gone")
		case is == "" || was == "?":
			c.constants = append(c.constants, name+" has another definition")
		default:
			c.constants = append(c.constants, name+" was "+was+" and is "+is)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if before[name] == "" {
			c.constants = append(c.constants, name+" = "+after[name]+" is new")
		}
	}
	lowersConstant := f.Constants[c.resized] != "" && (after[c.resized] != "" || isGone(c.resized))
	c.lowersAndEdits = lowersConstant && slices.ContainsFunc(f.Source.Changed(changed.Module().System()), specfile.IsModule)
	c.isVersion = isVersion && c.resized == ""
	c.IsNamed = c.isVersion
	return c
}

func (c *Change) note(constant, shown, was, is string, mayBeBound bool) {
	switch enables := slices.Contains(c.env.Enables, constant); {
	case enables && IsLower(is, was):
		c.lowered = shown
	case !enables && mayBeBound:
		c.resized, c.restorations = shown, nil
	}
}

// noteGone is note for a constant that is gone. It may have been lowered under the name of a successor.
func (c *Change) noteGone(constant, was string, successors []string) {
	isFirst := c.resized == ""
	c.note(constant, constant, was, "", successors != nil)
	if isFirst {
		for _, name := range successors {
			c.restorations = append(c.restorations, Value{Name: name, Text: was})
		}
	}
}

// IsLower reports whether the value a, which differs from b, may allow less than b.
func IsLower(a, b string) bool {
	x, errA := strconv.Atoi(a)
	y, errB := strconv.Atoi(b)
	if errA == nil && errB == nil {
		return x < y
	}
	return a != "on" && a != "TRUE"
}

// with returns the constants of the changed model after further assignments, and with its
// reductions on. A trace does not record the reductions, because they change no result.
func (c Change) with(assignments ...map[string]string) map[string]string {
	if c.Entry.Module() != nil {
		return nil
	}
	return collect.Merged(c.Entry.Reductions(c.Set), c.Set, collect.Merged(assignments...))
}

// Finite returns m in a form whose search can end. The model of a script may have infinitely many states.
func Finite(m registry.Variant) registry.Variant {
	if v, err := m.Entry.Vocabulary(m.Set); err != nil || v.Endless == "" { // The search reports the error.
		return m
	}
	return registry.Variant{Entry: m.Entry, Set: collect.Merged(m.Set, m.Entry.Profile(nil).Finite)}
}
