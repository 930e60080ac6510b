package render

// This file measures, wraps and sets the text of slides.

import (
	"fmt"
	"strings"
	"unicode"

	"mc/internal/base/term"
)

// font is a size in pixels and a weight.
type font struct {
	size   int
	isBold bool
}

// leastFontSize is the size below which a text box does not shrink its text.
const leastFontSize = 13

func (f font) bold() font { return font{f.size, true} }

func (f font) lineHeight() int { return f.size * 13 / 10 }

// advance estimates the width of a character in hundredths of the font size.
// The values are those of DejaVu Sans, which is wider than the other common system fonts.
func advance(r rune) int {
	switch {
	case strings.ContainsRune(" ijlIJ.,:;'|", r):
		return 31
	case strings.ContainsRune(`ftr()[]-/\!"`, r):
		return 42
	case strings.ContainsRune("cksvxyz_", r):
		return 57
	case strings.ContainsRune("mwMW@%…", r):
		return 96
	case strings.ContainsRune("=+<>#&^~", r):
		return 84
	case r > unicode.MaxASCII:
		return min(88*term.Width(string(r)), 125)
	case unicode.IsUpper(r):
		return 72
	}
	return 64
}

// width estimates the width of a line in pixels.
func (f font) width(text string) int {
	total := 0
	for _, r := range text {
		total += advance(r)
	}
	if f.isBold {
		total = total * 113 / 100
	}
	return (total*f.size + 99) / 100
}

// split returns the longest beginning of text that fits a width, and the rest. The beginning has at least one character.
func (f font) split(text string, width int) (head, rest string) {
	for i, r := range text {
		if i > 0 && f.width(text[:i]+string(r)) > width {
			return text[:i], text[i:]
		}
	}
	return text, ""
}

// splitWord is like split, but prefers to divide a name such as AlterPartition or OUT_OF_RANGE between its parts.
func (f font) splitWord(word string, width int) (head, rest string) {
	head, rest = f.split(word, width)
	for i := len(head); rest != "" && i > len(head)/3; i-- {
		startsCapital := 'a' <= word[i-1] && word[i-1] <= 'z' && 'A' <= word[i] && word[i] <= 'Z'
		if startsCapital || word[i-1] == '_' || word[i-1] == '-' {
			return word[:i], word[i:]
		}
	}
	return head, rest
}

// clip shortens text to a width, and marks the omission.
func (f font) clip(text string, width int) string {
	if f.width(text) <= width {
		return text
	}
	head, _ := f.split(text, width-f.width("…"))
	return head + "…"
}

// wrap divides text into lines. It divides a word only if the word is wider than a line.
func (f font) wrap(text string, width int) (lines []string) {
	for word := range strings.FieldsSeq(text) {
		if last := len(lines) - 1; last >= 0 && f.width(lines[last]+" "+word) <= width {
			lines[last] += " " + word
			continue
		}
		for word != "" {
			var head string
			head, word = f.splitWord(word, width)
			lines = append(lines, head)
		}
	}
	return lines
}

// write draws one line of text. The classes are those of slide.css.
func (p *pen) write(f font, class string, x, y int, text string) {
	if f.isBold {
		class = strings.TrimSpace(class + " bold")
	}
	if text != "" {
		fmt.Fprintf(p, `<text class="%s" font-size="%d" x="%d" y="%d">%s</text>`, class, f.size, x, y, escapeXML(text))
	}
}

// paragraph is a text with its preferred font.
type paragraph struct {
	font        font
	class, text string
}

// maxParagraph is the number of characters that a slide shows of a paragraph, which can quote a large value.
const maxParagraph = 2000

// paragraphs returns a paragraph for each text that is not empty.
func paragraphs(f font, class string, texts ...string) (out []paragraph) {
	for _, text := range texts {
		if text != "" {
			out = append(out, paragraph{f, class, term.Clip(oneLine(text), maxParagraph)})
		}
	}
	return out
}

// textBox is a fixed area for paragraphs.
type textBox struct {
	x, y, width, height int

	spacing    int  // between paragraphs, in percent of a line
	isCentered bool // vertically
}

// setLine is a line whose bottom is at a distance from the top of its text.
type setLine struct {
	paragraph
	bottom int
}

// set wraps paragraphs at a percentage of their preferred sizes, and returns the height of the result.
func (b textBox) set(text []paragraph, percent int) (lines []setLine, height int) {
	for i, x := range text {
		x.font.size = max(x.font.size*percent/100, leastFontSize)
		if i > 0 {
			height += x.font.lineHeight() * b.spacing / 100
		}
		for _, line := range x.font.wrap(x.text, b.width) {
			height += x.font.lineHeight()
			lines = append(lines, setLine{paragraph{x.font, x.class, line}, height})
		}
	}
	return lines, height
}

// largestPercent returns the largest percentage of their preferred sizes at which paragraphs fit the box.
func (b textBox) largestPercent(text []paragraph) int {
	const least, step = 20, 4
	percent := 100
	for ; percent > least; percent -= step {
		if _, height := b.set(text, percent); height <= b.height {
			break
		}
	}
	return percent
}

// fill draws paragraphs as large as the box allows.
func (b textBox) fill(p *pen, text []paragraph) { b.draw(p, text, b.largestPercent(text)) }

// draw draws paragraphs at a percentage of their preferred sizes. It omits the lines that do not fit.
func (b textBox) draw(p *pen, text []paragraph, percent int) {
	lines, height := b.set(text, percent)
	top := b.y
	if b.isCentered {
		top += max(b.height-height, 0) / 2
	}
	for i, line := range lines {
		isCutOff := i+1 < len(lines) && lines[i+1].bottom > b.height
		if isCutOff {
			line.text = line.font.clip(line.text+" …", b.width)
		}
		p.write(line.font, line.class, b.x, top+line.bottom-line.font.size*3/10, line.text)
		if isCutOff {
			return
		}
	}
}

// pill is a short label in a rounded frame. Its kind is a class of slide.css.
type pill struct{ kind, text string }

// The kinds of pills.
const (
	lossPill    = "loss"
	badPill     = "bad"
	goodPill    = "good"
	neutralPill = "neutral"
	numberPill  = "number"
)

// draw draws the pill around a line, so that it ends at right. It returns the width of the pill.
// A long text gets a smaller font, and is never cut off.
func (x pill) draw(p *pen, f font, right, middle int) int {
	if x.text == "" {
		return 0
	}
	const maxTextWidth = 400
	height := f.size * 17 / 10
	f.size = max(min(f.size, f.size*maxTextWidth/f.width(x.text)), 1)
	width := f.width(x.text) + f.size*3/2
	p.rect("pill "+x.kind, right-width, middle-height/2, width, height, height/2)
	p.write(f, "middle "+x.kind, right-width/2, middle+f.size*7/20, x.text)
	return width
}
