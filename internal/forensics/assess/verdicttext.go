package assess

import (
	"fmt"
	"io"
	"slices"

	"mc/internal/base/english"
	"mc/internal/base/term"
)

// verdict writes what the operator can change, what remains, and the warnings about the input.
func (t *writer) verdict(a *Answer) {
	color, text := t.conclusion(a)
	t.headline(color, t.release(a.Setup)+": "+text, a.Expired, a.Limit)
	harmful := a.Verdict == WritesFail || a.Verdict == AvoidableLoss // Such a headline names its defaults.
	if defaults := t.know.decidingDefaults(a); len(defaults) > 0 && !harmful {
		t.field("Assumed", "This verdict is for "+english.List(defaults, "and")+".")
	}
	t.problems(a.Setup)
	var changes []string
	for i, f := range a.Found {
		change := f.change()
		named := slices.ContainsFunc(a.Found[:i], func(earlier Finding) bool { return earlier.change() == change })
		if change != "" && !named && t.know.sectionOf(&f) == avoidableLosses {
			changes = append(changes, fmt.Sprintf("%s (risk %d)", change, i+1))
		}
	}
	if len(changes) > 0 {
		t.field("Change", "Set "+english.List(changes, "and")+".")
	}
	t.steps(a.Steps)
	t.remaining(a)
	t.warnings(a.Setup)
}

const unconfirmedVerdict = "whether these settings allow avoidable data loss is unknown, because the input lacks a deciding setting."

// conclusion says whether the settings allow avoidable loss. It never calls loss impossible.
func (t *writer) conclusion(a *Answer) (term.Color, string) {
	color, text := term.Bold, "no avoidable data loss found"
	defaults := english.List(t.know.decidingDefaults(a), "and")
	switch {
	case a.Verdict == WritesFail && defaults != "":
		return term.BoldRed, a.Setup.blocked() + " on a topic with the default " + defaults + "."
	case a.Verdict == AvoidableLoss && defaults != "":
		return term.BoldRed, "these settings allow AVOIDABLE DATA LOSS with the default " + defaults + "."
	case a.Verdict == WritesFail:
		return term.BoldRed, a.Setup.blocked() + " with these settings."
	case a.Verdict == AvoidableLoss:
		return term.BoldRed, "these settings allow AVOIDABLE DATA LOSS."
	case a.Expired:
		return term.BoldAmber, "whether these settings allow avoidable data loss is unknown."
	case a.Setup.unconfirmed:
		return term.BoldAmber, unconfirmedVerdict
	case a.Verdict == NoLoss:
		text = "no data loss found under the faults listed below"
	}
	switch n := len(a.Setup.Warnings); {
	case a.otherValueLoses():
		color, text = term.BoldAmber, text+", but only if "+a.Upgrade.From.chosen()+"."
		if n > 0 {
			text += " See also " + warningsBelow(n)
		}
	case n > 0:
		color, text = term.BoldAmber, text+", but see "+warningsBelow(n)
	case a.Verdict == NoLoss:
		text += "."
	default:
		text += " with these settings."
	}
	return color, text
}

func warningsBelow(n int) string {
	if n == 1 {
		return "the warning below."
	}
	return "the " + english.Count(n, "warning") + " below."
}

func (t *writer) headline(color term.Color, text string, incomplete bool, limit string) {
	if incomplete {
		text = fmt.Sprintf("INCOMPLETE: %s, so mc may have missed risks. %s", limit, text)
	}
	t.heading(color, text)
}

func (t *writer) problems(s *Setup) {
	for _, p := range s.Problems {
		t.field("Change", p.Text+" Set "+p.Change+".")
	}
}

func (t *writer) warnings(s *Setup) {
	for _, warning := range s.Warnings {
		t.field("Warning", warning)
	}
}

// change returns the recommended setting that removes the risk, or "".
func (f *Finding) change() string {
	if i := slices.IndexFunc(f.Remedies, func(r Tested) bool { return r.Helps && !r.Proposed && !r.Optional }); i >= 0 {
		return f.Remedies[i].Name
	}
	return ""
}

// remaining summarizes the losses that no recommended setting prevents.
func (t *writer) remaining(a *Answer) {
	var smallest *Finding
	bugs, others := 0, 0
	for i := range a.Found {
		f := &a.Found[i]
		switch section := t.know.sectionOf(f); {
		case section == upstreamBugs:
			bugs++
		case section == otherLosses:
			others++
		default:
			continue
		}
		if smallest == nil || t.know.count(f.Takes) < t.know.count(smallest.Takes) {
			smallest = f
		}
	}
	if smallest == nil {
		return
	}
	var causes []string
	if bugs > 0 {
		causes = append(causes, english.Count(bugs, "upstream bug"))
	}
	if others > 0 {
		causes = append(causes, english.Count(others, "protocol limitation"))
	}
	t.field("Other loss", fmt.Sprintf("Data can still be lost through %s. The smallest trigger is %s.", english.List(causes, "and"), smallest.Events))
}

// SummaryText writes one verdict for the answers of several setups of the same cluster.
func (k *Know) SummaryText(w io.Writer, answers []*Answer, paint term.Paint, width int) error {
	t := newWriter(k, paint, width)
	harmful, doubtful, limit := 0, false, ""
	for _, a := range answers {
		harmful += yes(a.Verdict == AvoidableLoss || a.Verdict == WritesFail)
		doubtful = doubtful || a.otherValueLoses() || len(a.Setup.Warnings) > 0
		if a.Expired {
			limit = a.Limit
		}
	}
	all := english.Count(len(answers), "topic configuration")
	color, text := term.Bold, "no avoidable data loss found in "+all+"."
	switch {
	case harmful > 0:
		color, text = term.BoldRed, fmt.Sprintf("SETTINGS NEED TO CHANGE in %d of %s.", harmful, all)
	case limit != "":
		color, text = term.BoldAmber, "whether the settings allow avoidable data loss is unknown."
	case slices.ContainsFunc(answers, func(a *Answer) bool { return a.Setup.unconfirmed }):
		color, text = term.BoldAmber, unconfirmedVerdict
	case doubtful:
		color, text = term.BoldAmber, "no avoidable data loss found in "+all+", but see the conditions below."
	}
	if len(answers) > 0 {
		t.headline(color, t.release(answers[0].Setup)+": "+text, limit != "", limit)
	}
	for i, a := range answers {
		topics := "Broker defaults"
		if len(a.Setup.Topics) > 0 {
			topics = english.Few(a.Setup.Topics, 3)
		}
		_, text := t.conclusion(a)
		t.line("%2d. %s: %s", i+1, topics, text)
	}
	return t.Flush(w)
}
