package replay

// This file names the model of a replay, and builds the command that searches it.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/program"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/traces"
)

// Subject names the mode, the spec or the model that recorded a trace.
func Subject(l *load.Loader, f *traces.File) string {
	if _, entry := l.ModesOf(f.Model); guaranteesOf(l, f) != nil {
		if s, changes := scenarioOf(l, registry.Variant{Entry: entry, Set: f.Constants}, ""); s != nil {
			var with []string
			for _, name := range slices.Sorted(maps.Keys(changes)) {
				with = append(with, traces.WordsOf(f).Setting(name, changes[name]))
			}
			if with == nil {
				return s.Subject()
			}
			return s.Subject() + " with " + strings.Join(with, ", ")
		}
	}
	if f.Spec.Mode != "" && f.Mode != nil && f.Spec.Name != "" {
		return f.Spec.Name + " in " + f.Mode.Name + " mode"
	}
	return cmp.Or(f.Spec.Name, f.Model)
}

// scenarioOf returns the mode or release of a model and the constants that differ from it, or nil.
// release, if set, is a guess at the name of the release.
func scenarioOf(l *load.Loader, m registry.Variant, release string) (*modes.Scenario, map[string]string) {
	catalog := modes.Of(m.Entry)
	if catalog == nil {
		return nil, nil
	}
	s := catalog.ScenarioOf(m.Entry, m.Set, release, l.OptionPrefix)
	if s == nil {
		return nil, nil
	}
	standard := s.Spec(m.Entry.Variants().Key(), specfile.Place{})
	if _, err := l.Suite.Resolve(standard); err != nil {
		return nil, nil
	}
	changes, ok := changesFrom(standard.Constants(), m)
	if !ok {
		return nil, nil
	}
	for _, fix := range catalog.Corrections {
		if modes.Values(m.Entry, m.Set)[fix.Affects.Name] != fix.Affects.Value {
			delete(changes, fix.Name)
		}
	}
	for _, value := range slices.Sorted(maps.Values(changes)) { // A constant may select a later release of the same version.
		if s.Mode == nil && release == "" && value != "" {
			if later, fewer := scenarioOf(l, m, value); later != nil && len(fewer) < len(changes) {
				return later, fewer
			}
		}
	}
	if len(changes) == 0 && (s.IsLarge() || catalog.Affordable.Hold(s.Values)) {
		s.Given = nil // The command omits the defaults, unless a smaller search would precede them.
	}
	return s, changes
}

// changesFrom returns the fewest assignments that turn the constants base into those of m.
func changesFrom(base map[string]string, m registry.Variant) (changes map[string]string, ok bool) {
	return modes.Fewest(m, func(changes map[string]string) map[string]string {
		return collect.Merged(base, changes)
	})
}

// AddRemainingCommand gives the fix of a trace the command that shows the violation that remains, if there is one.
// The argument byReplay is a command that shows the violation that a replay of f with that fix finds, or "".
func AddRemainingCommand(l *load.Loader, f *traces.File, byReplay string) {
	hasVerdict := f != nil && f.Closed != nil && f.Closed.Check != nil
	if !hasVerdict || f.Closed.Check.Remaining == nil {
		return
	}
	rest := f.Closed.Check.Remaining
	if rest.SameFaults && f.Explored == nil && byReplay != "" { // The bounds of a script can be too large for a search.
		rest.Command = byReplay
		return
	}
	entry, isKnown := l.Suite.Models.Find(rest.Model)
	if !isKnown {
		return
	}
	fixed := registry.Variant{Entry: entry.Asking(registry.PredicatesOf(f)), Set: maps.Clone(rest.Constants)}
	rest.Command = modelCommand(l, f, rest.Property, diagnose.Finite(fixed))
}

// modelCommand is searchCommand for a Go model. It names a mode or a release if the check of the trace did.
func modelCommand(l *load.Loader, f *traces.File, property string, m registry.Variant) string {
	if s, changes := scenarioOf(l, m, ""); s != nil && (guaranteesOf(l, f) != nil || len(changes) == 0) {
		if slices.ContainsFunc(s.Guarantees(), func(g modes.Guarantee) bool { return s.Property(g) == s.Catalog.Profile.Conjuncts.Main(property) }) {
			property = ""
		}
		if s.IsLarge() && s.Proof() != nil && property == "" && len(changes)+len(f.Without) == 0 { // Only a table cites the theorem.
			return program.Name() + " compare " + program.Join(s.Args(l.OptionPrefix)...)
		}
		return searchCommand(l, f, property, changes, s.Args(l.OptionPrefix)...)
	}
	set, ok := changesFrom(map[string]string{}, m)
	if !ok {
		set = m.Set
	}
	return searchCommand(l, f, property, set, l.Option("model"), m.Entry.Name())
}

// searchCommand returns the command that searches a changed model for a violation of a property.
// The target is the arguments that select the model. The result is "" if no command has the start of f.
func searchCommand(l *load.Loader, f *traces.File, property string, set map[string]string, target ...string) string {
	if f.Init != nil || startsAnywhere(f) {
		return ""
	}
	args := append([]string{"check"}, target...)
	for _, name := range slices.Sorted(maps.Keys(set)) {
		args = append(args, l.Option("set"), name+"="+set[name])
	}
	for _, action := range f.Without {
		args = append(args, l.Option("without"), action)
	}
	switch asked := slices.IndexFunc(f.Asked, func(q traces.UserProperty) bool { return q.Name == property }); {
	case asked >= 0:
		args = append(args, l.Option(registry.PredicatesOf(f)[asked].Verb()), f.Asked[asked].Text)
	case property != "":
		args = append(args, l.Option("check"), property)
	}
	if f.Source == nil && f.Loop != nil && f.Loop.Fairness != "" {
		args = append(args, l.Option("fairness"), f.Loop.Fairness)
	}
	return program.Name() + " " + program.Join(args...)
}
