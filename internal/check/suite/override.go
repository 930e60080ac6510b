package suite

// This file gives the constants of a spec their own names, and replaces their values.

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
)

// Override replaces the values of a spec's constants. A key of values is the name of a constant,
// or a configuration setting of the modeled system. place returns the origin of a key, for errors.
func (s *Suite) Override(spec *specfile.Spec, values map[string]string, place func(name string) string) error {
	if specfile.IsModule(spec.Model) { // Loading the module validates the values.
		maps.Copy(spec.Set, values)
		return nil
	}
	entry, ok := s.model(spec.Model)
	if !ok {
		return nil // Resolve reports the unknown model.
	}
	explicit, err := names.Explicit(entry, values)
	if err != nil {
		return err
	}
	if err := RefuseFormerNames(entry.Name(), explicit); err != nil {
		return err
	}
	key := entry.Variants().Key()
	_ = s.useOwnNames(entry, spec, explicit[key]) // Resolve reports the errors of the spec itself.
	variant := variantOf(entry, spec)
	assignments, err := names.Constants(entry, variant, values)
	if err != nil {
		return err
	}
	for _, a := range inForce(entry, spec, assignments) {
		if a.Constant == key {
			spec.Drop(key)
			if !names.IsSetting(a.Given) && a.Value != "" { // The spec's settings may have refined the new variant.
				a.Value = variant
			}
		}
		registry.Assign(entry, spec.Set, a.Constant, a.Value, explicit)
		if a.IsReset() {
			delete(spec.Set, a.Constant)
		}
		spec.Override("set."+a.Constant, place(a.Given))
	}
	return nil
}

// useOwnNames replaces the settings in spec.Set by constants.
// The meaning of a setting depends on the variant. If newVariant is not empty, it therefore
// replaces the spec's variant first, and the settings that it does not have are dropped with a warning.
func (s *Suite) useOwnNames(entry *registry.Entry, spec *specfile.Spec, newVariant string) error {
	if err := spec.ConvertNames(entry.Original()); err != nil { // The parser does not know a renamed copy of a model.
		return err
	}
	key := entry.Variants().Key()
	if newVariant != "" {
		spec.Drop(key)
		s.dropSelectors(entry, spec, newVariant)
		spec.Set[key] = newVariant
	}
	assignments, err := names.Constants(entry, variantOf(entry, spec), spec.Set)
	if e, ok := errors.AsType[*names.SettingError](err); ok && newVariant != "" && errors.Is(err, names.ErrLaterRelease) {
		if s.Warn != nil {
			s.Warn(fmt.Sprintf("%s: mc ignores %s=%s in release %s, because %v", spec.Name, e.Name, e.Value, newVariant, e.Err))
		}
		delete(spec.Set, e.Name)
		return s.useOwnNames(entry, spec, newVariant)
	}
	for _, a := range inForce(entry, spec, assignments) {
		if a.Given == a.Constant {
			continue
		}
		if _, inSet := spec.Set[key]; a.Constant == key && names.IsSetting(a.Given) && !inSet {
			spec.Drop(key)
		}
		spec.Set[a.Given] = a.Value
		spec.Rename(a.Given, a.Constant)
		if a.IsReset() {
			delete(spec.Set, a.Constant)
		}
	}
	return err
}

// inForce lets the settings of a script apply to all its steps. In a search, a setting that enables
// an event allows only a few of them. A bound that the user sets beside the setting keeps its value.
func inForce(entry *registry.Entry, spec *specfile.Spec, assignments []names.Assignment) []names.Assignment {
	environment := entry.Profile(nil).Environment
	if spec.Steps == nil || environment == nil {
		return assignments
	}
	for i, a := range assignments {
		isExplicit := slices.ContainsFunc(assignments, func(other names.Assignment) bool {
			return other.Constant == a.Constant && !names.IsSetting(other.Given)
		})
		if n, _ := strconv.Atoi(a.Value); n == 0 || isExplicit || !slices.Contains(environment.Enables, a.Constant) {
			continue
		}
		constants, _ := entry.Constants(nil) // The assignments come from these constants.
		for _, c := range constants {
			if c.Name == a.Constant {
				assignments[i].Value = strconv.Itoa(c.Max)
			}
		}
	}
	return assignments
}

// variantOf returns the name that a spec gives for its variant, or "".
func variantOf(entry *registry.Entry, spec *specfile.Spec) string {
	key, adopted := entry.Variants().Key(), spec.Clone()
	_ = adopted.Adopt(key) // Resolve reports the problems of the original.
	return adopted.Constants()[key]
}

// dropSelectors removes the spec's exact version, and a mode that its new variant lacks.
func (s *Suite) dropSelectors(entry *registry.Entry, spec *specfile.Spec, variant string) {
	moved, err := s.Models.Under(entry, variant, spec.Set)
	maps.DeleteFunc(spec.Set, func(name, value string) bool {
		return err == nil && entry.Variants().Selects(name) && moved.Set[name] != value
	})
}
