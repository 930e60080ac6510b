package traces

// This file keeps the states of a long TLA+ trace as edits, because the values of
// such a trace can grow with each step.
//
// Invariant: if File.history is set, it has the edits for every frame but the last.
// The steps between the first and the last frame have no State, a View without fields,
// and Changes in which a long value is a formula.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"

	"mc/model"
	"mc/traces/internal/delta"
	"mc/traces/internal/jsontext"
	"mc/traces/internal/limits"
)

// frameText is a frame as JSON. The view is empty if it only lists the state's variables
// in the order of the initial view.
type frameText struct{ state, view string }

type frameEdits struct {
	State delta.Edit `json:"state,omitzero"`
	View  delta.Edit `json:"view,omitzero"`
}

func (t frameText) apply(e frameEdits) frameText {
	return frameText{e.State.Apply(t.state), e.View.Apply(t.view)}
}

func (t frameText) editsTo(next frameText) frameEdits {
	return frameEdits{delta.Between(t.state, next.state), delta.Between(t.view, next.view)}
}

// textOf returns the text of frame i, which must have its state and view.
func (f *File) textOf(frame *Frame, i int) frameText {
	text := frameText{state: string(frame.State)}
	if f.Source != nil && i > 0 {
		if view, ok := f.viewOfVariables(text.state); ok && sameVariables(view, frame.View) {
			return text
		}
	}
	view, _ := jsontext.Compact(frame.View) // Strings and numbers can always be encoded.
	text.view = string(view)
	return text
}

// frameOf is the inverse of textOf.
func (f *File) frameOf(text frameText, i int) (frame Frame, err error) {
	frame.State = json.RawMessage(text.state)
	var valid bool
	if text.view == "" {
		frame.View, valid = f.viewOfVariables(text.state)
	} else {
		valid = json.Valid(frame.State) && decodeView([]byte(text.view), &frame.View)
	}
	if !valid {
		return frame, &FileError{fmt.Sprintf("state %d", i), "the edits do not produce a valid state and view", WriteAgain}
	}
	return frame, nil
}

func decodeView(text []byte, view *model.View) bool {
	const shortestObject = 8 // checkSize is slow, and has nothing to find in text with few entries.
	dense := (bytes.Count(text, []byte("{"))+bytes.Count(text, []byte("null")))*shortestObject > len(text)
	return (!dense || checkSize(text, view) == nil) && json.Unmarshal(text, view) == nil
}

// viewOfVariables returns the initial view of a TLA+ trace with the values of another state.
func (f *File) viewOfVariables(state string) (_ model.View, ok bool) {
	values, ok := jsontext.Strings(state)
	if !ok || f.Source == nil || len(f.Start.View.Lanes) != 1 {
		return model.View{}, false
	}
	lane := model.Lane{Name: f.Start.View.Lanes[0].Name, Fields: slices.Clone(f.Start.View.Lanes[0].Fields)}
	for i, field := range lane.Fields {
		lane.Fields[i].Value = values[field.Name]
	}
	return model.View{Lanes: []model.Lane{lane}}, true
}

// sameVariables reports whether view is the result of viewOfVariables.
func sameVariables(variables, view model.View) bool {
	if len(view.Lanes) != 1 || len(view.Picture) > 0 {
		return false
	}
	want, lane := variables.Lanes[0], view.Lanes[0]
	return lane.Name == want.Name && lane.Badge == "" && !lane.Off && lane.Log == nil && slices.Equal(lane.Fields, want.Fields)
}

// history is a sequence of frames. Reading them in order takes one edit per frame.
type history struct {
	edits []frameEdits

	mutex   sync.Mutex
	applied int       // the number of edits that produced text
	text    frameText // the frame that was read last
}

func (h *history) at(i int) frameText {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.applied > i+1 {
		h.applied, h.text = 0, frameText{}
	}
	for ; h.applied <= i; h.applied++ {
		h.text = h.text.apply(h.edits[h.applied])
	}
	return h.text
}

// add appends a frame. The history must not have been read before.
func (h *history) add(text frameText) {
	h.edits = append(h.edits, h.text.editsTo(text))
	h.applied, h.text = len(h.edits), text
}

// elided reports whether only the history has frame i.
func (f *File) elided(i int) bool { return f.history != nil && 0 < i && i < len(f.history.edits) }

// allEdits returns the edits for every frame.
func (f *File) allEdits() []frameEdits {
	all := &history{}
	if h := f.history; h != nil {
		all = &history{edits: slices.Clone(h.edits), text: h.at(len(h.edits) - 1)}
	}
	for i := len(all.edits); i < f.States(); i++ {
		all.add(f.textOf(f.Frame(i), i))
	}
	return all.edits
}

// stepList appends steps to a file, and starts its history once the steps are too large.
type stepList struct {
	f    *File
	size int
}

func (l *stepList) add(e Event) {
	f := l.f
	f.Steps = append(f.Steps, e)
	if f.history == nil {
		if l.size += e.size(); f.Source == nil || l.size <= limits.PlainMemory {
			return
		}
		f.history = &history{}
		f.history.add(f.textOf(&f.Start, 0))
	}
	for i := len(f.history.edits); i < len(f.Steps); i++ {
		f.history.add(f.textOf(&f.Steps[i-1].Frame, i))
		f.Steps[i-1].elide()
	}
}

// elide drops the values from a step. It copies what remains, which could be a part of a long value.
func (e *Event) elide() {
	var lanes []model.Lane
	for _, lane := range e.View.Lanes {
		lanes = append(lanes, model.Lane{Name: lane.Name})
	}
	e.State, e.View = nil, model.View{Lanes: lanes}
	const short = 64
	for i := range e.Changes {
		c := &e.Changes[i]
		if len(c.Before)+len(c.After) > short && c.Before != "" && c.After != "" {
			c.Field, c.Before, c.After = c.Field+"'", "", strings.TrimPrefix(c.Formula(), c.Field+"' = ")
		}
		c.Before, c.After = strings.Clone(c.Before), strings.Clone(c.After)
	}
}

// size estimates the length of a step's JSON form with its state. It errs on the low side.
func (e *Event) size() int {
	const keys = 20 // of an object
	size := 4*keys + len(e.Action) + len(e.Title) + len(e.Words) + len(e.State)
	for _, c := range e.Changes {
		size += 2*keys + len(c.Field) + len(c.Before) + len(c.After)
	}
	for _, lane := range e.View.Lanes {
		for _, field := range lane.Fields {
			size += keys + len(field.Name) + len(field.Value)
		}
		if lane.Log != nil {
			size += keys * len(lane.Log.Cells)
		}
	}
	for _, line := range e.View.Picture {
		size += len(line)
	}
	return size
}

// large reports whether f is written with edits.
func (f *File) large() bool {
	size := 0
	for i := range f.Steps {
		size += f.Steps[i].size()
	}
	return f.history != nil || size > limits.PlainFile
}
