package render

// This file draws the slides that have paragraphs in place of a step.

import (
	"fmt"
	"io"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/model/view"
)

// textStyle is a class of slideCSS, with an upper bound on the average width of its letters.
type textStyle struct {
	class        string
	letter, line int
}

var (
	coverText   = textStyle{"cv", 20, 36}
	headingText = textStyle{"h1", 13, 24}
	leadText    = textStyle{"ld ch", 10, 20}
	plainText   = textStyle{"ld", 9, 20}
	minorText   = textStyle{"p dm", 7, 16}
	goodText    = textStyle{"ld gd", 10, 20}
	badText     = textStyle{"ld bd", 10, 20}
)

const slideCSS = `.mc .cv{font-size:28px;font-weight:650}.mc .ld{font-size:15px}`

const (
	textMargin    = 32
	maxSlideChars = 2000 // of one paragraph, which can quote a large value
)

// draw draws text below y, and returns its last baseline.
func (s textStyle) draw(p *pen, text string, x, y, width int) int {
	for _, line := range whole(text, width/s.letter) {
		y += s.line
		p.text(s.class, x, y, line)
	}
	return y
}

type styledText struct {
	style textStyle
	text  string
}

// textSlide is a title with paragraphs. A cover is centered vertically.
type textSlide struct {
	title      string
	isCover    bool
	paragraphs []styledText
}

// add appends the paragraphs that are not empty.
func (s *textSlide) add(style textStyle, paragraphs ...string) {
	for _, text := range paragraphs {
		if text != "" {
			s.paragraphs = append(s.paragraphs, styledText{style, term.Clip(text, maxSlideChars)})
		}
	}
}

func (s *textSlide) addVerdict(side pageSide) {
	if side.Good != "" {
		s.add(goodText, "✓ "+english.Capital(side.Text))
	} else {
		s.add(badText, "✕ "+english.Capital(side.Text))
	}
}

func (s *textSlide) write(w io.Writer) error {
	return writeSlide(w, s.title, func(p *pen, width, height int) bool {
		top, style := 12, headingText
		if s.isCover {
			style = coverText
			top = max(top, (height-s.draw(&pen{}, style, 0, width))/2-12)
		}
		return s.draw(p, style, top, width)+slideMargin <= height
	})
}

// draw draws the slide below y, and returns its last baseline.
func (s *textSlide) draw(p *pen, titleStyle textStyle, y, width int) int {
	y = titleStyle.draw(p, s.title, textMargin, y, width-2*textMargin) + 6
	for _, x := range s.paragraphs {
		y = x.style.draw(p, x.text, textMargin, y+8, width-2*textMargin)
	}
	return y
}

// writeSlide writes a slide on the smallest canvas for which draw reports that the content fits.
func writeSlide(w io.Writer, title string, draw func(p *pen, width, height int) bool) error {
	for units := leastSlideUnits; ; units += 1 + units/50 {
		if p, canvas := (&pen{}), [2]int{16 * units, 9 * units}; draw(p, canvas[0], canvas[1]) {
			return writeSVG(w, title, p, [2]int{slideWidth, slideHeight}, canvas)
		}
	}
}

// keyEntry explains a symbol, which it draws in a box of 40 by 24 units.
type keyEntry struct {
	symbol func(p *pen, x, y int)
	text   string
}

func (t *talk) keyEntries() []keyEntry {
	d := &drawing{cell: 30}
	record := func(class, textClass, epoch string) func(*pen, int, int) {
		return func(p *pen, x, y int) { d.box(p, x, y, 1, class, textClass, "r1", epoch) }
	}
	word := func(class, text string) func(*pen, int, int) {
		return func(p *pen, x, y int) { p.text(class, x, y+15, text) }
	}
	arrow := func(p *pen, x, y int) {
		d.arrow(p, "", x+14, y+2, band{name: "from", y: y}, band{name: "to", y: y + 20})
	}
	common := []keyEntry{
		{word("nt", "blue"), "A value that the step changes. Gray values are unchanged."},
		{arrow, "A message that the step sends"},
	}
	if !view.HasLogs(t.f.Start.View) {
		return common
	}
	return append([]keyEntry{
		{record("e0", "ce", "e0"), "Record r1, written in leader epoch 0. A log starts at offset 0."},
		{record("e0 new", "ce", ""), "A record that the step appends"},
		{record("gone", "ce st", ""), "A record that the step removes"},
		{record("lost", "ce ls", ""), "A committed record that the replica has deleted, or lacks as the leader"},
		{func(p *pen, x, y int) { p.line("hw", x+14, y-1, x+14, y+23) }, "High watermark (HW): the replica considers earlier records committed"},
		{word("ln", "ISR"), "In-sync replicas. A record is committed when all of them have it."},
	}, common...)
}

// writeKey writes the slide that explains the symbols.
func (t *talk) writeKey(w io.Writer) error {
	const title, indent = "How to read the slides", 48
	entries, sides := t.keyEntries(), "Left: the state before a step. Right: the state after it."
	if t.runs != nil {
		sides = fmt.Sprintf("Left: the state after a step under %s. Right: the same under %s.", t.runs.Runs.Label(0), t.runs.Runs.Label(1))
	}
	return writeSlide(w, title, func(p *pen, width, height int) bool {
		y := headingText.draw(p, title, textMargin, 12, width-2*textMargin)
		y = plainText.draw(p, sides, textMargin, y+6, width-2*textMargin) + 14
		for _, entry := range entries {
			entry.symbol(p, textMargin, y)
			y = textStyle{"p", 7, 16}.draw(p, entry.text, textMargin+indent, y, width-2*textMargin-indent) + 15
		}
		return y <= height
	})
}
