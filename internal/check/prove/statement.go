package prove

// This file states a theorem in a sentence.

import (
	"maps"
	"slices"
	"strings"

	"mc/internal/base/english"
)

// statesTheorem reports whether the first sentence has all that a reader needs to know of the constants.
func (r *Report) statesTheorem() bool {
	return r.proved() && r.Title != "" && len(r.request.Parameters) > 0
}

func (r *Report) isArbitrary(constant string) bool {
	return succeeded(r.Any) && slices.Contains(r.request.Any, constant)
}

// constants lists the constants with the values that the proof covers.
func (r *Report) constants() (list []string) {
	for _, name := range slices.Sorted(maps.Keys(r.Constants)) {
		switch value := r.Constants[name]; {
		case r.isArbitrary(name):
			list = append(list, "any "+name)
		case strings.HasPrefix(value, "<-"):
			list = append(list, name+" "+value)
		case value != name:
			list = append(list, name+" = "+value)
		}
	}
	return list
}

// parameters is like constants for the parameters of the theorem, in the words of the spec.
func (r *Report) parameters() (list []string) {
	for _, p := range r.request.Parameters {
		if r.isArbitrary(p.Constant) {
			list = append(list, p.Any)
		} else {
			list = append(list, p.Given+" "+r.Constants[p.Constant])
		}
	}
	return list
}

// forConstants continues "proved" or "holds" with the parameters of the theorem, or else with all constants.
func (r *Report) forConstants() string {
	list := r.constants()
	if r.statesTheorem() {
		list = r.parameters()
	}
	if len(list) == 0 {
		return ""
	}
	return " for " + english.List(list, "and")
}

// withProtocol names the protocol that a theorem covers. Any other proof lists all of its constants.
func (r *Report) withProtocol() string {
	var settings []string
	for _, name := range r.request.Protocol {
		settings = append(settings, name+" = "+r.Constants[name])
	}
	if settings == nil || !r.statesTheorem() {
		return ""
	}
	return ", with " + english.List(settings, "and")
}

// theorem returns the title, with the values of the parameters.
func (r *Report) theorem() string {
	if !r.statesTheorem() {
		return r.Title
	}
	conditions := r.parameters()
	if r.bounded() {
		conditions = append(conditions, "the bounds below")
	}
	return strings.TrimSuffix(r.Title, ".") + ", for " + english.List(conditions, "and") + "."
}
