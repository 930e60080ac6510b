package model

import (
	"slices"
	"strconv"
	"strings"
)

// Unmet returns the entries of needs that the values of the constants do not satisfy.
// Property.Needs and Constant.Needs hold such conditions. A condition has one of these forms:
//
//   - "reads": the constant is on, is not 0, or differs from its first choice.
//   - "recovery=last-leader|balanced": the constant has one of these values.
//   - "session_expirations>1": the constant is above this number.
//   - "process_crashes or controlled_shutdowns": at least one of these conditions is true.
func Unmet(constants []Constant, values Values, needs []string) (unmet []string) {
	for _, need := range needs {
		if !met(constants, values, need) {
			unmet = append(unmet, need)
		}
	}
	return unmet
}

// ConstantsOf returns the names of the constants that one condition mentions. The condition has the
// syntax of [Unmet]. For "reads>1 or acks=all", the names are reads and acks.
func ConstantsOf(need string) (names []string) {
	for one := range strings.SplitSeq(need, " or ") {
		name, _, _ := strings.Cut(one, ">")
		name, _, _ = strings.Cut(name, "=")
		names = append(names, name)
	}
	return names
}

// met reports whether a condition is met.
func met(constants []Constant, values Values, need string) bool {
	return slices.ContainsFunc(strings.Split(need, " or "), func(one string) bool {
		name, least, more := strings.Cut(one, ">")
		name, texts, some := strings.Cut(name, "=")
		i := slices.IndexFunc(constants, func(c Constant) bool { return c.Name == name })
		switch {
		case i < 0:
			return false
		case more:
			n, err := strconv.Atoi(least)
			return err == nil && values[name] > n
		case some:
			return slices.Contains(strings.Split(texts, "|"), constants[i].Text(values[name]))
		}
		return values[name] != 0
	})
}
