package render

// This file draws the slide that explains the symbols of a deck.

import (
	"io"
	"slices"

	"mc/model/view/stateview"
)

// keyEntry explains a symbol, which it draws in a box of the size of a wide record.
type keyEntry struct {
	symbol func(p *pen, x, y int)
	text   string
}

// recordMeanings explains the states of records, in the order of the key.
var recordMeanings = [][2]string{
	{stateview.Uncommitted, "Record r1 of leader epoch 0 is not committed yet."},
	{stateview.Committed, "Record r1 of leader epoch 0 is committed."},
	{beyondHW, "The record is committed, but this replica does not know that."},
	{stateview.Truncated, "The replica has removed an uncommitted record."},
	{stateview.Deleted, "The replica has removed a committed record."},
	{stateview.Lost, "The leader or every replica lacks a committed record."},
}

// setMeanings explains the tags of replicas, in the order of the key.
var setMeanings = [][2]string{
	{"ISR", "In-sync replica: the leader waits for it before it commits a record."},
	{"ELR", "Eligible leader replica: it can be elected from outside the ISR."},
	{"last known", "Last known leader: it can be elected if the ISR and ELR are empty."},
	{"fenced", "The controller has taken the replica out of service."},
}

// keyEntries returns the symbols that occur in some pictures.
func keyEntries(pictures []*stateview.Picture) (entries []keyEntry) {
	states, sets := map[string]bool{}, map[string]bool{}
	logs := logsOf(pictures)
	for _, log := range logs {
		for _, r := range log.Records {
			states[ownState(log, r)] = true
		}
	}
	for _, picture := range pictures {
		for _, node := range picture.Nodes {
			for _, name := range node.Sets {
				sets[name] = true
			}
		}
	}
	for _, meaning := range recordMeanings {
		if states[meaning[0]] {
			entries = append(entries, keyEntry{recordSymbol(meaning[0]), meaning[1]})
		}
	}
	if newLogLayout(pictures).hasUnflushed {
		tag := chip{value: "unflushed", class: "gold", frame: "tag gold"}
		entries = append(entries, keyEntry{chipSymbol(tag), "The record is not on disk, so a power failure erases it."})
	}
	if logs != nil {
		entries = append(entries,
			keyEntry{watermarkSymbol, "High watermark: the replica regards earlier records as committed."},
			keyEntry{chipSymbol(chip{value: "LEO 1"}), "Log end offset: the next record gets this offset."},
			keyEntry{leaderSymbol, "The crown marks the elected leader. The disc is filled once it leads."})
	}
	for _, meaning := range setMeanings {
		if sets[meaning[0]] {
			entries = append(entries, keyEntry{chipSymbol(setChip(meaning[0])), meaning[1]})
		}
	}
	entries = append(entries, keyEntry{chipSymbol(chip{label: "1 → ", value: "2", frame: "changed"}), "The step changes this value."})
	if slices.ContainsFunc(pictures, func(p *stateview.Picture) bool { return len(p.Messages) > 0 }) {
		entries = append(entries, keyEntry{messageSymbol, "The step sends this message."})
	}
	return entries
}

func recordSymbol(state string) func(*pen, int, int) {
	log := &stateview.Log{HW: 1, Records: []stateview.Record{{Text: "r1", State: state}}}
	if state == beyondHW {
		log.HW, log.Records[0].State = 0, stateview.Committed
	}
	return func(p *pen, x, y int) { logLayout{columns: 1, recordWidth: wideRecord}.drawRecord(p, log, 0, x, y) }
}

func chipSymbol(c chip) func(*pen, int, int) {
	return func(p *pen, x, y int) {
		drawChips(p, []chip{c}, x+(wideRecord-c.width())/2, y+(recordHeight-chipHeight)/2, wideRecord)
	}
}

func watermarkSymbol(p *pen, x, y int) {
	p.rect("watermark", x+72, y, 3, recordHeight, 1)
	p.write(labelFont.bold(), "end", x+67, y+12, "HW 1")
}

func leaderSymbol(p *pen, x, y int) {
	drawDisc(p, stateview.Node{Name: "b1", Leader: stateview.Acting}, x+(wideRecord-discSize)/2, y+6, discSize)
}

func messageSymbol(p *pen, x, y int) {
	const indent = arrowReach + arrowSpacing
	drawArrow(p, x, y+recordHeight, y, arrowReach)
	drawMessageLabel(p, []string{"message"}, x+indent, y+11, wideRecord-indent)
}

// keySlide returns the slide that explains the symbols of some pictures. The lead says what a slide shows.
func keySlide(lead string, pictures []*stateview.Picture) Slide {
	const title = "How to read the slides"
	const top, maxRowHeight, columnWidth, indent = 160, 78, 590, wideRecord + 18
	return func(w io.Writer) error {
		p, box := &pen{}, textArea
		box.y, box.height, box.spacing = 24, top-36, 20
		box.fill(p, slices.Concat(paragraphs(headingText.font, "", title), paragraphs(minorText.font, "", lead)))
		entries := keyEntries(pictures)
		rows := max((len(entries)+1)/2, 4)
		rowHeight := min((slideBottom-top)/rows, maxRowHeight)
		for i, entry := range entries {
			x, y := box.x+i/rows*columnWidth, top+i%rows*rowHeight
			entry.symbol(p, x, y)
			text := textBox{x: x + indent, y: y - 8, width: columnWidth - indent - 24, height: recordHeight + 16, isCentered: true}
			text.fill(p, paragraphs(captionFont, "", entry.text))
		}
		return writeSlide(w, title, p)
	}
}
