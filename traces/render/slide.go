package render

// This file draws a 16:9 slide with a title, one or two cluster pictures and their captions.

import (
	_ "embed"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/model/view/stateview"
)

//go:embed page/slide.css
var slideCSS string

// slidePatterns fill a lost record and a replica that is down.
const slidePatterns = `<defs>` +
	`<pattern id="lost" width="12" height="12" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">` +
	`<rect class="loss" width="12" height="12"/><rect width="6" height="12" opacity=".2"/></pattern>` +
	`<pattern id="off" width="14" height="14" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">` +
	`<rect class="plain" width="7" height="14"/></pattern></defs>`

// The measures of a slide in pixels.
const (
	slideWidth, slideHeight = 1280, 720
	slideMargin             = 16
	slideBottom             = slideHeight - 4
	cardTop                 = 70
	cardPadding             = 8
	captionGap              = 4
	headingHeight           = 36  // of a card
	singleCardWidth         = 830 // The caption of a single picture stands beside its card.
	maxCaptionHeight        = 116 // that the captions below two cards can take from the pictures
)

var (
	titleFont   = font{26, true}
	headingFont = font{19, true}
	pillFont    = font{16, true}
	captionFont = font{size: 21}
)

// writeSlide writes what a pen has drawn as a slide.
func writeSlide(w io.Writer, title string, p *pen) error {
	return writeSVG(w, oneLine(title), p, slideWidth, slideHeight, slideCSS, slidePatterns)
}

// scene is the content of a slide with pictures.
type scene struct {
	steps   stateview.Range
	isAside bool     // the slide comments on a state, and shows no step
	title   []string // a line, or a line for each run of a comparison
	mark    pill
	panels  []panel
	caption []string // of all panels
}

// panel is one picture of a scene.
type panel struct {
	heading string
	verdict pill
	picture *stateview.Picture
	focus   string   // the name of a node to frame, or ""
	note    string   // the outcome of the step in this panel
	caption []string // follows the note
}

// number returns the numbers of the scene's steps, or "".
func (s *scene) number() string {
	switch {
	case s.isAside || s.steps.Until == 0:
		return ""
	case s.steps.From < s.steps.Until:
		return fmt.Sprint(s.steps.From, "–", s.steps.Until)
	}
	return fmt.Sprint(s.steps.Until)
}

// label returns the title for those who cannot see the slide.
func (s *scene) label() string {
	title := strings.Join(s.title, ". ")
	switch {
	case s.number() == "":
		return title
	case s.steps.From < s.steps.Until:
		return fmt.Sprintf("Steps %d to %d: %s", s.steps.From, s.steps.Until, title)
	}
	return fmt.Sprintf("Step %d: %s", s.steps.Until, title)
}

// texts returns the paragraphs of each panel, or a single list if no panel has its own.
func (s *scene) texts() (texts [][]paragraph) {
	shared := paragraphs(captionFont, "", s.caption...)
	if !slices.ContainsFunc(s.panels, func(x panel) bool { return x.note != "" || x.caption != nil }) {
		return [][]paragraph{shared}
	}
	for _, x := range s.panels {
		texts = append(texts, slices.Concat(paragraphs(captionFont.bold(), "", x.note), paragraphs(captionFont, "", x.caption...), shared))
	}
	return texts
}

// stage has the positions that all scenes of a deck share. The scenes have the same number of panels.
type stage struct {
	layout                *pictureLayout
	panels                int
	cardWidth, cardHeight int
}

func newStage(scenes []*scene) *stage {
	t := &stage{panels: len(scenes[0].panels), cardWidth: singleCardWidth}
	captionHeight := 0
	if t.panels > 1 {
		t.cardWidth = (slideWidth - 3*slideMargin) / 2
		captionHeight = t.captionHeight(scenes)
	}
	height := slideBottom - cardTop - headingHeight - cardPadding - captionGap - captionHeight
	t.layout = layOutPictures(picturesOf(scenes), t.cardWidth-2*cardPadding, height)
	t.cardHeight = headingHeight + t.layout.height*t.layout.percent/100 + cardPadding
	return t
}

