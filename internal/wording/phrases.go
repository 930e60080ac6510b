package wording

import (
	"fmt"
	"strings"
)

// Behaviors holds a clause that states what the system does with a setting, keyed by "alias=value".
var Behaviors = Table{}

// Assumptions holds a clause that summarizes each fairness assumption.
var Assumptions = Table{}

// Noun is the singular and plural of a countable noun.
type Noun [2]string

// Events names what each bound counts, by model and alias.
var Events = map[string]map[string]Noun{}

// Behavior describes a setting in a sentence that ends with the setting in parentheses.
// It returns only the setting if the model has no description.
func Behavior(model, name, value string) string {
	setting := Constant(model, name) + "=" + value
	clause := Behaviors.Setting(model, name, value)
	if clause == "" {
		return setting
	}
	return strings.ToUpper(clause[:1]) + clause[1:] + " (" + setting + ")."
}

// Assuming describes a fairness assumption in a phrase that can follow a verdict or a property.
func Assuming(model, fairness string) string {
	if clause := Assumptions[model][fairness]; clause != "" {
		return fmt.Sprintf("assuming that %s (--fairness %s)", clause, fairness)
	}
	return fmt.Sprintf("under fairness assumption %q", fairness)
}

// Counts turns bounds such as "kills <= 1" into counts such as "1 process crash".
// It returns nil unless the model has a noun for every bound.
func Counts(model string, bounds []string) (counts []string) {
	for _, bound := range bounds {
		name, limit, _ := strings.Cut(bound, " <= ")
		noun, ok := Events[model][Constant(model, name)]
		switch {
		case !ok:
			return nil
		case limit == "1":
			counts = append(counts, "1 "+noun[0])
		default:
			counts = append(counts, limit+" "+noun[1])
		}
	}
	return counts
}

// WhenOn marks the description of an on/off constant as conditional, so that it does not
// read as a fact. It changes only a description that starts with a known subject.
func WhenOn(doc string) string {
	first, rest, _ := strings.Cut(doc, " ")
	switch first {
	case "A", "An", "The", "Every", "Brokers", "Records", "Retention", "Consumers", "Only", "Some", "Moving":
		return "When on, " + strings.ToLower(first) + " " + rest
	}
	return doc
}
