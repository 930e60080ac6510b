package tlatext

import (
	"regexp"
	"slices"
)

var (
	integer    = regexp.MustCompile(`^(0|-?[1-9]\d*)$`)
	identifier = regexp.MustCompile(`^\w+$`)
)

// IsInteger reports whether an atom is an integer.
func IsInteger(text string) bool { return integer.MatchString(text) }

// IsModelValue reports whether an atom is the name of a model value.
func IsModelValue(text string) bool {
	return !integer.MatchString(text) && identifier.MatchString(text) && !slices.Contains([]string{"TRUE", "FALSE", "Nat", "Int", "STRING"}, text)
}
