package diagram

// This file reads values in TLA+ syntax.

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/term"
	"mc/internal/base/tlatext"
)

// entries returns the entries of a function, which may be printed as a record or a sequence.
func entries(text string) (_ map[string]string, ok bool) {
	v, all := tlatext.Parse(text, 0), map[string]string{}
	if v.Kind == tlatext.Atom || v.Kind == tlatext.Set {
		return nil, false
	}
	for i, item := range v.Items {
		if v.Kind == tlatext.Sequence {
			all[strconv.Itoa(i+1)] = item
		} else {
			all[v.Keys[i]] = item
		}
	}
	return all, true
}

// record returns the fields of a record.
func record(path, text string) (map[string]string, error) {
	all, ok := entries(text)
	if !ok || tlatext.Parse(text, 0).Kind == tlatext.Sequence {
		return nil, expected(path, text, "a record")
	}
	fields := map[string]string{}
	for key, value := range all {
		fields[display(key)] = value
	}
	return fields, nil
}

// display returns a string, or a set of strings, without quotation marks.
func display(text string) string {
	if set := tlatext.Parse(text, 0); set.Kind == tlatext.Set && strings.Contains(text, `"`) {
		for i, item := range set.Items {
			set.Items[i] = unquote(item)
		}
		text = "{" + strings.Join(set.Items, ", ") + "}"
	}
	return term.Visible(strings.NewReplacer("\n", " ", "\t", " ").Replace(unquote(text)))
}

func unquote(text string) string {
	if !strings.HasPrefix(text, `"`) {
		return text
	}
	if plain, err := strconv.Unquote(text); err == nil {
		return plain
	}
	return strings.Trim(text, `"`)
}

// label returns the name of a field with spaces for underscores.
func label(key string) string { return strings.ReplaceAll(key, "_", " ") }

// sortedKeys puts b2 before b10, and Leader before the other keys.
func sortedKeys(m map[string]string) []string {
	return slices.SortedFunc(maps.Keys(m), func(a, b string) int {
		switch {
		case a == Leader:
			return -1
		case b == Leader:
			return 1
		}
		return natural(a, b)
	})
}

// natural compares two names, and treats their trailing digits as numbers.
func natural(a, b string) int {
	const suffix = `0123456789"`
	return cmp.Or(cmp.Compare(strings.TrimRight(a, suffix), strings.TrimRight(b, suffix)), cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}
