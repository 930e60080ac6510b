package replay

// This file applies the recorded settings of a trace to a model whose constants have changed.
// values.go does the same for renamed values.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/traces"
)

// settings are the recorded settings of a trace, adapted to the current model.
type settings struct {
	trace        *traces.File
	present      *present          // nil unless a suite keeps the trace, and its spec has other settings
	recorded     *settings         // if present is set, the settings without it
	notes        []string          // a sentence for each value from the spec
	assumptions  []string          // a clause for each renamed, omitted or unknown setting, which puts a fix in doubt
	added        []string          // the new constants that have their values from the spec
	omitted      map[string]string // the settings of the spec that replace a definition
	kept         []string          // a clause for each recorded setting that differs from that of the spec
	alternatives []settings        // can only show that the bug remains
}

// currentSettings returns the settings with which to judge the current model by the named trace. The spec may be nil.
func currentSettings(ctx context.Context, l *load.Loader, f *traces.File, name string, spec *specfile.Spec) settings {
	ofSpec := settingsOf(ctx, l, f, spec)
	s := withCurrentConstants(ctx, l, withCurrentActions(ctx, l, f, spec), ofSpec)
	if !slices.Equal(s.trace.Without, f.Without) {
		s.notes = append(s.notes, fmt.Sprintf("The replay disables %s.", cmp.Or(english.List(s.trace.Without, "and"), "no action")))
	}
	complete := func(s settings) settings {
		if f.Source == nil {
			return s
		}
		return s.withRenamedValues(ctx, l, ofSpec).omitting()
	}
	if regression.IsKept(name) {
		current := s.withSpecSettings(ctx, l, spec, name)
		if current.present != nil {
			s.kept = []string{"keeps its settings, because mc cannot confirm " + english.List(current.present.changes, "and") + " as a fix"}
			current.recorded = new(complete(s))
		}
		return complete(current)
	}
	if f.Source != nil {
		return complete(s)
	}
	// A new constant of a Go model has its default, which the spec may replace.
	maps.DeleteFunc(ofSpec, func(name, _ string) bool { return f.Constants[name] != "" })
	if len(ofSpec) > 0 && isEdited(l, spec, f) {
		s.alternatives = append(s.alternatives, s.applying(ofSpec))
	}
	return s
}

// settingsOf returns the settings of a spec, which may be nil, as a trace records them.
// A trace puts every string in quotes, whereas a spec need not.
func settingsOf(ctx context.Context, l *load.Loader, f *traces.File, spec *specfile.Spec) map[string]string {
	if spec == nil {
		return map[string]string{}
	}
	set := spec.Constants()
	if f.Source == nil || len(set) == 0 {
		return set
	}
	source, err := f.Source.Find()
	if err != nil { // The replay reports the error.
		return set
	}
	source.Set = maps.Clone(set)
	if entry, err := l.ModuleFor(ctx, source, f); err == nil {
		for name, value := range entry.Module().Constants() {
			if set[name] != "" {
				set[name] = value
			}
		}
	}
	return set
}

// withCurrentActions returns f with the actions that an edited spec disables, except those that f takes.
// A disabled action that the model no longer has is dropped.
func withCurrentActions(ctx context.Context, l *load.Loader, f *traces.File, spec *specfile.Spec) *traces.File {
	isOfReplay := spec != nil && f.Source != nil && f.Spec.Hash == "" // The trace cannot show an edit.
	if mayDiffer := isOfReplay || isEdited(l, spec, f); !mayDiffer || slices.Equal(spec.Without, f.Without) {
		return f
	}
	current := *f
	current.Without = nil
	entry, err := l.ModelOf(ctx, &current)
	if err != nil { // The replay reports the error.
		return f
	}
	vocabulary, err := entry.Vocabulary(current.Constants)
	if err != nil {
		return f
	}
	added := slices.DeleteFunc(slices.Clone(spec.Without), func(name string) bool { return takesAction(f, name) })
	for _, name := range slices.Concat(f.Without, added) {
		if !slices.Contains(current.Without, name) && vocabulary.Without(name) == nil {
			current.Without = append(current.Without, name)
		}
	}
	return &current
}

// takesAction reports whether f takes a named action, with any arguments. The name may have arguments too.
func takesAction(f *traces.File, name string) bool {
	rule := word.FindStringSubmatch(name)
	isSame := func(label string) bool { return slices.Equal(word.FindStringSubmatch(label), rule) }
	return f.Loop != nil && isSame(f.Loop.Action) || slices.ContainsFunc(f.Steps, func(step traces.Event) bool { return isSame(step.Rule) })
}

