// Package names resolves the names that users give to constants and properties.
//
// Flags, spec files, controls and replays all use this package, so a name that works in
// one of them works in all. [Constants] accepts a constant's own name, its alias, its former
// names and the configuration settings of the modeled system. [Properties] accepts a
// property's own name, its aliases and the English name of a guarantee.
package names

import (
	"cmp"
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
	explicit, err := model.Current(constants, values)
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
			direct = append(direct, Assignment{name, ownName(constants, name), values[name]})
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

// ownName returns the name under which the model declares a constant.
func ownName(constants []model.Constant, name string) string {
	for i := range constants {
		if c := &constants[i]; c.Display() == name || slices.Contains(c.Formerly, name) {
			return c.Name
		}
	}
	return name
}

// IsVariantKey reports whether name refers to the constant that selects the model's variant.
func IsVariantKey(entry *registry.Entry, name string) bool {
	key := entry.Variants().Key()
	constants, _ := entry.Constants(nil) // Building the model reports the error.
	return key != "" && ownName(constants, name) == key
}
