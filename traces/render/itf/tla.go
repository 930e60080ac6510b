package itf

// This file converts the states of a TLA+ trace.

import (
	"maps"
	"slices"

	"mc/internal/base/itfvalue"
	"mc/traces"
	"mc/traces/internal/jsontext"
)

// moduleStates returns the states of a TLA+ trace.
func moduleStates(f *traces.File) (stateSource, error) {
	var e itfvalue.Encoder
	var params []string
	for i := range f.States() {
		values, err := f.Variables(i)
		if err != nil {
			return nil, err
		}
		for name, value := range values {
			e.Observe(itfvalue.Variable, name, value)
		}
		for _, p := range actionOf(f, i).Picks {
			e.Observe(itfvalue.Argument, p.Name, p.Value)
			params = withParam(params, p.Name)
		}
	}
	argument := func(p traces.Argument) jsontext.Tree {
		return jsontext.Tree{Literal: e.Append(nil, itfvalue.Argument, p.Name, p.Value)}
	}
	return func(i int) (state, error) {
		values, err := f.Variables(i)
		var variables []jsontext.Member
		for _, name := range slices.Sorted(maps.Keys(values)) {
			variables = append(variables, jsontext.Member{Key: name, Value: jsontext.Tree{Literal: e.Append(nil, itfvalue.Variable, name, values[name])}})
		}
		return withAction(variables, actionOf(f, i), params, argument), err
	}, nil
}

// actionOf returns the action that leads to state i, without the state.
func actionOf(f *traces.File, i int) *traces.NamedState {
	action := &traces.NamedState{}
	if i > 0 {
		e := &f.Steps[i-1]
		action.Rule = e.Rule
		for k := range min(len(e.Params), len(e.Args)) {
			action.Picks = append(action.Picks, traces.Argument{Name: e.Params[k], Value: e.Args[k]})
		}
	}
	return action
}
