package traces

import (
	"encoding/json"

	"mc/internal/statejson"
	"mc/model"
	"mc/model/transition"
)

// NamedState is a state as programs of others know such things, with sets, maps, lists and
// names in place of the bits that the model keeps. A file does not have it, as the types
// are needed that say so: Replay finds it.
type NamedState struct {
	State json.RawMessage // a record, in the notation of ITF: {"#set": ["b1"]}, {"#map": [["b1", 0]]}
	Rule  string          // that led here; empty at the start
	Picks []Argument      // its arguments
}

// Argument is one argument of an action.
type Argument struct{ Name, Value string }

// Named is the state after step i of f, which r is a replay of.
func (r *Replayed[S]) Named(m *model.Model[S], f *File, i int) (*NamedState, error) {
	return NamedSystem(transition.Of(m), &Replayed[transition.State]{Path: *transition.PathOf(&r.Path)}, f, i)
}

// NamedSystem is Replayed.Named for an untyped model.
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