func picturesOf(scenes []*scene) (pictures []*stateview.Picture) {
	for _, s := range scenes {
		for _, x := range s.panels {
			pictures = append(pictures, x.picture)
		}
	}
	return pictures
}

// captionHeight returns the room that the longest caption below the cards needs at a small size.
func (t *stage) captionHeight(scenes []*scene) (most int) {
	const percent = 68
	for _, s := range scenes {
		texts := s.texts()
		for i, text := range texts {
			_, height := t.captionBox(i, len(texts)).set(text, percent)
			most = max(most, height)
		}
	}
	return min(most, maxCaptionHeight)
}

func (t *stage) cardAt(panel int) int { return slideMargin + panel*(t.cardWidth+slideMargin) }

// captionBox returns the box of caption i of a scene with a given number of captions.
func (t *stage) captionBox(i, captions int) textBox {
	if t.panels == 1 {
		x := t.cardAt(1) + cardPadding
		return textBox{x: x, y: cardTop, width: slideWidth - slideMargin - x, height: slideBottom - cardTop, spacing: 60}
	}
	top := cardTop + t.cardHeight + captionGap
	box := textBox{x: t.cardAt(i) + cardPadding, y: top, width: t.cardWidth - 2*cardPadding, height: slideBottom - top, spacing: 10}
	if captions == 1 {
		box.width += t.cardWidth + slideMargin
	}
	return box
}

// slide returns the slide of a scene.
func (t *stage) slide(s *scene) Slide {
	return func(w io.Writer) error {
		p := &pen{}
		drawTitle(p, s)
		for i, x := range s.panels {
			t.drawPanel(p, x, t.cardAt(i))
		}
		t.drawCaptions(p, s.texts())
		return writeSlide(w, s.label(), p)
	}
}

// drawCaptions draws the captions of a scene at one size.
func (t *stage) drawCaptions(p *pen, texts [][]paragraph) {
	percent := 100
	for i, text := range texts {
		percent = min(percent, t.captionBox(i, len(texts)).largestPercent(text))
	}
	for i, text := range texts {
		t.captionBox(i, len(texts)).draw(p, text, percent)
	}
}

func drawTitle(p *pen, s *scene) {
	const middle, gap, leastPercent = cardTop / 2, 12, 72
	left, right := slideMargin, slideWidth-slideMargin
	if number := s.number(); number != "" {
		const height = 44
		numberFont := font{20, true}
		width := max(numberFont.width(number)+height/2, height)
		p.rect(numberPill, left, middle-height/2, width, height, height/2)
		p.write(numberFont, "middle "+numberPill, left+width/2, middle+7, number)
		left += width + gap
	}
	right -= s.mark.draw(p, pillFont, right, middle) + gap
	box := textBox{x: left, y: 3, width: right - left, height: cardTop - 6, isCentered: true}
	title := paragraphs(titleFont, "", s.title...)
	percent := box.largestPercent(title)
	for _, line := range title { // A line wraps only if it does not fit at the least size.
		percent = min(percent, max(100*box.width/titleFont.width(line.text+" "), leastPercent))
	}
	box.draw(p, title, percent)
	p.WriteString("\n")
}

func (t *stage) drawPanel(p *pen, x panel, left int) {
	class := "card"
	if x.verdict.kind == lossPill {
		class += " bad"
	}
	p.WriteString("<g>")
	p.rect(class, left, cardTop, t.cardWidth, t.cardHeight, 12)
	verdictWidth := x.verdict.draw(p, pillFont, left+t.cardWidth-cardPadding, cardTop+headingHeight/2)
	heading := textBox{x: left + cardPadding + 2, y: cardTop + 2, width: t.cardWidth - 3*cardPadding - verdictWidth, height: headingHeight - 4, isCentered: true}
	heading.fill(p, paragraphs(headingFont, "", x.heading))
	t.layout.draw(p, x.picture, x.focus, left+cardPadding, cardTop+headingHeight)
	p.WriteString("</g>\n")
}
