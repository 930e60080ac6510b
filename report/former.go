package report

import (
	"maps"

	"mc/traces"
)

// formerConstants returns the values of renamed constants by their former names.
// A switch that was split is on only if all its parts are on.
func (o *Outcome) formerConstants() map[string]string {
	values := map[string]string{}
	for _, c := range o.Constants {
		if c.Former != "" && values[c.Former] != "off" {
			values[c.Former] = c.Text
		}
	}
	return values
}

// withFormerNames returns a copy of t that also lists its constants under their
// former names. It omits a split switch whose parts differ, because that value
// would change the model in a replay.
func (o *Outcome) withFormerNames(t *traces.File) *traces.File {
	if t == nil {
		return nil
	}
	former := o.formerConstants()
	for _, c := range o.Constants {
		if former[c.Former] != c.Text {
			delete(former, c.Former)
		}
	}
	out := *t
	out.Constants = maps.Clone(t.Constants)
	for _, c := range o.Constants {
		if value, listed := t.Constants[c.Name]; listed && former[c.Former] != "" {
			out.Constants[c.Former] = value
		}
	}
	return &out
}
