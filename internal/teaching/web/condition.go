package web

import (
	"slices"
	"strings"

	"mc/model"
)

// conditionText turns a condition in the notation of [model.Unmet], such as
// "crashes or mode=a|b", into a clause. The names are in backticks.
func conditionText(constants []model.Constant, condition string) string {
	var clauses []string
	for one := range strings.SplitSeq(condition, " or ") {
		name, least, hasLeast := strings.Cut(one, ">")
		name, values, hasValues := strings.Cut(name, "=")
		var c model.Constant
		if i := slices.IndexFunc(constants, func(c model.Constant) bool { return c.Name == name }); i >= 0 {
			c = constants[i]
		}
		name = "`" + name + "`"
		clause := "you set " + name + " above 0"
		switch {
		case hasLeast:
			clause = "you set " + name + " above " + least
		case hasValues:
			clause = "you set " + name + ` to "` + strings.ReplaceAll(values, "|", `" or "`) + `"`
		case c.Switch:
			clause = "you turn on " + name
		case len(c.Choices) > 0:
			clause = "you change " + name + ` from "` + c.Choices[0] + `"`
		}
		clauses = append(clauses, clause)
	}
	return strings.Join(clauses, ", or if ")
}
