package profile

import "unsafe"

// Environment describes the events of a model: its faults, writes and requests. All other actions
// are steps of the protocol. A change fixes a trace if no run with the trace's events violates the property.
type Environment struct {
	// Events names the actions that are events, in addition to those that the model marks as faults.
	Events []string
	// Required names the events that protect data or change a setting. A search of every timing of a script
	// may omit any other event, but it never continues a run without one of these.
	Required []string
	// HasNoEffect, if set, reports whether a required event that a state does not enable still occurs there,
	// as a flush does on a running broker that has nothing to write.
	HasNoEffect func(state unsafe.Pointer, action string, args []string) bool `json:"-" yaml:"-"`
	// Write is the event that writes a record, which no version may prevent.
	Write string
	// Instead lists the events that replace an action in a version that lacks it.
	Instead map[string][]Substitute
	// Alternatives pairs the actions that are two outcomes of one event, in both directions. They have the same
	// parameters. A replay on another version and a search of timings may take either action for the event.
	Alternatives map[string]string
	// Enables names the constants that count or enable events. Lowering one is no fix.
	Enables []string
	// Lifted raises the bounds that steps of the protocol can use up.
	Lifted map[string]string

	// The other fields guard against an edit that disables a part of a TLA+ module.

	// Bugs names the actions that a fix may disable.
	Bugs []string
	// Faults maps each event that the protocol cannot prevent to its bound.
	Faults map[string]string
	// Progress lists the values that must still change if they change in the trace.
	Progress []Progress
}

// Progress is a variable, or a field of one, that changes while the system works.
type Progress struct {
	Variable, Field string
	Except          string // a value that is no progress
	Without         string // a clause that describes a system in which the value never changes
}

// Substitute is an event that stands for a part of another event.
type Substitute struct {
	Action string
	Args   []int // the positions of the original arguments that the action takes first
}
