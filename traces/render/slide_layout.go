package render

// This file gives all pictures of a deck one layout, so that no row moves between slides.

import (
	"slices"

	"mc/model"
	"mc/model/view/stateview"
)

// The measures of a picture, before it is scaled.
const (
	rowGap         = 4
	rowPadding     = 8
	discSize       = 46
	replicaHeight  = 85  // of a replica's row without facts below its log
	roleTop        = 24  // of a role beside the log
	maxNameWidth   = 170 // of the name of a node
	maxRoleWidth   = 140 // of a replica's role and tags
	leastFactWidth = 152
	drawingLine    = 20 // the height of a line of the model's own picture
	arrowReach     = 14 // from the rows to the first arrow
	arrowSpacing   = 5  // from an arrow to the next arrow, or to the labels
)

var nameFont = font{16, true}

// row is the place of one node in every picture.
type row struct {
	name      string
	y, height int
}

// pictureLayout has the positions that all pictures of a deck share.
type pictureLayout struct {
	percent       int // the scale
	width, height int
	rowWidth      int // The messages have the rest of the width.
	messageWidth  int // of a label
	rows          []row

	discWidth, roleWidth int // of a replica
	nameWidth            int // of a node without a log
	log                  logLayout
	hasFactsBesideLog    bool
	hasRoleAboveLog      bool // The logs are too wide for a column of roles.
}

// layOutPictures returns the largest layout with which each picture fits an area of the slide.
func layOutPictures(pictures []*stateview.Picture, width, height int) *pictureLayout {
	const largestPercent = 200
	l := newPictureLayout(pictures)
	for l.percent = largestPercent; ; l.percent -= 1 + l.percent/100 {
		l.width = width * 100 / l.percent
		if l.arrange(pictures, height*100/l.percent) || l.percent == 1 {
			return l
		}
	}
}

// newPictureLayout returns the part of a layout that does not depend on the scale.
func newPictureLayout(pictures []*stateview.Picture) *pictureLayout {
	l := &pictureLayout{discWidth: discSize, log: newLogLayout(pictures)}
	var replicas, others []row
	isKnown := map[string]bool{}
	for _, picture := range pictures {
		for _, node := range picture.Nodes {
			if node.Log != nil && !isKnown[node.Name] {
				replicas, isKnown[node.Name] = append(replicas, row{name: node.Name}), true
			}
			if node.Log != nil {
				l.measureReplica(node)
			}
		}
	}
	for _, picture := range pictures {
		for _, node := range picture.Nodes {
			if !isKnown[node.Name] {
				others, isKnown[node.Name] = append(others, row{name: node.Name}), true
				l.nameWidth = max(l.nameWidth, min(nameFont.width(node.Name), maxNameWidth))
			}
		}
	}
	// As on the page, messages from clients come from above, and those from the controller come from below.
	l.rows = slices.Insert(others, min(1, len(others)), replicas...)
	return l
}

// measureReplica widens the columns of the name and the role for a replica.
func (l *pictureLayout) measureReplica(node stateview.Node) {
	l.discWidth = max(l.discWidth, min(nameFont.width(node.Name), maxNameWidth)+2*rowPadding)
	for _, chips := range [][]chip{roleChips(node), tagChips(node)} {
		placed, _ := flow(chips, maxRoleWidth)
		for _, c := range placed {
			l.roleWidth = max(l.roleWidth, c.x+c.width())
		}
	}
}

func (l *pictureLayout) roleAt() int { return rowPadding + l.discWidth + chipGap }

// logAt leaves room for the label of a high watermark of 0.
func (l *pictureLayout) logAt() int {
	const labelWidth = 36
	if l.hasRoleAboveLog {
		return l.roleAt() + labelWidth + 2*rowPadding
	}
	return l.roleAt() + max(l.roleWidth, labelWidth) + 2*rowPadding
}

// roleLines returns the chips of a replica's role and tags, with the top and the width of their column.
// Each list of chips starts a new line.
func (l *pictureLayout) roleLines(node stateview.Node) (lists [][]chip, top, width int) {
	if l.hasRoleAboveLog {
		return [][]chip{slices.Concat(roleChips(node), tagChips(node))}, 3, l.rowWidth - l.roleAt() - chipGap
	}
	return [][]chip{roleChips(node), tagChips(node)}, roleTop, l.roleWidth
}

