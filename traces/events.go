package traces

// This file decides which steps of a changed model repeat the event of a recorded step.
//
// A step has an event, such as the restart of a broker, and an outcome, such as the winner of
// the election that follows. A replay repeats the event, and the changed model decides the outcome.

import (
	"mc/internal/base/lazyregexp"
	"mc/internal/base/tlatext"
	"mc/model"
)

var participantName = lazyregexp.New(`^"?\pL[\pL\d_]*"?$`)

// isParticipant reports whether an argument is a name, and not a number, a truth value or a collection.
func isParticipant(value string) bool {
	switch value {
	case "TRUE", "FALSE", "true", "false":
		return false
	}
	return participantName.MatchString(value)
}

// repeats reports whether a is the action of e with the same arguments, apart from its outcomes.
// A model can declare the parameter that has the outcome. For any other model, infer makes
// an outcome of each participant after the first argument.
func (r *follower) repeats(a model.Action, e *Event, infer bool) bool {
	if r.m.hasLabel(a, e) {
		return true
	}
	name := r.m.Rules[a.Rule].Name
	isSameEvent := name == e.Rule || name == r.alternatives[e.Rule]
	hasOutcomes := r.outcome != "" || infer
	if !isSameEvent || !hasOutcomes {
		return false
	}
	args := r.m.Arguments(a)
	if infer && len(args) != len(e.Args) {
		return false
	}
	for i, arg := range args {
		switch {
		case !infer && arg.Name == r.outcome:
		case i >= len(e.Args):
			return false
		case infer && i > 0 && isParticipant(arg.Value) && isParticipant(e.Args[i]):
		case !tlatext.Equal(arg.Value, e.Args[i]):
			return false
		}
	}
	return true
}
