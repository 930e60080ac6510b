package report

import (
	"slices"
	"strings"

	"mc/model"
	"mc/model/profile/wording"
)

// Wider describes the search with wider bounds that violated a property.
type Wider struct {
	Changed []Key  `json:"changed"` // the constants that differ from the original search
	Command string `json:"command"`

	Restricted bool `json:"restricted,omitempty"` // the search tried only some traces, so a shorter counterexample may exist

	IsRequested bool `json:"requested,omitempty"` // the check would not have run the search unless the user had asked for wider bounds
}

// KnownViolation is a violation that another scenario shows in the same protocol version.
type KnownViolation struct {
	Property    string `json:"property"`
	Spec        string `json:"spec"`
	Title       string `json:"title,omitempty"`
	Description string `json:"description"`
	Command     string `json:"command"`

	// Unconfirmed means that the violation was recorded with other protocol settings
	// and has not been reproduced with the settings of this check.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
}

// violatedWithin reports whether the search with the original bounds violated a property.
func (o *Outcome) violatedWithin() bool {
	return slices.ContainsFunc(o.Properties, func(p Property) bool { return p.Verdict == model.Violated && p.Wider == nil })
}

// caveats returns the clauses about the cause and the wider bounds that follow the verdict.
func (t *writer) caveats() (text string) {
	r, o := t.Report, t.Outcome
	other := func(p Property) bool { return p.Verdict == model.Violated && !p.foundByMC() }
	if o.Verdict == model.Violated && !slices.ContainsFunc(o.Properties, other) {
		text = "; cause: a bug " + wording.FoundByMC
	}
	if r.WideningStopped {
		text += "; the search with wider bounds stopped at a limit"
	}
	return text
}

// widerBounds qualifies the verdict of a property that only wider bounds violate.
func (p *Property) widerBounds(vocab *wording.Vocabulary) string {
	if p.Wider == nil {
		return ""
	}
	return " with " + strings.Join(assignments(vocab, p.Wider.Changed), " ")
}

// beyondOf names the specs that are known to violate a property, as a sentence suffix.
func (r *Report) beyondOf(property string) string {
	var specs []string
	for _, v := range r.Beyond {
		if v.Property == property {
			specs = append(specs, v.Spec)
		}
	}
	if specs == nil {
		return ""
	}
	return "; known violations beyond the bounds: " + strings.Join(specs, ", ")
}

// beyond lists the known violations with their commands.
func (t *writer) beyond() (lines []string) {
	for _, v := range t.Beyond {
		text := "Known violation of " + v.Property + ", with other bounds or settings: " + v.Description
		if v.Unconfirmed {
			text += " mc has seen this violation with similar settings, but has not confirmed it with yours."
		}
		lines = append(lines, text+"\n    "+v.Command)
	}
	return lines
}
