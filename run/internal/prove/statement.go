package prove

// This file states a built-in theorem in a sentence.

import (
	"slices"
	"strings"
)

// Statement has the words that qualify the title of each case of a built-in theorem.
type Statement struct {
	Parameters []Parameter `yaml:"parameters"`
	Caveat     string      `yaml:"caveat"` // what the theorem is not about
}

// Parameter is a constant that the sentence names.
type Parameter struct {
	Constant string `yaml:"constant"`
	Given    string `yaml:"given"` // the words before its value
	Any      string `yaml:"any"`   // the words for an arbitrary value
}

// Covers reports whether a title remains true under settings of the form NAME=VALUE.
func (s Statement) Covers(settings []string) bool {
	return !slices.ContainsFunc(settings, func(setting string) bool {
		name, _, _ := strings.Cut(setting, "=")
		return !slices.ContainsFunc(s.Parameters, func(p Parameter) bool { return p.Constant == strings.TrimSpace(name) })
	})
}

// statesTheorem reports whether the first sentence has all that a reader needs to know of the constants.
func (r *Report) statesTheorem() bool {
	return r.proved() && r.Title != "" && len(r.request.Statement.Parameters) > 0
}

func (r *Report) isArbitrary(constant string) bool {
	return succeeded(r.Any) && slices.Contains(r.request.Any, constant)
}

// theorem returns the title, with the values of the parameters.
func (r *Report) theorem() string {
	if !r.statesTheorem() {
		return r.Title
	}
	var conditions []string
	for _, p := range r.request.Statement.Parameters {
		if r.isArbitrary(p.Constant) {
			conditions = append(conditions, p.Any)
		} else {
			conditions = append(conditions, p.Given+" "+r.Constants[p.Constant])
		}
	}
	if r.bounded() {
		conditions = append(conditions, "the bounds below")
	}
	return strings.TrimSuffix(r.Title, ".") + ", for " + enumerate(conditions) + "."
}
