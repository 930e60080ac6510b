// Package display maps stable identifiers to the text that explain, list and matrix print.
package display

import (
	"regexp"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/profile/wording"
)

// Kind is the display name of a property kind.
func Kind(kind string) string {
	switch kind {
	case model.Always.String():
		return "invariant"
	case model.Step.String():
		return "action property"
	case model.Reachable.String(), model.ReachableStep.String():
		return "reachability goal"
	}
	return "liveness"
}

// Impact says in a sentence what it means to users if a property is violated or a goal is reached.
func Impact(vocab *wording.Vocabulary, kind, impact string) string {
	event := "Impact if violated: "
	if kind == model.Reachable.String() || kind == model.ReachableStep.String() {
		event = "Impact if reached: "
	}
	return event + vocab.Impact(impact) + "."
}

var ticket = regexp.MustCompile(`^kafka-(\d+)`)

// Refs returns references without catalog codes such as R07.
func Refs(refs []string) []string { return wording.Refs(refs) }

// Scenario shortens the name of a spec that is named after a ticket, and returns other names unchanged.
func Scenario(spec string, _ []string) string {
	if !ticket.MatchString(spec) {
		return spec
	}
	return ticket.ReplaceAllString(strings.TrimSuffix(strings.TrimSuffix(spec, "-broken"), "-search"), "KAFKA-$1")
}

// After gives the length of a trace with the given number of states in steps: "after 9 steps".
func After(states int) string {
	if states == 2 {
		return "after 1 step"
	}
	return "after " + strconv.Itoa(states-1) + " steps"
}
