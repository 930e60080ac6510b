// Package coach searches from a student's position for the goal of an exercise or a challenge.
package coach

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/traces"
)

// defaultMaxStates keeps a search within a few seconds in WebAssembly.
const defaultMaxStates = 500_000

// Task describes the trace that a student must find.
type Task struct {
	Session   *registry.Session // the model with the allowed faults; Advise changes its position
	Goal      string            // the property to violate or to reach
	Scope     string            // describes what Session allows, as in "the faults that the hints cover"
	Given     int               // the number of first steps that the student cannot undo
	MaxSteps  int               // includes the given steps; 0 means no limit
	MaxStates uint64            // for each search; 0 selects the default
	Labels    map[string]string // the names of records
	TooLong   string            // replaces the text of a dead end, if the steps reach the goal but exceed MaxSteps

	// Accepts reports whether a trace that reaches the goal also meets the task's other conditions. It may be nil.
	Accepts func(steps []string) bool
}

// Status classifies a position.
type Status string

// The statuses of a position.
const (
	Reached   Status = "reached"
	Reachable Status = "reachable"
	DeadEnd   Status = "dead-end"
	Outside   Status = "outside" // the steps exceed the allowed faults
	Unknown   Status = "unknown"
)

// Advice says how far the goal is from a position.
type Advice struct {
	Status   Status `json:"status"`
	Text     string `json:"text"`               // does not reveal the next step
	Distance int    `json:"distance,omitempty"` // the fewest steps that reach the goal
	Next     string `json:"next,omitempty"`     // the action of the first of those steps
	Hint     string `json:"hint,omitempty"`     // describes Next
	Back     *int   `json:"back,omitempty"`     // the last step after which the goal is reachable

	Reason string `json:"-"` // Text without the request to undo steps; set only with Back
}

// AtGoal returns the advice for a finished task.
func AtGoal() *Advice { return &Advice{Status: Reached, Text: "You have reached the goal."} }

// Advise searches from the position after the steps, which include the given ones.
func (t *Task) Advise(ctx context.Context, steps []string) (*Advice, error) {
	advice, err := t.assess(ctx, steps)
	if err != nil || !advice.needsUndo() {
		return advice, err
	}
	for n := len(steps) - 1; n >= t.Given; n-- {
		earlier, err := t.assess(ctx, steps[:n])
		if err != nil {
			return nil, err
		}
		if earlier.needsUndo() {
			continue
		}
		if earlier.Status != Unknown {
			advice.Back, advice.Reason = &n, advice.Text
			advice.Text += fmt.Sprintf(" Undo the last %s to return to step %d.", lastSteps(len(steps)-n), n)
		}
		break
	}
	return advice, nil
}

func lastSteps(n int) string {
	if n == 1 {
		return "step"
	}
	return english.Count(n, "step")
}

func (a *Advice) needsUndo() bool { return a.Status == DeadEnd || a.Status == Outside }

// assess classifies one position.
func (t *Task) assess(ctx context.Context, steps []string) (*Advice, error) {
	if t.MaxSteps > 0 && len(steps) > t.MaxSteps {
		return t.deadEnd(), nil
	}
	err := t.Session.Follow(steps)
	stopped, isOutside := errors.AsType[*registry.Stopped](err)
	if err != nil && !isOutside {
		return nil, err
	}
	switch passed, err := t.hasPassedGoal(); {
	case err != nil:
		return nil, err
	case passed:
		return t.along(steps, nil), nil
	case isOutside:
		return &Advice{Status: Outside, Text: fmt.Sprintf("Step %d exceeds %s.", stopped.Step, t.Scope)}, nil
	}
	return t.search(ctx, steps)
}

// hasPassedGoal reports whether any step of the session reaches the goal.
func (t *Task) hasPassedGoal() (bool, error) {
	for n := range t.Session.Steps() + 1 {
		if judged, err := t.Session.JudgeAt(t.Goal, n); err != nil || judged.Decided {
			return err == nil, err
		}
	}
	return false, nil
}

// search looks for the goal from the session's position, to which the steps lead.
func (t *Task) search(ctx context.Context, steps []string) (*Advice, error) {
	seek, err := t.Session.Seek([]string{t.Goal})
	if err != nil { // A search cannot aim at every kind of property.
		return unknown("it cannot search for the property " + t.Goal), nil
	}
	options := explorer.Options{Workers: 1, MaxStates: cmp.Or(t.MaxStates, defaultMaxStates)}
	if t.MaxSteps > 0 {
		options.MaxDepth = t.MaxSteps - len(steps) + 1 // The position itself has depth 1.
	}
	way, err := seek(ctx, options)
	switch err = cmp.Or(err, ctx.Err()); {
	case err != nil:
		return nil, err
	case way.Failure != nil:
		return nil, way.Failure
	case way.Property != "":
		return t.along(steps, way.Names), nil
	case way.Result.Whole, t.MaxSteps > 0 && way.Result.Depth >= options.MaxDepth:
		return t.deadEnd(), nil
	}
	return unknown("the search stopped at a limit"), nil
}

// along returns the advice for the session's position, from which rest is a shortest trace to the goal.
func (t *Task) along(steps, rest []string) *Advice {
	if t.Accepts != nil && !t.Accepts(slices.Concat(steps, rest)) {
		return unknown("the shortest continuation misses a condition of the exercise")
	}
	if len(rest) == 0 {
		return AtGoal()
	}
	enabled := t.Session.Enabled()
	next := enabled[slices.IndexFunc(enabled, func(e registry.Enabled) bool { return e.Name == rest[0] })]
	return &Advice{Status: Reachable, Text: fmt.Sprintf("The goal is %s away.", english.Count(len(rest), "step")),
		Distance: len(rest), Next: next.Name, Hint: (&traces.File{Labels: t.Labels}).Labelled(next.Title)}
}

func (t *Task) deadEnd() *Advice {
	if t.TooLong != "" {
		return &Advice{Status: DeadEnd, Text: t.TooLong}
	}
	text := "The goal can no longer be reached"
	if t.MaxSteps > 0 {
		text += " within " + english.Count(t.MaxSteps-t.Given, "added step")
	}
	return &Advice{Status: DeadEnd, Text: text + " with " + t.Scope + "."}
}

func unknown(reason string) *Advice {
	return &Advice{Status: Unknown, Text: "mc does not know how far the goal is, because " + reason + "."}
}
