package diagnose

// This file reads the named versions of a TLA+ specification.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/budget"
	"mc/internal/base/tlatext"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/view/stateview"
)

// versionsOperator is the definition that maps the name of each version to the values of its constants.
const versionsOperator = "ProtocolVersions"

// ModuleVersion returns the constants that select a named version of a TLA+ specification.
// unset has the values that other versions give to further constants.
// The error is a *registry.NoVariant, unless the budget has ended.
func ModuleVersion(entry *registry.Entry, name string) (set map[string]string, unset map[string][]string, err error) {
	sys := entry.Module().System()
	refuse := func(format string, args ...any) (map[string]string, map[string][]string, error) {
		return nil, nil, &registry.NoVariant{Name: name, Reason: fmt.Sprintf(format, args...)}
	}
	const example = versionsOperator + " == [old |-> [Fixed |-> FALSE], new |-> [Fixed |-> TRUE]]"
	if !sys.Source.Defines(versionsOperator) {
		return refuse("%s has no named versions; name a .tla file, or add a definition such as %s", sys.Name, example)
	}
	ctx := sys.Budget.Context()
	e, text := stateview.New(sys, false), ""
	x, err := e.Compile(versionsOperator)
	if err == nil {
		text, err = e.Value(ctx, x, 0)
	}
	if stopped := budget.Err(ctx); stopped != nil {
		return nil, nil, stopped
	}
	if err != nil {
		return refuse("cannot evaluate %s as a constant: %s", versionsOperator, firstLine(err))
	}
	names, versions := fieldsOf(text)
	i := slices.Index(names, name)
	if names != nil && i < 0 {
		return refuse("%s has no such version; name a .tla file or one of %s%s", sys.Name, strings.Join(names, ", "), model.Nearest(name, names))
	}
	set, unset = map[string]string{}, map[string][]string{}
	for j := range names {
		constants, values := fieldsOf(versions[j])
		for k, constant := range constants {
			if unset[constant] = append(unset[constant], values[k]); j == i {
				set[constant] = values[k]
			}
		}
	}
	maps.DeleteFunc(unset, func(constant string, _ []string) bool { return set[constant] != "" })
	if len(set) == 0 {
		return refuse("%s must map each version to a record of constants, as in %s", versionsOperator, example)
	}
	return set, unset, nil
}

func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}

// fieldsOf returns the fields of a record in TLA+ syntax, or nil for another value.
func fieldsOf(text string) (names, values []string) {
	v := tlatext.Parse(text, 0)
	for _, key := range v.Keys {
		names = append(names, strings.Trim(key, `"`))
	}
	return names, v.Items
}
