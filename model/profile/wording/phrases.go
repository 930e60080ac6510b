package wording

import (
	"cmp"
	"fmt"
	"strings"
)

// Noun is the singular and plural of a countable noun.
type Noun [2]string

// Does returns what the system does with a setting, or "".
func (v *Vocabulary) Does(name, value string) string { return v.Behaviors[v.Setting(name, value)] }

// Cause returns the faulty behavior that a setting removes, or "".
func (v *Vocabulary) Cause(name, value string) string { return v.Causes[v.Setting(name, value)] }

// Fix returns the behavior that a setting requires, or "".
func (v *Vocabulary) Fix(name, value string) string { return v.Fixes[v.Setting(name, value)] }

// Feature returns the feature that a setting enables, or "".
func (v *Vocabulary) Feature(name, value string) string { return v.Features[v.Setting(name, value)] }

// Behavior describes a setting in a sentence that ends with the setting in parentheses.
// It returns only the setting if the model has no description.
func (v *Vocabulary) Behavior(name, value string) string {
	setting := v.Setting(name, value)
	clause := v.Does(name, value)
	if clause == "" {
		return setting
	}
	return strings.ToUpper(clause[:1]) + clause[1:] + " (" + setting + ")."
}

// Assuming describes a fairness assumption in a phrase that can follow a verdict or a property.
func (v *Vocabulary) Assuming(fairness string) string {
	if clause := v.Assumptions[fairness]; clause != "" {
		return fmt.Sprintf("assuming that %s (--fairness %s)", clause, fairness)
	}
	return fmt.Sprintf("under fairness assumption %q", fairness)
}

// Counts turns bounds such as "kills <= 1" into counts such as "1 process crash".
// It returns nil unless the model has a noun for every bound.
func (v *Vocabulary) Counts(bounds []string) (counts []string) {
	for _, bound := range bounds {
		name, limit, _ := strings.Cut(bound, " <= ")
		noun := v.Events[name]
		switch {
		case noun == Noun{}:
			return nil
		case limit == "1":
			counts = append(counts, "1 "+noun[0])
		default:
			counts = append(counts, limit+" "+noun[1])
		}
	}
	return counts
}

// ShortCount describes a bound in the header of a result, as in "2 crashes".
func (v *Vocabulary) ShortCount(bound string, limit int) string {
	switch noun := cmp.Or(v.ShortEvents[bound], v.Events[bound]); {
	case noun == Noun{}:
		return fmt.Sprintf("%s <= %d", bound, limit)
	case limit == 1:
		return "1 " + noun[0]
	default:
		return fmt.Sprintf("%d %s", limit, noun[1])
	}
}

// WhenOn marks the description of an on/off constant as conditional, so that it does not read as a fact.
func WhenOn(doc string) string { return "When on: " + doc }
