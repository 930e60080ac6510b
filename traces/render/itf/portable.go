package itf

import (
	"slices"
	"strings"

	"mc/internal/base/itfvalue"
	"mc/traces/internal/jsontext"
)

// portable rewrites the field names and literals of t that ITF readers reject.
func portable(t jsontext.Tree) jsontext.Tree {
	switch {
	case len(t.Object) == 1 && strings.HasPrefix(t.Object[0].Key, "#"): // a set or a map
		return single(t.Object[0].Key, portableList(t.Object[0].Value.Array))
	case t.Object != nil:
		out := jsontext.Tree{Object: []jsontext.Member{}}
		for i, name := range itfvalue.FieldNames(keysOf(t.Object)) {
			out.Object = append(out.Object, jsontext.Member{Key: name, Value: portable(t.Object[i].Value)})
		}
		return out
	case t.Array != nil:
		return portableList(t.Array)
	case t.Literal[0] == '"' || t.Literal[0] == 't' || t.Literal[0] == 'f' || isInteger(t.Literal):
		return t
	}
	return single("#unserializable", text(string(t.Literal))) // null or a fraction
}

func portableList(items []jsontext.Tree) jsontext.Tree {
	out := jsontext.Tree{Array: []jsontext.Tree{}}
	for _, item := range items {
		out.Array = append(out.Array, portable(item))
	}
	return out
}

// portableVariables returns the variables as ITF expressions. It also reports
// whether fromBig restores the original values.
func portableVariables(variables []jsontext.Member) (out []jsontext.Member, reversible bool) {
	reversible = true
	for _, m := range variables {
		value := portable(m.Value)
		reversible = reversible && slices.Equal(value.Text(nil), m.Value.Text(nil))
		out = append(out, jsontext.Member{Key: m.Key, Value: toBig(value)})
	}
	return out, reversible
}

// single returns an object with one member.
func single(key string, value jsontext.Tree) jsontext.Tree {
	return jsontext.Tree{Object: []jsontext.Member{{Key: key, Value: value}}}
}

func keysOf(members []jsontext.Member) []string {
	keys := make([]string, len(members))
	for i, m := range members {
		keys[i] = m.Key
	}
	return keys
}
