package matrix

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/wording"
	"mc/run/internal/display"
)

// These patterns match the stored reasons why a scenario does not apply to a version.
var (
	unmetByConstant = regexp.MustCompile(`^\S+ does not apply: it requires ([^\s=]+)=(\S+), but (\S+) is (\S+)$`)
	unmetByScenario = regexp.MustCompile(`^this scenario requires ([^\s=]+)=(\S+), but (\S+) is (\S+)$`)
)

// note returns the cell's footnote, or "" if it needs none. The footnote of a
// violation gives the cause, then the fix, then any caveat.
func (c Cell) note() string { return c.noteFor("") }

// noteFor is note with the named model's descriptions of causes, fixes and features.
func (c Cell) noteFor(model string) string {
	switch {
	case c.Reason != "":
		return notApplicable(model, c.Reason)
	case len(c.Waits) > 0:
		return "In this scenario, " + waiting(c.Waits) + "."
	case c.Unattributed:
		return "mc did not identify the cause of this violation. It may be unrelated to the bug in the scenario's title."
	case c.Credit == Open:
		return "No fix is known. mc tried the available fixes, and none prevented the violation."
	case c.Credit == Scenario:
		return c.causeSentence() + c.Closed.fault(model) + " " + c.Closed.fixSentences(model)
	case c.Credit == Part, c.Credit == Other, c.Credit == Unowned:
		return strings.TrimSpace(c.causeSentence() + c.Closed.fault(model) + " " + c.Closed.fixSentences(model))
	}
	return ""
}

// notApplicable rewrites a stored reason as a footnote.
func notApplicable(model, reason string) string {
	m := unmetByConstant.FindStringSubmatch(reason)
	if m == nil {
		m = unmetByScenario.FindStringSubmatch(reason)
	}
	if m == nil {
		return reason
	}
	var needed []string
	for value := range strings.SplitSeq(m[2], "|") {
		needed = append(needed, m[1]+"="+value)
	}
	if feature := wording.Features.Setting(model, m[1], m[2]); feature != "" {
		return fmt.Sprintf("The scenario runs only on Kafka versions that %s.", feature)
	}
	return fmt.Sprintf("The scenario requires %s, but this version is modeled with %s=%s.", series(needed, " or "), m[3], m[4])
}

// causeSentence relates a violation to the bug that the row tests.
func (c Cell) causeSentence() string {
	switch c.Credit {
	case Scenario:
		return "This violation is caused by the settings that this row uses."
	case Other:
		return "This violation is not caused by the bug in the row's title."
	case Part:
		return "The violation remains if only the bug in the row's title is fixed."
	}
	return ""
}

// seeTickets cites the tickets behind the settings, other than the row's own, after a space.
func seeTickets(keys ...Turned) string {
	var tickets []string
	for _, k := range keys {
		for _, ref := range display.Refs(k.Refs) {
			if !k.Own && !slices.Contains(tickets, ref) {
				tickets = append(tickets, ref)
			}
		}
	}
	if len(tickets) == 0 {
		return ""
	}
	return " (see " + series(tickets, " and ") + ")"
}

// fault describes the faulty behavior, after a space, if one setting removes a violation.
// Among several settings, some may only be prerequisites of the others.
func (c *Closed) fault(model string) string {
	if len(c.Keys) == 1 {
		if cause := wording.Causes.Setting(model, c.Keys[0].Key, c.Keys[0].Value); cause != "" {
			return " " + cause + "."
		}
	}
	return ""
}

// changes describes the settings in words, or returns "" if one has no description.
func changes(model string, keys []Turned) string {
	var fixes []string
	for _, k := range keys {
		fixes = append(fixes, wording.Fixes.Setting(model, k.Key, k.Value))
	}
	switch {
	case len(fixes) == 0 || slices.Contains(fixes, ""):
		return ""
	case len(fixes) == 1:
		return "To prevent the violation, " + fixes[0] + seeTickets(keys[0]) + ". To make this change in the model, set " + keys[0].Key + "=" + keys[0].Value + "."
	}
	for i, fix := range fixes {
		fixes[i] = capital(fix) + seeTickets(keys[i]) + ". Set " + keys[i].Key + "=" + keys[i].Value + " to model this change"
	}
	return fmt.Sprintf("Preventing the violation takes the following %d changes. %s.", len(fixes), strings.Join(fixes, ". "))
}

// fixSentences gives the changes that remove a violation, any caveat, and related scenarios.
func (c *Closed) fixSentences(model string) string {
	var settings, scenarios []string
	for _, k := range c.Keys {
		settings = append(settings, k.Key+"="+k.Value)
		for _, spec := range k.Whose {
			name := display.Scenario(spec, nil)
			if !slices.Contains(scenarios, name) && !slices.Contains(display.Refs(k.Refs), name) {
				scenarios = append(scenarios, name)
			}
		}
	}
	text := "To remove the violation, set the " + nounSeries("model constant", settings) + seeTickets(c.Keys...) + "."
	if words := changes(model, c.Keys); words != "" {
		text = words
	}
	for _, k := range c.Keys {
		if f, ok := k.finding(); ok {
			text += fmt.Sprintf(" The setting %s is a proposed fix for a new Kafka bug (%s). For details, see %s.", f.Fix(), wording.FoundByMC, f.Page)
		}
	}
	for _, k := range c.Or {
		if fix := wording.Fixes.Setting(model, k.Key, k.Value); fix != "" {
			text += " Alternatively, " + fix + ". To model this alternative, set " + k.String() + "."
		} else {
			text += " Alternatively, set " + k.String() + "."
		}
	}
	switch {
	case c.Replayed:
		text += " The fix removes the shortest counterexample; longer ones may remain."
	case c.Within:
		text += " The fix is not fully verified: mc reached its state limit before the search finished."
	case len(c.Waits) > 0:
		text += " With the fix, " + waiting(c.Waits) + "."
	}
	if len(scenarios) > 0 {
		text += " For related failures, see the " + nounSeries("test scenario", scenarios) + "."
	}
	return text
}

// nounSeries returns "scenario a" or "scenarios a and b".
func nounSeries(noun string, names []string) string {
	if len(names) > 1 {
		noun += "s"
	}
	return noun + " " + series(names, " and ")
}

// series joins words with commas, and the final two with last.
func series(words []string, last string) string {
	n := len(words) - 1
	if n < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:n], ", ") + last + words[n]
}
