package report

// This file describes a search of every timing of some events.

import (
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/model"
	"mc/traces"
)

// Timing has the events that a search kept in their order, while it tried every order of the other actions.
type Timing struct {
	Events   []TimingEvent `json:"events"`
	Incident *Incident     `json:"incident,omitempty"` // nil if the events are those of the model's own script
}

// Incident is a trace or a script of a Go model whose events a TLA+ module has run.
type Incident struct {
	Name      string `json:"name"`
	Model     string `json:"model"`
	Guarantee string `json:"guarantee"` // the property that says that the module keeps its records

	// OriginalHolds says that the unedited module passes too. With the constants in Reproduced, it does not.
	OriginalHolds bool  `json:"original_holds,omitempty"`
	Reproduced    []Key `json:"reproduced_with,omitempty"`
}

// TimingEvent is a write, a fault or a request.
type TimingEvent struct {
	Action   string `json:"action"`
	Required bool   `json:"required,omitempty"` // no run omits the event and continues
	Taken    bool   `json:"taken"`              // some run has the event
}

// scope returns the lines that say what the search kept fixed. The receiver may be nil.
func (t *Timing) scope() []string {
	if t == nil || t.Incident != nil && len(t.Events) == 0 {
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

// Takes reports whether some run has an event of the named action. If lastArgument is not empty, the event must end with it.
func (t *Timing) Takes(action, lastArgument string) bool {
	return slices.ContainsFunc(t.Events, func(e TimingEvent) bool {
		words := strings.Fields(e.Action)
		return e.Taken && words[0] == action && (lastArgument == "" || words[len(words)-1] == lastArgument)
	})
}

// omittedBy returns a sentence that names the events that a trace of the outcome omits, or nil.
func (o *Outcome) omittedBy(f *traces.File) []string {
	for _, p := range o.Properties {
		if p.Trace == f && p.OmittedEvents != nil {
			return []string{"The trace omits these events: " + strings.Join(p.OmittedEvents, "; ")}
		}
	}
	return nil
}

// timingAdvice says how to finish a search of every timing that a limit has stopped, or returns nil.
func (o *Outcome) timingAdvice() []string {
	if o.Timing == nil || len(o.Cut.Reasons) == 0 || o.Cut.By(explorer.Interrupted) {
		return nil
	}
	return []string{"these events have too many timings; use fewer records or faults, or raise the limit, as limits.states does in a spec"}
}

// timingAnswer rewords the count of the verdicts for a search of every timing.
func (r *Report) timingAnswer(count string) string {
	o := r.Outcome
	if o.Timing == nil {
		return count
	}
	if in := o.Timing.Incident; in != nil {
		i := slices.IndexFunc(o.Properties, func(p Property) bool { return p.Name == in.Guarantee })
		switch {
		case i >= 0 && o.Properties[i].Verdict == model.Violated:
			count = "the design loses a committed record"
		case i >= 0 && o.Verdict == model.Holds:
			count = "the design keeps the record"
		case o.Verdict != model.Violated && r.open():
			return ""
		}
	}
	switch o.Verdict {
	case model.Violated:
		return count + " with some timing"
	case model.Holds:
		return count + " with any timing"
	}
	return count
}

// comparison says what the unedited module does with an incident that a design passes. The receiver may be nil.
func (t *Timing) comparison() []string {
	if t == nil || t.Incident == nil || !t.Incident.OriginalHolds {
		return nil
	}
	var settings []string
	for _, k := range t.Incident.Reproduced {
		settings = append(settings, k.Name+"="+k.Value)
	}
	const also = "With these constants, the unedited module keeps the record too. "
	if settings == nil {
		return []string{also + "It also does with the constants that come closest to the incident's protocol."}
	}
	return []string{also + "To reproduce the violation there, set " + english.List(settings, "and") + "."}
}
