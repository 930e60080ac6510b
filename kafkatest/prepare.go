package kafkatest

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/invariants/kafka"
	"mc/model"
	"mc/model/transition"
)

var validName = regexp.MustCompile(`^[\pL\pN][\pL\pN_.-]*$`)

// prepare validates the invariants, and edits them so that mc treats them like a user's predicates.
func prepare(invariants []property) error {
	m, _, err := kafka.Template.Build(nil)
	if err != nil {
		return err
	}
	constants, err := kafka.Template.Constants(nil)
	if err != nil {
		return err
	}
	taken := []string{model.DeadlockName, "none"}
	for _, p := range m.Properties {
		taken = append(append(taken, p.Name), p.Aliases...)
	}
	for i := range invariants {
		p := &invariants[i]
		if err = validate(p, taken); err == nil {
			p.Needs, err = resolveNeeds(p.Needs, constants)
		}
		if err != nil {
			return fmt.Errorf("invariant %q: %w", p.Name, err)
		}
		p.Family, p.Asked, p.Aliases = transition.UserFamily, "", nil
		p.OnRequest = true // The scenarios of known bugs keep their own properties.
		taken = append(taken, p.Name)
	}
	return nil
}

func validate(p *property, taken []string) error {
	switch {
	case !validName.MatchString(p.Name):
		return errors.New("the name is invalid; use letters, digits and hyphens")
	case slices.ContainsFunc(taken, func(name string) bool { return strings.EqualFold(name, p.Name) }):
		return errors.New("mc or another invariant already uses this name; choose another")
	case p.Kind != model.Always && p.Kind != model.Step:
		return fmt.Errorf("the kind %q is not supported; use model.Invariant or model.ActionProperty", p.Kind)
	case p.Kind == model.Always && p.State == nil, p.Kind == model.Step && p.Step == nil:
		return errors.New("the function is nil; pass one that returns an error for a violation")
	}
	return nil
}
