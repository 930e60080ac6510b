package itfvalue

// This file writes the parts of ITF that do not depend on other values.

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/tlatext"
)

// The variables in which Quint has the action that led to a state, and its arguments.
const (
	ActionTaken = "mbt::actionTaken"
	NondetPicks = "mbt::nondetPicks"
)

// Init is the action that leads to the first state.
const Init = "init"

// itf-py turns a record into a named tuple, so every field name must be a Python
// identifier that is not a keyword and does not start with an underscore.
var (
	pythonKeywords = strings.Fields(`False None True and as assert async await break class continue def del elif else
		except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield`)
	notIdentifier = regexp.MustCompile(`[^\pL\d_]`)
	leadingLetter = regexp.MustCompile(`^\pL`)
)

// FieldNames returns distinct names that itf-py accepts for the fields of a record.
func FieldNames(keys []string) (names []string) {
	for _, key := range keys {
		name := identifier(key)
		looksLikeVariant := key == "tag" && len(keys) == 2 && slices.Contains(keys, "value")
		if looksLikeVariant || slices.Contains(pythonKeywords, name) {
			name += "_"
		}
		for name != key && (slices.Contains(keys, name) || slices.Contains(names, name)) {
			name += "_"
		}
		names = append(names, name)
	}
	return names
}

// identifier returns a form of key that consists of letters, digits and underscores, and starts with a letter.
func identifier(key string) string {
	if isPlainWord(key) {
		return key
	}
	name := notIdentifier.ReplaceAllString(key, "_")
	if !leadingLetter.MatchString(name) {
		return "f" + name
	}
	return name
}

// isPlainWord reports whether text consists of ASCII letters. Most names do, and they need no slow conversion.
func isPlainWord(text string) bool {
	isOther := func(r rune) bool { return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') }
	return text != "" && !strings.ContainsFunc(text, isOther)
}

// AppendString appends a JSON string, without the escapes for HTML.
func AppendString(out []byte, text string) []byte {
	if isPlainWord(text) {
		return append(append(append(out, '"'), text...), '"')
	}
	buffer := bytes.NewBuffer(out)
	encoder := json.NewEncoder(buffer)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(text) // A string can always be encoded.
	return bytes.TrimSuffix(buffer.Bytes(), []byte("\n"))
}

// AppendAtom appends a value without parts. It writes an integer as a JSON number.
func AppendAtom(out []byte, text string) []byte {
	switch {
	case text == "TRUE" || text == "FALSE" || tlatext.IsInteger(text):
		return append(out, strings.ToLower(text)...)
	case tlatext.IsModelValue(text):
		return AppendString(out, text)
	}
	if content, err := strconv.Unquote(text); err == nil {
		return AppendString(out, content)
	}
	return append(AppendString(append(out, `{"#unserializable":`...), text), '}')
}

// AppendSome appends the option that holds an argument. It adds the field "kind" if the value has
// a form such as #bigint or #set. With only a tag and a value, itf-py would take that form
// for a record, and fail.
func AppendSome(out, value []byte) []byte {
	out = append(append(out, `{"tag":"Some","value":`...), value...)
	if form, tagged := bytes.CutPrefix(value, []byte(`{"#`)); tagged {
		kind, _, _ := bytes.Cut(form, []byte(`"`))
		out = AppendString(append(out, `,"kind":`...), string(kind))
	}
	return append(out, '}')
}
