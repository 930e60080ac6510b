package prove

// This file states a theorem in a sentence.

import (
	"slices"
	"strings"
)

// statesTheorem reports whether the first sentence has all that a reader needs to know of the constants.
func (r *Report) statesTheorem() bool {
	return r.proved() && r.Title != "" && len(r.request.Parameters) > 0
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
	for _, p := range r.request.Parameters {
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
