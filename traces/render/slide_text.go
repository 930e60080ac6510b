package render

// This file draws the slides that have paragraphs in place of pictures.

import (
	"io"
	"slices"

	"mc/internal/base/english"
)

// textStyle is the font and the class of a kind of paragraph.
type textStyle struct {
	font  font
	class string
}

var (
	coverText   = textStyle{font: font{54, true}}
	headingText = textStyle{font: font{38, true}}
	leadText    = textStyle{font: font{28, true}}
	plainText   = textStyle{font: font{size: 28}}
	minorText   = textStyle{font: font{size: 22}}
	goodText    = textStyle{font{30, true}, "good"}
	badText     = textStyle{font{30, true}, "bad"}
)

// textArea is the part of a slide that paragraphs can fill.
var textArea = textBox{x: 64, y: 40, width: slideWidth - 128, height: slideHeight - 80, spacing: 55}

// textSlide is a title with paragraphs. A cover is centered vertically.
type textSlide struct {
	title      string
	isCover    bool
	paragraphs []paragraph
}

// add appends the paragraphs that are not empty.
func (s *textSlide) add(style textStyle, texts ...string) {
	s.paragraphs = append(s.paragraphs, paragraphs(style.font, style.class, texts...)...)
}

func (s *textSlide) addVerdict(side pageSide) {
	if side.Good != "" {
		s.add(goodText, "✓ "+english.Capital(side.Text))
	} else {
		s.add(badText, "✕ "+english.Capital(side.Text))
	}
}

func (s *textSlide) write(w io.Writer) error {
	p, box, style := &pen{}, textArea, headingText
	if s.isCover {
		box.isCentered, style = true, coverText
	}
	box.fill(p, slices.Concat(paragraphs(style.font, style.class, s.title), s.paragraphs))
	return writeSlide(w, s.title, p)
}
