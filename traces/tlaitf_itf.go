package traces

// This file converts the text of TLA+ values to the Informal Trace Format.

import (
	"mc/internal/base/itfvalue"
	"mc/internal/base/tlatext"
	"mc/traces/internal/jsontext"
)

// itfValue converts a value to the Informal Trace Format, with integers as JSON numbers.
// Tuples and sequences become lists, and a model value becomes its name as a string.
func itfValue(text string) jsontext.Tree { return itf(text, 0) }

func itf(text string, depth int) jsontext.Tree {
	n := tlatext.Parse(text, depth)
	list, fields := jsontext.Tree{Array: []jsontext.Tree{}}, jsontext.Tree{Object: []jsontext.Member{}}
	for i, item := range n.Items {
		switch value := itf(item, depth+1); n.Kind {
		case tlatext.Record:
			fields.Object = append(fields.Object, jsontext.Member{Key: n.Keys[i], Value: value})
		case tlatext.Function:
			list.Array = append(list.Array, jsontext.Tree{Array: []jsontext.Tree{itf(n.Keys[i], depth+1), value}})
		default:
			list.Array = append(list.Array, value)
		}
	}
	switch n.Kind {
	case tlatext.Set:
		return tagged("#set", list)
	case tlatext.Function:
		return tagged("#map", list)
	case tlatext.Sequence:
		return list
	case tlatext.Record:
		return fields
	}
	return jsontext.Tree{Literal: itfvalue.AppendAtom(nil, text)}
}

func tagged(tag string, value jsontext.Tree) jsontext.Tree {
	return jsontext.Tree{Object: []jsontext.Member{{Key: tag, Value: value}}}
}
