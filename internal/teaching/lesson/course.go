package lesson

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/tell"
)

// Told is a lesson with what its runs show.
type Told struct {
	*Lesson
	Words []Word
	Parts []Part
}

// Word is a word of a glossary, with what a run shows of it where that is told.
type Word struct {
	Name, Sentence, Says string
	Picture              []string
	Diagram              *Diagram // the data of Picture
}

// Part is a scene with what its run shows.
type Part struct {
	*Scene
	Paragraphs []string
	Words      []Word
	Steps      []Step
	Lesson     string             // of the comparison, in a paragraph
	Picture    []string           // the state after the last step told
	Diagrams   []Diagram          // the data of Picture; a comparison has two diagrams
	Ending     []string           // what is wrong at the end, where the run is told as far as that
	Course     *traces.File       // the run up to there; nil if there is none
	Comparison *traces.Comparison // the whole run beside other rules; nil if there is none

	marks map[int][]string // of the steps
}

// ending is what is wrong at the end of a run, and how it came to that.
func (b *Book) ending(f *traces.File) (all []string) {
	if f.Verdict == model.Violated && f.Property.Name != "" {
		all = append(all, "The trace violates "+b.propertyPhrase(f.Model, f.Property.Name)+"."+witness(f.Property.Witness))
		all = slices.Concat(all, tell.Losses(f), tell.Cause(f))
	}
	return all
}

// propertyPhrase names a property inside a sentence. A guarantee has the words of a result of mc check.
func (b *Book) propertyPhrase(modelName, property string) string {
	if c, _ := (load.Host{Suite: *b.suite}).ModesOf(modelName); c != nil {
		if g, ok := c.GuaranteeOf(property); ok {
			return fmt.Sprintf("the guarantee %q (%s)", g.Text, property)
		}
	}
	return "the property " + property
}

// witness formats the evidence of a violation as a sentence that follows another.
func witness(text string) string {
	if text == "" {
		return ""
	}
	return " " + capitalize(strings.TrimSuffix(text, ".")) + "."
}

// brokerName matches text that starts with a name such as b1, which stays in lower case.
var brokerName = regexp.MustCompile(`^[a-z]\d`)

func capitalize(text string) string {
	if brokerName.MatchString(text) {
		return text
	}
	return english.Capital(text)
}

// Whole reports whether the run is told to its end, or beside other rules.
func (p *Part) Whole() bool {
	return p.Comparison != nil || p.Course != nil && (p.Course.Property.Name != "" || p.Course.Verdict != "")
}

// Step is a step of a run in words.
type Step struct {
	Number int
	Words  string
	Other  string // what became of it under the other rules, where that is not the same

	// In a comparison, Label and OtherLabel say which run Words and Other describe.
	Label, OtherLabel string

	Shared string // what happens in both runs before Words and Other, if these differ
}

// Tell plays the runs of a lesson. Width is of the text, 0 for the usual one.
func (b *Book) Tell(l *Lesson, width int) (*Told, error) {
	t := &Told{Lesson: l}
	for _, name := range l.Words {
		one, err := b.word(name, false, width)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", l.Name, err)
		}
		t.Words = append(t.Words, one)
	}
	for i := range l.Scenes {
		p, err := b.part(l, &l.Scenes[i], width)
		if err != nil {
			return nil, fmt.Errorf("%s: %s: %w", l.Name, l.Scenes[i].Title, err)
		}
		t.Parts = append(t.Parts, *p)
	}
	return t, nil
}

// word is a word of a glossary, with its picture or without.
func (b *Book) word(name string, drawn bool, width int) (w Word, err error) {
	term, err := b.term(name)
	if err != nil {
		return w, err
	}
	w = Word{Name: name, Sentence: term.Sentence}
	if !drawn || term.Picture.Spec == "" {
		return w, nil
	}
	f, err := b.Run(term.Picture.Spec)
	if err != nil {
		return w, err
	}
	var out bytes.Buffer
	if err := tell.FinalState(&out, f, term.Picture.Fields, options(width)); err != nil {
		return w, err
	}
	w.Says, w.Picture = term.Picture.Says, lines(out.String())
	w.Diagram = termDiagram(f, term.Picture.Fields)
	return w, nil
}

// part is a scene with what its run shows.
func (b *Book) part(l *Lesson, s *Scene, width int) (*Part, error) {
	p := &Part{Scene: s, Paragraphs: paragraphs(s.Text)}
	for _, name := range s.Words {
		one, err := b.word(name, true, width)
		if err != nil {
			return nil, err
		}
		p.Words = append(p.Words, one)
	}
	if s.Run == "" {
		return p, nil
	}
	whole, err := b.Run(s.Run)
	if err != nil {
		return nil, err
	}
	if s.Until > len(whole.Steps) {
		return nil, fmt.Errorf("%s has only %d steps, but the scene ends at step %d", s.Run, len(whole.Steps), s.Until)
	}
	if s.Against != nil {
		return p, b.beside(l, p, whole, width)
	}
	p.Course = upTo(whole, s.Until)
	p.marks = map[int][]string{explanation.OfTrace(whole).Cause.Step: {explanation.MarkCause}}
	for i := max(s.From, 1); i <= s.Until; i++ {
		p.Steps = append(p.Steps, Step{Number: i, Words: explanation.Account(&whole.Steps[i-1])})
	}
	p.Ending = b.ending(p.Course)
	return p, p.draw(width, l.diagram(whole, s.Until))
}

