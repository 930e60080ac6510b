package explanation

// This file explains the steps of a TLA+ trace that another module does not allow.

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/internal/base/tlatext"
	"mc/model/transition"
	"mc/model/transition/stepcheck"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation/cause"
)

// Limits on the details of an explanation.
const (
	maxDescribed   = 5  // steps
	maxReasons     = 2  // for the disallowed steps of an edit; a copy with more is a redesign
	maxDefinitions = 4  // of one step
	maxEdits       = 2  // of one definition
	maxValues      = 6  // of one step
	maxValueWidth  = 90 // columns
)

// Disallowed says which steps of a trace another module does not allow.
type Disallowed struct {
	By    string // the name of that module, such as "the original"
	Steps []int  // 0 is the initial state, and the step after the last one closes the cycle

	Untested bool // Steps is empty because the test has no result

	// details counts the paragraphs after the first that describe the steps.
	details int
	// isRedesign says that most of the steps are probably intended, so no step has a mark, and a short layout omits the details.
	isRedesign bool

	// Paragraphs describe the steps, or say that there are none, or why mc could not test them.
	Paragraphs []string
}

// Mark returns the mark of the steps.
func (d *Disallowed) Mark() string { return "not in " + d.By }

// Has reports whether the module does not allow a step. The receiver may be nil.
func (d *Disallowed) Has(step int) bool { return d != nil && slices.Contains(d.Steps, step) }

// isDescribed reports whether the paragraphs describe a step. The receiver may be nil.
func (d *Disallowed) isDescribed(step int) bool {
	return d.Has(step) && slices.Index(d.Steps, step) < maxDescribed
}

// explainEdits replaces the cause of a trace of an edited copy by the result of its test on the original.
// A step is the cause only if nothing else separates the trace from a counterexample of the original.
func (t *Trace) explainEdits(r *stepcheck.Result) {
	const original = "the original"
	stall := t.Cause.Text
	t.Cause, t.Disallowed = cause.Cause{}, disallowed(t.File, r, "your copy", original)
	t.Disallowed.isRedesign = t.Disallowed.details > maxReasons
	if onlyLacksSteps := len(r.Disallowed) == 0 && len(r.Lacking) > 0; onlyLacksSteps && t.File.Loop != nil && stall != "" {
		t.Disallowed.Paragraphs = slices.Insert(t.Disallowed.Paragraphs, 0, stall) // It says what never happens.
	}
	if !r.IsOneStepApart() {
		return
	}
	d, w := r.Disallowed[0], &stepWriter{own: "your copy", other: original}
	opening := "This is the only step that " + original + " does not allow."
	if t.Cause.Step = d.Step; d.Step == 0 || d.Step == t.File.States() { // The trace has no such event.
		t.Cause.Step, opening = 0, onlyStep(d.Step, original)
	}
	t.Cause.Text, t.Disallowed.Paragraphs = sentences(opening, w.refusal(d), scopeOf(r)), nil
}

// disallowed explains the test of a trace of the module named own on the module named other.
func disallowed(f *traces.File, r *stepcheck.Result, own, other string) *Disallowed {
	out, w := &Disallowed{By: other, Untested: r.Untested != ""}, &stepWriter{own: own, other: other}
	if out.Untested {
		out.Paragraphs = []string{fmt.Sprintf("mc cannot test which steps %s allows, because %s.", other, strings.TrimSuffix(r.Untested, "."))}
		return out
	}
	for _, d := range r.Disallowed {
		out.Steps = append(out.Steps, d.Step)
	}
	switch len(r.Disallowed) {
	case 0:
		out.Paragraphs = []string{sentences(sentenceStart(other)+" allows every step of this trace.", scopeOf(r))}
	case 1:
		out.Paragraphs = []string{sentences(onlyStep(out.Steps[0], other), w.refusal(r.Disallowed[0]), scopeOf(r))}
	default:
		out.Paragraphs = []string{sentences(fmt.Sprintf("%s does not allow %s.", sentenceStart(other), stepList(out.Steps)), scopeOf(r))}
		out.Paragraphs = append(out.Paragraphs, w.refusals(r.Disallowed[:min(len(r.Disallowed), maxDescribed)])...)
		out.details = len(out.Paragraphs) - 1
	}
	for _, d := range r.Lacking {
		out.Paragraphs = append(out.Paragraphs, w.lack(d))
	}
	if r.Redefined != nil {
		out.Paragraphs = append(out.Paragraphs, w.redefinitions(f, r.Redefined))
	}
	return out
}

