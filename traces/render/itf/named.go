package itf

import (
	"fmt"
	"slices"
	"strings"

	"mc/traces"
	"mc/traces/internal/jsontext"
	"mc/traces/internal/tlatext"
)

// The variables in which Quint has the action that led to a state and what was chosen
// for it.
const (
	actionTaken = "mbt::actionTaken"
	nondetPicks = "mbt::nondetPicks"
	atStart     = "init" // the action that leads to the first state
)

// argumentEncoder converts the text of an action's argument to an ITF expression.
type argumentEncoder func(string) jsontext.Tree

// encodeNamed adds the states with the names that their types give.
func encodeNamed(f *traces.File, out *document, named func(i int) (*traces.Named, error)) error {
	states := make([]*traces.Named, f.States())
	var params []string
	for i := range states {
		var err error
		if states[i], err = named(i); err != nil {
			return err
		}
		for _, p := range states[i].Picks {
			if !slices.Contains(params, p.Name) {
				params = append(params, p.Name)
			}
		}
	}
	encode := argumentEncoder(text)
	if f.Source != nil {
		encode = func(value string) jsontext.Tree { return toBig(portable(tlatext.ITF(value))) }
	}
	for i, n := range states {
		members, err := members(n, encode)
		if err != nil {
			return fmt.Errorf("traces: state %d: %w", i, err)
		}
		step, err := stepOf(f, i)
		if err != nil {
			return err
		}
		meta, err := jsontext.Compact(stateHead{Index: i, Step: step, State: f.Frame(i).State, Sum: sumOf(members),
			Picks: allPicks(n, params, encode)})
		if err != nil {
			return err
		}
		out.States = append(out.States, withMeta(meta, members))
		if out.Vars == nil {
			for _, m := range members {
				out.Vars = append(out.Vars, m.Key)
			}
		}
	}
	return nil
}

// members are the variables of a state, the action among them.
func members(n *traces.Named, encode argumentEncoder) ([]jsontext.Member, error) {
	state, err := jsontext.Parse(n.State)
	if err != nil {
		return nil, err
	}
	all := state.Object
	if all == nil || len(all) == 1 && strings.HasPrefix(all[0].Key, "#") { // a set or a map, and no record
		all = []jsontext.Member{{Key: oneValue, Value: state}}
	}
	all, _ = portableVariables(all)
	taken := atStart
	if n.Rule != "" {
		taken = n.Rule
	}
	// itf-py cannot load the tag None, so the variable has only the action's own arguments.
	picks := jsontext.Tree{Object: []jsontext.Member{}}
	for _, p := range n.Picks {
		picks.Object = append(picks.Object, jsontext.Member{Key: p.Name, Value: text(p.Value)})
	}
	picks = portable(picks)
	for i, p := range n.Picks {
		picks.Object[i].Value = pickOf(n, p.Name, encode)
	}
	return append(all, jsontext.Member{Key: actionTaken, Value: text(taken)}, jsontext.Member{Key: nondetPicks, Value: picks}), nil
}

// allPicks returns an option for every parameter, as Quint writes them.
func allPicks(n *traces.Named, params []string, encode argumentEncoder) []byte {
	picks := jsontext.Tree{Object: []jsontext.Member{}}
	for _, name := range params {
		picks.Object = append(picks.Object, jsontext.Member{Key: name, Value: pickOf(n, name, encode)})
	}
	return picks.Text(nil)
}

// pickOf is an option: an argument, or none of that name.
func pickOf(n *traces.Named, name string, encode argumentEncoder) jsontext.Tree {
	tag, value := "None", jsontext.Tree{Object: []jsontext.Member{{Key: "#tup", Value: jsontext.Tree{Array: []jsontext.Tree{}}}}}
	for _, p := range n.Picks {
		if p.Name == name {
			tag, value = "Some", encode(p.Value)
		}
	}
	return jsontext.Tree{Object: []jsontext.Member{{Key: "tag", Value: text(tag)}, {Key: "value", Value: value}}}
}

func text(words string) jsontext.Tree {
	quoted, _ := jsontext.Compact(words) // a string always can
	return jsontext.Tree{Literal: quoted}
}
