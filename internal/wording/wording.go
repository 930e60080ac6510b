// Package wording maps the stable names in JSON and stored files to displayed text.
// The tables are keyed by model name because a stored trace or matrix is displayed
// without building its model.
package wording

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Table holds display text by model and stable name. Models fill it during initialization.
type Table map[string]map[string]string

// Display text for constants, impacts and property families.
var Constants, Impacts, Families = Table{}, Table{}, Table{}

// Phrases that describe a setting, keyed by "alias=value": the faulty behavior that
// it removes, the behavior that it requires, and the feature that it enables.
var Causes, Fixes, Features = Table{}, Table{}, Table{}

// Setting returns the table's phrase for a constant and value, or "".
func (t Table) Setting(model, name, value string) string {
	return t[model][Constant(model, name)+"="+value]
}

// Constant returns the alias of a constant, or its name if it has none.
func Constant(model, name string) string { return cmp.Or(Constants[model][name], name) }

// Impact returns the display text of an impact.
func Impact(model, name string) string { return cmp.Or(Impacts[model][name], name) }

// Family returns the heading of a property family.
func Family(model, name string) string { return cmp.Or(Families[model][name], name) }

// Fields holds the display text of the fields of a view whose names are abbreviated.
var Fields = Table{}

// Field returns the display text of a field of a view.
func Field(model, name string) string { return cmp.Or(Fields[model][name], name) }

// token matches a word or path, with the comparison or assigned value that follows it.
var token = regexp.MustCompile(`([\w/-]+(?:\.\w+)*)(=[\w|-]+| <= |>\d)?`)

// Condition renames the constants in a list of names or conditions, such as
// "kills or fences>1". It must not be used on prose.
func Condition(model, text string) string { return rename(model, text, true) }

// Text renames the constants in a generated sentence. A name that could be an
// English word is renamed only if a value follows it, as in "kills=1".
func Text(model, text string) string { return rename(model, text, false) }

func rename(model, text string, bare bool) string {
	return token.ReplaceAllStringFunc(text, func(match string) string {
		parts := token.FindStringSubmatch(match)
		if name, value := parts[1], parts[2]; bare || value != "" || strings.Contains(name, "_") {
			return Constant(model, name) + value
		}
		return match
	})
}

var lookupCode = regexp.MustCompile(`^[RVAKBCD]\d+[a-z]?$`)

// Refs returns references without lookup codes such as R07.
func Refs(refs []string) []string {
	return slices.DeleteFunc(slices.Clone(refs), lookupCode.MatchString)
}

// Ref is Refs for a comma-separated list.
func Ref(refs string) string { return strings.Join(Refs(strings.Split(refs, ", ")), ", ") }

// ModelOf returns the model that declares exactly these impacts, or "".
// A stored matrix lists its model's impacts but not its name.
func ModelOf(impacts []string) string {
	for model, table := range Impacts {
		if len(table) == len(impacts) && !slices.ContainsFunc(impacts, func(name string) bool { return table[name] == "" }) {
			return model
		}
	}
	return ""
}
