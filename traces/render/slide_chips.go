package render

// This file turns the roles, sets and facts of a node into chips, and arranges those in lines.

import (
	"cmp"
	"fmt"
	"strings"

	"mc/internal/base/term"
	"mc/model/view/stateview"
)

// chip is a regular label followed by a bold value. Either may be empty.
type chip struct {
	label, value string
	class        string // of the text
	frame        string // the class of the frame, or ""

	x, line int // set by flow
}

// The measures of chips.
const (
	chipHeight  = 19
	chipPadding = 4
	chipGap     = 4
)

// labelFont is the font of chips and of the labels of a log.
var labelFont = font{size: 14}

func (c chip) width() int {
	return labelFont.width(c.label) + labelFont.bold().width(c.value) + 2*chipPadding
}

// divided returns the chip as one chip for each line that it needs.
func (c chip) divided(width int) (parts []chip) {
	if c.width() <= width {
		return []chip{c}
	}
	width -= 2 * chipPadding
	for _, line := range labelFont.wrap(c.label, width) {
		parts = append(parts, chip{label: line, class: c.class, frame: c.frame})
	}
	for _, line := range labelFont.bold().wrap(c.value, width) {
		parts = append(parts, chip{value: line, class: c.class, frame: c.frame})
	}
	return parts
}

// flow places chips in lines of a given width.
func flow(chips []chip, width int) (placed []chip, lines int) {
	x := 0
	for _, whole := range chips {
		for _, c := range whole.divided(width) {
			if lines == 0 || x+c.width() > width {
				x, lines = 0, lines+1
			}
			c.x, c.line = x, lines-1
			placed, x = append(placed, c), x+c.width()+chipGap
		}
	}
	return placed, lines
}

// drawChips draws chips in lines from the top left corner at x and y. It returns the height of the lines.
func drawChips(p *pen, chips []chip, x, y, width int) int {
	placed, lines := flow(chips, width)
	for _, c := range placed {
		left, top := x+c.x, y+c.line*chipHeight
		class, anchor := c.class, left+chipPadding
		if c.frame != "" {
			p.rect(c.frame, left, top+1, c.width(), chipHeight-1, 5)
			class, anchor = "middle "+class, left+c.width()/2
		}
		fmt.Fprintf(p, `<text class="%s" font-size="%d" x="%d" y="%d">%s<tspan class="bold">%s</tspan></text>`,
			class, labelFont.size, anchor, top+15, escapeXML(c.label), escapeXML(c.value))
	}
	return lines * chipHeight
}

// roleChips returns a node's own view of its role, and says so if the controller disagrees.
func roleChips(node stateview.Node) []chip {
	switch {
	case node.Off:
		return []chip{{value: strings.ToUpper(cmp.Or(node.Role, "off")), class: "bad"}}
	case node.Role == "":
		return nil
	case node.Leader == stateview.Stale && node.Role == "leader":
		return []chip{{value: "deposed leader", class: "gold"}}
	case node.Leader == stateview.Elected && node.Log != nil:
		return []chip{{value: "newly elected", class: "gold"}}
	case node.Leader == stateview.Acting:
		return []chip{{value: node.Role}}
	}
	return []chip{{label: node.Role}}
}

// setClasses has the class of each set that has a color.
var setClasses = map[string]string{"ISR": "good", "ELR": "elr", "fenced": "bad"}

func setChip(name string) chip {
	return chip{value: name, class: setClasses[name], frame: "tag " + setClasses[name]}
}

// tagChips returns the epoch of a node's role, and the sets that contain the node.
func tagChips(node stateview.Node) (chips []chip) {
	if node.Epoch != "" {
		chips = append(chips, chip{label: "epoch " + node.Epoch})
	}
	for _, name := range node.Sets {
		chips = append(chips, setChip(name))
	}
	return chips
}

// maxEarlierValue is the length above which a fact omits its earlier value.
const maxEarlierValue = 40

// factChips returns the facts of a node. As on the page, only a node without a log shows earlier values.
func factChips(node stateview.Node) (chips []chip) {
	for _, fact := range node.Facts {
		c := chip{label: cmp.Or(fact.Label, fact.Name) + " ", value: term.Clip(cmp.Or(fact.Value, "none"), maxFormula)}
		if node.Log == nil && fact.Was != "" && len(fact.Was) <= maxEarlierValue {
			c.label += fact.Was + " → "
		}
		if fact.Changed {
			c.frame = "changed"
		}
		if fact.Name == "in flight" || fact.Name == "pending" {
			c.frame += " pending"
		}
		chips = append(chips, c)
	}
	return chips
}
