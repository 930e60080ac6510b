package report

// This file describes a search of every timing of some events.

import (
	"cmp"
	"slices"
	"strings"

	"mc/explorer"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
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

	Differences   []Key `json:"differences,omitempty"`     // the switches in which the design differs from the incident's protocol
	OriginalHolds bool  `json:"original_holds,omitempty"`  // the unedited module passes with the design's constants too
	FailsAfterEnd bool  `json:"fails_after_end,omitempty"` // a counterexample continues with the returns of the brokers
	IsStuck       bool  `json:"stuck,omitempty"`           // the partition cannot recover after Run

	// Run describes [Outcome.DesignRun] beside the incident.
	Run []IncidentRow `json:"run,omitempty"`
}

// IncidentRow says what the incident and a run of the design do from one event to the next.
type IncidentRow struct {
	Step     string `json:"step"`  // the number of the event, or a word for a row after the incident
	Event    string `json:"event"` // in the words of a script
	Incident string `json:"incident"`
	Design   string `json:"design"`
}

// TimingEvent is a write, a fault or a request.
type TimingEvent struct {
	Action   string `json:"action"`
	Required bool   `json:"required,omitempty"` // no run omits the event and continues
	Taken    bool   `json:"taken"`              // some run has the event
}

// timingScope returns the lines that say what a search of timings kept fixed, and how a design differs from its incident.
func (t *writer) timingScope() []string {
	timing := t.Outcome.Timing
	switch {
	case timing == nil:
		return nil
	case timing.Incident == nil:
		return timing.fixedEvents()
	}
	var settings []string
	for _, k := range timing.Incident.Differences {
		settings = append(settings, k.Name+" = "+k.Value)
	}
	lines := field("Differences from the incident's protocol", settings...)
	if tableListsEvents := t.designRun() != nil && !t.style.Verbose; tableListsEvents || len(timing.Events) == 0 {
		return lines
	}
	return append(lines, timing.fixedEvents()...)
}

// fixedEvents returns the lines that list the events.
func (t *Timing) fixedEvents() []string {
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
		case i >= 0 && o.Verdict == model.Holds && in.OriginalHolds:
			return "the design keeps the record with any timing, but so does the unedited module"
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

// designRun returns the table of the run that survives an incident or stays stuck. It returns nil if the result shows a trace.
func (r *Report) designRun() *explanation.Beside {
	if r.Outcome.DesignRun == nil || r.Trace() != nil {
		return nil
	}
	table := &explanation.Beside{Heading: "In this run, the design survives the incident:", Titles: [2]string{"the incident", "the design"}}
	if r.Outcome.Timing.Incident.IsStuck {
		table.Heading = "After this run, the partition cannot recover:"
	}
	for _, row := range r.Outcome.Timing.Incident.Run {
		table.Rows = append(table.Rows, contrast.Row{Steps: row.Step, Event: row.Event, Outcomes: [2]string{row.Incident, row.Design}})
	}
	return table
}

// continuation returns a sentence if a counterexample continues after its incident. The receiver may be nil.
func (t *Timing) continuation() []string {
	if t == nil || t.Incident == nil || !t.Incident.FailsAfterEnd {
		return nil
	}
	return []string{"The counterexample continues after the incident: the sessions of stopped brokers expire, and the brokers return."}
}

// TraceToSave returns the trace that the text shows, or else the run of a design through its incident. It may return nil.
func (r *Report) TraceToSave() *traces.File { return cmp.Or(r.Trace(), r.Outcome.DesignRun) }
