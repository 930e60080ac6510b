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

// Deck returns a talk about a trace: its question, a key, the steps, any fix and the conclusion.
// If o.Steps is set, it returns only the slides of those steps. [WriteViewer] writes a page that presents the slides.
func Deck(f *traces.File, o Options) []Slide {
	t := newTalk(f, o)
	if r := o.Steps; r != nil {
		isOutside := func(s *scene) bool { return s.steps.Until < r.From || s.steps.From > r.Until }
		return slidesOf(slices.DeleteFunc(t.stepScenes(nil), isOutside))
	}
	scenes := t.withStaleWatermark(t.stepScenes(o.Outline))
	steps := len(scenes)
	if lookup := t.lookupScene(); lookup != nil {
		scenes = append(scenes, lookup)
	}
	slides := slidesOf(scenes)
	opening := []Slide{t.cover().write, keySlide(t.keyLead(), picturesOf(scenes))}
	return slices.Concat(opening, slides[:steps], t.fixSlides(), slides[steps:], []Slide{t.conclusion().write})
}

// slidesOf draws scenes with one layout.
func slidesOf(scenes []*scene) (slides []Slide) {
	if len(scenes) == 0 {
		return nil
	}
	shared := newStage(scenes)
	for _, s := range scenes {
		slides = append(slides, shared.slide(s))
	}
	return slides
}

// stepSlide returns the slide of one step on its own. Without a comparison, it also shows the state before the step.
// The comparison c may continue the runs of o.Comparison.
func stepSlide(f *traces.File, c *traces.Comparison, o Options, step int) Slide {
	var runs *sequence
	if c == nil {
		runs = newSequence(f, "")
	} else {
		runs = newComparedSequence(explanation.Compare(o.Comparison), c)
	}
	s := runs.scene(runs.row(step))
	if c == nil && step > 0 {
		before := panel{heading: "Before", picture: since(runs.pictures[0][step-1], runs.pictures[0][step-1])}
		s.panels[0].heading = "After"
		s.panels = slices.Insert(s.panels, 0, before)
	}
	return slidesOf([]*scene{s})[0]
}

// scenes returns a scene for each row, after it has folded the steps of each command.
func (q *sequence) scenes(rows []contrast.Row, g folding) (scenes []*scene) {
	for _, row := range g.apply(rows) {
		scenes = append(scenes, q.scene(row))
	}
	return scenes
}
