package model

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Constant declares a parameter of a model, whose value is fixed for one check. A constant is an
// integer, an on/off setting, or a choice among named values. A [Template] lists its constants, and
// specs set them.
type Constant struct {
	Name    string   // the name in specs, in snake_case
	Doc     string   // one sentence that describes the constant
	Default string   // the default value, as a spec would write it
	Min     int      // the lowest value of an integer
	Max     int      // the highest value of an integer
	Switch  bool     // whether the constant is an on/off setting
	Choices []string // the named values; nil for an integer or an on/off setting
	Ref     string   // an optional reference to its source, such as a ticket

	// Spelled maps other spellings to entries of Choices, such as "-1" to "all".
	Spelled map[string]string

	// Role says whether the constant describes the workload, the protocol or a bound.
	Role Role

	// NotThere reports that the constant has no meaning with the current values of the other
	// constants. [Resolve] still accepts a value for it. To reject such a value, return an error
	// from Template.Constants.
	NotThere bool

	// Needs are the conditions, in the syntax of Unmet, under which the constant is meant to be used.
	// They are only hints. If a check changes the constant although one is unmet, mc compares the
	// model with and without that change. It warns if it finds no difference.
	Needs []string

	// Prevents names the value that rules out some failure, if there is such a value.
	Prevents Prevention

	// Compared replaces the spec's value of the constant when mc compares protocol versions.
	Compared ComparisonOverride
}

// Prevention says that one value of a [Constant] rules out some failure. mc uses it to suggest and
// explain fixes.
type Prevention struct {
	By    string // the value that prevents the failure, such as "on"
	Words string // a sentence that says what cannot happen, and optionally why
}

// Role says what a [Constant] describes. When mc compares protocol versions, the role decides
// whether the constant keeps its value or takes that of each version.
type Role uint8

const (
	// OfScenario marks a constant of the workload or environment. It keeps its value in every
	// version of a comparison. This is the default role.
	OfScenario Role = iota

	// OfVariant marks a constant of the protocol. In a comparison, each version uses its own value.
	OfVariant

	// OfBounds marks a size or a fault bound, which limits what can happen. It keeps its value in
	// every version of a comparison.
	OfBounds
)

// ComparisonOverride replaces the value that a spec gives to a [Constant], when mc compares
// protocol versions. For example, it can replace "unbounded" with a small bound. The zero value
// replaces nothing.
type ComparisonOverride struct {
	If  string // the value to replace; empty for any value that the spec sets
	Use string // the value to use instead
}

// Range describes the values that the constant accepts, as in "on or off", "a | b" or "1..5".
func (c Constant) Range() string {
	switch {
	case c.Switch:
		return "on or off"
	case c.Choices != nil:
		return strings.Join(c.Choices, " | ")
	}
	return fmt.Sprintf("%d..%d", c.Min, c.Max)
}

// Parse converts the text of a value to the number that [Values] stores. An integer is itself, off
// is 0, on is 1, and a named value is its index in Choices. An on/off setting also accepts true,
// false, yes and no. Parse returns an error if the constant does not accept the value.
func (c Constant) Parse(text string) (int, error) {
	switch {
	case c.Switch:
		switch strings.ToLower(text) {
		case "on", "true", "yes":
			return 1, nil
		case "off", "false", "no":
			return 0, nil
		}
	case c.Choices != nil:
		if i := slices.Index(c.Choices, cmp.Or(c.Spelled[text], text)); i >= 0 {
			return i, nil
		}
		return 0, fmt.Errorf("%s: %q is not one of %s%s", c.Name, text, c.Range(), DidYouMean(text, c.Choices))
	default:
		if n, err := strconv.Atoi(text); err == nil && n >= c.Min && n <= c.Max {
			return n, nil
		}
	}
	return 0, fmt.Errorf("%s: must be %s, got %q", c.Name, c.Range(), text)
}

// Text converts a number from [Values] to the text of the value. It is the inverse of
// [Constant.Parse].
func (c Constant) Text(v int) string {
	switch {
	case c.Switch:
		return map[bool]string{true: "on", false: "off"}[v != 0]
	case c.Choices != nil:
		return c.Choices[v]
	}
	return strconv.Itoa(v)
}

// Values maps the name of each constant to its value, in the encoding of [Constant.Parse].
// Template.New receives it.
type Values map[string]int

// On reports whether the named on/off constant is on.
func (v Values) On(name string) bool { return v[name] != 0 }

// Resolve parses the value of each constant from set, which maps names to texts. A constant that
// set omits gets its default. The error lists every unknown name and every invalid value.
// [Template.Build] calls Resolve.
func Resolve(constants []Constant, set map[string]string) (Values, error) {
	var problems []error
	values := make(Values, len(constants))
	names := make([]string, len(constants))
	for i, c := range constants {
		names[i] = c.Name
		text, given := set[c.Name]
		if !given {
			text = c.Default
		}
		v, err := c.Parse(text)
		if err != nil {
			problems = append(problems, err)
		}
		values[c.Name] = v
	}
	for _, k := range slices.Sorted(maps.Keys(set)) {
		if !slices.Contains(names, k) {
			problems = append(problems, fmt.Errorf("%s: no such constant%s", k, DidYouMean(k, names)))
		}
	}
	return values, errors.Join(problems...)
}

// Fixed returns a function for Template.Constants that always returns list. Use it if no default
// depends on another constant.
func Fixed(list ...Constant) func(set map[string]string) ([]Constant, error) {
	return func(map[string]string) ([]Constant, error) { return list, nil }
}
