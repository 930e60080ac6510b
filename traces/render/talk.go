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
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
	"mc/traces/tell"
)

// talk is the subject of a deck.
type talk struct {
	Background

	f    *traces.File            // ends with its violation
	runs *explanation.Comparison // nil without a comparison
}

func newTalk(f *traces.File, o Options) *talk {
	t := &talk{Background: o.Background}
	if c := o.Comparison.Rewritten(oneLine); c != nil {
		t.f, t.runs = c.File, explanation.Compare(c)
		return t
	}
	t.f, _ = cmp.Or(f.Violation, f).Diagram() // A trace whose diagram fails has its variables.
	t.f = t.f.Rewritten(oneLine)
	return t
}

// subject names the model of the trace inside a sentence.
func (t *talk) subject() string {
	if t.runs != nil {
		return cmp.Or(t.Subject, explanation.Side(t.runs.Runs, 0))
	}
	return cmp.Or(t.Subject, t.f.Spec.Name, t.f.Model)
}

// other names the compared model, with the proposals that it implements.
func (t *talk) other() string {
	name, ref := explanation.Side(t.runs.Runs, 1), t.Design
	if t.Fix != nil {
		ref = cmp.Or(ref, t.Fix.Ref)
	}
	if ref == "" || strings.Contains(name, ref) {
		return name
	}
	return name + " (" + ref + ")"
}

func (t *talk) question() string {
	f := t.f
	switch _, lost := contrast.Lost(f); {
	case lost > 0:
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

func (t *talk) title() *textSlide {
	s := &textSlide{title: t.question(), isCover: true}
	if t.Subject == "" {
		s.add(plainText, t.f.Spec.Title)
	}
	s.add(leadText, t.property())
	if t.runs != nil {
		s.add(leadText, "Compared with: "+t.other())
	} else if t.Fix != nil {
		s.add(leadText, "Fix: "+cmp.Or(t.Fix.Ref, t.Fix.Rules))
	}
	if refs := wording.Refs(t.f.Spec.Refs); len(refs) > 0 {
		s.add(minorText, "See "+english.List(refs, "and")+".")
	}
	s.add(minorText, "A trace of "+english.Count(len(t.f.Steps), "step")+" in a model, not in running code.")
	return s
}

// fixSlides explain why the fix works. There are none if the deck shows no fix.
func (t *talk) fixSlides() []Slide {
	isFixed := t.runs == nil && t.Fix != nil || t.runs != nil && t.runs.Fixed
	if !isFixed {
		return nil
	}
	s := &textSlide{title: "Why the fix works"}
	if t.runs != nil {
		s.title = "Why " + t.other() + " prevents the violation"
	}
	if t.Fix != nil {
		s.add(plainText, explanation.OfTrace(t.f).Cause.String())
		s.add(leadText, t.Fix.Words)
	} else {
		s.add(plainText, t.runs.Account...)
		s.add(minorText, t.runs.Change)
	}
	if lookup := t.lookupSlide(); lookup != nil {
		return []Slide{s.write, lookup.write}
	}
	return []Slide{s.write}
}

func (t *talk) conclusion() *textSlide {
	s := &textSlide{title: "Conclusion"}
	if t.runs == nil {
		x := explanation.OfTrace(t.f)
		s.add(leadText, view.Sentence(cmp.Or(x.Outcome, t.f.Property.Witness)))
		if t.f.Property.Name != "" {
			s.add(plainText, t.property())
			s.addVerdict(pageSide{Text: string(t.f.Verdict) + " under " + t.subject(), Good: goodIf(t.f.Verdict != model.Violated)})
		}
		s.add(plainText, tell.Loop(t.f)...)
		if t.Fix == nil {
			s.add(plainText, x.Cause.String())
		} else {
			s.add(plainText, "Fix: "+cmp.Or(t.Fix.Ref, t.Fix.Rules))
		}
		return s
	}
	c := t.runs.Runs
	s.add(leadText, t.runs.Answer)
	s.add(plainText, slices.Concat(t.runs.Qualifications, []string{t.property()})...)
	for _, side := range sides(c) {
		s.addVerdict(side)
	}
	if t.runs.Fixed && t.Fix != nil {
		s.add(plainText, "Fix: "+cmp.Or(t.Fix.Ref, t.Fix.Rules))
	}
	s.add(minorText, c.Evidence, c.Scope)
	if t.runs.Fixed {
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
