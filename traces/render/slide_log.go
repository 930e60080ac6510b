package render

// This file draws the log of a replica on a slide.

import (
	"fmt"
	"slices"

	"mc/model/view/stateview"
)

// The measures of a log, before its picture is scaled.
const (
	recordTop, recordHeight = 21, 46
	wideRecord              = 112 // has room for the state of a record
	narrowRecord            = 58
	unflushedWidth          = 86
	recordGap               = 8
	maxWideColumns          = 3
	maxRecordText           = 160
)

var largeRecordFont, smallRecordFont = font{22, true}, font{16, true}

// beyondHW replaces the state of a committed record that the replica's own high watermark does not cover.
const beyondHW = "beyond HW"

// recordTones is the number of colors for the epochs of records.
const recordTones = 4

// logLayout has the measures that all logs of a deck share.
type logLayout struct {
	columns, recordWidth int
	hasUnflushed         bool
	hasLongNames         bool
}

func newLogLayout(pictures []*stateview.Picture) (l logLayout) {
	logs := logsOf(pictures)
	for _, log := range logs {
		l.columns = max(l.columns, len(log.Records), 1)
		isLong := func(r stateview.Record) bool { return largeRecordFont.width(r.Text) > wideRecord*2/3 }
		l.hasLongNames = l.hasLongNames || slices.ContainsFunc(log.Records, isLong)
	}
	l.recordWidth = narrowRecord
	if l.isWide() {
		l.recordWidth = wideRecord
	}
	for _, log := range logs {
		for i, r := range log.Records {
			name, note := l.texts(log, i)
			l.recordWidth = max(l.recordWidth, l.nameFont().width(name)+labelFont.width(note)+2*chipPadding)
			if r.Unflushed {
				l.recordWidth, l.hasUnflushed = max(l.recordWidth, unflushedWidth), true
			}
		}
	}
	return l
}

func logsOf(pictures []*stateview.Picture) (logs []*stateview.Log) {
	for _, picture := range pictures {
		for _, node := range picture.Nodes {
			if node.Log != nil {
				logs = append(logs, node.Log)
			}
		}
	}
	return logs
}

func (l logLayout) isWide() bool { return l.columns <= maxWideColumns }

func (l logLayout) nameFont() font {
	if l.isWide() && !l.hasLongNames {
		return largeRecordFont
	}
	return smallRecordFont
}

// width includes the label of the log end offset.
func (l logLayout) width() int {
	labelWidth := labelFont.bold().width("LEO 00")
	if l.hasUnflushed {
		return l.columns*(l.recordWidth+recordGap) + labelWidth
	}
	return l.columns*(l.recordWidth+recordGap) + labelWidth/2
}

// isAbsent reports whether the replica no longer has a record.
func isAbsent(r stateview.Record) bool {
	return r.State == stateview.Truncated || r.State == stateview.Deleted || r.State == stateview.Lost
}

// isDisplaced reports whether another record has taken the offset of a log's record i.
func isDisplaced(log *stateview.Log, i int) bool {
	return isAbsent(log.Records[i]) && log.Records[i].Offset < log.End
}

// ownState returns the state of a record as its replica knows it.
func ownState(log *stateview.Log, r stateview.Record) string {
	if r.State == stateview.Committed && r.Offset >= log.HW {
		return beyondHW
	}
	return r.State
}

// texts returns the name of a log's record i, and the note that follows the name.
func (l logLayout) texts(log *stateview.Log, i int) (name, note string) {
	switch r := log.Records[i]; {
	case r.Text == "":
		return "", ""
	case isDisplaced(log, i):
		return l.nameFont().clip(r.Text, maxRecordText), fmt.Sprint(" was at ", r.Offset)
	default:
		return l.nameFont().clip(r.Text, maxRecordText), fmt.Sprint(" e", r.Epoch)
	}
}

