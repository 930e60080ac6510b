package traces

import (
	"cmp"
	"slices"
	"strings"

	"mc/model"
	"mc/term"
)

// Deadlock is the name of the deadlock check.
//
// Deprecated: Use [model.DeadlockName].
const Deadlock = model.DeadlockName

// Path is an initial state and the steps taken from it.
//
// Deprecated: Use [model.Path].
type Path[S comparable] = model.Path[S]

// Step is an action and the resulting state.
//
// Deprecated: Use [model.Transition].
type Step[S comparable] = model.Transition[S]

// Cut is a step at which a replica lost records.
//
// Deprecated: Use [Truncation].
type Cut = Truncation

// Losses returns the committed records that f loses.
//
// Deprecated: Use [File.Analysis].
func Losses(f *File) []Loss { return slices.Clone(f.Analysis().Losses) }

// Condition is one part of a property in the last two states of a trace.
//
// Deprecated: Use Condition in package mc/traces/tell.
type Condition struct {
	Text   string `json:"text"`
	Before bool   `json:"before"`
	After  bool   `json:"after"`
}

// Explanation holds the conditions of a violated property and the history of the records.
//
// Deprecated: Use Explanation in package mc/traces/tell.
type Explanation struct {
	Property Property    `json:"property"`
	Verdict  string      `json:"verdict"`
	Last     string      `json:"last"`
	Parts    []Condition `json:"parts"`
	Timeline []Moment    `json:"timeline,omitempty"`
	Losses   []Loss      `json:"-"`
}

// Explain evaluates the parts of the property in the last two states of f.
//
// Deprecated: Use Explain in package mc/traces/tell.
func Explain(f *File) *Explanation {
	last := len(f.Steps)
	var parts []Condition
	for i, after := range f.Last().Parts {
		before := after
		if earlier := f.Frame(max(last-1, 0)).Parts; i < len(earlier) {
			before = earlier[i]
		}
		parts = append(parts, Condition{after.Text, before.Holds, after.Holds})
	}
	return &Explanation{f.Property, string(f.Verdict), f.Title(last), parts, f.Analysis().Timeline, Losses(f)}
}

// TextOptions configures text output.
//
// Deprecated: Use Options in package mc/traces/tell.
type TextOptions struct {
	Color, Unicode     bool
	From, Until, Width int
	Command, Source    string
}

// RenderOptions configures rendering.
//
// Deprecated: Use Options in package mc/traces/render.
type RenderOptions struct {
	Comparison *Comparison
	Source     string
	Text       TextOptions
}

// Wrap breaks sentences into indented lines of o.Width columns, 96 by default.
//
// Deprecated: Use Wrap in package mc/traces/tell.
func Wrap(sentences []string, o TextOptions) string {
	var out strings.Builder
	for _, sentence := range sentences {
		for line := range term.Wrap("  ", sentence, cmp.Or(o.Width, 96)) {
			out.WriteString(line + "\n")
		}
	}
	return out.String()
}
