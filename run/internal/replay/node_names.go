package replay

// This file distinguishes strings that only name things, as in Nodes = {"a", "b"}, from strings that select a behavior.

import (
	"maps"
	"slices"
	"strings"

	"mc/internal/core"
	"mc/internal/lazyregexp"
	"mc/traces"
)

var stringLiteral = lazyregexp.New(`"(?:[^"\\]|\\.)*"`)

// nodeNames returns the string literals of the collections in the settings of f that only name things. The trace
// uses a member of such a collection, and no module refers to any member.
func nodeNames(source *core.Source, f *traces.File) (names []string) {
	for setting := range f.Source.Set {
		isUnknown := func(u core.UnknownString) bool { return u.Setting == setting }
		value := source.Set[setting]
		if isWord(value) || !slices.ContainsFunc(source.UnknownStrings, isUnknown) {
			continue
		}
		var members []string
		for _, match := range stringLiteral.FindAllStringSubmatch(value, -1) {
			members = append(members, match[0])
		}
		hasMeaning := func(literal string) bool {
			return moduleContains(source, core.UnknownString{Setting: setting, Literal: literal})
		}
		if !slices.ContainsFunc(members, hasMeaning) && usesMember(f, members) {
			names = append(names, members...)
		}
	}
	return names
}

// moduleContains reports whether a string of a setting occurs in a module, rather than only in the configuration.
func moduleContains(source *core.Source, s core.UnknownString) bool {
	return !slices.Contains(source.UnknownStrings, s) && slices.ContainsFunc(source.Files, func(file core.SourceFile) bool {
		return strings.HasSuffix(file.Path, ".tla") && strings.Contains(file.Text, s.Literal)
	})
}

// usesMember reports whether one of some string literals occurs in the steps or states of f.
// A single string in a variable that never changes does not count, because it may be the copy of a flag.
func usesMember(f *traces.File, members []string) bool {
	hasMember := func(value string) bool {
		return slices.ContainsFunc(members, func(literal string) bool {
			field := strings.Trim(literal, `"`) + " |->" // A function of strings is written as a record.
			return strings.Contains(value, literal) || strings.Contains(value, "["+field) || strings.Contains(value, " "+field)
		})
	}
	initial, _ := f.Variables(0) // The replay reports an unreadable state.
	for i, step := range f.Steps {
		if slices.ContainsFunc(step.Args, hasMember) {
			return true
		}
		values, _ := f.Variables(i + 1)
		for name, value := range values {
			if value != initial[name] && (hasMember(value) || hasMember(initial[name])) {
				return true
			}
		}
	}
	return len(members) > 1 && slices.ContainsFunc(slices.Collect(maps.Values(initial)), hasMember)
}
