package main

import (
	"fmt"
	"html"
	"strings"
	"testing"

	"mc/model"
	"mc/run/cure"
	"mc/traces"
)

// Layout of the README's picture, in pixels.
const (
	pictureColumn = 500
	pictureRow    = 40
	pictureHeader = 66
	pictureTitles = 370 // width of a step's title
	pictureLog    = 56  // width of a broker's log
)

// TestDocsPicture draws the README's picture from the comparison that
// "mc replay kip-101-data-loss --as kip-101" prints.
func TestDocsPicture(t *testing.T) {
	trace, err := traces.Read(strings.NewReader(typed(t, "mc show kip-101-data-loss --format json", t.TempDir())))
	if err != nil {
		t.Fatal(err)
	}
	c, err := cure.Rules{As: "kip-101"}.Compare(models(), trace)
	if err != nil {
		t.Fatal(err)
	}
	if c.Broken != [2]bool{true, false} || c.Parting != 7 || len(trace.Steps) != 9 {
		t.Fatalf("README.md no longer matches: violated %v, diverging at step %d of %d", c.Broken, c.Parting, len(trace.Steps))
	}
	var fixed []traces.Event
	for _, pair := range c.Pairs[1:] {
		if pair.Other == nil || len(pair.Extra) > 0 {
			t.Fatalf("step %d has no exact equivalent under KIP-101", pair.Step)
		}
		fixed = append(fixed, traces.Event{Title: pair.Other.Title, Frame: pair.Frame})
	}

	var p readmePicture
	height := pictureHeader + (len(fixed)+2)*pictureRow
	fmt.Fprintf(&p, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" font-family="Helvetica, Arial, sans-serif" font-size="14">`+"\n", 2*pictureColumn, height)
	p.box(0, 0, 2*pictureColumn, height, "#fff")
	p.column(0, "High-watermark truncation (Kafka 0.10)", "Data loss: the new leader lacks the committed record.", "#fde4e1", c.File.Steps, c.Parting)
	p.column(pictureColumn, "Leader epoch truncation (KIP-101)", "The new leader has the committed record.", "#dff4e3", fixed, c.Parting)
	p.text(14, height-16, "normal", "A blue box is a record. The black bar is the broker's high watermark (HW): the broker knows that records to its left are committed.")
	generated(t, "../../docs/kip-101-comparison.svg", p.String()+"</svg>\n")
}

type readmePicture struct{ strings.Builder }

// column draws one version's steps, tinted from the step at which the versions diverge.
func (p *readmePicture) column(x int, title, result, tint string, steps []traces.Event, diverge int) {
	p.text(x+14, 28, "bold", title)
	for i, step := range steps {
		y, fill := pictureHeader+i*pictureRow, "#f3f4f6"
		if i+1 >= diverge {
			fill = tint
		}
		p.box(x+6, y, pictureColumn-12, pictureRow-3, fill)
		p.text(x+14, y+24, "normal", fmt.Sprintf("%d. %s", i+1, step.Title))
		left := x + 22 + pictureTitles
		for _, lane := range step.View.Lanes {
			if lane.Log == nil {
				continue
			}
			if i == 0 {
				p.text(left, y-8, "normal", lane.Name+" log")
			}
			p.log(left, y, lane.Log)
			left += pictureLog
		}
	}
	p.text(x+14, pictureHeader+len(steps)*pictureRow+24, "bold", result)
}

func (p *readmePicture) log(x, y int, log *model.Log) {
	const cell = 33
	for offset, record := range log.Cells {
		p.box(x+offset*cell+4, y+7, cell-5, 24, "#9ecbf0")
		p.text(x+offset*cell+11, y+24, "normal", record.Text)
	}
	p.box(x+log.HighWatermark*cell, y+4, 3, 30, "#000")
}

func (p *readmePicture) box(x, y, width, height int, fill string) {
	fmt.Fprintf(p, `<rect x="%d" y="%d" width="%d" height="%d" fill="%s"/>`+"\n", x, y, width, height, fill)
}

func (p *readmePicture) text(x, y int, weight, text string) {
	fmt.Fprintf(p, `<text x="%d" y="%d" font-weight="%s">%s</text>`+"\n", x, y, weight, html.EscapeString(text))
}
