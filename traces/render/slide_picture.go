package render

// This file draws the cluster picture in SVG. The page draws the same description with picture.js of package stateview.

import (
	"fmt"
	"slices"

	"mc/internal/base/term"
	"mc/model"
	"mc/model/view/stateview"
)

// draw draws a picture from its top left corner at x and y, and frames the node with the name focus.
func (l *pictureLayout) draw(p *pen, picture *stateview.Picture, focus string, x, y int) {
	fmt.Fprintf(p, `<g transform="translate(%d %d) scale(%.2f)">`+"\n", x, y, float64(l.percent)/100)
	l.drawDrawing(p, picture)
	for _, r := range l.rows {
		node := nodeOf(picture, r.name)
		if node.Name != r.name { // The node appears only in other states.
			continue
		}
		fmt.Fprintf(p, `<g data-lane="%s" transform="translate(0 %d)">`, escapeXML(node.Name), r.y)
		p.rect(rowClass(node, focus), 0, 0, l.rowWidth, r.height, 11)
		l.drawNode(p, node)
		p.WriteString("</g>\n")
	}
	l.drawMessages(p, picture.Messages)
	p.WriteString("</g>\n")
}

func rowClass(node stateview.Node, focus string) string {
	isLost := func(r stateview.Record) bool { return r.State == stateview.Lost }
	switch {
	case node.Name == focus && focus != "":
		return "row focus"
	case node.Off:
		return "row off"
	case node.Log == nil:
		return "row plain"
	case node.Leader == stateview.Acting && slices.ContainsFunc(node.Log.Records, isLost):
		return "row bad"
	case node.Changed:
		return "row hit"
	}
	return "row"
}

func (l *pictureLayout) drawNode(p *pen, node stateview.Node) {
	x, y := l.factsAt(node)
	drawChips(p, nodeChips(node), x, y, l.rowWidth-x-chipGap)
	if node.Log == nil {
		p.write(nameFont, "", rowPadding*3/2, 19, nameFont.clip(node.Name, maxNameWidth))
		return
	}
	drawDisc(p, node, rowPadding, roleTop-2, l.discWidth)
	lists, top, width := l.roleLines(node)
	for _, chips := range lists {
		top += drawChips(p, chips, l.roleAt(), top, width)
	}
	right := l.rowWidth
	if l.hasFactsBesideLog {
		right = x
	}
	logTop, _ := l.replicaRow(node)
	fmt.Fprintf(p, `<g class="log" transform="translate(0 %d)">`, logTop)
	l.log.draw(p, node.Log, l.logAt(), right)
	p.WriteString("</g>")
}

// drawDisc draws the name of a replica, with a crown if the controller has elected it.
func drawDisc(p *pen, node stateview.Node, x, y, width int) {
	class := ""
	if node.Leader == stateview.Acting {
		class = "acting"
	} else if node.Off {
		class = "down"
	}
	p.rect("disc "+class, x, y, width, discSize, discSize/2)
	p.write(nameFont, "middle "+class, x+width/2, y+29, nameFont.clip(node.Name, maxNameWidth))
	if node.Leader == stateview.Acting || node.Leader == stateview.Elected {
		fmt.Fprintf(p, `<path class="crown" d="M%d %dl-2-12 7 5 5-7 5 7 7-5-2 12z"/>`, x+width/2-10, y-1)
	}
}

// drawMessages draws each message as an arrow beside the rows, with its label to the right of all arrows.
// The labels, and the ends of the arrows on each row, follow the order of the messages from top to bottom.
func (l *pictureLayout) drawMessages(p *pen, messages []model.Arrow) {
	remaining, bottom := l.messagesHeight(messages), 0
	for i, m := range messages {
		sender, receiver := l.row(m.From), l.row(m.To)
		if sender == nil || receiver == nil {
			continue
		}
		end := func(r *row) int { return r.y + r.height*(i+1)/(len(messages)+1) }
		drawArrow(p, l.rowWidth, end(sender), end(receiver), arrowReach+i*arrowSpacing)
		if lines := l.messageLines(messages, i); lines != nil {
			height := messageHeight(lines)
			top := max(min((end(sender)+end(receiver)-height)/2, l.height-remaining), bottom)
			drawMessageLabel(p, lines, l.width-l.messageWidth, top+2, l.messageWidth)
			remaining, bottom = remaining-height, top+height
		}
	}
}

// drawArrow draws an arrow that leaves and meets the vertical line at x.
func drawArrow(p *pen, x, from, to, reach int) {
	fmt.Fprintf(p, `<path class="wire" d="M%d %dH%dV%dH%d"/>`, x, from, x+reach, to, x+7)
	fmt.Fprintf(p, `<path class="message" d="M%d %dl10-5.5v11z"/>`, x, to)
}

func drawMessageLabel(p *pen, lines []string, x, y, width int) {
	p.WriteString("<g>")
	p.rect("message", x, y, width, len(lines)*labelFont.lineHeight()+8, 8)
	for i, line := range lines {
		p.write(labelFont.bold(), "middle message", x+width/2, y+(i+1)*labelFont.lineHeight(), line)
	}
	p.WriteString("</g>\n")
}

// The font of the model's own picture has letters of equal width.
const drawingFontSize, drawingLetter = 15, 10

func drawingWidth(picture *stateview.Picture) (width int) {
	for _, line := range picture.Drawing {
		width = max(width, term.Width(line)*drawingLetter+2*rowPadding)
	}
	return width
}

// drawingHeight includes the gap below the model's own picture.
func drawingHeight(picture *stateview.Picture) int {
	if len(picture.Drawing) == 0 {
		return 0
	}
	return len(picture.Drawing)*drawingLine + 2*rowPadding + rowGap
}

func (l *pictureLayout) drawDrawing(p *pen, picture *stateview.Picture) {
	if len(picture.Drawing) == 0 {
		return
	}
	p.rect("row plain", 0, 0, l.rowWidth, drawingHeight(picture)-rowGap, 11)
	for i, line := range picture.Drawing {
		p.write(font{size: drawingFontSize}, "drawing", rowPadding, (i+1)*drawingLine+3, line)
	}
}
