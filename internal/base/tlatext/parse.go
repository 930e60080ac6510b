// Package tlatext works on TLA+ values as a trace stores them: printed on one line,
// with TLC's spacing. It compares, lays out and converts them without the specification.
//
// No function fails. Text that is not a set, sequence, record or function is treated
// as one indivisible value, and so is text beyond the size and nesting limits.
package tlatext

import (
	"iter"
	"slices"
	"strings"
)

const (
	maxDepth = 48       // levels of nesting that are taken apart
	maxBytes = 64 << 20 // the length of the longest value that is taken apart
)

// Kind is the notation of a value.
type Kind uint8

// The kinds of values. An atom is anything that is not taken apart.
const (
	Atom Kind = iota
	Set
	Sequence
	Record
	Function
)

// notation is the syntax of a compound value.
type notation struct{ open, separator, arrow, close string }

var notations = [...]notation{
	Set:      {"{", ", ", "", "}"},
	Sequence: {"<<", ", ", "", ">>"},
	Record:   {"[", ", ", " |-> ", "]"},
	Function: {"(", " @@ ", " :> ", ")"},
}

// Value is the outermost level of a value. Only records and functions have keys.
type Value struct {
	Kind        Kind
	Keys, Items []string
}

// token returns the length of the first token of text and its effect on the nesting depth.
// A token is a bracket, a string literal or any other byte.
func token(text string) (length, nesting int) {
	switch text[0] {
	case '{', '[', '(':
		return 1, 1
	case '}', ']', ')':
		return 1, -1
	case '<':
		if strings.HasPrefix(text, "<<") {
			return 2, 1
		}
	case '>':
		if strings.HasPrefix(text, ">>") {
			return 2, -1
		}
	case '"':
		for i := 1; i < len(text); i++ {
			if text[i] == '"' {
				return i + 1, 0
			} else if text[i] == '\\' {
				i++
			}
		}
		return len(text), 0
	}
	return 1, 0
}

// structural marks the bytes that can start a bracket or a string.
var structural = [256]bool{'{': true, '}': true, '[': true, ']': true, '(': true, ')': true, '<': true, '>': true, '"': true}

// split divides text at the separators outside brackets and strings. It reports
// whether the brackets are balanced.
func split(text, separator string) (parts []string, balanced bool) {
	start, depth := 0, 0
	for i := 0; i < len(text) && depth >= 0; {
		if depth > 0 {
			for i+1 < len(text) && !structural[text[i]] {
				i++
			}
		} else if text[i] == separator[0] && strings.HasPrefix(text[i:], separator) {
			parts = append(parts, text[start:i])
			i += len(separator)
			start = i
			continue
		}
		length, nesting := token(text[i:])
		i, depth = i+length, depth+nesting
	}
	if text != "" {
		parts = append(parts, text[start:])
	}
	return parts, depth == 0
}

// startDepth returns the depth at which to start taking a value apart. Each level costs a pass
// over the text, so a value whose innermost parts are out of reach gets only a few levels.
func startDepth(text string) int {
	const levels = 3
	for i, depth := 0, 0; i < len(text); {
		if !structural[text[i]] {
			i++
			continue
		}
		length, nesting := token(text[i:])
		if i, depth = i+length, depth+nesting; depth > maxDepth {
			return maxDepth + 1 - levels
		}
	}
	return 0
}

// Parse takes apart the outermost level of a value that is nested depth levels deep.
func Parse(text string, depth int) Value {
	if depth > maxDepth || len(text) > maxBytes {
		return Value{}
	}
	for k := Set; k <= Function; k++ {
		if n := notations[k]; strings.HasPrefix(text, n.open) && strings.HasSuffix(text, n.close) {
			return parseItems(k, text[len(n.open):len(text)-len(n.close)])
		}
	}
	return Value{}
}

func parseItems(k Kind, text string) Value {
	items, balanced := split(text, notations[k].separator)
	if !balanced {
		return Value{}
	}
	n := Value{Kind: k, Items: items}
	if notations[k].arrow == "" {
		return n
	}
	for i, item := range items {
		pair, _ := split(item, notations[k].arrow)
		if len(pair) != 2 {
			return Value{}
		}
		n.Keys, n.Items[i] = append(n.Keys, pair[0]), pair[1]
	}
	return n
}

// entries returns the items of n, each with its key if it has one.
func (n Value) entries() []string {
	entries := slices.Clone(n.Items)
	for i, key := range n.Keys {
		entries[i] = key + notations[n.Kind].arrow + entries[i]
	}
	return entries
}

func (k Kind) join(entries []string) string {
	return notations[k].open + strings.Join(entries, notations[k].separator) + notations[k].close
}

// Entries yields the keys and the items of a record, a function or a sequence. It yields nothing for another value.
func Entries(text string) iter.Seq2[string, string] {
	return func(yield func(key, item string) bool) {
		n := Parse(text, 0)
		for i, item := range n.Items {
			if n.Kind == Set || !yield(n.key(i), item) {
				return
			}
		}
	}
}

var separators = strings.NewReplacer(",", ", ", "|->", " |-> ", ":>", " :> ", "@@", " @@ ")

// Respace gives a value that a user has written the spacing of a trace. It keeps the spaces in strings.
func Respace(text string) string {
	var out strings.Builder
	for {
		plain, _, hasString := strings.Cut(text, `"`)
		out.WriteString(separators.Replace(strings.Join(strings.Fields(plain), "")))
		if !hasString {
			return out.String()
		}
		length, _ := token(text[len(plain):])
		out.WriteString(text[len(plain):][:length])
		text = text[len(plain)+length:]
	}
}

// Equal reports whether two texts are the same value. The order of elements and fields
// may differ, because it depends on where strings first appear in a specification.
func Equal(a, b string) bool {
	return a == b || len(a) == len(b) && byteSum(a) == byteSum(b) && canonical(a, 0) == canonical(b, 0)
}

// byteSum is a cheap hash that does not change when text is reordered.
func byteSum(text string) (sum uint32) {
	for i := range len(text) {
		sum += uint32(text[i]) * uint32(text[i])
	}
	return sum
}

// canonical returns text with its elements and fields in alphabetical order.
func canonical(text string, depth int) string {
	n := Parse(text, depth)
	if n.Kind == Atom {
		return text
	}
	for _, list := range [][]string{n.Keys, n.Items} {
		for i := range list {
			list[i] = canonical(list[i], depth+1)
		}
	}
	entries := n.entries()
	if n.Kind != Sequence {
		slices.Sort(entries)
	}
	return n.Kind.join(entries)
}