// beside fills in what the schedule does under other rules.
func (b *Book) beside(l *Lesson, p *Part, whole *traces.File, width int) error {
	c, err := p.Against.cure().Compare(b.suite.Models, whole)
	if err != nil {
		return err
	}
	own, err := diagnose.Owner(b.suite.Models, whole)
	if err != nil {
		return err
	}
	change, err := diagnose.ChangeFor(p.Against.cure(), b.suite.Models, own, whole)
	if err != nil {
		return err
	}
	diagnose.Judge(context.Background(), c, change, nil)
	p.Comparison, p.Lesson, p.marks = c, tell.ComparisonSummary(c), explanation.Compare(c).Marks
	labels := p.Against.Labels
	if len(labels) == 0 {
		labels = []string{"with " + c.Label(0), "with " + c.Label(1)}
	}
	for i := max(p.From, 1); i <= p.Until; i++ {
		s := Step{Number: i, Label: "In both runs", Words: explanation.Account(&whole.Steps[i-1]), Other: elsewhere(&whole.Steps[i-1], &c.Pairs[i])}
		if s.Other != "" {
			s.Label, s.OtherLabel = capitalize(labels[0]), capitalize(labels[1])
			s.Shared, s.Words, s.Other = explanation.Factor(s.Words, s.Other)
			switch {
			case s.Other == "":
				s.Label, s.OtherLabel = "Only "+labels[0], ""
			case s.Words == "":
				s.Label, s.Words, s.OtherLabel, s.Other = "Only "+labels[1], s.Other, "", ""
			}
		}
		p.Steps = append(p.Steps, s)
	}
	if name := whole.Property.Name; name != "" && whole.Verdict == model.Violated && p.Until == len(whole.Steps) {
		property := b.propertyPhrase(whole.Model, name)
		for i, label := range labels {
			result := "do not violate " + property + "."
			if c.Broken[i] {
				result = "violate " + property + "." + witness(c.Witness[i])
			}
			p.Ending = append(p.Ending, capitalize(label)+", these steps "+result)
		}
	}
	return p.draw(width, l.diagrams(c, p.Until, labels)...)
}

// elsewhere is what other rules made of a step, if that is not the same.
func elsewhere(own *traces.Event, p *traces.Pair) string {
	if p.Kind == traces.NotTaken {
		return "The protocol forbids that action, so nothing happens in this step."
	}
	if p.Other == nil || len(p.Extra) == 0 && explanation.Account(p.Other) == explanation.Account(own) {
		return ""
	}
	var accounts []string
	for i := range p.Extra {
		accounts = append(accounts, explanation.Account(&p.Extra[i]))
	}
	return strings.Join(append(accounts, explanation.Account(p.Other)), " ")
}

// Run is the run of a spec: the course of its script, as far as what it breaks if it
// breaks anything, or the shortest way to what it breaks.
func (b *Book) Run(name string) (*traces.File, error) {
	if f := b.played[name]; f != nil {
		return f, nil
	}
	spec, err := b.suite.Embedded(name)
	if err != nil {
		return nil, err
	}
	t, err := load.Resolve(b.suite, spec)
	if err != nil {
		return nil, err
	}
	out, err := suite.Run(context.Background(), t.Entry, spec, t.Job)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	f := courseOf(out)
	if f == nil {
		return nil, fmt.Errorf("%s has no trace to show: it violates no property and reaches no goal", name)
	}
	b.played[name] = f
	return f, nil
}

// courseOf is the run of an outcome: to what it breaks or reaches, or the whole of its
// script; nil if it has neither.
func courseOf(out *report.Outcome) *traces.File {
	for _, p := range out.Properties {
		if !p.Script && p.Trace != nil {
			return p.Trace
		}
	}
	if out.Script != nil {
		return out.Script.Trace
	}
	return nil
}

// upTo is the beginning of a run, without what its end shows.
func upTo(f *traces.File, last int) *traces.File {
	if last == len(f.Steps) {
		return f
	}
	return &traces.File{MC: f.MC, Spec: f.Spec, Model: f.Model, Constants: f.Constants, Without: f.Without,
		Init: f.Init, Labels: f.Labels, Start: f.Start, Steps: f.Steps[:last]}
}

func options(width int) tell.Options { return tell.Options{Unicode: true, Width: width} }

func lines(text string) []string { return strings.Split(strings.TrimRight(text, "\n"), "\n") }

// paragraphs are what stands between empty lines.
func paragraphs(text string) (all []string) {
	for p := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		if p = strings.Join(strings.Fields(p), " "); p != "" {
			all = append(all, p)
		}
	}
	return all
}
