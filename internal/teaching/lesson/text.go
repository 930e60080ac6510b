package lesson

import (
	"fmt"
	"io"
	"strings"

	"mc/internal/base/term"
	"mc/traces/explanation/page"
)

// Teller writes a told lesson for people who read a terminal.
type Teller struct {
	Out   io.Writer
	Color term.Paint
	Width int // columns; 0 is the usual number

	// Commands are what a reader may type to do an exercise; nil: none.
	Commands func(lesson string, n int) []string

	// Pause is called where the reader is to think before it goes on; nil: nowhere.
	Pause func() error
}

// Tell writes the lesson, and stops at each question.
func (t *Teller) Tell(l *Told) error {
	if err := t.opening(l); err != nil {
		return err
	}
	var asked *Predict
	for i := range l.Parts {
		if err := t.part(i+1, &l.Parts[i], asked); err != nil {
			return err
		}
		if asked = l.Parts[i].Predict; asked != nil && t.Pause != nil {
			if err := t.Pause(); err != nil {
				return err
			}
		}
	}
	return t.closing(l, asked)
}

func (t *Teller) writer() *page.Writer { return &page.Writer{Color: bool(t.Color), Width: t.Width} }

// opening is what the lesson is about, and the words that it needs.
func (t *Teller) opening(l *Told) error {
	out := t.writer()
	out.Printf("%s\n", out.Paint(term.Bold, l.Name+": "+l.Title))
	out.Paragraph("", l.About)
	if len(l.Words) > 0 {
		out.WriteString("\nTerms\n")
	}
	for _, w := range l.Words {
		out.Paragraph("  ", w.Name+": "+w.Sentence)
	}
	if l.Legend != "" {
		out.WriteString("\n")
		out.Paragraph("", l.Legend)
	}
	return out.Flush(t.Out)
}

// part is a scene; before it the answer to what the last one asked.
func (t *Teller) part(n int, p *Part, asked *Predict) error {
	out := t.writer()
	t.answer(out, asked)
	out.Printf("\n%s\n", out.Paint(term.Bold, fmt.Sprintf("%d. %s", n, p.Title)))
	for _, text := range p.Paragraphs {
		out.Paragraph("", text)
	}
	for _, w := range p.Words {
		out.WriteString("\n")
		out.Paragraph("", w.Name+": "+w.Sentence)
		t.drawn(out, w.Picture)
		out.Paragraph("", w.Says)
	}
	t.steps(out, p)
	t.drawn(out, p.Picture)
	for _, text := range p.Ending {
		out.WriteString("\n")
		out.Paragraph("", text)
	}
	if p.Predict != nil {
		out.WriteString("\n")
		out.Paragraph("", "Question: "+p.Predict.Question)
	}
	return out.Flush(t.Out)
}

func (t *Teller) steps(out *page.Writer, p *Part) {
	if len(p.Steps) > 0 {
		out.WriteString("\n")
	}
	for _, s := range p.Steps {
		text := s.Words
		if s.Label != "" {
			text = s.Label + ": " + text
		}
		if s.Shared != "" {
			out.Paragraph("  ", fmt.Sprintf("%d. In both runs: %s", s.Number, s.Shared))
			out.Paragraph("     ", text)
		} else {
			out.Paragraph("  ", fmt.Sprintf("%d. %s", s.Number, text))
		}
		if s.Other != "" {
			out.Paragraph("     ", s.OtherLabel+": "+s.Other)
		}
		if marks := p.marks[s.Number]; marks != nil {
			out.Line("     " + out.Paint(term.Bold, "<- "+strings.Join(marks, ", ")))
		}
	}
}

func (t *Teller) drawn(out *page.Writer, lines []string) {
	if len(lines) > 0 {
		out.Printf("\n%s\n", strings.Join(lines, "\n"))
	}
}

func (t *Teller) answer(out *page.Writer, asked *Predict) {
	if asked != nil {
		out.WriteString("\n")
		out.Paragraph("", "Answer: "+asked.Answer)
	}
}

// closing has the answer to the last question, and the exercises.
func (t *Teller) closing(l *Told, asked *Predict) error {
	out := t.writer()
	t.answer(out, asked)
	for i, e := range l.Exercises {
		out.Printf("\n%s\n", out.Paint(term.Bold, fmt.Sprintf("Exercise %d. %s", i+1, e.Title)))
		for _, text := range paragraphs(e.Task) {
			out.Paragraph("", text)
		}
		if t.Commands == nil {
			continue
		}
		for _, c := range t.Commands(l.Name, i+1) {
			out.WriteString("  " + c + "\n")
		}
	}
	return out.Flush(t.Out)
}
