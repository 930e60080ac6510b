package render

// This file divides a trace or a comparison into slides.

import (
	"io"
	"slices"

	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
)

// Slide writes one 16:9 SVG image.
type Slide func(io.Writer) error

// Deck returns a talk about a trace: its question, a key, the steps, the fix and the conclusion.
// If o.Steps is set, it returns only the slides of those steps.
func Deck(f *traces.File, o Options) []Slide {
	steps := stepSlides(f, o)
	if o.Steps != nil {
		return steps
	}
	t := newTalk(f, o)
	return slices.Concat([]Slide{t.title().write, t.writeKey}, steps, t.fixSlides(), []Slide{t.conclusion().write})
}

// stepSlides returns a slide for each row of the table of o.Comparison. Without a comparison, it returns
// a slide for the initial state and for each step. Unless o.Steps is set, the steps of each command in o.Outline share a slide.
func stepSlides(f *traces.File, o Options) (slides []Slide) {
	add := func(d *drawing, row contrast.Row) {
		if r := o.Steps; r == nil || row.To >= r.From && row.From <= r.Until {
			slides = append(slides, func(w io.Writer) error { return newSlide(d, row).write(w) })
		}
	}
	if o.Steps != nil {
		o.Outline = nil
	}
	c := o.Comparison.Rewritten(oneLine)
	if c == nil {
		f, _ = f.Diagram() // A trace whose diagram fails is drawn with its variables.
		f = f.Rewritten(oneLine)
		d := newDrawingOf(f, nil, false, false, folding{})
		d.markSteps(f, nil)
		var rows []contrast.Row
		for step := range f.States() {
			rows = append(rows, d.rowOf(step))
		}
		for _, row := range newFolding(f, nil, o.Outline).apply(rows) {
			add(d, row)
		}
		return slides
	}
	x := explanation.Compare(c)
	addRows := func(runs *traces.Comparison, rows []contrast.Row) {
		recovered := runs.Recovered()
		d := newDrawingOf(recovered.File, recovered, false, false, folding{})
		d.markSteps(runs.File, runs)
		d.recovers = true
		for _, row := range newFolding(runs.File, runs, o.Outline).apply(rows) {
			if row.IsCounted { // A title already has the numbers of the steps.
				row.Event = explanation.OfTrace(runs.File).Summary(row.From, row.To)
			}
			add(d, row)
		}
	}
	addRows(c, x.Table.Rows)
	if x.Rest != nil {
		addRows(x.Rest.Runs, x.Rest.Table.Rows)
	}
	return slides
}
