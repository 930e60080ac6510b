package matrix

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/run/internal/display"
)

// These patterns match the stored reasons why a scenario does not apply to a version.
var (
	unmetByConstant = regexp.MustCompile(`^(\S+) does not apply: it requires ([^\s=]+)=(\S+), but (\S+) is (\S+)$`)
	unmetByScenario = regexp.MustCompile(`^this scenario requires (\S+), but (\S+) is (\S+)$`)
)

// note returns the cell's footnote, or "" if it needs none. The footnote of a
// violation gives the cause, then the fix, then any caveat.
func (c Cell) note() string {
	switch {
	case c.Reason != "":
		return notApplicable(c.Reason)
	case len(c.Waits) > 0:
		return "In this scenario, " + waiting(c.Waits) + "."
	case c.Credit == Open:
		return "No fix is known. The violation remains in later versions, and fixing this row's bug does not remove it."
	case c.Credit == Scenario:
		return c.causeSentence() + " " + c.Closed.fixSentences() + " No later version removes the violation."
	case c.Credit == Part, c.Credit == Other, c.Credit == Unowned:
		return strings.TrimSpace(c.causeSentence() + " " + c.Closed.fixSentences())
	}
	return ""
}

// notApplicable rewrites a stored reason as a footnote.
func notApplicable(reason string) string {
	if m := unmetByConstant.FindStringSubmatch(reason); m != nil {
		return fmt.Sprintf("The scenario tests a feature that this version does not have. "+
			"The model constant %s applies only when %s is set to %s. This version is modeled with %s=%s.",
			m[1], m[2], series(strings.Split(m[3], "|"), " or "), m[4], m[5])
	}
	return unmetByScenario.ReplaceAllString(reason, "The scenario requires $1, but this version is modeled with $2=$3.")
}

// causeSentence names the tickets behind a violation, other than the row's own.
func (c Cell) causeSentence() string {
	var tickets []string
	for _, k := range c.Closed.Keys {
		for _, ref := range display.Refs(k.Refs) {
			if !k.Own && !slices.Contains(tickets, ref) {
				tickets = append(tickets, ref)
			}
		}
	}
	names, see := series(tickets, " and "), "."
	if names != "" {
		see = ": see " + names + "."
	}
	switch {
	case c.Credit == Scenario:
		return "The scenario's configuration causes this violation" + see
	case c.Credit == Other && len(c.Closed.Keys) > 1:
		return "Other bugs cause this violation" + see
	case c.Credit == Other:
		return "A different bug causes this violation" + see
	case c.Credit == Part && names == "":
		return "Fixing this row's bug is not enough."
	case c.Credit == Part:
		return "Fixing this row's bug is not enough, because the violation also involves " + names + "."
	case names != "":
		return "For the cause of this violation, see " + names + "."
	}
	return ""
}

// fixSentences lists the constants that remove a violation, any caveat, and related scenarios.
func (c *Closed) fixSentences() string {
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
	text := "To remove the violation, set the " + nounSeries("model constant", settings) + "."
	if len(c.Or) > 0 {
		text += " Alternatively, set " + listed(c.Or, " or ") + "."
	}
	switch {
	case c.Within:
		text += " The fix is not fully verified, because the search that tested it stopped at the state limit."
	case len(c.Waits) > 0:
		text += " With the fix, " + waiting(c.Waits) + "."
	}
	if len(scenarios) > 0 {
		text += " See also the " + nounSeries("scenario", scenarios) + "."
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
