package itf

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/base/itfvalue"
	"mc/traces"
	"mc/traces/internal/jsontext"
)

// argumentEncoder converts an action's argument to an ITF expression.
type argumentEncoder func(traces.Argument) jsontext.Tree

// namedStates returns the states of a Go model with the names that their types give.
func namedStates(f *traces.File, named func(i int) (*traces.NamedState, error)) (stateSource, error) {
	var params []string
	for i := range f.States() {
		n, err := named(i)
		if err != nil {
			return nil, err
		}
		for _, p := range n.Picks {
			params = withParam(params, p.Name)
		}
	}
	return func(i int) (state, error) {
		n, err := named(i)
		if err != nil {
			return state{}, err
		}
		tree, err := jsontext.Parse(n.State)
		if err != nil {
			return state{}, err
		}
		all := tree.Object
		if all == nil || len(all) == 1 && strings.HasPrefix(all[0].Key, "#") { // a set or a map, and no record
			all = []jsontext.Member{{Key: oneValue, Value: tree}}
		}
		all, _ = portableVariables(all)
		return withAction(all, n, params, func(p traces.Argument) jsontext.Tree { return text(p.Value) }), nil
	}, nil
}

func withParam(params []string, name string) []string {
	if slices.Contains(params, name) {
		return params
	}
	return append(params, name)
}

// withAction returns the state that has the variables and the action of n. params lists
// the parameters of all actions in the trace.
func withAction(variables []jsontext.Member, n *traces.NamedState, params []string, encode argumentEncoder) state {
	// itf-py cannot load the tag None, so the variable has only the action's own arguments.
	own, all := jsontext.Tree{Object: []jsontext.Member{}}, jsontext.Tree{Object: []jsontext.Member{}}
	var names []string
	for _, p := range n.Picks {
		names = append(names, p.Name)
	}
	for i, field := range itfvalue.FieldNames(names) {
		own.Object = append(own.Object, jsontext.Member{Key: field, Value: jsontext.Tree{Literal: itfvalue.AppendSome(nil, encode(n.Picks[i]).Text(nil))}})
	}
	for _, name := range params {
		all.Object = append(all.Object, jsontext.Member{Key: name, Value: pickOf(n, name, encode)})
	}
	variables = append(variables, jsontext.Member{Key: itfvalue.ActionTaken, Value: text(cmp.Or(n.Rule, itfvalue.Init))}, jsontext.Member{Key: itfvalue.NondetPicks, Value: own})
	return state{variables: variables, picks: all.Text(nil)}
}

// pickOf is an option: an argument, or none of that name.
func pickOf(n *traces.NamedState, name string, encode argumentEncoder) jsontext.Tree {
	tag, value := "None", jsontext.Tree{Object: []jsontext.Member{{Key: "#tup", Value: jsontext.Tree{Array: []jsontext.Tree{}}}}}
	for _, p := range n.Picks {
		if p.Name == name {
			tag, value = "Some", encode(p)
		}
	}
	return jsontext.Tree{Object: []jsontext.Member{{Key: "tag", Value: text(tag)}, {Key: "value", Value: value}}}
}

func text(words string) jsontext.Tree {
	quoted, _ := jsontext.Compact(words) // a string always can
	return jsontext.Tree{Literal: quoted}
}
