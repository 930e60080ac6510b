package matrix

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view/display"
)

// footnote writes the footnotes of one model's results.
type footnote struct {
	vocab *wording.Vocabulary // selects the descriptions of causes, fixes and features
}

// note returns the cell's footnote on one line, without a model's descriptions, or "" if it needs none.
// It serves to compare cells.
func (c Cell) note() string { return oneLine(footnote{wording.None}.text(c)) }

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
		return c.Reason
	case len(c.Waits) > 0:
		return english.Capital(f.waiting(c.Waits)) + "."
	case c.Unattributed:
		return "mc did not identify the cause of this violation. The cause may not be the bug that this scenario tests for."
	case c.Credit == Open && c.Closed != nil:
		return "The shortest counterexample disappears if you set " + f.listed(c.Closed.Keys, "together with") + ". The search then finds another one, for which no fix is known."
	case c.Credit == Open:
		return "No fix is known for this violation. mc tried the fixes that the model offers, and none prevented the violation."
	case c.Credit == Scenario, c.Credit == Part, c.Credit == Other, c.Credit == Unowned:
		return strings.TrimSpace(f.cause(c) + c.Closed.fault(f.vocab) + " " + f.fix(c.Closed))
	}
	return ""
}

// waiting names the bounds that are the only reason why progress stops.
func (f footnote) waiting(bounds []string) string {
	if counts := f.vocab.Counts(bounds); counts != nil {
		return "the system gets stuck only because the scenario allows no more than " + english.List(counts, "and")
	}
	return "the system gets stuck only because the model reaches its bound " + strings.Join(bounds, " or ")
}

// unmetReason says why a scenario does not apply to a version of e. The scenario needs a
// condition such as "truncation=epoch-offset|epoch-pair", but a constant has another value.
func unmetReason(e *registry.Entry, need, constant, value string) string {
	if name, values, ok := strings.Cut(need, "="); ok && len(model.ConstantsOf(need)) == 1 {
		if feature := e.Words().Feature(name, values); feature != "" {
			return "This scenario applies only to Kafka versions that " + feature + "."
		}
		var settings []string
		for one := range strings.SplitSeq(values, "|") {
			settings = append(settings, name+"="+one)
		}
		need = english.List(settings, "or")
	}
	return fmt.Sprintf("This scenario requires %s, but this version is modeled with %s=%s.", need, constant, value)
}

// cause relates a violation to the bug that the scenario tests for.
func (footnote) cause(c Cell) string {
	switch c.Credit {
	case Scenario:
		var settings []string
		for _, k := range c.Closed.Keys {
			settings = append(settings, strings.TrimSuffix(k.Key+"="+k.Was, "="))
		}
		return "This violation occurs only because the scenario sets " + english.List(settings, "and") + "."
	case Other:
		if !c.Closed.isConfirmed() {
			return "The fix for a different bug stops the counterexample that mc found, but the bug named in the table row may also cause this violation."
		}
		return "This violation is not caused by the bug named in the table row."
	case Part:
		return "The bug named in this table row is not the only cause of this violation."
	}
	return ""
}

// seeTickets cites the tickets behind the settings, after a space.
func seeTickets(keys ...Turned) string {
	var tickets []string
	for _, k := range keys {
		tickets = collect.AppendNew(tickets, display.Refs(k.Refs)...)
	}
	if len(tickets) == 0 {
		return ""
	}
	return " (see " + english.List(tickets, "and") + ")"
}

// fault describes the faulty behavior, after a space, if one setting removes a violation.
// Among several settings, some may only be prerequisites of the others.
func (c *Closed) fault(vocab *wording.Vocabulary) string {
	if len(c.Keys) == 1 {
		if cause := vocab.Cause(c.Keys[0].Key, c.Keys[0].Value); cause != "" {
			return " " + cause + "."
		}
		if behavior := vocab.Does(c.Keys[0].Key, c.Keys[0].Was); behavior != "" {
			return " In this version, " + behavior + "."
		}
	}
	return ""
}

// changes describes the settings that remove a violation. It ends with the separator for the next sentence.
func (f footnote) changes(keys []Turned) string {
	fixes := slices.DeleteFunc(slices.Clone(keys), Turned.undoes)
	text := ""
	for _, k := range keys {
		if k.undoes() {
			text += "The violation depends on the change made by " + english.List(k.Undoes, "and") + ". Setting " + k.Key + "=" + k.Value +
				" undoes that change in the model, which identifies a cause but is not a fix. "
		}
	}
	switch {
	case text == "":
		return f.fixes(keys)
	case len(fixes) == 0:
		return text
	}
	return text + "With that setting, a further cause remains. " + f.fixes(fixes)
}

func (k Turned) undoes() bool { return len(k.Undoes) > 0 }

// fixes is like changes, for settings that undo nothing.
func (f footnote) fixes(keys []Turned) string {
	var settings, fixes, findings []string
	for _, k := range keys {
		settings = append(settings, k.Key+"="+k.Value)
		fixes = append(fixes, f.vocab.Fix(k.Key, k.Value))
		findings = append(findings, f.findingSentences(k))
	}
	switch {
	case len(fixes) == 0 || slices.Contains(fixes, ""):
		return "To remove the violation, set the " + nounSeries("model constant", settings) + seeTickets(keys...) + "." + strings.Join(findings, "") + " "
	case len(fixes) == 1:
		return "To prevent the violation, " + fixes[0] + seeTickets(keys[0]) + ". In the model, this fix is " + settings[0] + "." + findings[0] + " "
	}
	text := fmt.Sprintf("Together, these %d changes prevent the violation:\n", len(fixes))
	for i, fix := range fixes {
		text += fmt.Sprintf("%d. %s%s. In the model, this fix is %s.%s\n", i+1, english.Capital(fix), seeTickets(keys[i]), settings[i], findings[i])
	}
	return text
}

// findingSentences says, after a space, that the setting fixes a bug that mc found. It is empty for other settings.
func (f footnote) findingSentences(k Turned) string {
	finding, ok := f.finding(k)
	if !ok {
		return ""
	}
	return " This fix is only a proposal: mc found the bug, and Kafka has no ticket for it (see " + finding.Page + ")."
}

// fix gives the changes that remove a violation, and any caveat.
func (f footnote) fix(c *Closed) string {
	var more []string
	for _, k := range c.Or {
		if fix := f.vocab.Fix(k.Key, k.Value); fix != "" && !k.undoes() {
			more = append(more, "Alternatively, "+fix+seeTickets(k)+". In the model, this fix is "+k.Key+"="+k.Value+"."+f.findingSentences(k))
		} else {
			more = append(more, "Alternatively, set "+f.setting(k)+".")
		}
	}
	switch {
	case c.Replayed:
		more = append(more, "mc checked only that these settings stop one shortest counterexample, so other counterexamples may remain.")
	case c.Within:
		more = append(more, "This result is not fully verified: the search with these settings found no violation, but stopped at its state limit.")
	case len(c.Waits) > 0:
		more = append(more, "With these settings, "+f.waiting(c.Waits)+".")
	}
	return strings.TrimSpace(f.changes(c.Keys) + strings.Join(more, " "))
}

// nounSeries returns "scenario a" or "scenarios a and b".
func nounSeries(noun string, names []string) string {
	if len(names) > 1 {
		noun += "s"
	}
	return noun + " " + english.List(names, "and")
}
