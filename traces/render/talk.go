package render

// This file words the slides that introduce and conclude the steps of a deck.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
	resultpage "mc/traces/explanation/page"
	"mc/traces/tell"
)

// talk is the subject of a deck.
type talk struct {
	Background
	*sequence // of the whole trace, or of the comparison up to its violation

	f *traces.File // ends with its violation
}

func newTalk(f *traces.File, o Options) *talk {
	t := &talk{Background: o.Background}
	if c := o.Comparison.Rewritten(oneLine); c != nil {
		t.f, t.sequence = c.File, newComparedSequence(explanation.Compare(c), c.Recovered())
		return t
	}
	prepared := func(f *traces.File) *traces.File {
		f, _ = f.Diagram() // A trace whose diagram fails has its variables.
		return f.Rewritten(oneLine)
	}
	t.f, t.sequence = prepared(cmp.Or(f.Violation, f)), newSequence(prepared(f), cmp.Or(t.Subject, f.Spec.Name, f.Model))
	return t
}

// stepScenes returns a scene for each row of the comparison's table. Without a comparison, it returns a scene
// for the initial state and for each step. The steps of each command share a scene.
func (t *talk) stepScenes(commands []resultpage.ScriptStep) []*scene {
	x := t.comparison
	if x == nil {
		var rows []contrast.Row
		for step := range t.trace.File.States() {
			rows = append(rows, t.row(step))
		}
		return t.scenes(rows, newFolding(t.trace.File, nil, commands))
	}
	scenes := t.scenes(x.Table.Rows, newFolding(x.Runs.File, x.Runs, commands))
	if x.Rest != nil {
		c := x.Rest.Runs
		rest := newComparedSequence(&explanation.Comparison{Runs: c, Trace: explanation.OfTrace(c.File), Table: x.Rest.Table, Divergence: x.Divergence}, c.Recovered())
		scenes = append(scenes, rest.scenes(x.Rest.Table.Rows, newFolding(c.File, c, commands))...)
	}
	return scenes
}

// subject names the model of the trace inside a sentence.
func (t *talk) subject() string {
	if t.comparison != nil {
		return cmp.Or(t.Subject, explanation.Side(t.comparison.Runs, 0))
	}
	return cmp.Or(t.Subject, t.f.Spec.Name, t.f.Model)
}

// other names the compared model, with the proposals that it implements.
func (t *talk) other() string {
	name, ref := explanation.Side(t.comparison.Runs, 1), t.Design
	if hasTitle := t.comparison.Change != ""; t.Fix != nil && !hasTitle { // A title has the proposal if that tells the runs apart.
		ref = cmp.Or(ref, t.Fix.Ref)
	}
	if ref == "" || strings.Contains(strings.ToUpper(name), strings.ToUpper(ref)) {
		return name
	}
	return name + " (" + ref + ")"
}

func (t *talk) question() string {
	f := t.f
	switch {
	case t.divergence() != nil:
		return "Can the logs of two replicas stay diverged?"
	case t.lostRecords() != "" && t.Subject == "":
		return "Can a committed record be lost?"
	case t.lostRecords() != "":
		return fmt.Sprintf("Can %s lose a committed record?", t.subject())
	case f.Verdict == model.Violated && f.Property.Name == model.DeadlockName:
		return fmt.Sprintf("Can %s reach a deadlock?", t.subject())
	case f.Verdict == model.Violated && t.Guarantee != "":
		return fmt.Sprintf("Does %s keep this guarantee?", t.subject())
	case f.Verdict == model.Violated && f.Property.Name != "":
		return fmt.Sprintf("Can %s violate %s?", t.subject(), f.Property.Name)
	case f.Verdict == model.Reached:
		return fmt.Sprintf("Can %s reach %s?", t.subject(), f.Property.Name)
	}
	return fmt.Sprintf("What do these steps do under %s?", t.subject())
}

// property returns the property of the trace as a labeled line, or "".
func (t *talk) property() string {
	p := t.f.Property
	switch {
	case p.Name == "":
		return ""
	case t.Guarantee != "":
		return fmt.Sprintf("Guarantee: %s (%s)", t.Guarantee, p.Name)
	case p.Doc != "" && t.f.Source == nil:
		return fmt.Sprintf("Property %s: %s", explanation.PropertyLabel(t.f), p.Doc)
	}
	return "Property: " + explanation.PropertyLabel(t.f)
}

// divergence returns the divergence that the comparison judges in place of its property, or nil.
func (t *talk) divergence() *explanation.Divergence {
	if t.comparison == nil {
		return nil
	}
	return t.comparison.Divergence
}

// lostRecords names the committed records whose loss is the violation, or returns "".
func (t *talk) lostRecords() string {
	records, count := contrast.Lost(t.f)
	switch {
	case count == 0 || stateview.Divergence(t.f.Last().View) != nil:
		return ""
	case count == 1:
		return "committed record " + records
	}
	return "committed records " + records
}

