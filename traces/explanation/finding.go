package explanation

// This file words what a trace demonstrates.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation/cause"
	"mc/traces/explanation/contrast"
)

// finding states what the trace demonstrates.
func finding(f *traces.File) string {
	label := "Trace"
	switch f.Verdict {
	case model.Violated:
		label = "Counterexample"
	case model.Reached:
		label = "Trace to the goal"
	}
	if f.Property.Name != "" {
		label += " (" + f.Property.Name + ")"
	}
	text := view.Sentence(cmp.Or(f.Property.Witness, Heading(f)))
	if isLiveness(f) && f.Property.Witness != "" {
		text = stall(f)
	}
	if loses, _ := lossClause(f); f.Source != nil && loses != "" && f.Analysis().Missing != nil {
		l := f.Analysis().Missing[0]
		text += fmt.Sprintf(" Committed record %s at offset %d is missing from %s.", view.RecordName(l.Records[0]), l.Offset, l.From)
	}
	return label + ": " + text
}

// stall states what stays wrong in the cycle of a liveness counterexample, and which brokers stay away.
func stall(f *traces.File) string {
	opening := cmp.Or(traces.WordsOf(f).Stalls[f.Property.Name].Fact, view.Sentence(FirstSentence(f.Property.Doc)))
	if slices.ContainsFunc(f.Asked, func(q traces.UserProperty) bool { return q.Name == f.Property.Name }) {
		opening = "" // The witness quotes the false part of the predicate.
	}
	return sentences(opening, english.Capital(view.Sentence(f.Property.Witness)), cause.Absent(f))
}

// isLiveness reports whether f violates a liveness property that has a description.
func isLiveness(f *traces.File) bool {
	return f.Loop != nil && f.Source == nil && f.Verdict == model.Violated && f.Property.Doc != ""
}

// FirstSentence returns the first sentence of a text.
func FirstSentence(text string) string { return strings.TrimSpace(strings.SplitAfter(text, ". ")[0]) }

// Heading returns a title for a trace.
func Heading(f *traces.File) string {
	if f.Source != nil && f.Spec.Title == "" && f.Verdict == model.Violated && f.Property.Name != "" {
		if f.Property.Name == model.DeadlockName {
			return f.Model + " reaches a deadlock"
		}
		return f.Model + " violates " + PropertyLabel(f)
	}
	for _, text := range []string{f.Spec.Title, f.Property.Doc, f.Spec.Name} {
		if text != "" {
			return strings.TrimSuffix(text, ".")
		}
	}
	return "A trace of " + f.Model
}

// PropertyLabel returns the name of the property of a trace, with its predicate if the user wrote one.
func PropertyLabel(f *traces.File) string {
	for _, q := range f.Asked {
		if q.Name == f.Property.Name {
			return q.Name + " (" + q.Text + ")"
		}
	}
	return f.Property.Name
}

// Requirement returns the property's description, labeled so that it is not read as a fact about the trace.
func Requirement(f *traces.File) string {
	label := "Property: "
	if f.Verdict == model.Violated {
		label = "What should be true: "
	}
	return label + view.Sentence(f.Property.Doc)
}

// Loop describes the cycle of a trace, or returns nil.
func Loop(f *traces.File) []string {
	switch l := f.Loop; {
	case l == nil:
		return nil
	case l.Stays() && f.Source != nil:
		return []string{"After the last step, the system stutters: its state never changes again."}
	case l.Stays():
		return []string{"After the last step, the system's state never changes again."}
	case f.Source != nil:
		target := "the initial state"
		if l.To > 0 {
			target = fmt.Sprint("the state after step ", l.To)
		}
		return []string{fmt.Sprintf("Step %d (%s) returns to %s, so steps %d to %[1]d repeat forever.", f.States(), l.Title, target, l.To+1)}
	case l.To == 0:
		return []string{fmt.Sprintf("The next step (%s) returns to the initial state%s. This cycle repeats forever.", l.Title, growth(l))}
	default:
		return []string{fmt.Sprintf("The next step (%s) returns to the state after step %d%s. This cycle repeats forever.",
			l.Title, l.To, growth(l))}
	}
}

// growth describes what each pass through a cycle adds to the state.
func growth(l *traces.Loop) string {
	if l.Adds == "" {
		return ""
	}
	return ", except that each cycle adds " + l.Adds
}

// Source names the spec and the model of a trace.
func Source(f *traces.File) string {
	switch f.Spec.Name {
	case "":
		return "This trace comes from the model " + f.Model + "."
	case f.Model:
		return "This trace comes from the spec " + f.Spec.Name + "."
	}
	return "This trace comes from the spec " + f.Spec.Name + ", which uses the model " + f.Model + "."
}

// lossClause completes a sentence whose subject loses the records of f. It returns "" if f has another violation.
func lossClause(f *traces.File) (clause, pronoun string) {
	switch records, n := contrast.Lost(f); n {
	case 0:
		return "", ""
	case 1:
		return "loses committed record " + records, "it"
	default:
		return "loses committed records " + records, "them"
	}
}

// Reproduced returns the paragraphs that take the place of the finding if a model has just replayed the trace.
func (t *Trace) Reproduced(subject string) []string {
	f := cmp.Or(t.File.Violation, t.File)
	line, isLoss := reproduced(f, subject)
	paragraphs := []string{line}
	if !isLoss {
		paragraphs = append(paragraphs, view.Sentence(f.Property.Witness))
	}
	if f != t.File && IsFailedScript(t.File) {
		paragraphs = append(paragraphs, t.Finding)
	}
	if f.Property.Name == "" {
		paragraphs = append(paragraphs, f.Spec.Title) // It names the error in which a trace ends.
	}
	if isLiveness(f) {
		paragraphs = append(paragraphs, FirstSentence(Requirement(f)))
	}
	return paragraphs
}

// reproduced returns the first line of the short form of a replay.
func reproduced(f *traces.File, subject string) (line string, isLoss bool) {
	steps := english.Count(len(f.Steps), "step")
	switch loses, _ := lossClause(f); {
	case loses != "":
		return fmt.Sprintf("Reproduced: %s %s in %s.", subject, loses, steps), true
	case f.Property.Name == model.DeadlockName:
		return fmt.Sprintf("Reproduced: %s reaches a deadlock in %s.", subject, steps), false
	case f.Loop != nil && f.Verdict == model.Violated:
		return fmt.Sprintf("Reproduced: %s violates %s.", subject, f.Property.Name), false
	case f.Property.Name != "" && f.Verdict == model.Violated:
		return fmt.Sprintf("Reproduced: %s violates %s in %s.", subject, f.Property.Name, steps), false
	case f.Property.Name != "" && f.Verdict == model.Reached:
		return fmt.Sprintf("Reproduced: %s reaches %s in %s.", subject, f.Property.Name, steps), false
	}
	return fmt.Sprintf("Reproduced: %s of %s.", steps, subject), false
}