// replicaRow returns the top of a replica's log, and the height of its row without the facts.
func (l *pictureLayout) replicaRow(node stateview.Node) (logTop, height int) {
	lists, bottom, width := l.roleLines(node)
	for _, chips := range lists {
		_, lines := flow(chips, width)
		bottom += lines * chipHeight
	}
	if l.hasRoleAboveLog {
		logTop = max(bottom, chipHeight+3)
	}
	return logTop, max(logTop+replicaHeight, bottom+4)
}

// arrange places the rows for the current width, and reports whether every picture fits a height.
func (l *pictureLayout) arrange(pictures []*stateview.Picture, maxHeight int) bool {
	arrows := 0
	for _, picture := range pictures {
		arrows = max(arrows, len(picture.Messages))
	}
	l.rowWidth, l.messageWidth = l.width, min(max(l.width*3/20, 102), 176)
	if arrows > 0 {
		l.rowWidth -= arrowReach + arrows*arrowSpacing + l.messageWidth
	}
	l.hasRoleAboveLog = false
	besideLog := l.rowWidth - l.logAt() - l.log.width()
	l.hasFactsBesideLog = besideLog >= leastFactWidth
	if besideLog < 0 && l.percent <= 100 {
		l.hasRoleAboveLog = true
		besideLog = l.rowWidth - l.logAt() - l.log.width()
	}
	isTooNarrow := l.log.columns > 0 && besideLog < 0 || l.rowWidth < l.nameWidth+leastFactWidth
	if isTooNarrow {
		return false
	}

	heights, top, messages := map[string]int{}, 0, 0
	for _, picture := range pictures {
		if drawingWidth(picture) > l.rowWidth {
			return false
		}
		top, messages = max(top, drawingHeight(picture)), max(messages, l.messagesHeight(picture.Messages))
		for _, node := range picture.Nodes {
			heights[node.Name] = max(heights[node.Name], l.nodeHeight(node))
			if heights[node.Name] > maxHeight {
				return false
			}
		}
	}
	for i := range l.rows {
		r := &l.rows[i]
		r.y, r.height = top, heights[r.name]
		top += r.height + rowGap
	}
	l.height = max(top-rowGap, messages)
	return l.height <= maxHeight
}

// factsAt returns the top left corner of a node's facts in its row.
func (l *pictureLayout) factsAt(node stateview.Node) (x, y int) {
	switch {
	case node.Log == nil:
		return l.nameWidth + 3*rowPadding, 4
	case l.hasFactsBesideLog:
		return l.logAt() + l.log.width(), 4
	}
	_, height := l.replicaRow(node)
	return rowPadding, height - 2
}

// nodeChips returns the chips that start at factsAt.
func nodeChips(node stateview.Node) []chip {
	if node.Log != nil {
		return factChips(node)
	}
	return slices.Concat(roleChips(node), tagChips(node), factChips(node))
}

func (l *pictureLayout) nodeHeight(node stateview.Node) int {
	x, y := l.factsAt(node)
	_, lines := flow(nodeChips(node), l.rowWidth-x-chipGap)
	if node.Log == nil {
		return 2*y + max(lines, 1)*chipHeight
	}
	_, height := l.replicaRow(node)
	return max(height, y+lines*chipHeight+3)
}

// messageLines wraps the label of message i. If there are several messages, the label also names the ends of its arrow.
func (l *pictureLayout) messageLines(messages []model.Arrow, i int) []string {
	wrap := func(text string) []string { return labelFont.bold().wrap(text, l.messageWidth-2*chipPadding) }
	m := messages[i]
	if len(messages) > 1 && m.Text != "" {
		return append(wrap(m.From+" → "+m.To), wrap(m.Text)...)
	}
	return wrap(m.Text)
}

// messageHeight includes the gap below the label.
func messageHeight(lines []string) int { return len(lines)*labelFont.lineHeight() + 12 }

func (l *pictureLayout) messagesHeight(messages []model.Arrow) (height int) {
	for i := range messages {
		height += messageHeight(l.messageLines(messages, i))
	}
	return height
}

// row returns the row of a node, or nil if the pictures have no such node.
func (l *pictureLayout) row(name string) *row {
	if i := slices.IndexFunc(l.rows, func(r row) bool { return r.name == name }); i >= 0 {
		return &l.rows[i]
	}
	return nil
}
