package render

import (
	"cmp"
	"fmt"

	"mc/internal/base/term"
	"mc/model"
	"mc/model/view"
	"mc/model/view/stateview"
)

// slot is where a run is drawn in a band: line, position in the line, and
// width, in cells.
type slot struct {
	stateview.Run
	line, at, span int
}

// describeLogs sets d.grids. The last state also shows the records that the violation finds missing.
func (d *drawing) describeLogs() {
	describe := func(view func(i int) model.View) map[column]stateview.Grid {
		grids, ledger := map[column]stateview.Grid{}, &stateview.Ledger{}
		for _, c := range d.columns {
			for i := c.from; i <= c.to; i++ {
				ledger.Add(view(i))
			}
			grids[c] = ledger.Grid(view(max(c.from-1, 0)), view(c.to))
		}
		return grids
	}
	if !d.logs {
		return
	}
	d.grids[0] = describe(func(i int) model.View { return d.f.Frame(i).View })
	if d.c != nil {
		d.grids[1] = describe(func(i int) model.View { return d.c.Pairs[i].Frame.View })
	}
	for _, l := range d.f.Analysis().Missing {
		d.grids[0][column{d.end, d.end}][l.From].Add(stateview.Record{Offset: l.Offset, Text: l.Names[0], State: stateview.Deleted})
	}
}

// slots places the runs of a grid in lines. All replicas share them, so that equal
// offsets are aligned. A run of several records takes two cells.
func (d *drawing) slots(grid stateview.Grid) (out []slot) {
	line, at := 0, 0
	for _, run := range grid.Runs(d.long) {
		span := min(run.Past-run.From, 2)
		if at > 0 && at+span > d.line {
			line, at = line+1, 0
		}
		out = append(out, slot{run, line, at, span})
		at += span
	}
	return out
}

// linesIn returns the number of lines that a replica's log takes, at least one.
func (d *drawing) linesIn(grid stateview.Grid, replica string) int {
	lines := 1
	for _, s := range d.slots(grid) {
		if log := grid[replica]; log != nil && s.From < log.Width() {
			lines = s.line + 1
		}
	}
	return lines
}

// corner is where a slot is drawn.
func (d *drawing) corner(b band, s slot) (x, y int) {
	return columnMargin + 3 + s.at*d.cell, b.y + nameHeight + 3 + s.line*lineHeight
}

// replica draws a log with its name, role and high watermark, as it is after
// step i; -1 for what is no state of the trace.
func (d *drawing) replica(p *pen, b band, was, is model.Lane, grid stateview.Grid, i int) {
	log, slots := cmp.Or(grid[b.name], &stateview.Log{}), d.slots(grid)
	class, hw, y := "mo en", fmt.Sprintf("HW %d", log.HW), b.y+13
	if view.Log(was).HighWatermark != log.HW {
		class += " ch"
	}
	room := d.chars(10.5)
	if !d.timeline {
		room -= term.Width(b.name) + 1
	}
	if d.beside {
		y += cellHeight
	} else {
		room -= len(hw) + 1
	}
	p.text(class, d.width-d.strip-2, y, hw)
	roleClass := "dm"
	if view.Role(was) != view.Role(is) {
		roleClass = "ch"
	}
	role := term.Clip(view.Role(is), room)
	if d.timeline {
		p.text(roleClass, columnMargin, b.y+13, role)
	} else {
		fmt.Fprintf(p, `<text class="ln" x="%d" y="%d">%s <tspan class="%s">%s</tspan></text>`,
			columnMargin, b.y+13, escapeXML(b.name), roleClass, escapeXML(role))
	}
	for _, s := range slots {
		d.run(p, b, log, s, i)
	}
	if log.Width() == 0 {
		x, y := d.corner(b, slot{})
		p.line("room", x+2, y+cellHeight-2, x+d.cell-2, y+cellHeight-2)
	}
	d.mark(p, b, log.HW, slots)
}

// run draws one slot of a log: a record, or a run of them.
func (d *drawing) run(p *pen, b band, log *stateview.Log, s slot, i int) {
	records := log.At(s.Run)
	if records == nil {
		return
	}
	first, text := records[0], records[0].Text
	if len(records) > 1 {
		text += "…" + records[len(records)-1].Text
	}
	x, y := d.corner(b, s)
	switch first.State {
	case stateview.Truncated:
		d.box(p, x, y, s.span, "gone", "ce st", text, "")
	case stateview.Deleted, stateview.Lost:
		d.box(p, x, y, s.span, "lost", "ce ls", text, "")
	default:
		class := fmt.Sprintf("e%d", (first.Epoch%epochColors+epochColors)%epochColors)
		if first.Changed {
			class += " new"
		}
		if i >= 0 && d.survives(b.name, i, s) {
			class += " kept"
		}
		d.box(p, x, y, s.span, class, "ce", text, caption(log, records))
	}
}

// caption is the small print of a slot: the epoch where it changes, and the number of records in a run.
func caption(log *stateview.Log, records []stateview.Record) string {
	first := records[0]
	if len(records) > 1 {
		return fmt.Sprintf("%d records, e%d", len(records), first.Epoch)
	}
	if before := log.At(stateview.Run{From: first.Offset - 1, Past: first.Offset}); before != nil && before[0].Epoch == first.Epoch {
		return ""
	}
	return fmt.Sprintf("e%d", first.Epoch)
}

// box draws a cell of so many widths.
func (d *drawing) box(p *pen, x, y, span int, class, textClass, text, small string) {
	w := span*d.cell - 2
	p.rect(class, x, y, w, cellHeight-2, 3)
	down := 13
	if textClass == "ce" {
		down = 11
	}
	p.text(textClass, x+w/2, y+down, term.Clip(text, int(float64(w-1)/letter)))
	p.text("ep", x+w/2, y+20, small)
}

// mark draws the high watermark: a bar before its offset, at the end of a line
// rather than at the beginning of the next.
func (d *drawing) mark(p *pen, b band, hw int, slots []slot) {
	at := slot{}
	for _, s := range slots {
		if s.From == hw && (s.at > 0 || s.line == 0) {
			at = s
			break
		}
		if s.Past <= hw {
			at = s
			at.at += s.span
		}
	}
	x, y := d.corner(b, at)
	p.line("hw", x-2, y-3, x-2, y+cellHeight+1)
}

// survives reports that after step i a slot has a record that is lost elsewhere.
func (d *drawing) survives(lane string, i int, s slot) bool {
	log := view.Log(view.Lane(d.f.Frame(i).View, lane))
	for _, l := range d.f.Analysis().Losses {
		for n, record := range l.Records {
			at := l.Offset + n
			if i >= max(l.Committed, l.Cut) && s.From <= at && at < s.Past && view.At(log, at) == record {
				return true
			}
		}
	}
	return false
}
