package specfile

import (
	"mc/internal/base/textenc"
	"regexp"
	"strings"

	"github.com/goccy/go-yaml/ast"
)

// specKey matches a key that is typical of a spec in text that does not parse.
var specKey = regexp.MustCompile(`\b(model|expect)\b["']?[\s\pZ]*:`)

// IsOtherData reports whether a YAML file clearly holds something other than a spec,
// such as a lesson or a CI workflow. It returns false for an unreadable file and for
// a spec with mistakes, so that Read reports them.
func IsOtherData(file string) bool {
	data, err := readBounded(file)
	if err != nil {
		return false
	}
	text := textenc.Decode(data)
	body, problem := newDecoder(file, text).body(text, textenc.IsValid(data))
	mapping, ok := body.(*ast.MappingNode)
	if problem != nil || !ok || len(data) > maxFile {
		_, isList := body.(*ast.SequenceNode)
		return isList || !specKey.MatchString(strings.ReplaceAll(text, "\x00", "")) // A spec in another encoding has zero bytes.
	}
	known, has, unknown := keys(New("", Place{})), map[string]bool{}, 0
	for _, entry := range mapping.Values {
		if key := entry.Key.GetToken().Value; known[key] != nil {
			has[key] = true
		} else {
			unknown++
		}
	}
	switch {
	case has["expect"]:
		return false
	case has["model"]:
		return !has["name"] && unknown > len(has)
	}
	return !has["name"] || unknown > 1 && !has["check"] && !has["set"]
}