// withCurrentConstants gives each new constant of a module its value from the settings of the trace's spec.
// If one recorded setting is gone and one constant is new, that constant takes the recorded value.
// If the module still does not load, the trace stays as it is, and its replay reports the error.
func withCurrentConstants(ctx context.Context, l *load.Loader, f *traces.File, ofSpec map[string]string) settings {
	if f.Source == nil {
		return settings{trace: f}
	}
	isRecorded := func(name string) bool { return f.Constants[name] != "" || f.Source.Set[name] != "" }
	added := maps.Clone(ofSpec)
	maps.DeleteFunc(added, func(name, _ string) bool { return isRecorded(name) })
	for _, gone := range append([]string{""}, slices.Sorted(maps.Keys(f.Source.Set))...) {
		entry, err := l.ModuleFor(ctx, nil, withSettings(f, gone, added))
		if tlaload.IsConfigError(err) {
			continue
		} else if err != nil {
			break
		}
		var s settings
		var renamed string
		if gone != "" {
			module := entry.Module()
			fresh := slices.DeleteFunc(slices.Sorted(maps.Keys(module.Constants())), isRecorded)
			if len(fresh) != 1 || module.System().Source.Defines(gone) {
				break
			}
			renamed = fresh[0]
			added[renamed] = f.Source.Set[gone]
			s.assume("the replay assumes that %s is the new name of %s, and sets it to %s", renamed, gone, added[renamed])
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
		if value := ofSpec[renamed]; isWord(value) && value != added[renamed] { // The new name may have the opposite meaning.
			s.alternatives = append(s.alternatives, s.applying(map[string]string{renamed: value}))
		}
		s.omitted = omitted
		return s
	}
	return settings{trace: f}
}

// omitting returns s with a clause for each omitted setting, and with the alternatives that apply them.
// One setting may turn off a fix while another bounds the search.
func (s settings) omitting() settings {
	omitted := maps.Clone(s.omitted)
	maps.DeleteFunc(omitted, func(name, _ string) bool { return s.present != nil && s.present.set[name] != "" })
	if len(omitted) > 1 {
		s.alternatives = append(s.alternatives, s.applying(omitted))
	}
	for _, name := range slices.Sorted(maps.Keys(omitted)) {
		s.alternatives = append(s.alternatives, s.applying(map[string]string{name: omitted[name]}))
	}
	for _, name := range slices.Sorted(maps.Keys(omitted)) {
		s.assume("the replay omits the spec's setting %s=%s", name, omitted[name])
	}
	return s
}

func (s *settings) assume(format string, args ...any) {
	s.assumptions = append(slices.Clip(s.assumptions), fmt.Sprintf(format, args...))
}

// applying returns s with further settings of the spec.
func (s settings) applying(set map[string]string) settings {
	var notes []string
	for _, name := range slices.Sorted(maps.Keys(set)) {
		notes = append(notes, fmt.Sprintf("The replay applies the current setting %s=%s.", name, set[name]))
	}
	return settings{trace: withSettings(s.present.trace(s.trace), "", set), notes: append(notes, s.notes...), assumptions: s.assumptions}
}

// replacesDefinition reports whether a setting of f is not a constant of the module or of its configuration.
func replacesDefinition(ctx context.Context, l *load.Loader, f *traces.File, name string) bool {
	entry, err := l.ModuleFor(ctx, nil, withSettings(f, name, map[string]string{}))
	return err == nil && entry.Module().Constants()[name] == ""
}

// withSettings returns a copy of f without the setting gone, and with further or other settings.
func withSettings(f *traces.File, gone string, added map[string]string) *traces.File {
	update := func(recorded map[string]string) map[string]string {
		values := collect.Merged(recorded, added)
		delete(values, gone)
		return values
	}
	updated := *f
	updated.Constants = update(f.Constants)
	if f.Source != nil {
		updated.Source = new(*f.Source)
		updated.Source.Set = update(f.Source.Set)
	}
	return &updated
}

// inSuite adds the doubts about the files of a trace that a suite keeps. If the trace's
// spec reads other files, those can also show that the bug remains.
func (s *settings) inSuite(folder *regression.Folder) {
	doubts, asInSpec := folder.Compare(s.present.trace(s.trace))
	if s.assumptions = slices.Concat(s.assumptions, doubts); asInSpec != nil {
		s.alternatives = append(s.alternatives, settings{trace: asInSpec, notes: []string{"The replay reads the files that the trace's spec now names."}})
	}
}
