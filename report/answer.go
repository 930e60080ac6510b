package report

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/program"
	"mc/internal/wording"
	"mc/model"
	"mc/term"
	"mc/traces"
)

// answer counts the properties by verdict and kind, violations first. If wider is set,
// the violations were found with wider bounds.
func (o *Outcome) answer(wider bool) string {
	if o.onlyAssumptions() {
		return o.Module.assumptions()
	}
	var parts []string
	for _, verdict := range []model.Verdict{model.Violated, model.Inconclusive, model.Unreachable,
		model.HoldsWithinBounds, model.Vacuous, model.Holds, model.Reached} {
		var kinds []string
		count := map[string]int{}
		for _, p := range o.Properties {
			if p.Verdict != verdict || p.undecided() {
				continue
			}
			kind := p.noun()
			if count[kind]++; count[kind] == 1 {
				kinds = append(kinds, kind)
			}
		}
		for _, kind := range kinds {
			text := clause(count[kind], kind, verdict)
			if wider && verdict == model.Violated {
				text += " with wider bounds"
			}
			parts = append(parts, text)
		}
	}
	return cmp.Or(strings.Join(parts, ", "), "no property checked")
}

// noun is the displayed name of the property's kind.
func (p *Property) noun() string {
	switch {
	case p.Script:
		return "script"
	case p.Part != "":
		return p.Part
	case p.Kind == model.Deadlock:
		return "deadlock check"
	case p.Kind.IsGoal():
		return "goal"
	case p.Kind.Temporal():
		return "liveness property"
	case p.Kind == model.Step:
		return "action property"
	}
	return "invariant"
}

// clause states the verdict of n properties of one kind.
func clause(n int, kind string, verdict model.Verdict) string {
	if text := specialVerdicts[kind][verdict]; text != "" {
		return text
	}
	holds := "holds"
	if n != 1 {
		kind, holds = cmp.Or(irregularPlurals[kind], kind+"s"), "hold"
	}
	texts := map[model.Verdict]string{model.Holds: holds, model.HoldsWithinBounds: holds + " in the explored states", model.Vacuous: holds + " vacuously"}
	return fmt.Sprintf("%d %s %s", n, kind, cmp.Or(texts[verdict], string(verdict)))
}

var irregularPlurals = map[string]string{"property": "properties", "action property": "action properties", "liveness property": "liveness properties"}

// scriptVerdicts are the words for the verdicts of a script.
var scriptVerdicts = map[model.Verdict]string{model.Holds: "passed", model.Violated: "failed"}

var specialVerdicts = map[string]map[model.Verdict]string{
	"script": {model.Holds: "script " + scriptVerdicts[model.Holds], model.Violated: "script " + scriptVerdicts[model.Violated]},
	"deadlock check": {model.Holds: "no deadlock", model.Violated: "deadlock found",
		model.HoldsWithinBounds: "no deadlock in the explored states"},
}

// after gives the length of a trace in steps.
func after(f *traces.File) string {
	if len(f.Steps) == 0 {
		return " in the initial state"
	}
	return " after " + plural(len(f.Steps), "step")
}

