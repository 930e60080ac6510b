package registry

// This file recognizes the steps of a trace after an edit of its model. The name of a step has only
// the position of its outcome among those of its action, and an edit can change that position.

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"

	"mc/model/transition"
)

// outcomeLength is the number of characters in an outcome, each of which has six bits.
const outcomeLength = 6

// OutcomeAt identifies the values that step n has assigned. For n = 0, it identifies the initial state.
func (s *Session) OutcomeAt(n int) string {
	if n == 0 {
		return s.outcome(nil, s.path.Start)
	}
	return s.outcome(s.fieldsOf(prefix(s.path, n-1).Last()), s.path.Steps[n-1].After)
}

func (s *Session) fieldsOf(state transition.State) []string {
	return fieldTexts(s.m.Describe(state.Ptr()))
}

// outcome returns a digest of the fields that differ from those before. It therefore survives
// the addition of a variable that the step does not change.
func (s *Session) outcome(before []string, after transition.State) string {
	changed := slices.DeleteFunc(s.fieldsOf(after), func(field string) bool { return slices.Contains(before, field) })
	slices.Sort(changed)
	sum := sha256.Sum256([]byte(strings.Join(changed, "\n")))
	return base64.RawURLEncoding.EncodeToString(sum[:])[:outcomeLength]
}

// Relocate returns the initial state and the names of the steps that have the given results of
// OutcomeAt in this model. A choice that has lost its outcome keeps its position if that exists, and
// otherwise gets the first one. The steps from the first disabled action onward keep their names.
func (s *Session) Relocate(start int, names, outcomes []string) (_ int, _ []string, err error) {
	defer s.entry.guard(&err)
	choose := func(n, position int, before []string, states []transition.State) int {
		if position < 0 || position >= len(states) {
			position = 0
		}
		isRecorded := func(state transition.State) bool { return s.outcome(before, state) == outcomes[n] }
		if n >= len(outcomes) || len(states) == 1 || isRecorded(states[position]) {
			return position
		}
		if i := slices.IndexFunc(states, isRecorded); i >= 0 {
			return i
		}
		return position
	}
	start, names = choose(0, start, nil, s.starts), slices.Clone(names)
	now := s.starts[start]
	for i, name := range names {
		action, number := splitName(name)
		steps := s.m.Outcomes(s.from(now), action)
		if len(steps) == 0 {
			break
		}
		var states []transition.State
		for _, step := range steps {
			states = append(states, step.After)
		}
		chosen := choose(i+1, number-1, s.fieldsOf(now), states)
		names[i], now = s.named(steps)[chosen], states[chosen]
	}
	return start, names, nil
}
