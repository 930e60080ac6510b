package releases

// This file recognizes the searches that differ only in fixes without an effect.

import (
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/registry"
	"mc/model"
)

// effectiveValues describes the values of all constants, except for the rules that have an unmet need.
// Two sets with the same description have the same traces.
func effectiveValues(e *registry.Entry, set map[string]string) (string, error) {
	constants, err := e.Constants(set)
	if err != nil {
		return "", err
	}
	values, err := model.Resolve(constants, set)
	if err != nil {
		return "", err
	}
	// The description may omit a switch, so a need that names one does not count.
	mayBeOmitted := func(name string) bool {
		i := slices.IndexFunc(constants, func(c model.Constant) bool { return c.Name == name })
		return i < 0 || constants[i].Switch
	}
	isReliable := func(need string) bool { return !slices.ContainsFunc(model.Speaks(need), mayBeOmitted) }
	effective := maps.Clone(values)
	for _, c := range constants {
		isRule := c.Switch && c.Role == model.OfVariant
		if isRule && slices.ContainsFunc(model.Unmet(constants, values, c.Needs), isReliable) {
			delete(effective, c.Name)
		}
	}
	return fmt.Sprint(effective), nil
}
