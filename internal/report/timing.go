package report

// This file describes a search of every timing of some events.

import (
	"strings"

	"mc/explorer"
)

// Timing has the events that a search kept in their order, while it tried every order of the other actions.
type Timing struct {
	Events []TimingEvent `json:"events"`
}

// TimingEvent is a write, a fault or a request.
type TimingEvent struct {
	Action   string `json:"action"`
	Required bool   `json:"required,omitempty"` // no run omits the event and continues
	Taken    bool   `json:"taken"`              // some run has the event
}

// scope returns the lines that say what the search kept fixed. The receiver may be nil.
func (t *Timing) scope() []string {
	if t == nil {
		return nil
	}
	var actions []string
	freedom := "Every other step has any timing, and a run may stop early or omit events."
	for _, e := range t.Events {
		if actions = append(actions, e.Action); e.Required {
			actions[len(actions)-1] += " (!)"
			freedom = "Every other step has any timing. A run may stop early or omit events, but never skips one with (!)."
		}
	}
	if actions == nil {
		return []string{"Fixed events: none"}
	}
	return []string{"Fixed events, in order: " + strings.Join(actions, "; "), freedom}
}

// timingAdvice says how to finish a search of every timing that a limit has stopped, or returns nil.
func (o *Outcome) timingAdvice() []string {
	if o.Timing == nil || len(o.Cut.Reasons) == 0 || o.Cut.By(explorer.Interrupted) {
		return nil
	}
	return []string{"these events have too many timings; use fewer records or faults, or raise the limit"}
}
