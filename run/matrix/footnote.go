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

// footnote holds what a footnote's text depends on, other than the cell.
type footnote struct {
	model string   // selects the descriptions of causes, fixes and features
	rows  []string // the names of the scenarios that cite the footnote; empty if it is shown with its cell
	table *Table   // names related scenarios; may be nil
}

// note returns the cell's footnote, or "" if it needs none. The footnote of a
// violation gives the cause, then the fix, then any caveat.
func (c Cell) note() string { return oneLine(footnote{}.text(c)) }

// listItem matches the start of a line that describes one of several changes.
var listItem = regexp.MustCompile(`\n(\d+)\. `)

// oneLine joins the lines of a footnote, for formats that have no nested lists.
func oneLine(text string) string {
	return strings.ReplaceAll(listItem.ReplaceAllString(text, " ($1) "), "\n", " ")
}

// text returns the footnote of a cell. If the fix takes several changes, each has its own numbered line.
func (f footnote) text(c Cell) string {
	switch {
	case c.Reason != "":
		return f.notApplicable(c.Reason)
	case len(c.Waits) > 0:
		return "In " + f.subject() + ", " + waiting(c.Waits) + "."
	case c.Unattributed:
		return "mc did not identify the cause of this violation. It may be unrelated to the bug that the scenario targets."
	case c.Credit == Open:
		return "No fix is known for this violation. mc tried the fixes that the model offers, and none prevented the violation."
	case c.Credit == Scenario, c.Credit == Part, c.Credit == Other, c.Credit == Unowned:
		return strings.TrimSpace(f.cause(c) + c.Closed.fault(f.model) + " " + f.fix(c.Closed))
	}
	return ""
}

// subject refers to the scenarios that cite the footnote, with a singular noun phrase.
func (f footnote) subject() string {
	switch len(f.rows) {
	case 0:
		return "this scenario"
	case 1:
		return "the scenario named " + f.rows[0]
	case 2, 3:
		return "each of the scenarios " + series(slices.Sorted(slices.Values(f.rows)), " and ")
	}
	return "each scenario that cites this footnote"
}

// notApplicable rewrites a stored reason as a footnote.
func (f footnote) notApplicable(reason string) string {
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
	if feature := wording.Features.Setting(f.model, m[1], m[2]); feature != "" {
		return fmt.Sprintf("%s applies only to Kafka versions that %s.", capital(f.subject()), feature)
	}
	return fmt.Sprintf("%s requires %s, but this version is modeled with %s=%s.", capital(f.subject()), series(needed, " or "), m[3], m[4])
}

// cause relates a violation to the bug that the scenario targets.
func (f footnote) cause(c Cell) string {
	subject := capital(f.subject())
	switch c.Credit {
	case Scenario:
		var settings []string
		for _, k := range c.Closed.Keys {
			settings = append(settings, strings.TrimSuffix(k.Key+"="+k.Was, "="))
		}
		return subject + " sets the " + nounSeries("model constant", settings) +
			". The violation comes from that choice, not from the way mc models the Kafka version."
	case Other:
		return subject + " targets one specific bug, but this violation has a different cause."
	case Part:
		return subject + " targets one specific bug, but fixing that bug alone does not prevent the violation."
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

// changes describes the settings that remove a violation. It ends with the separator for the next sentence.
func (f footnote) changes(keys []Turned) string {
	var settings, fixes, findings []string
	for _, k := range keys {
		settings = append(settings, k.Key+"="+k.Value)
		fixes = append(fixes, wording.Fixes.Setting(f.model, k.Key, k.Value))
		findings = append(findings, k.findingSentences())
	}
	switch {
	case len(fixes) == 0 || slices.Contains(fixes, ""):
		return "To remove the violation, set the " + nounSeries("model constant", settings) + seeTickets(keys...) + "." + strings.Join(findings, "") + " "
	case len(fixes) == 1:
		return "To prevent the violation, " + fixes[0] + seeTickets(keys[0]) + ". To apply this fix in the model, set " + settings[0] + "." + findings[0] + " "
	}
	text := fmt.Sprintf("The following %d changes together prevent the violation:\n", len(fixes))
	for i, fix := range fixes {
		text += fmt.Sprintf("%d. %s%s. To apply this change in the model, set %s.%s\n", i+1, capital(fix), seeTickets(keys[i]), settings[i], findings[i])
	}
	return text
}

// findingSentences says, after a space, that the setting fixes a bug that mc found. It is empty for other settings.
func (k Turned) findingSentences() string {
	f, ok := k.finding()
	if !ok {
		return ""
	}
	return fmt.Sprintf(" The setting %s is a proposed fix for a Kafka bug that mc found. The bug has no upstream ticket and is described in %s.", f.Fix(), f.Page)
}

// fix gives the changes that remove a violation, any caveat, and related scenarios.
func (f footnote) fix(c *Closed) string {
	var more []string
	for _, k := range c.Or {
		if fix := wording.Fixes.Setting(f.model, k.Key, k.Value); fix != "" {
			more = append(more, "Alternatively, "+fix+seeTickets(k)+". To apply that fix instead, set "+k.Key+"="+k.Value+"."+k.findingSentences())
		} else {
			more = append(more, "Alternatively, set "+k.String()+".")
		}
	}
	switch {
	case c.Replayed:
		more = append(more, "The fix removes the shortest counterexample; longer ones may remain.")
	case c.Within:
		more = append(more, "With the fix applied, mc found no violation, but the search reached its state limit before it had checked every state.")
	case len(c.Waits) > 0:
		more = append(more, "With the fix, "+waiting(c.Waits)+".")
	}
	switch related := f.related(c); len(related) {
	case 0:
	case 1:
		more = append(more, "The scenario named "+related[0]+" shows a related failure.")
	default:
		more = append(more, "The scenarios named "+series(related, " and ")+" show related failures.")
	}
	return strings.TrimSpace(f.changes(c.Keys) + strings.Join(more, " "))
}

// related names the other scenarios whose fix includes one of the settings, unless the footnote cites their ticket.
func (f footnote) related(c *Closed) (names []string) {
	for _, k := range c.Keys {
		for _, spec := range k.Whose {
			name := display.Scenario(spec, nil)
			if slices.Contains(display.Refs(k.Refs), name) {
				continue
			}
			if f.table != nil {
				if i := slices.IndexFunc(f.table.Rows, func(l Line) bool { return l.Spec == spec }); i >= 0 {
					name = f.table.name(f.table.Rows[i])
				}
			}
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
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