// fixLine names the fix, or returns "". If a title stands for the changed constants, the line lists them.
func (t *talk) fixLine() string {
	switch {
	case t.comparison != nil && t.comparison.Change != "":
		return t.comparison.Change
	case t.Fix == nil || !t.showsFix():
		return ""
	}
	return "Fix: " + cmp.Or(t.Fix.Ref, t.Fix.Rules)
}

func (t *talk) cover() *textSlide {
	s := &textSlide{title: t.question(), isCover: true}
	if t.Subject == "" {
		s.add(plainText, t.f.Spec.Title)
	}
	if t.divergence() == nil {
		s.add(leadText, t.property())
	}
	steps := len(t.trace.File.Steps)
	if x := t.comparison; x == nil {
		s.add(leadText, t.fixLine())
	} else {
		s.add(leadText, "Compared: "+explanation.Side(x.Runs, 0)+" and "+t.other())
		s.add(plainText, x.Change)
		steps = len(cmp.Or(x.Runs.Script, x.Runs).File.Steps)
	}
	if refs := wording.Refs(t.f.Spec.Refs); len(refs) > 0 {
		s.add(minorText, "See "+english.List(refs, "and")+".")
	}
	s.add(minorText, "A trace of "+english.Count(steps, "step")+" in a model, not in running code.")
	return s
}

// keyLead says what the slides of the steps show.
func (t *talk) keyLead() string {
	if t.comparison == nil {
		return "Each slide shows the state after a step."
	}
	return fmt.Sprintf("Each slide shows the state after a step: under %s on the left, and under %s on the right.", t.headings[0], t.headings[1])
}

func (t *talk) showsFix() bool {
	if t.comparison == nil {
		return t.Fix != nil
	}
	return t.comparison.Fixed
}

// fixSlides explain why the fix works. There are none if the deck shows no fix.
func (t *talk) fixSlides() []Slide {
	if !t.showsFix() {
		return nil
	}
	s := &textSlide{}
	if t.comparison != nil {
		s.title = "Why " + t.other() + " prevents the violation"
	} else {
		s.title = "Why " + cmp.Or(t.Fix.Ref, t.Fix.Rules) + " prevents the violation"
	}
	if t.Fix != nil {
		s.add(plainText, t.trace.Cause.String())
		s.add(leadText, t.Fix.Words)
	} else {
		s.add(plainText, t.comparison.Account...)
		s.add(minorText, t.comparison.Change)
	}
	return []Slide{s.write}
}

// finding answers the question of a deck without a comparison.
func (t *talk) finding() string {
	switch f := t.f; {
	case t.lostRecords() != "":
		return t.subject() + " loses " + t.lostRecords()
	case f.Verdict == model.Violated && f.Property.Name == model.DeadlockName:
		return t.subject() + " reaches a deadlock"
	case f.Verdict == model.Violated && f.Property.Name != "":
		return t.subject() + " violates " + f.Property.Name
	case f.Verdict == model.Reached:
		return t.subject() + " reaches " + f.Property.Name
	case f.Verdict == model.Violated:
		return "the trace stops at a step that fails"
	}
	return "the trace ends after " + english.Count(len(t.f.Steps), "step")
}

func (t *talk) conclusion() *textSlide {
	if t.comparison != nil {
		return t.comparedConclusion()
	}
	s := &textSlide{title: "Conclusion: " + t.finding()}
	s.add(leadText, view.Sentence(t.f.Property.Witness), t.trace.Outcome)
	if t.f.Property.Name != "" {
		s.add(plainText, t.property())
		s.addVerdict(pageSide{Text: string(t.f.Verdict) + " under " + t.subject(), Good: goodIf(t.f.Verdict != model.Violated)})
	}
	s.add(plainText, tell.Loop(t.f)...)
	s.add(plainText, cmp.Or(t.fixLine(), t.trace.Cause.String()))
	return s
}

func (t *talk) comparedConclusion() *textSlide {
	x, c := t.comparison, t.comparison.Runs
	if d := t.divergence(); d != nil {
		diverged, agreed := c.Label(d.Run), c.Label(1-d.Run)
		s := &textSlide{title: fmt.Sprintf("Conclusion: the logs stay diverged under %s, but not under %s", diverged, agreed)}
		s.addVerdict(pageSide{Text: "the logs diverge at the end under " + diverged})
		s.addVerdict(pageSide{Text: "no divergence remains under " + agreed, Good: goodIf(true)})
		s.add(plainText, x.Qualifications...)
		s.add(minorText, x.Answer, x.Change)
		return s
	}
	s := &textSlide{title: "Conclusion: " + x.Answer}
	s.add(plainText, slices.Concat(x.Qualifications, []string{t.property()})...)
	for _, side := range sides(c) {
		s.addVerdict(side)
	}
	s.add(plainText, t.fixLine())
	s.add(minorText, c.Evidence, c.Scope)
	if x.Fixed {
		s.add(minorText, "This is one trace. Other faults can have another result.")
	}
	return s
}

func goodIf(isGood bool) string {
	if isGood {
		return "good"
	}
	return ""
}
