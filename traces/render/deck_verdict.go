package render

// This file words the marks of steps, and the verdicts above the pictures of a slide.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model"
	"mc/model/view/stateview"
	"mc/traces/explanation"
)

// mark returns the role of a step in the trace or in the comparison.
func (q *sequence) mark(step int) pill {
	if step > q.end() {
		return pill{}
	}
	marks := q.trace.Steps[step].Marks
	if q.comparison != nil {
		marks = q.comparison.Marks[step]
	}
	isOtherCause := func(mark string) bool { return mark == explanation.MarkCause && step != q.cause.Step }
	marks = slices.DeleteFunc(slices.Clone(marks), isOtherCause)
	kind := neutralPill
	if slices.Contains(marks, explanation.MarkFix) {
		kind, marks = goodPill, []string{"the fix acts here"}
	} else if cmp.Or(q.trace.File.Violation, q.trace.File).Verdict == model.Violated {
		kind = badPill
	}
	return pill{kind, english.Capital(strings.Join(marks, ", "))}
}

// verdict judges one run after a step. At the end of a counterexample, it agrees with the verdict on the trace's property.
func (q *sequence) verdict(run, step int) pill {
	var beside []*stateview.Picture
	for _, pictures := range q.pictures {
		beside = append(beside, pictures[step])
	}
	records := recordVerdict(beside[run], beside)
	violated := pill{lossPill, "✕ violated"}
	if records.kind == lossPill {
		violated = records
	}
	if q.comparison == nil {
		f := cmp.Or(q.trace.File.Violation, q.trace.File)
		violatesProperty := f.Verdict == model.Violated && !explanation.IsFailedScript(f)
		if violatesProperty && step == len(f.Steps) {
			return violated
		}
		return records
	}
	switch c := q.runs; {
	case step != q.end() || q.trace.File.Verdict != model.Violated:
		return records
	case c.Broken[run]:
		return violated
	case !c.Broken[1-run]:
		return records
	case run == 1 && rejected(c) != "":
		return pill{neutralPill, rejected(c)}
	case records.kind == lossPill: // The property can hold although a record is lost.
		return pill{neutralPill, "not violated; " + records.text}
	}
	return cmp.Or(records, pill{goodPill, "✓ not violated"})
}

// recordVerdict returns the fate of the committed records, in the words of the page.
// It mentions kept records or matching logs only if a picture beside this one differs.
func recordVerdict(picture *stateview.Picture, beside []*stateview.Picture) pill {
	const maxNamedRecords = 3
	list := func(names []string) string {
		if len(names) == 1 {
			return fmt.Sprintf("record %s is", names[0])
		} else if len(names) > maxNamedRecords {
			return fmt.Sprintf("%d records are", len(names))
		}
		return fmt.Sprintf("records %s are", strings.Join(names, ", "))
	}
	lost := ""
	if len(picture.Lost) > maxNamedRecords {
		lost = fmt.Sprintf(", %d records lost", len(picture.Lost))
	} else if picture.Lost != nil {
		lost = ", " + strings.Join(picture.Lost, ", ") + " lost"
	}
	switch {
	case picture.Diverged:
		return pill{lossPill, "✕ logs diverge" + lost}
	case lost != "" && slices.ContainsFunc(beside, func(p *stateview.Picture) bool { return p.Diverged }):
		return pill{neutralPill, "no divergence" + lost}
	case lost != "":
		return pill{lossPill, "✕ " + list(picture.Lost) + " lost"}
	case picture.Safe != nil && slices.ContainsFunc(beside, func(p *stateview.Picture) bool { return p.Lost != nil }):
		return pill{goodPill, "✓ " + list(picture.Safe) + " kept"}
	}
	return pill{}
}
