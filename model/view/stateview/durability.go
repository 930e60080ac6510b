package stateview

// This file adds the facts that decide whether a record survives a power failure.

import (
	"slices"
	"strconv"

	"mc/model"
	"mc/model/profile/wording"
)

// A view has these fields only if their values can change.
const (
	minISRField  = "min ISR"
	flushedField = "flushed"
)

// Durability holds the settings of a model in which replicas can lose unflushed records.
// The zero value stands for any other model, and adds nothing to a picture.
type Durability struct {
	authority string
	minISR    int
}

// DurabilityOf returns the settings of a model under the given constants.
func DurabilityOf(vocab *wording.Vocabulary, constants map[string]string) Durability {
	if d := vocab.Diagram; d.Durability != nil {
		if minISR, volatile := d.Durability(constants); volatile {
			return Durability{d.Authority, minISR}
		}
	}
	return Durability{}
}

// Unflushed reports whether a replica has a record at an offset, but not on its disk.
func (d Durability) Unflushed(lane model.Lane, offset int) bool {
	text, _ := valueOf(lane, flushedField)
	flushed, _ := strconv.Atoi(text) // Without the field, the replica never flushes.
	cells := cellsOf(lane)
	return d != Durability{} && flushed <= offset && offset < len(cells) && cells[offset].Text != ""
}

// Implied returns the fields that the view omits from a lane because they are constant.
func (d Durability) Implied(lane model.Lane) []model.Field {
	if _, shown := valueOf(lane, minISRField); shown || d.authority == "" || lane.Name != d.authority {
		return nil
	}
	return []model.Field{{Name: minISRField, Value: strconv.Itoa(d.minISR)}}
}

// completed returns a view with its implied fields.
func (d Durability) completed(view model.View) model.View {
	view.Lanes = slices.Clone(view.Lanes)
	for i, lane := range view.Lanes {
		view.Lanes[i].Fields = slices.Concat(lane.Fields, d.Implied(lane))
	}
	return view
}