// grouped formats n with thousands separators.
func grouped(n uint64) string {
	text := strconv.FormatUint(n, 10)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// noLongerViolated returns the properties that a completed script satisfies, although it expects a violation.
func (r *Report) noLongerViolated() (names []string) {
	if r.Outcome.Script == nil || r.Outcome.Verdict == model.Violated {
		return nil
	}
	for i, f := range r.Findings {
		if p := r.Outcome.Properties[i]; !p.Script && p.Verdict == model.Holds && p.Waived == "" && !f.Met && !f.Open {
			names = append(names, p.Name)
		}
	}
	return names
}

func (r *Report) printsTrace(style Style) bool {
	return r.Trace() != nil && (r.Outcome.Script == nil || r.Outcome.Verdict == model.Violated || !r.propertiesMet() && r.noLongerViolated() == nil || style.Verbose || style.Whole)
}

func (t *writer) wrap(indent, text string) {
	if text == "" {
		return
	}
	for line := range term.Wrap(indent, text, cmp.Or(t.style.Width, 96)) {
		t.printf("%s\n", line)
	}
}

// labeled wraps a "label: value" line with a hanging indent.
func (t *writer) labeled(text string) {
	lines := slices.Collect(term.Wrap("", text, cmp.Or(t.style.Width, 96)-2))
	t.printf("%s\n", strings.Join(lines, "\n  "))
}

// brief reports whether the model's one-line summary replaces the details of the search.
func (t *writer) brief() bool { return t.Subject.Setup != "" && !t.style.Verbose }

// setup prints the configuration. A verdict without a trace depends on every constant
// and bound, so the summary stands alone only when all properties have traces.
func (t *writer) setup() {
	o := t.Outcome
	if o.Module != nil {
		t.moduleSetup()
		return
	}
	constants, bounds := o.Constants, o.bounds()
	if t.brief() {
		t.wrap("", t.Subject.Setup+" (-v shows more)")
		if !o.bounded() || t.short() {
			return
		}
		constants, bounds = o.settings(), o.briefBounds()
	} else if t.Subject.Setup != "" {
		t.wrap("", t.Subject.Setup+".")
		t.wrap("", program.Hint("The model's constants follow. To look one up, run mc explain NAME."))
	}
	t.labeled("model " + o.Model + under(o.Model, constants))
	for _, line := range [][2]string{
		{"disabled actions", strings.Join(t.Subject.Without, ", ")}, {"bounds", bounds}, {"not explored", o.leftOut()},
	} {
		if label := line[0] + ": "; line[1] != "" {
			for part := range strings.SplitSeq(line[1], "; ") {
				t.row(label, part)
				label = strings.Repeat(" ", len(label))
			}
		}
	}
}

// propertyRows prints one row per property, with any detail below it.
func (t *writer) propertyRows() {
	width := 0
	for _, p := range t.Outcome.Properties {
		if !p.undecided() {
			width = max(width, term.Width(p.Name))
		}
	}
	unmet := slices.ContainsFunc(t.Findings, func(f Finding) bool { return !f.Met })
	for i, p := range t.Outcome.Properties {
		if p.undecided() {
			continue
		}
		f, mark := t.Findings[i], ""
		if t.short() && (p.Verdict == model.Violated || f.Met && !p.Kind.IsGoal()) {
			continue
		}
		if unmet {
			mark = term.Pad(f.mark(), 4)
		} else if f.Note == "as expected" {
			f.Note = "" // the headline already says so
		}
		t.row(mark+"  "+term.Pad(p.Name, width)+"  ", p.result(t.Outcome.Model, f.Note)+p.asked())
		if !t.printsTrace(t.style) || p.Trace != t.Trace() || p.Trace.Property.Witness != p.Witness {
			t.wrap(strings.Repeat(" ", len(mark)+4), p.Witness)
		}
	}
}

// result describes the verdict with its qualifications.
func (p *Property) result(modelName, note string) string {
	verdicts := specialVerdicts[p.noun()]
	if p.Script {
		verdicts = scriptVerdicts
	}
	text := cmp.Or(verdicts[p.Verdict], string(p.Verdict))
	if p.Trace != nil {
		text += after(p.Trace) + forEver(p.Trace) + p.widerBounds(modelName)
	}
	text += p.impact(modelName)
	if counted := p.counted(); counted != "" {
		text += "; " + counted
	}
	if p.Fairness != "" {
		if assumed := wording.Assumption(modelName, p.Fairness); assumed != "" {
			text += fmt.Sprintf(", assuming that %s (--fairness %s)", assumed, p.Fairness)
		} else {
			text += fmt.Sprintf(", assuming the fairness conditions named %q", p.Fairness)
		}
	}
	text += p.without(modelName) + p.waiver()
	if note != "" {
		text += ", " + note
	}
	return text
}

// row wraps text in the column to the right of label.
func (t *writer) row(label, text string) {
	indent := term.Width(label)
	lines := slices.Collect(term.Wrap("", text, max(cmp.Or(t.style.Width, 96)-indent, 40)))
	t.printf("%s%s\n", label, strings.Join(lines, "\n"+strings.Repeat(" ", indent)))
}
