package traces

// This file writes a trace as a value inside another JSON document, such as a result.
// Readers of such documents rely on the state, view and changes of every step, so a
// large trace has them there in addition to its edits. The checksums
// cover only the edits, and Parse compares the additional fields with them.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"mc/model"
	"mc/traces/internal/jsontext"
)

// Inline prepares f for embedding in another JSON document. It calls [File.Seal], and returns a
// function that writes f as one line of JSON without a newline. [Parse] accepts that output. The
// caller must not modify f before it calls the function.
//
// Unlike [File.Write], the function includes the state, view and changes of every step even if the
// trace is large. It holds one such step in memory at a time.
func (f *File) Inline() (write func(io.Writer) error, err error) {
	edited, err := f.seal()
	if err != nil {
		return nil, err
	}
	if edited == nil {
		return func(w io.Writer) error { return writeValue(w, f.encode) }, nil
	}
	return func(w io.Writer) error { return f.writeInline(w, edited) }, nil
}

// writeValue writes the result of encode without white space.
func writeValue(w io.Writer, encode func() ([]byte, error)) error {
	text, err := encode()
	if err == nil {
		text, err = json.Marshal(json.RawMessage(text))
	}
	if err == nil {
		_, err = w.Write(text)
	}
	return err
}

func (f *File) writeInline(w io.Writer, e *editedFile) error {
	start := e.Start
	start.State, start.View = f.Start.State, &f.Start.View
	var head bytes.Buffer
	if err := writeValue(&head, func() ([]byte, error) { return encodeFile(&e.File, start, []editedStep{}) }); err != nil {
		return err
	}
	const end = "]}" // of the steps and the trace
	if _, err := w.Write(bytes.TrimSuffix(head.Bytes(), []byte(end))); err != nil {
		return err
	}
	before := &f.Start
	for i, step := range e.Steps {
		frame := f.Frame(i + 1)
		step.State, step.View = frame.State, &frame.View
		if step.Changes == nil {
			step.Changes = Diff(before.View, frame.View)
		}
		text, err := json.Marshal(step)
		if err != nil {
			return err
		}
		if i < len(e.Steps)-1 {
			text = append(text, ',')
		}
		if _, err := w.Write(text); err != nil {
			return err
		}
		before = frame
	}
	_, err := io.WriteString(w, end)
	return err
}

// inlineFields are the fields that Inline adds to the initial state or to a step.
type inlineFields struct {
	state   json.RawMessage
	view    *model.View
	changes []Change
}

// removeInlineFields reduces e to the form that its checksums cover, and returns the
// removed fields of each frame.
func (e *editedFile) removeInlineFields() []inlineFields {
	removed := make([]inlineFields, 1+len(e.Steps))
	remove := func(i int, frame *editedFrame) {
		removed[i] = inlineFields{state: frame.State, view: frame.View}
		frame.State, frame.View = nil, nil
	}
	remove(0, &e.Start)
	for i := range e.Steps {
		s := &e.Steps[i]
		remove(i+1, &s.editedFrame)
		// The checksum covers the changes only if they are not the differences between the views.
		if removed[i+1].state != nil && s.Sum != s.sum() {
			removed[i+1].changes, s.Changes = s.Changes, nil
		}
	}
	return removed
}

// verifyInlineFields checks that the removed fields agree with the frames that the edits produced.
func (f *File) verifyInlineFields(removed []inlineFields) error {
	var before *Frame
	for i, fields := range removed {
		if fields.state == nil && fields.view == nil {
			before = nil
			continue
		}
		if before == nil {
			before = f.Frame(max(i-1, 0))
		}
		frame := f.Frame(i)
		got, _ := jsontext.Compact(fields.view) // Strings and numbers can always be encoded.
		want, _ := jsontext.Compact(frame.View)
		if !sameState(frame.State, fields.state) || !bytes.Equal(got, want) ||
			fields.changes != nil && !slices.EqualFunc(fields.changes, Diff(before.View, frame.View), Change.saysTheSame) {
			return &FileError{fmt.Sprintf("state %d", i), "its fields do not match its edits; the trace was changed or damaged", WriteAgain}
		}
		before = frame
	}
	return nil
}
