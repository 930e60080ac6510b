package testgen

// This file formats behaviors in the Informal Trace Format.

import (
	"context"
	"fmt"

	"mc/internal/core"
	"mc/internal/itfvalue"
	"mc/model"
)

// maxCached limits the bytes of the formatted states and actions that a Writer keeps.
const maxCached = 64 << 20

// Writer formats behaviors. A variable has the same JSON form in all of them, so the Writer must
// observe every behavior before it formats the first one.
type Writer struct {
	model   *Model
	encoder itfvalue.Encoder
	vars    []byte // the JSON list of the variables
	states  map[core.State][]byte
	actions map[model.Action][]byte
	cached  int

	// These fields describe the Graph, if there is one.
	graph        *Graph
	nodes, edges int     // how many were observed
	texts        []byte  // the formatted states of the first nodes
	ends         []int32 // of those states in texts, after a 0
}

// NewWriter returns a Writer for the behaviors of m.
func NewWriter(m *Model) *Writer {
	return &Writer{model: m, states: map[core.State][]byte{}, actions: map[model.Action][]byte{}}
}

// ObserveGraph observes all behaviors of a graph. Call it again after the graph has grown.
func (w *Writer) ObserveGraph(ctx context.Context, g *Graph) error {
	for w.graph = g; w.edges < len(g.edges); w.edges++ {
		w.observeAction(g.edges[w.edges].action)
	}
	for ; w.nodes < len(g.nodes); w.nodes++ {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := w.observeState(g.nodes[w.nodes].state); err != nil {
			return err
		}
	}
	return nil
}

// Observe observes one behavior.
func (w *Writer) Observe(path *Behavior) error {
	for _, step := range path.Steps {
		w.observeAction(step.Action)
		if err := w.observeState(step.After); err != nil {
			return err
		}
	}
	return w.observeState(path.Start)
}

func (w *Writer) observeAction(a model.Action) {
	if _, observed := w.actions[a]; observed {
		return
	}
	w.actions[a] = nil
	for _, f := range w.model.Arguments(a) {
		w.encoder.Observe(itfvalue.Argument, f.Name, f.Value)
	}
}

func (w *Writer) observeState(s core.State) error {
	variables, err := w.model.Variables(s)
	for _, f := range variables {
		w.encoder.Observe(itfvalue.Variable, f.Name, f.Value)
	}
	if w.vars == nil {
		w.vars = []byte{'['}
		for _, f := range variables {
			w.vars = append(itfvalue.AppendString(w.vars, f.Name), ',')
		}
		w.vars = fmt.Appendf(w.vars, "%q,%q]", itfvalue.ActionTaken, itfvalue.NondetPicks)
	}
	return err
}

// Append appends a behavior as one line of JSON. Tests are numbered from 1.
func (w *Writer) Append(out []byte, number int, path *Behavior) ([]byte, error) {
	out = fmt.Appendf(out, `{"#meta":{"format":"ITF","mc.test":%d,"source":`, number)
	out = fmt.Appendf(itfvalue.AppendString(out, w.model.Name), `},"vars":%s,"states":[`, w.vars)
	state, action := path.Start, actionMembers(itfvalue.Init, nil)
	for i := 0; ; i++ {
		format := w.state
		if path.nodes != nil {
			format = func(s core.State) ([]byte, error) { return w.node(int(path.nodes[i]), s) }
		}
		variables, err := format(state)
		if err != nil {
			return nil, err
		}
		out = fmt.Appendf(out, `{"#meta":{"index":%d},`, i)
		out = append(append(append(out, variables...), action...), '}')
		if i == len(path.Steps) {
			return append(out, "]}\n"...), nil
		}
		out, state, action = append(out, ','), path.Steps[i].After, w.action(path.Steps[i].Action)
	}
}

// appendState appends the JSON members for the variables, each with a comma after it.
func (w *Writer) appendState(text []byte, s core.State) ([]byte, error) {
	variables, err := w.model.Variables(s)
	for _, f := range variables {
		text = append(itfvalue.AppendString(text, f.Name), ':')
		text = append(w.encoder.Append(text, itfvalue.Variable, f.Name, f.Value), ',')
	}
	return text, err
}

// node is state for node n of the graph. It formats the nodes in order and keeps them in one
// array, because a large map is several times slower.
func (w *Writer) node(n int, s core.State) (_ []byte, err error) {
	if w.ends == nil {
		w.ends = []int32{0}
	}
	for len(w.ends) <= n+1 && len(w.texts) < maxCached {
		if w.texts, err = w.appendState(w.texts, w.graph.nodes[len(w.ends)-1].state); err != nil {
			return nil, err
		}
		w.ends = append(w.ends, int32(len(w.texts)))
	}
	if n+1 < len(w.ends) {
		return w.texts[w.ends[n]:w.ends[n+1]], nil
	}
	return w.state(s)
}

// state returns the result of appendState.
func (w *Writer) state(s core.State) ([]byte, error) {
	if text, known := w.states[s]; known {
		return text, nil
	}
	text, err := w.appendState(nil, s)
	w.makeRoom(cap(text) + w.model.stateBytes())
	w.states[s] = text
	return text, err
}

func (w *Writer) action(a model.Action) []byte {
	if text := w.actions[a]; text != nil {
		return text
	}
	arguments := w.model.Arguments(a)
	var names []string
	for _, f := range arguments {
		names = append(names, f.Name)
	}
	var picks []byte
	for i, field := range itfvalue.FieldNames(names) {
		if i > 0 {
			picks = append(picks, ',')
		}
		picks = append(itfvalue.AppendString(picks, field), ':')
		picks = itfvalue.AppendSome(picks, w.encoder.Append(nil, itfvalue.Argument, names[i], arguments[i].Value))
	}
	text := actionMembers(w.model.ActionName(a), picks)
	w.makeRoom(cap(text))
	w.actions[a] = text
	return text
}

func actionMembers(name string, picks []byte) []byte {
	return fmt.Appendf(nil, "%q:%s,%q:{%s}", itfvalue.ActionTaken, itfvalue.AppendString(nil, name), itfvalue.NondetPicks, picks)
}

// makeRoom empties the caches if they cannot take more bytes.
func (w *Writer) makeRoom(bytes int) {
	w.cached += bytes
	if w.cached > maxCached {
		clear(w.states)
		clear(w.actions)
		w.cached = bytes
	}
}
