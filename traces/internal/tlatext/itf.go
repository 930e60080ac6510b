package tlatext

import (
	"regexp"
	"strconv"
	"strings"

	"mc/traces/internal/jsontext"
)

var (
	integer    = regexp.MustCompile(`^(0|-?[1-9]\d*)$`)
	identifier = regexp.MustCompile(`^\w+$`)
)

// ITF converts a value to the Informal Trace Format, with integers as JSON numbers.
// Tuples and sequences become lists, and a model value becomes its name as a string.
func ITF(text string) jsontext.Tree { return itf(text, 0) }

func itf(text string, depth int) jsontext.Tree {
	n := parse(text, depth)
	list, fields := jsontext.Tree{Array: []jsontext.Tree{}}, jsontext.Tree{Object: []jsontext.Member{}}
	for i, item := range n.items {
		switch value := itf(item, depth+1); n.kind {
		case record:
			fields.Object = append(fields.Object, jsontext.Member{Key: n.keys[i], Value: value})
		case function:
			list.Array = append(list.Array, jsontext.Tree{Array: []jsontext.Tree{itf(n.keys[i], depth+1), value}})
		default:
			list.Array = append(list.Array, value)
		}
	}
	switch n.kind {
	case set:
		return tagged("#set", list)
	case function:
		return tagged("#map", list)
	case sequence:
		return list
	case record:
		return fields
	}
	return itfAtom(text)
}

func itfAtom(text string) jsontext.Tree {
	switch {
	case text == "TRUE" || text == "FALSE" || integer.MatchString(text):
		return jsontext.Tree{Literal: []byte(strings.ToLower(text))}
	case identifier.MatchString(text) && text != "Nat" && text != "Int" && text != "STRING":
		return quoted(text)
	}
	if content, err := strconv.Unquote(text); err == nil {
		return quoted(content)
	}
	return tagged("#unserializable", quoted(text))
}

func tagged(tag string, value jsontext.Tree) jsontext.Tree {
	return jsontext.Tree{Object: []jsontext.Member{{Key: tag, Value: value}}}
}

func quoted(text string) jsontext.Tree {
	literal, _ := jsontext.Compact(text) // A string can always be encoded.
	return jsontext.Tree{Literal: literal}
}
