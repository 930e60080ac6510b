package replay

// This file applies the recorded settings of a trace to a module whose constants have changed.

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/run/internal/load"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/traces"
)

// settings are the recorded settings of a trace, adapted to the current module.
type settings struct {
	trace        *traces.File
	notes        []string   // a sentence for each value from the spec
	assumption   string     // clauses on renamed or omitted settings, which keep a strict check from confirming a fix
	added        []string   // the new constants that have their values from the spec
	alternatives []settings // have all of the omitted settings, and each one alone
}

// currentSettings gives each new constant its value from the trace's spec, which may be nil.
// If one recorded setting is gone and one constant is new, that constant takes the recorded value.
// If the module still does not load, the trace stays as it is, and its replay reports the error.
func currentSettings(ctx context.Context, l *load.Loader, f *traces.File, spec *specfile.Spec) settings {
	if f.Source == nil {
		return settings{trace: f}
	}
	isRecorded := func(name string) bool { return f.Constants[name] != "" }
	added := map[string]string{}
	if spec != nil {
		added = spec.Constants()
		maps.DeleteFunc(added, func(name, _ string) bool { return isRecorded(name) })
	}
	for _, gone := range append([]string{""}, slices.Sorted(maps.Keys(f.Source.Set))...) {
		entry, err := l.ModuleFor(ctx, nil, withSettings(f, gone, added))
		if isConfigError(err) {
			continue
		} else if err != nil {
			break
		}
		var s settings
		var renamed string
		if gone != "" {
			module := registry.Module(entry)
			fresh := slices.DeleteFunc(slices.Sorted(maps.Keys(module.Constants())), isRecorded)
			if len(fresh) != 1 || module.System().Source.Defines(gone) {
				break
			}
			renamed = fresh[0]
			added[renamed] = f.Source.Set[gone]
			s.assumption = fmt.Sprintf("the replay assumes that %s is the new name of %s, and sets it to %s", renamed, gone, added[renamed])
		}
		omitted := map[string]string{}
		for _, name := range slices.Sorted(maps.Keys(added)) {
			switch {
			case name == renamed:
			case replacesDefinition(ctx, l, withSettings(f, gone, added), name): // It may bound the search.
				omitted[name] = added[name]
				delete(added, name)
			default:
				s.added = append(s.added, name)
				s.notes = append(s.notes, fmt.Sprintf("The replay sets the new constant %s to %s.", name, added[name]))
			}
		}
		s.trace = withSettings(f, gone, added)
		return s.omitting(omitted)
	}
	return settings{trace: f}
}

// omitting returns s with a clause for each omitted setting, and with the alternatives that apply them.
// One setting may turn off a fix while another bounds the search.
func (s settings) omitting(omitted map[string]string) settings {
	var clauses []string
	if s.assumption != "" {
		clauses = append(clauses, s.assumption)
	}
	if len(omitted) > 1 {
		s.alternatives = append(s.alternatives, s.applying(omitted))
	}
	for _, name := range slices.Sorted(maps.Keys(omitted)) {
		clauses = append(clauses, fmt.Sprintf("the replay omits the spec's setting %s=%s", name, omitted[name]))
		s.alternatives = append(s.alternatives, s.applying(map[string]string{name: omitted[name]}))
	}
	s.assumption = strings.Join(clauses, ", and ")
	return s
}

// applying returns s with further settings of the spec.
func (s settings) applying(set map[string]string) settings {
	var notes []string
	for _, name := range slices.Sorted(maps.Keys(set)) {
		notes = append(notes, fmt.Sprintf("The replay applies the spec's setting %s=%s.", name, set[name]))
	}
	return settings{trace: withSettings(s.trace, "", set), notes: append(notes, s.notes...), assumption: s.assumption}
}

// replacesDefinition reports whether a setting of f is not a constant of the module or of its configuration.
func replacesDefinition(ctx context.Context, l *load.Loader, f *traces.File, name string) bool {
	entry, err := l.ModuleFor(ctx, nil, withSettings(f, name, map[string]string{}))
	return err == nil && registry.Module(entry).Constants()[name] == ""
}

// withSettings returns a copy of f without the setting gone, and with further settings.
func withSettings(f *traces.File, gone string, added map[string]string) *traces.File {
	update := func(recorded map[string]string) map[string]string {
		values := maps.Clone(added)
		maps.Copy(values, recorded)
		delete(values, gone)
		return values
	}
	updated, source := *f, *f.Source
	source.Set = update(source.Set)
	updated.Source, updated.Constants = &source, update(f.Constants)
	return &updated
}
