package traces

// This file reads and writes large traces, which store each state as an edit of the
// previous one, so that the size of a file follows the changes in the trace.

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"mc/model"
	"mc/traces/internal/jsontext"
)

// Limits on the text that the edits of a trace produce.
const (
	maxFrame = 256 << 20 // of one state and its view

	maxExpanded       = 1 << 30  // of all states of a Go model, which a File holds in memory
	maxExpandedModule = 64 << 30 // of all states of a TLA+ specification, which it does not
)

// editedFile is the JSON form of a large trace. The checksums cover this form.
type editedFile struct {
	File
	Start editedFrame  `json:"start"`
	Steps []editedStep `json:"steps"`
}

type editedFrame struct {
	Parts []model.Part `json:"parts,omitempty"`
	Edits frameEdits   `json:"edits"`

	// State and View appear only in the output of Inline.
	State json.RawMessage `json:"state,omitempty"`
	View  *model.View     `json:"view,omitempty"`
}

type editedStep struct {
	Sum     string        `json:"sum"`
	Rule    string        `json:"rule"`
	Ref     string        `json:"ref,omitempty"`
	Args    []string      `json:"args,omitempty"`
	Params  []string      `json:"params,omitempty"`
	Action  string        `json:"action"`
	Title   string        `json:"title"`
	Words   string        `json:"words,omitempty"`
	Arrows  []model.Arrow `json:"arrows,omitempty"`
	Changes []Change      `json:"changes,omitzero"` // nil if they are the Diff of the views
	Aside   bool          `json:"aside,omitempty"`
	editedFrame
}

func (s editedStep) sum() string {
	s.Sum = ""
	text, _ := jsontext.Compact(s) // Strings and numbers can always be encoded.
	return digest(text, 8)
}

func (e *editedFile) encode() ([]byte, error) { return encodeFile(&e.File, e.Start, e.Steps) }

func (e *editedFile) sum() string {
	c := *e
	c.Checksum = ""
	text, _ := c.encode() // An error shows again when the file is written.
	return "sha256:" + digest(text, sha256.Size)
}

// sealEdited returns f with edits in place of its states, and sets the checksums of f.
func (f *File) sealEdited() (*editedFile, error) {
	edits := f.allEdits()
	out := &editedFile{File: *f, Start: editedFrame{Parts: f.Start.Parts, Edits: edits[0]}, Steps: make([]editedStep, len(f.Steps))}
	for i := range f.Steps {
		e, s := &f.Steps[i], &out.Steps[i]
		*s = editedStep{Rule: e.Rule, Ref: e.Ref, Args: e.Args, Params: e.Params, Action: e.Action, Title: e.Title, Words: e.Words,
			Arrows: e.Arrows, Aside: e.Aside, editedFrame: editedFrame{Parts: e.Parts, Edits: edits[i+1]}}
		if f.Source == nil && !slices.EqualFunc(e.Changes, Diff(f.Frame(i).View, e.View), Change.saysTheSame) {
			s.Changes = append([]Change{}, e.Changes...)
		}
		s.Sum = s.sum()
		e.Sum = s.Sum
	}
	out.Checksum = out.sum()
	f.Checksum = out.Checksum
	return out, out.checkLengths()
}

// checkLengths checks that the edits fit their texts and the limits, without applying them.
func (e *editedFile) checkLengths() error {
	var state, view, total, limit int64 = 0, 0, 0, maxExpanded
	if e.Source != nil {
		limit = maxExpandedModule
	}
	for i, edits := 0, e.Start.Edits; ; i, edits = i+1, e.Steps[i].Edits {
		var stateFits, viewFits bool
		state, stateFits = edits.State.Length(int(state))
		view, viewFits = edits.View.Length(int(view))
		switch total += state + view; {
		case !stateFits || !viewFits:
			return &FileError{fmt.Sprintf("state %d", i), "an edit copies text that the previous state does not have", WriteAgain}
		case state+view > maxFrame:
			return &FileError{fmt.Sprintf("state %d", i), fmt.Sprintf("exceeds the limit of %d MiB for one state", maxFrame>>20), useSmallerModel}
		case total > limit:
			return &FileError{fmt.Sprintf("state %d", i), fmt.Sprintf("the states together exceed the limit of %d GiB", limit>>30), useSmallerModel}
		case i == len(e.Steps):
			return nil
		}
	}
}

const useSmallerModel Remedy = "look for a shorter trace, or use smaller constants"

// parseEdited is Parse for a format that stores edits.
func parseEdited(text []byte) (*File, error) {
	var e editedFile
	if err := decodeStrict(text, &e); err != nil {
		return nil, err
	}
	inline := e.removeInlineFields()
	for i, s := range e.Steps {
		if s.Sum != s.sum() {
			return nil, damagedStep(i + 1)
		}
	}
	if e.Checksum != e.sum() {
		return nil, damagedHeader()
	}
	if err := e.checkLengths(); err != nil {
		return nil, err
	}
	f, err := e.expand()
	if err != nil {
		return nil, err
	}
	if err := f.verifyInlineFields(inline); err != nil {
		return nil, err
	}
	if err := f.complete(); err != nil {
		return nil, err
	}
	return f, f.convertFormerNames()
}

// verifyEdited is Verify for a file that Parse or Seal has given the checksums of its edits.
func (f *File) verifyEdited() error {
	c := *f
	c.Steps = slices.Clone(f.Steps)
	if _, err := c.sealEdited(); err != nil || c.Checksum == f.Checksum {
		return err
	}
	return damagedHeader()
}

// expand applies the edits.
func (e *editedFile) expand() (_ *File, err error) {
	f := e.File
	f.Steps = make([]Event, 0, len(e.Steps))
	text := frameText{}.apply(e.Start.Edits)
	if f.Start, err = f.frameOf(text, 0); err != nil {
		return nil, err
	}
	f.Start.Parts = e.Start.Parts
	steps := stepList{f: &f}
	for i, s := range e.Steps {
		step := Event{Sum: s.Sum, Rule: s.Rule, Ref: s.Ref, Args: s.Args, Params: s.Params, Action: s.Action, Title: s.Title,
			Words: s.Words, Arrows: s.Arrows, Changes: s.Changes, Aside: s.Aside}
		text = text.apply(s.Edits)
		if step.Frame, err = f.frameOf(text, i+1); err != nil {
			return nil, err
		}
		if step.Parts = s.Parts; s.Changes == nil {
			step.Changes = Diff(f.Last().View, step.View)
		} else {
			recognise(step.Changes, f.Last().View, step.View)
		}
		steps.add(step)
	}
	return &f, nil
}

// beginsLikeTrace reports whether the start of a file has a key that only mc's traces have.
func beginsLikeTrace(head []byte) bool {
	head = bytes.ReplaceAll(head, []byte{0}, nil) // UTF-16 has zero bytes.
	return bytes.Contains(head, []byte(`"mc.trace`)) || bytes.Contains(head, []byte(`"mc.file"`)) || bytes.Contains(head, []byte(`"sha256:`))
}