func onlyStep(step int, other string) string {
	if step == 0 {
		return sentenceStart(other) + " allows every step, but not the initial state."
	}
	return fmt.Sprintf("Step %d is the only step that %s does not allow.", step, other)
}

// stepList returns a phrase such as "the initial state and steps 2 and 5".
func stepList(steps []int) string {
	if steps[0] == 0 && len(steps) > 1 {
		return "the initial state and " + stepList(steps[1:])
	}
	var numbers []string
	for _, step := range steps[:min(len(steps), maxListed)] {
		numbers = append(numbers, strconv.Itoa(step))
	}
	switch n := len(steps); {
	case steps[0] == 0:
		return "the initial state"
	case n == 1:
		return "step " + numbers[0]
	case n > maxListed:
		numbers = append(numbers, fmt.Sprint(n-maxListed, " more"))
	}
	return "steps " + view.List(numbers)
}

// scopeOf returns sentences on what the test compared, if that is not evident.
func scopeOf(r *stepcheck.Result) string {
	var release, ignored string
	if r.Release != "" {
		release = "The original is the module of mc release " + r.Release + ", which is nearest to your copy."
	}
	if r.Ignored != nil {
		ignored = "The comparison ignores " + view.List(r.Ignored) + ", which only the trace has."
	}
	return sentences(release, ignored)
}

func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// stepWriter describes differences between the module of a trace and another one.
type stepWriter struct {
	own, other string
	described  []string // the definitions whose edits the text already has
}

// refusals returns a paragraph for each step. Steps with the same reason share one.
func (w *stepWriter) refusals(all []stepcheck.Difference) (paragraphs []string) {
	for all = slices.Clone(all); len(all) > 0; {
		first, steps := all[0], []int(nil)
		all = slices.DeleteFunc(all, func(d stepcheck.Difference) bool {
			isSame := reason(d, w.other) == reason(first, w.other) && reflect.DeepEqual(d.Changed, first.Changed)
			if isSame {
				steps = append(steps, d.Step)
			}
			return isSame
		})
		label := stepList(steps)
		if len(steps) > 1 {
			label = "each of " + label
		}
		paragraphs = append(paragraphs, english.Capital(label)+": "+w.refusal(first))
	}
	return paragraphs
}

// redefinitions describes the changes to the property and to the fairness conditions.
func (w *stepWriter) redefinitions(f *traces.File, changed []transition.ChangedDefinition) string {
	var fairness string
	if last := len(changed) - 1; changed[last].Name == "" {
		fairness = fmt.Sprintf("The fairness conditions differ (%s)", changed[last].Location)
		if edits := w.edits(changed[last], ""); edits != "" {
			fairness += ": " + edits
		}
		fairness, changed = fairness+".", changed[:last]
	}
	subject := "The property " + f.Property.Name
	if f.Loop != nil {
		subject += " or a fairness condition"
	}
	return sentences(w.uses(subject, changed, ""), fairness)
}

// refusal says why the other module does not allow a step.
func (w *stepWriter) refusal(d stepcheck.Difference) string {
	subject, guard := "The step", ""
	if d.Step == 0 {
		subject = "The initial predicate"
	}
	if d.Guard != nil {
		guard = d.Guard.Location
	}
	return sentences(reason(d, w.other), w.uses(subject, d.Changed, guard))
}

// lack describes a step that only the other module allows.
func (w *stepWriter) lack(d stepcheck.Difference) string {
	place := "In the initial state"
	if d.Step > 0 {
		place = fmt.Sprint("After step ", d.Step)
	}
	return sentences(fmt.Sprintf("%s, %s allows a step of %s that %s does not allow.", place, w.other, d.Action, w.own),
		reason(d, w.own), w.uses("The action", d.Changed, ""))
}

