package explanation

// This file selects the state that a table shows beside the steps.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/model/view"
)

// Column is a replica's offsets or a set of replicas.
type Column struct {
	Name, Heading string   // the two lines above the column
	Cells         []string // the value in each state
	Labeled       []string // the same values with their names, for a view without columns
}

// columns returns a column for each replica, and for each deciding set that ever has a member.
func (t *Trace) columns() (columns []Column) {
	f := t.File
	for _, lane := range f.Start.View.Lanes {
		if lane.Log == nil {
			continue
		}
		c := Column{Name: term.Visible(lane.Name), Heading: "LEO HW"}
		for i := range f.States() {
			log := view.Log(view.Lane(f.Frame(i).View, lane.Name))
			c.Cells = append(c.Cells, fmt.Sprintf("%3d %2d", len(log.Cells), log.HighWatermark))
			c.Labeled = append(c.Labeled, fmt.Sprintf("%s: LEO %d, HW %d", c.Name, len(log.Cells), log.HighWatermark))
		}
		columns = append(columns, c)
	}
	if columns == nil {
		return nil
	}
	for _, set := range t.Notes.DecidingSets(f.Start.View) {
		c := Column{Heading: set}
		for i := range f.States() {
			members := t.Notes.Members(f.Frame(i).View, set)
			c.Cells = append(c.Cells, cmp.Or(strings.Join(members, " "), "none"))
			c.Labeled = append(c.Labeled, set+" {"+strings.Join(members, ", ")+"}")
		}
		if slices.ContainsFunc(c.Cells, func(cell string) bool { return cell != "none" }) {
			columns = append(columns, c)
		}
	}
	return columns
}
