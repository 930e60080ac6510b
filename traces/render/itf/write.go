package itf

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/model/view"
	"mc/traces"
	"mc/traces/internal/jsontext"
	"mc/traces/tell"
)

// format is how Apalache and its relatives mark the format.
const format = "ITF"

// document is a trace as ADR 015 describes it. What the format has no place
// for is kept in #meta, so that nothing is lost on the way there and back.
type document struct {
	Meta   head              `json:"#meta"`
	Vars   []string          `json:"vars"`
	States []json.RawMessage `json:"states"`
	Loop   *int              `json:"loop,omitempty"` // the state that follows the last
}

type head struct {
	Format      string          `json:"format"`
	Description string          `json:"description"`
	Trace       json.RawMessage `json:"mc.trace"` // the file without states and steps
}

// stateHead is #meta of one state: the step that led to it, and its view.
type stateHead struct {
	Index int             `json:"index"`
	Step  json.RawMessage `json:"mc.step"` // an Event without its state; at the start a Frame

	// The format has the same variables in every state. These are zero here, and the
	// trace leaves them out.
	Absent []string `json:"mc.absent,omitempty"`

	// Where the variables have names: the state itself, and a sum of the variables.
	State json.RawMessage `json:"mc.state,omitempty"`
	Sum   string          `json:"mc.sum,omitempty"`

	// Picks has an option for every parameter in the trace, including those tagged None.
	Picks json.RawMessage `json:"mbt::nondetPicks,omitempty"`

	keysSorted bool // A formatter has sorted the keys of the file.
}

// state is one state in ITF.
type state struct {
	variables []jsontext.Member
	picks     []byte   // see stateHead; nil if the state has no action
	absent    []string // see stateHead
	exact     bool     // the variables are enough to restore the state of the trace
}

// stateSource returns state i of a trace.
type stateSource func(i int) (state, error)

// WriteNamed is Write with sets, maps, lists and names in the states, as named gives them
// for each step, and with the action that led to a state where Quint has it.
// A TLA+ trace does not need named.
func WriteNamed(w io.Writer, f *traces.File, named func(i int) (*traces.NamedState, error)) (err error) {
	if err := f.Seal(); err != nil {
		return err
	}
	var states stateSource
	switch {
	case f.Source != nil:
		states, err = moduleStates(f)
	case named != nil:
		states, err = namedStates(f, named)
	default:
		states, err = numberStates(f)
	}
	if err != nil {
		return err
	}
	out, err := encode(f, states)
	if errors.Is(err, errLarge) {
		return writeStream(w, f, states)
	} else if err != nil {
		return err
	}
	text, err := jsontext.Compact(out)
	if err != nil {
		return err
	}
	var lines bytes.Buffer
	if err := json.Indent(&lines, text, "", " "); err != nil {
		return err
	}
	lines.WriteByte('\n')
	_, err = w.Write(lines.Bytes())
	return err
}

// errLarge reports a trace that needs writeStream.
var errLarge = errors.New("the trace is too large to repeat each step in its state")

func encode(f *traces.File, states stateSource) (*document, error) {
	if f.HasEdits() {
		return nil, errLarge
	}
	bare := *f
	bare.Start, bare.Steps = traces.Frame{State: json.RawMessage("null")}, []traces.Event{}
	meta, err := jsontext.Compact(bare)
	if err != nil {
		return nil, err
	}
	out := &document{Meta: head{Format: format, Description: description(f), Trace: meta}}
	if f.Loop != nil {
		out.Loop = &f.Loop.To
	}
	for i := range f.States() {
		s, err := states(i)
		var text json.RawMessage
		if err == nil {
			text, err = encodeState(f, i, s)
		}
		if err != nil {
			return nil, fmt.Errorf("state %d: %w", i, err)
		}
		out.Vars, out.States = keysOf(s.variables), append(out.States, text)
	}
	return out, nil
}

func description(f *traces.File) string {
	if f.Loop != nil && f.Loop.Adds != "" { // ITF has no place for counters that grow in a cycle.
		return strings.Join(append([]string{view.Sentence(tell.Heading(f))}, tell.Loop(f)...), " ")
	}
	return tell.Heading(f)
}

// numberStates returns the states of a Go model as the trace has them.
func numberStates(f *traces.File) (stateSource, error) {
	var samples []jsontext.Tree // one state for each list of variables
	for i := range f.States() {
		s, err := stateOf(f, i)
		if err != nil {
			return nil, fmt.Errorf("state %d: %w", i, err)
		}
		if !slices.ContainsFunc(samples, func(t jsontext.Tree) bool { return slices.Equal(keysOf(t.Object), keysOf(s.Object)) }) {
			samples = append(samples, s)
		}
	}
	all := variablesOf(samples)
	return func(i int) (s state, _ error) {
		tree, err := stateOf(f, i)
		s.variables, s.absent = all.of(tree)
		s.variables, s.exact = portableVariables(s.variables)
		return s, err
	}, nil
}

// stateOf is state i as an object.
func stateOf(f *traces.File, i int) (jsontext.Tree, error) {
	state, err := jsontext.Parse(f.Frame(i).State)
	if err == nil && state.Object == nil {
		state = jsontext.Tree{Object: []jsontext.Member{{Key: oneValue, Value: state}}}
	}
	return state, err
}

// encodeState returns state i with the step that led to it.
func encodeState(f *traces.File, i int, s state) (json.RawMessage, error) {
	step, err := stepOf(f, i)
	if err != nil {
		return nil, err
	}
	head := stateHead{Index: i, Step: step, Absent: s.absent, Picks: s.picks}
	if !s.exact {
		variables := jsontext.Tree{Object: s.variables}.Text(nil)
		if tooManyValues(variables) {
			return nil, errLarge
		}
		tree, err := jsontext.Parse(variables) // The checksum needs the keys inside literals.
		if err != nil {
			return nil, err
		}
		head.State, head.Sum = f.Frame(i).State, sumOf(tree.Object)
	}
	meta, err := jsontext.Compact(head)
	if err != nil {
		return nil, err
	}
	text := withMeta(meta, s.variables)
	if tooManyValues(text) {
		return nil, errLarge
	}
	return text, nil
}

// stepOf is step i without its state; the start for 0.
func stepOf(f *traces.File, i int) (json.RawMessage, error) {
	if i == 0 {
		start := f.Start
		start.State = json.RawMessage("null")
		return jsontext.Compact(start)
	}
	e := f.Steps[i-1]
	e.State = json.RawMessage("null")
	return jsontext.Compact(e)
}

// withMeta is a state of the format.
func withMeta(meta json.RawMessage, variables []jsontext.Member) json.RawMessage {
	out := jsontext.Tree{Object: []jsontext.Member{{Key: "#meta", Value: jsontext.Tree{Literal: meta}}}}
	out.Object = append(out.Object, variables...)
	return out.Text(nil)
}

// oneValue names the variable of a state that is a single value.
const oneValue = "value"
