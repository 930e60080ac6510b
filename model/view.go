package model

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"unsafe"
)

// View is a state laid out for display. It has one [Lane] for each participant, such as a broker,
// the controller or the clients. mc builds the states, differences and diagrams of a trace from
// views. Model.View returns one.
type View struct {
	// Lanes has the participants, in the order of display.
	Lanes []Lane `json:"lanes"`

	// Picture optionally draws the whole state in lines of text, such as a board or a ring. mc
	// shows it beside the lanes, and never parses it.
	Picture []string `json:"picture,omitempty"`
}

// Lane is the part of a [View] that shows one participant of the system, such as a broker.
type Lane struct {
	Name   string  `json:"name"`             // the participant's name, such as "b1"
	Badge  string  `json:"badge,omitempty"`  // an optional status, such as "leader e1" or "down"
	Off    bool    `json:"off,omitempty"`    // whether the participant has stopped running
	Log    *Log    `json:"log,omitempty"`    // its replicated log, or nil if it has none
	Fields []Field `json:"fields,omitempty"` // its other variables
}

// Log is a replica's log in a [Lane]. Diagrams draw it as a row of records, with a mark for the
// high watermark.
type Log struct {
	Cells         []Cell `json:"cells,omitempty"`    // the records, from offset 0
	HighWatermark int    `json:"hw"`                 // the offset before which the mark stands, from 0 to len(Cells)
	Capacity      int    `json:"capacity,omitempty"` // the number of records for which a diagram leaves room
}

// Cell is one record of a [Log]. A cell with an empty Text marks the offset of a record that was
// deleted from the beginning of the log.
type Cell struct {
	Text  string `json:"text"`  // the record's value, such as "r1"
	Epoch int    `json:"epoch"` // the leader epoch in which the record was written
}

// Field is one variable of a [Lane], formatted for display.
type Field struct {
	Name  string    `json:"name"`           // the label, such as "ISR"
	Value string    `json:"value"`          // the value as text, such as "{b1, b2}"
	Kind  FieldKind `json:"kind,omitempty"` // how programs may interpret Value; usually empty
}

// FieldKind tells programs how to interpret the value of a [Field]. Most fields are only for people
// to read, and have the empty kind.
type FieldKind string

// Acknowledged marks a field that lists the records whose producers have received an
// acknowledgment. Its value has the form "{r1, r2}", or is "none".
const Acknowledged FieldKind = "acknowledged"

// TLAValue marks a field whose value is in TLA+ syntax.
const TLAValue FieldKind = "tla"

// acked is the name by which files that are older than kinds know a field of
// acknowledged records. Such a field is still written without its kind, so
// that the same trace stays the same bytes; another of that name says so.
const (
	acked = "acked"
	other = FieldKind("other")
)

// MarshalJSON encodes the field as trace files store it. In those files, the name "acked" implies
// the kind [Acknowledged]. For a field with that name, MarshalJSON omits that kind, and writes an
// empty kind as "other".
func (f Field) MarshalJSON() ([]byte, error) {
	switch {
	case f.Name == acked && f.Kind == Acknowledged:
		f.Kind = ""
	case f.Name == acked && f.Kind == "":
		f.Kind = other
	}
	type field Field // without methods
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false) // whoever encodes the whole says whether to escape
	err := e.Encode(field(f))
	return bytes.TrimSuffix(out.Bytes(), []byte("\n")), err
}

// UnmarshalJSON decodes the form that [Field.MarshalJSON] writes. An unknown key is an error.
func (f *Field) UnmarshalJSON(text []byte) error {
	type field Field
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode((*field)(f)); err != nil {
		return fmt.Errorf("invalid state field: %v", err)
	}
	switch {
	case f.Kind == other:
		f.Kind = ""
	case f.Name == acked && f.Kind == "":
		f.Kind = Acknowledged
	}
	return nil
}

// Describe lays out s for display, by calling m.View. If m.View is nil, or returns only a picture,
// the result has one lane with the fields of S.
func (m *Model[S]) Describe(s *S) View {
	return describe(unsafe.Pointer(m), m.Layout(), unsafe.Pointer(s))
}

func describe(untyped unsafe.Pointer, layout reflect.Type, s unsafe.Pointer) View {
	m := (*untypedModel)(untyped)
	var v View
	if m.View != nil {
		v = m.View((*raw)(s))
	}
	if m.View == nil || v.Picture != nil && v.Lanes == nil {
		v.Lanes = []Lane{fieldsOf(reflect.NewAt(layout, s).Elem())}
	}
	return v
}

// fieldsOf is a lane with the fields of a state.
func fieldsOf(v reflect.Value) Lane {
	if v.Kind() != reflect.Struct {
		return Lane{Name: "state", Fields: []Field{{Name: "value", Value: fmt.Sprint(v)}}}
	}
	lane := Lane{Name: "state"}
	for i := range v.NumField() {
		f := v.Type().Field(i)
		if f.Name != "_" {
			lane.Fields = append(lane.Fields, Field{Name: f.Name, Value: fmt.Sprint(v.Field(i))})
		}
	}
	return lane
}

// Turn is an important event in a step, such as "b3 is elected in epoch 1". A rule reports such
// events in Story.Turns. mc uses them to divide a long trace into chapters, and to explain what
// caused a violation.
type Turn struct {
	// Kind classifies the event.
	Kind TurnKind

	// Words describes the event in a clause without final punctuation, because mc uses the clause
	// in headings and lists.
	Words string

	// Cause continues that clause if the event may cause a later violation, as in ", though it
	// lacks r1". In a model with an ISR, the Cause of an [Election] or a [Commit] only gives the
	// reason for the event.
	Cause string

	// ToWatermark marks a [Truncation] in which a replica truncates its log to its own high
	// watermark.
	ToWatermark bool
}

// TurnKind classifies a [Turn], which is an important event in a trace. A model uses only the kinds
// that apply to its system.
type TurnKind string

// These are the kinds of important events.
const (
	Election     TurnKind = "election" // the leader changes, which begins a chapter of the trace
	MissedUpdate TurnKind = "missed"   // a node acts without having received an update
	StaleBelief  TurnKind = "belief"   // a node relies on information that is no longer true
	Commit       TurnKind = "commit"   // data becomes committed
	Truncation   TurnKind = "cut"      // a node deletes data because the protocol says so
	Loss         TurnKind = "loss"     // a node loses data, as in a power failure
	Failure      TurnKind = "failure"  // a node stops or becomes unreachable
)

// Held explains why a step left a value unchanged, as in "the high watermark of b1 stays at 0: one
// of two required replicas is in the ISR". A rule reports it in Story.Held. A trace prints the
// explanation once, and prints another about the same value only if it differs.
type Held struct {
	About string // the unchanged value, such as "the high watermark of b1"
	Words string // the explanation, as a sentence with final punctuation
}

// Names lists the members of a set, for exporting a state as JSON.
//
// A type in a state can define its exported form with a method Named() any. The method returns
// Names for a set, a map[int]int, a string, an int, or a list or struct of these. A number that has
// only a String method is exported as that string.
type Names []string