// draw draws a log between x and right. A log of one record spells out "high watermark" if that fits.
func (l logLayout) draw(p *pen, log *stateview.Log, x, right int) {
	edge := func(i int) int { return x + i*(l.recordWidth+recordGap) }
	// count returns the number of records before the first one that satisfies a condition.
	count := func(condition func(stateview.Record) bool) int {
		if i := slices.IndexFunc(log.Records, condition); i >= 0 {
			return i
		}
		return len(log.Records)
	}
	covered := count(func(r stateview.Record) bool { return isAbsent(r) || r.Offset >= log.HW })

	label, anchor, labelAt := fmt.Sprint("HW ", log.HW), "end", edge(covered)-6
	long := fmt.Sprint("high watermark ", log.HW)
	longWidth := labelFont.bold().width(long)
	if l.columns == 1 && longWidth < x-discSize && edge(1)+longWidth+rowPadding < right {
		label = long
	}
	isLabelAfter := label == long && covered == 1
	if isLabelAfter {
		anchor, labelAt = "", edge(covered)+7
	}
	p.rect("watermark", edge(covered)-1, 5, 3, recordTop+recordHeight-5, 1)
	p.write(labelFont.bold(), anchor, labelAt, 16, label)

	for i, r := range log.Records {
		l.drawRecord(p, log, i, edge(i)+recordGap/2, recordTop)
		offset, room := fmt.Sprint(r.Offset), l.recordWidth
		if l.isWide() {
			offset = "offset " + offset
		}
		if i == covered-1 && !isLabelAfter {
			room -= labelFont.bold().width(label) + 2*chipGap
		}
		if labelFont.width(offset) <= room && !isDisplaced(log, i) {
			p.write(labelFont, "", edge(i)+recordGap-2, 16, offset)
		}
	}
	if len(log.Records) == 0 {
		p.rect("record free", x+recordGap/2, recordTop, l.recordWidth, recordHeight, 8)
		p.write(labelFont, "middle", x+(recordGap+l.recordWidth)/2, recordTop+28, "empty")
	}

	end, anchor := count(isAbsent), "middle"
	if end > 0 && log.Records[end-1].Unflushed { // The tag of that record needs the room.
		anchor = ""
	}
	p.write(labelFont.bold(), anchor, edge(end), recordTop+recordHeight+15, fmt.Sprint("LEO ", log.End))
}

// recordStyles has the class, the sign and the word of each state of a record.
var recordStyles = map[string]struct{ class, sign, word string }{
	stateview.Uncommitted: {"uncommitted", "", "uncommitted"},
	stateview.Committed:   {"committed", "✓", "✓ committed"},
	beyondHW:              {"beyond", "", beyondHW},
	stateview.Expired:     {"gone", "", "expired"},
	stateview.Truncated:   {"gone", "✕", "✕ truncated"},
	stateview.Deleted:     {"deleted", "✕", "✕ deleted"},
	stateview.Lost:        {"lost", "✕ LOST", "✕ LOST"},
}

// drawRecord draws a log's record i from its top left corner at x and y.
func (l logLayout) drawRecord(p *pen, log *stateview.Log, i, x, y int) {
	r, middle := log.Records[i], x+l.recordWidth/2
	style := recordStyles[ownState(log, r)]
	class := fmt.Sprintf("e%d %s", max(r.Epoch, -r.Epoch)%recordTones, style.class)
	p.rect("record "+class, x, y, l.recordWidth, recordHeight, 8)

	name, note := l.texts(log, i)
	nameClass := "bold"
	if isAbsent(r) {
		nameClass += " struck"
	}
	fmt.Fprintf(p, `<text class="middle %s" font-size="%d" x="%d" y="%d"><tspan class="%s" font-size="%d">%s</tspan>%s</text>`,
		class, labelFont.size, middle, y+21, nameClass, l.nameFont().size, escapeXML(name), note)
	state := style.sign
	if l.isWide() {
		state = style.word
	}
	p.write(labelFont.bold(), "middle "+class, middle, y+38, state)
	if r.Unflushed {
		p.rect("tag gold", middle-unflushedWidth/2, y+recordHeight-3, unflushedWidth, 16, 5)
		p.write(labelFont.bold(), "middle gold", middle, y+recordHeight+10, "unflushed")
	}
}
