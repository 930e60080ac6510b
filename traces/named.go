package traces

import (
	"encoding/json"

	"mc/internal/statejson"
	"mc/model"
	"mc/model/transition"
)

// NamedState is one state of a trace in a form for other programs, together with the action that
// led to it. It has sets, maps, lists and names where the model stores packed bits. A trace file of
// a Go model does not have this form, because only the model's types define it. [Replayed.Named]
// computes it.
type NamedState struct {
	// State is a JSON object in the Informal Trace Format (ITF), with values such as {"#set":
	// ["b1"]} and {"#map": [["b1", 0]]}.
	State json.RawMessage

	Rule  string     // the action's name; empty for the initial state
	Picks []Argument // the action's arguments
}

// Argument is one argument of an action: the parameter's name, and its value as text.
type Argument struct{ Name, Value string }

// Named returns the state after step i of f in a form for other programs; see [NamedState]. The
// receiver must be the result of [Replay] for m and f.
func (r *Replayed[S]) Named(m *model.Model[S], f *File, i int) (*NamedState, error) {
	return NamedSystem(transition.Of(m), &Replayed[transition.State]{Path: *transition.PathOf(&r.Path)}, f, i)
}

// NamedSystem is [Replayed.Named] for a model of type transition.System. For a TLA+ trace it reads
// only f, and ignores m and r.
func NamedSystem(m *transition.System, r *Replayed[transition.State], f *File, i int) (*NamedState, error) {
	if f.Source != nil {
		return f.namedVariables(i)
	}
	s := stateAt(&r.Path, i)
	text, err := statejson.NewEncoder(m).Append(nil, s, f.Frame(i).View)
	if err != nil || i == 0 {
		return &NamedState{State: text}, err
	}
	action := r.Path.Steps[i-1].Action // The file may have the action's former name and arguments.
	rule := &m.Rules[action.Rule]
	out := &NamedState{State: text, Rule: rule.Name}
	for k, p := range rule.Params {
		out.Picks = append(out.Picks, Argument{p.Name, p.Text(action.Args[k])})
	}
	return out, nil
}
