package registry

// This file describes the steps of a script for its result.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model/profile/wording"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/traces/explanation/page"
)

// outline describes the steps of a script up to the first that fails.
func outline(vocab *wording.Vocabulary, sc schedule.Script, run *schedule.Run[transition.State]) (steps []page.ScriptStep) {
	words, taken := vocab.Diagram, 0
	for i, step := range sc.Steps {
		before, s := taken, page.ScriptStep{}
		for taken < len(run.Taken) && run.Taken[taken].Step <= i+1 {
			taken++
		}
		s.Actions = taken
		if run.Failure != nil && run.Failure.Step <= i+1 {
			s.Event = step.Command.String() + " (fails)"
			return append(steps, s)
		}
		if format, known := words.Commands[step.Command.Name]; format != "" && len(step.Command.Args) > 0 {
			s.Event = fmt.Sprintf(format, english.List(step.Command.Args[0].Values, "and"))
		} else if !known && taken == before {
			s.Event = step.Command.String()
		}
		if i := slices.IndexFunc(step.Expect, func(w schedule.Want) bool { return w.Key == "refused" }); i >= 0 {
			s.Event = step.Command.String() + " is refused: " + strings.Join(step.Expect[i].Values, ", ")
		}
		s.Observed, s.Note = observed(words.Observed, step.Expect), strings.Join(strings.Fields(step.Note), " ")
		if j := slices.IndexFunc(run.Skipped, func(f schedule.Failure) bool { return f.Step == i+1 }); j >= 0 {
			s = page.ScriptStep{Actions: taken, Event: step.Command.String() + " (" + deviation(run.Skipped[j]) + ")"}
		}
		steps = append(steps, s)
	}
	return steps
}

// observed returns the expectations of a step that have a label, such as "error NOT_ENOUGH_REPLICAS".
func observed(keys []wording.Labeled, wants []schedule.Want) (facts []string) {
	for _, key := range keys {
		text := key.Label
		for _, w := range wants {
			if w.Key == key.Field && !slices.Equal(w.Values, []string{"none"}) {
				text += " " + strings.TrimPrefix(w.Of+"=", "=") + strings.Join(w.Values, ", ")
			}
		}
		if text != key.Label {
			facts = append(facts, text)
		}
	}
	return facts
}
