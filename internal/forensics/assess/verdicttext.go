package assess

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/base/term"
)

// verdict writes what the operator can change, what remains, and the warnings about the input.
func (t *writer) verdict(a *Answer) {
	color, text := t.conclusion(a)
	t.headline(color, t.release(a.Setup)+": "+text, a.Outcome(), a.Limit)
	if a.Expired && a.Outcome() != Stopped {
		t.field("Incomplete", sentence(a.Limit+", so mc may have missed other risks"))
	}
	harmful := a.Verdict == WritesFail || a.Verdict == AvoidableLoss // Such a headline names its defaults.
	if defaults := t.know.decidingDefaults(a); len(defaults) > 0 && !harmful {
		t.field("Assumed", "This verdict is for "+english.List(defaults, "and")+".")
	}
	t.problems(a.Setup)
	if changes := t.know.changes(a); len(changes) > 0 {
		t.field("Change", "Set "+english.List(changes, "and")+".")
	}
	if !a.isSummarized {
		t.steps(a.Steps)
	}
	t.remaining(a)
	t.warnings(a.Setup)
}

// conclusion words the outcome of an answer. It never calls loss impossible.
func (t *writer) conclusion(a *Answer) (term.Color, string) {
	color, text := a.clause()
	defaults := english.List(t.know.decidingDefaults(a), "and")
	switch outcome, n := a.Outcome(), len(a.Setup.Warnings); {
	case outcome == BlocksWrites && defaults != "":
		text += " on a topic with the default " + defaults + "."
	case outcome == LosesAvoidably && defaults != "":
		text += " with the default " + defaults + "."
	case outcome == LacksInput:
		text += ", because the input lacks a deciding setting."
	case outcome == Passed && n > 0:
		color, text = term.BoldAmber, text+", but see "+warningsBelow(n)
	case outcome == BlocksWrites, outcome == Passed && a.Verdict != NoLoss:
		text += " with these settings."
	default:
		text += "."
	}
	return color, text
}

// clause states the outcome of an answer.
func (a *Answer) clause() (term.Color, string) {
	switch a.Outcome() {
	case BlocksWrites:
		return term.BoldRed, a.Setup.blocked()
	case LosesAvoidably:
		return term.BoldRed, "these settings allow AVOIDABLE DATA LOSS"
	case LosesData:
		return term.BoldRed, "the faults listed below can cause DATA LOSS"
	case Accepted:
		return term.BoldAmber, "you accepted all risks, but these settings should change"
	case Stopped, LacksInput:
		switch {
		case a.failOn == FailOnLoss:
			return term.BoldAmber, "whether the faults listed below can lose data is unknown"
		case a.severity >= avoidableLoss:
			return term.BoldAmber, "these settings should change, and other risks are unknown"
		}
		return term.BoldAmber, "whether these settings allow avoidable data loss is unknown"
	}
	if a.Verdict == NoLoss {
		return term.Bold, "no data loss found under the faults listed below"
	}
	return term.Bold, "no avoidable data loss found"
}

func warningsBelow(n int) string {
	if n == 1 {
		return "the warning below."
	}
	return "the " + english.Count(n, "warning") + " below."
}

func (t *writer) headline(color term.Color, text string, outcome Outcome, limit string) {
	if outcome == Stopped {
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
	if i := slices.IndexFunc(f.Remedies, func(r Tested) bool { return r.Helps && r.isRecommended() }); i >= 0 {
		return f.Remedies[i].Name
	}
	return ""
}

// changes names each setting that avoids a loss once, with the first risk that needs it.
func (k *Know) changes(a *Answer) (changes []string) {
	var named []string
	for i, f := range a.Found {
		if k.sectionOf(&f) != avoidableLosses {
			continue
		}
		known := len(named)
		if named = collect.AppendNew(named, strings.Split(f.change(), together)...); len(named) > known {
			changes = append(changes, fmt.Sprintf("%s (risk %d)", strings.Join(named[known:], together), i+1))
		}
	}
	return changes
}

// remaining summarizes the losses that no recommended setting is known to prevent.
func (t *writer) remaining(a *Answer) {
	var smallest *Finding
	counts := map[section]int{}
	for i := range a.Found {
		f := &a.Found[i]
		section := t.know.sectionOf(f)
		if section == avoidableLosses || section == otherRisks {
			continue
		}
		counts[section]++
		if smallest == nil || t.know.count(f.Takes) < t.know.count(smallest.Takes) {
			smallest = f
		}
	}
	if smallest == nil {
		return
	}
	var causes []string
	if n := counts[upstreamBugs]; n > 0 {
		causes = append(causes, english.Count(n, "upstream bug"))
	}
	if n := counts[otherLosses]; n > 0 {
		causes = append(causes, english.Count(n, "protocol limitation"))
	}
	if n := counts[uncheckedLosses]; n > 0 {
		causes = append(causes, english.Count(n, "risk")+" that a setting may prevent")
	}
	t.field("Other loss", fmt.Sprintf("Data can still be lost through %s. The smallest trigger is %s.", english.List(causes, "and"), smallest.Events))
}

// SummaryText writes one verdict and one procedure for the answers of several setups of
// the same cluster. The later reports of those answers omit their own steps.
func (k *Know) SummaryText(w io.Writer, answers []*Answer, paint term.Paint, width int) error {
	t := newWriter(k, paint, width)
	worst := slices.MaxFunc(answers, func(a, b *Answer) int {
		return cmp.Or(cmp.Compare(a.Outcome(), b.Outcome()), no(a.Verdict == NoLoss)-no(b.Verdict == NoLoss))
	})
	alike, hasWarnings := 0, false
	for _, a := range answers {
		alike += yes(a.Outcome() == worst.Outcome())
		hasWarnings, a.isSummarized = hasWarnings || len(a.Setup.Warnings) > 0, true
	}
	color, text := worst.clause()
	switch all := english.Count(len(answers), "topic configuration"); {
	case worst.Outcome() != Passed:
		text += fmt.Sprintf(" in %d of %s.", alike, all)
	case hasWarnings:
		color, text = term.BoldAmber, text+" in "+all+", but see the warnings below."
	default:
		text += " in " + all + "."
	}
	t.headline(color, t.release(worst.Setup)+": "+text, worst.Outcome(), worst.Limit)
	for i, a := range answers {
		topics := "Broker defaults"
		if len(a.Setup.Topics) > 0 {
			topics = english.Few(a.Setup.Topics, 3)
		}
		_, text := t.conclusion(a)
		t.line("%2d. %s: %s", i+1, topics, text)
	}
	t.steps(k.steps(answers...))
	return t.Flush(w)
}

// HowToSupply returns the sentence that names the arguments for the unknown settings.
func (k *Know) HowToSupply(unknown []string) string {
	var arguments []string
	for _, name := range unknown {
		i := slices.IndexFunc(k.Settings, func(s Setting) bool { return s.Names[0] == name && s.Either != nil })
		if i < 0 {
			arguments = append(arguments, name+"=VALUE")
			continue
		}
		arguments = append(arguments, name+"="+strings.Join(k.Settings[i].Either, " or "+name+"="))
	}
	return "To get a verdict, add what your cluster has to the command: " + strings.Join(arguments, "; ")
}
