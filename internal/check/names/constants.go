// Package names resolves the names that users give to constants and properties.
//
// Flags, spec files, controls and replays all use this package, so a name that works in
// one of them works in all. [Constants] accepts a constant's name
// and the configuration settings of the modeled system. [Properties] accepts a
// property's own name, its aliases and the English name of a guarantee.
package names

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/registry"
	"mc/model"
)

// Assignment gives a value to one constant.
type Assignment struct {
	Given    string // the name that the user wrote
	Constant string
	Value    string
}

// IsReset reports whether the assignment restores the constant's default.
func (a Assignment) IsReset() bool { return a.Value == "" && IsSetting(a.Given) }

// Constants converts values under any accepted names to assignments, in which a later one
// replaces an earlier one. variant is the model's variant unless values selects another; it is
// empty for the default. Unknown constants and their values are left for the model to reject.
func Constants(entry *registry.Entry, variant string, values map[string]string) ([]Assignment, error) {
	if len(values) == 0 {
		return nil, nil
	}
	constants, err := entry.Constants(nil)
	if err != nil {
		return nil, err
	}
	explicit, err := Explicit(entry, values)
	if err != nil {
		return nil, err
	}
	given := slices.Sorted(maps.Keys(values))
	t := translator{entry: entry, constants: constants, explicit: explicit, variant: cmp.Or(explicit[entry.Variants().Key()], variant)}
	if slices.ContainsFunc(given, IsSetting) {
		if t.settings, err = Settings(entry); err != nil {
			return nil, err
		}
	}
	var direct, derived []Assignment
	for _, name := range given {
		if t.settings == nil || !IsSetting(name) {
			direct = append(direct, Assignment{name, Constant(entry, name), values[name]})
			continue
		}
		set, err := t.translate(name, values[name])
		if err != nil {
			return nil, &SettingError{name, values[name], err}
		}
		for _, constant := range slices.Sorted(maps.Keys(set)) {
			derived = append(derived, Assignment{name, constant, set[constant]})
		}
	}
	return append(direct, derived...), nil
}

// releaseSpelling selects the variant of a model in an assignment, as the flag --release does.
const releaseSpelling = "release"

// IsVariantKey reports whether name refers to the constant that selects the model's variant.
func IsVariantKey(entry *registry.Entry, name string) bool {
	key := entry.Variants().Key()
	return key != "" && Constant(entry, name) == key
}

// Constant returns the constant that a name in an assignment refers to, unless the name is a setting.
func Constant(entry *registry.Entry, name string) string {
	if name != releaseSpelling {
		return name
	}
	constants, _ := entry.Constants(nil) // Building the model reports the error.
	if slices.ContainsFunc(constants, func(c model.Constant) bool { return c.Name == name }) {
		return name
	}
	return cmp.Or(entry.Variants().Key(), name)
}

// Explicit returns a copy of values with the variant under the name of its constant. It refuses two different variants.
func Explicit(entry *registry.Entry, values map[string]string) (map[string]string, error) {
	release, isGiven := values[releaseSpelling]
	key := Constant(entry, releaseSpelling)
	if !isGiven || key == releaseSpelling {
		return maps.Clone(values), nil
	}
	if other, isTwice := values[key]; isTwice && other != release {
		return nil, fmt.Errorf("%s is given twice: %s is another name for the same constant; keep only one", key, releaseSpelling)
	}
	explicit := maps.Clone(values)
	delete(explicit, releaseSpelling)
	explicit[key] = release
	return explicit, nil
}
