package traces

import (
	"regexp"
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
)

// modelName is a name that a model may give a thing: a letter and a number.
// The match includes the @ of diagram notation, as in r1@e0.
var modelName = regexp.MustCompile(`\b[a-z]\d+\b@?`)

// Label replaces the model's names by display names in the descriptions and views of f. For
// example, {"r1": "ok-1"} shows record r1 as ok-1. Each key must be one lowercase letter followed
// by digits. The exact states do not change, so the trace replays as before.
func (f *File) Label(labels map[string]string) {
	if len(labels) == 0 {
		return
	}
	f.Labels = labels
	f.labelView(&f.Start.View)
	for i := range f.Steps {
		f.labelEvent(&f.Steps[i])
	}
	if f.Loop != nil {
		f.Loop.Title = f.Labelled(f.Loop.Title)
	}
	f.Property.Witness = f.Labelled(f.Property.Witness)
	f.speakOf(f.Property.About)
}

// speakOf keeps what the witness speaks of, under the names of f.
func (f *File) speakOf(why model.Witness) {
	why.Records = slices.Clone(why.Records)
	for i := range why.Records {
		why.Records[i] = f.labelledValue(why.Records[i])
	}
	f.Property.About = why
	f.analysis = nil
}

// Labelled returns text with the model's names replaced by the display names in f.Labels. It quotes
// a display name that could be mistaken for a word of the sentence.
func (f *File) Labelled(text string) string { return f.relabel(text, view.Name) }

// labelledValue puts the labels into a value of a view, without quotes.
func (f *File) labelledValue(text string) string {
	return f.relabel(text, func(label string) string { return label })
}

func (f *File) relabel(text string, format func(label string) string) string {
	if len(f.Labels) == 0 {
		return text
	}
	return modelName.ReplaceAllStringFunc(text, func(word string) string {
		name, diagram := strings.CutSuffix(word, "@")
		switch label, ok := f.Labels[name]; {
		case !ok:
			return word
		case diagram:
			return label + "@"
		default:
			return format(label)
		}
	})
}

// describe is a model's view with the file's labels.
func (f *File) describe(v model.View) model.View {
	f.labelView(&v)
	return v
}

func (f *File) labelEvent(e *Event) {
	e.Title, e.Words = f.Labelled(e.Title), f.Labelled(e.Words)
	for i := range e.Turns {
		e.Turns[i].Words, e.Turns[i].Cause = f.Labelled(e.Turns[i].Words), f.Labelled(e.Turns[i].Cause)
	}
	for i := range e.Arrows {
		e.Arrows[i].Text = f.Labelled(e.Arrows[i].Text)
	}
	for i := range e.Changes {
		e.Changes[i].Before, e.Changes[i].After = f.labelledValue(e.Changes[i].Before), f.labelledValue(e.Changes[i].After)
	}
	f.labelView(&e.View)
}

func (f *File) labelView(v *model.View) {
	for i := range v.Lanes {
		lane := &v.Lanes[i]
		for k := range lane.Fields {
			lane.Fields[k].Value = f.labelledValue(lane.Fields[k].Value)
		}
		if lane.Log == nil {
			continue
		}
		for k := range lane.Log.Cells {
			lane.Log.Cells[k].Text = f.labelledValue(lane.Log.Cells[k].Text)
		}
	}
}
