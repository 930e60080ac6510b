package traces

// This file records what is specific to a TLA+ model.
//
// Invariant: the state of a frame is a JSON object with sorted keys. It maps each
// variable to its value in TLA+ syntax, whatever an ALIAS puts in the view.

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
	"mc/traces/internal/jsontext"
)

func encodeVariables(variables []model.Field) (json.RawMessage, error) {
	values := make(map[string]string, len(variables))
	for _, v := range variables {
		values[v.Name] = v.Value
	}
	return jsontext.Compact(values)
}

// Variables returns the value of each variable after step i of a TLA+ trace, in TLA+ syntax.
func (f *File) Variables(i int) (values map[string]string, err error) {
	var state string
	if f.elided(i) {
		state = f.history.at(i).state
	} else {
		state = string(f.Frame(i).State)
	}
	if values, ok := jsontext.Strings(state); ok {
		return values, nil
	}
	if Decode([]byte(state), &values) != nil || values == nil {
		return nil, &FileError{fmt.Sprintf("state %d", i), `the key "state" does not map variables to TLA+ values`, WriteAgain}
	}
	return values, nil
}

// normalizeVariables restores the key order and escapes that a JSON formatter may have changed.
func (f *File) normalizeVariables() error {
	for i := range f.States() {
		values, err := f.Variables(i)
		if err != nil {
			return err
		}
		if f.Frame(i).State, err = jsontext.Compact(values); err != nil {
			return err
		}
	}
	return nil
}

// namedVariables returns the state after step i of a TLA+ trace in the notation of ITF.
// It does not need the model. The values of the picks are in TLA+ syntax.
func (f *File) namedVariables(i int) (*NamedState, error) {
	values, err := f.Variables(i)
	if err != nil {
		return nil, err
	}
	state := jsontext.Tree{Object: []jsontext.Member{}}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		state.Object = append(state.Object, jsontext.Member{Key: name, Value: itfValue(values[name])})
	}
	out := &NamedState{State: state.Text(nil)}
	if i > 0 {
		e := &f.Steps[i-1]
		out.Rule = e.Rule
		for k := range min(len(e.Params), len(e.Args)) {
			out.Picks = append(out.Picks, Argument{e.Params[k], e.Args[k]})
		}
	}
	return out, nil
}

// withArguments returns path with the arguments of its actions, which a search of a
// TLA+ model omits. It leaves steps unchanged that the model cannot take.
// The path decides p, which may be nil.
func withArguments(m *executor, p *transition.Property, path *transition.Path) *transition.Path {
	if m.Source == nil {
		return path
	}
	defer m.Effects.Place(path)
	out := &transition.Path{Start: path.Start, Steps: slices.Clone(path.Steps)}
	for i, step := range path.Steps {
		before := stateAt(path, i).Ptr()
		labelled, found, _ := m.rules.FindStep(before, step) // canStep reports an error that matters.
		if !found {                                          // The arguments may be those of another specification.
			step.Action.Args = model.Args{}
			labelled, found, _ = m.rules.FindStep(before, step)
		}
		if found {
			out.Steps[i] = labelled
		}
		takeStep(m, p, path, i)
	}
	return out
}

// takeStep gives the target of step i its level in a path that decides p.
func takeStep(m *executor, p *transition.Property, path *transition.Path, i int) {
	if !needsCycle(p) {
		m.Effects.Arrive(stateAt(path, i), path.Steps[i], i+2)
	}
}

// needsCycle reports whether a trace that decides p, which may be nil, has a cycle.
// The level of a state in any other trace is its position.
func needsCycle(p *transition.Property) bool { return p != nil && p.Kind.Temporal() }

// setLabel describes a step by its action in the specification.
func (e *Event) setLabel(label transition.Label) {
	e.Action, e.Title, e.Words, e.Ref = label.Text, label.Text, "", label.Location
	for _, arg := range label.Args {
		e.Params, e.Args = append(e.Params, arg.Name), append(e.Args, arg.Value)
	}
}

// applyAlias replaces the view of state i by the model's ALIAS. As in TLC, primed variables
// refer to the next state, and the last state is its own successor unless a cycle follows.
func applyAlias(m *executor, frame *Frame, path *transition.Path, i int) {
	if m.Source != nil && m.Source.Alias != nil {
		frame.View = m.alias(stateAt(path, i).Ptr(), stateAt(path, min(i+1, len(path.Steps))).Ptr())
	}
}

// alias returns the ALIAS of s. Once an ALIAS has exceeded the budget, it returns the variables and the reason.
func (m *executor) alias(s, next transition.Ptr) (view model.View) {
	if m.aliasStopped == nil {
		m.aliasStopped = m.optionally(func() { view = m.Source.Alias(s, next) })
	}
	if m.aliasStopped != nil {
		view = m.Describe(s)
		reason := fmt.Sprintf("%q", "The ALIAS is omitted, because "+budget.Omission(m.aliasStopped))
		view.Lanes[0].Fields = append(view.Lanes[0].Fields, model.Field{Name: "ALIAS_error", Value: reason, Kind: model.TLAValue})
	}
	return view
}

// explained is decided, but the witness of a TLA+ invariant names the conjunct that is
// false, and any constraint that excludes the last state. The location is that of the conjunct, or empty.
func explained(m *executor, p *transition.Property, path *transition.Path) (broken bool, why model.Witness, location string) {
	if !needsCycle(p) {
		m.Effects.Walk(path)
	}
	if broken, why = decided(m, p, path); broken && m.Source != nil {
		var before transition.Ptr
		if n := len(path.Steps); n > 0 {
			before = stateAt(path, n-1).Ptr()
		}
		var reason string
		if stopped := m.optionally(func() { reason, location = m.Source.Explain(p.Name, before, path.Last().Ptr()) }); stopped != nil {
			why.Text += "; the false conjunct is omitted, because " + budget.Omission(stopped)
		} else if reason != "" {
			why = model.Witness{Text: reason}
		}
		var excluded string
		if m.optionally(func() { excluded = m.Source.Excluded(before, path.Last().Ptr()) }) == nil && excluded != "" {
			why.Text = strings.TrimPrefix(why.Text+"; "+excluded, "; ")
		}
	}
	return broken, why, location
}

// closeSourceLoop records in f the step that closes a TLA+ lasso, unless the lasso stutters.
func closeSourceLoop(m *executor, lasso *transition.Lasso, f *File) error {
	if lasso.Loop == len(lasso.Steps) {
		return nil
	}
	step, found, err := m.ClosingStep(lasso)
	if err != nil || !found {
		return cmp.Or(err, fmt.Errorf("no step leads from the last state to state %d", lasso.Loop))
	}
	after := m.Describe(step.After.Ptr())
	if m.Source.Alias != nil {
		n := len(f.Steps)
		f.Frame(n).View = m.alias(lasso.Last().Ptr(), step.After.Ptr())
		f.Steps[n-1].Changes = Diff(f.Frame(n-1).View, f.Frame(n).View)
		after = m.alias(step.After.Ptr(), lasso.Steps[lasso.Loop].After.Ptr())
	}
	label := m.Source.Label(step.Action)
	f.Loop.Action, f.Loop.Title, f.Loop.Ref, f.Loop.View = label.Text, label.Text, label.Location, &after
	return nil
}