// reason gives the false guard or the differing values of the module that does not allow a step.
func reason(d stepcheck.Difference, module string) string {
	switch {
	case d.Guard != nil && d.Guard.Text != d.Action:
		return fmt.Sprintf("In %s, %s would take the step, but %s.", module, d.Guard.Text, d.Guard.Reason)
	case d.Guard != nil:
		return fmt.Sprintf("A guard of %s blocks it: %s.", module, d.Guard.Reason)
	case d.IsAbsent:
		name, _, _ := strings.Cut(d.Action, "(")
		return fmt.Sprintf("The next-state relation of %s has no action %s.", module, name)
	case d.Disabled != "":
		return fmt.Sprintf("In %s, the action is not enabled, because %s.", module, d.Disabled)
	case len(d.Values) == 0:
		return ""
	}
	if d.Step == 0 && d.Action == "" {
		return fmt.Sprintf("Unlike the nearest initial state of %s, it has %s.", module, values(d.Values))
	}
	return fmt.Sprintf("Unlike the nearest outcome in %s, it leads to %s.", module, values(d.Values))
}

// values returns a phrase such as "x = 1 (not 0) and y = 2 (not 3)".
func values(changes []tlatext.Change) string {
	var clauses []string
	for _, c := range changes[:min(len(changes), maxValues)] {
		texts := distinguish(c.Before, c.After)
		clauses = append(clauses, fmt.Sprintf("%s = %s (not %s)", c.Path, texts[0], texts[1]))
	}
	if n := len(changes) - maxValues; n > 0 {
		clauses = append(clauses, english.Count(n, "other difference"))
	}
	return view.List(clauses)
}

// distinguish shortens two different texts, and keeps the place at which they differ.
func distinguish(a, b string) [2]string {
	const context = 20
	as, bs, shared := []rune(a), []rune(b), 0
	for shared < min(len(as), len(bs)) && as[shared] == bs[shared] {
		shared++
	}
	if max(len(as), len(bs)) > maxValueWidth && shared > maxValueWidth-context {
		a, b = "..."+string(as[shared-context:]), "..."+string(bs[shared-context:])
	}
	return [2]string{term.Clip(a, maxValueWidth), term.Clip(b, maxValueWidth)}
}

// uses names the changed definitions that a subject uses, and describes those that the text has not yet described.
// It does not quote the guard at the given location again.
func (w *stepWriter) uses(subject string, changed []transition.ChangedDefinition, guard string) string {
	if len(changed) == 0 {
		return ""
	}
	var names, edits []string
	allNew := !slices.ContainsFunc(changed, func(d transition.ChangedDefinition) bool { return !d.IsNew })
	for _, d := range changed[:min(len(changed), maxDefinitions)] {
		if slices.Contains(w.described, d.Name) {
			names = append(names, d.Name)
			continue
		}
		place := d.Location
		if d.IsNew && !allNew {
			place += ", only in " + w.own
		}
		w.described, names = append(w.described, d.Name), append(names, fmt.Sprintf("%s (%s)", d.Name, place))
		if text := w.edits(d, guard); text != "" && len(changed) == 1 {
			names[0] += ", in which " + text
		} else if text != "" {
			edits = append(edits, fmt.Sprintf("In %s, %s.", d.Name, text))
		}
	}
	if n := len(changed) - maxDefinitions; n > 0 {
		names = append(names, fmt.Sprint(n, " more"))
	}
	noun := "definition"
	if len(changed) > 1 {
		noun += "s"
	}
	if allNew {
		return fmt.Sprintf("%s uses the %s %s, which only %s has.", subject, noun, view.List(names), w.own)
	}
	return sentences(fmt.Sprintf("%s uses the changed %s %s.", subject, noun, view.List(names)), sentences(edits...))
}

// edits returns a clause on how a definition differs, or "" if that would be long.
func (w *stepWriter) edits(d transition.ChangedDefinition, guard string) string {
	var clauses []string
	for _, e := range d.Edits {
		switch {
		case len(d.Edits) > maxEdits, e.Own == e.Other, max(term.Width(e.Own), term.Width(e.Other)) > maxValueWidth:
			return ""
		case e.Own == "" && e.OtherLocation == guard:
		case e.Own == "":
			clauses = append(clauses, fmt.Sprintf("only %s has `%s`", w.other, e.Other))
		case e.Other == "":
			clauses = append(clauses, fmt.Sprintf("only %s has `%s`", w.own, e.Own))
		default:
			clauses = append(clauses, fmt.Sprintf("%s has `%s` where %s has `%s`", w.own, e.Own, w.other, e.Other))
		}
	}
	return strings.Join(slices.Compact(clauses), ", and ")
}
