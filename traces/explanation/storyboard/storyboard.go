// Package storyboard describes each state of a trace as a cluster picture. The explorer and the
// HTML report both play these pictures.
package storyboard

import (
	"maps"
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
)

// Of returns the picture of each state of a trace.
func Of(f *traces.File, painter stateview.Painter) []*stateview.Picture {
	painter.Labels, painter.Durability = traces.WordsOf(f).Fields, stateview.DurabilityOf(traces.WordsOf(f), f.Constants)
	pictures := []*stateview.Picture{paint(&painter, f.Start.View, nil)}
	for i := range f.Steps {
		pictures = append(pictures, paint(&painter, f.Frame(i+1).View, f.Steps[i].Arrows))
	}
	return pictures
}

// OfOther returns the picture of each state of the second version of a comparison.
func OfOther(c *traces.Comparison, painter stateview.Painter) (pictures []*stateview.Picture) {
	painter.Labels, painter.Durability = traces.WordsOf(c.File).Fields, stateview.DurabilityOf(traces.WordsOf(c.File), c.Constants)
	for i := range c.Pairs {
		var messages []model.Arrow
		for _, step := range OtherSteps(&c.Pairs[i]) {
			messages = append(messages, step.Arrows...)
		}
		pictures = append(pictures, paint(&painter, c.Pairs[i].Frame.View, messages))
	}
	return pictures
}

// paint describes the next state. While an ISR change is pending, the picture also has the maximal ISR.
func paint(painter *stateview.Painter, shown model.View, messages []model.Arrow) *stateview.Picture {
	always := painter.Show
	if slices.ContainsFunc(shown.Lanes, func(l model.Lane) bool { return view.Field(l, "pending") != "" }) {
		painter.Show = map[string]string{"maximal ISR": ""}
		maps.Copy(painter.Show, always)
	}
	picture := painter.Next(shown, messages)
	painter.Show = always
	return picture
}

// OtherSteps returns the steps that the second version takes for one step of the trace.
func OtherSteps(p *traces.Pair) []traces.Event {
	if p.Other == nil {
		return nil
	}
	return append(slices.Clone(p.Extra), *p.Other)
}

// routine lists the fields that the picture already conveys, or that most steps change.
var routine = []string{"LEO", "HW", "ISR", "fenced", "committed", "waiting", "flushed", "partition epoch"}

// Fields returns the additional fields that explain a counterexample, for [stateview.Painter.Show].
// They are the fields that change in the causing step or the last step, and those in which the two
// versions first differ. A leader's view of its followers is among them if one of those changes concerns
// a leader, or if no step is the cause. The comparison may be nil.
func Fields(f *traces.File, c *traces.Comparison) map[string]string {
	cause := explanation.OfTrace(f).Cause.Step
	show, concernsLeader := map[string]string{"log start": ""}, cause == 0
	add := func(changes []traces.Change, before, after model.View) {
		for _, change := range changes {
			led, leads := tracksFollowers(before, change.Lane), tracksFollowers(after, change.Lane)
			if comesWithRole := led != leads && (change.Before == "" || change.After == ""); !comesWithRole {
				show[change.Field] = ""
			}
			concernsLeader = concernsLeader || led && leads
		}
	}
	for _, step := range []int{cause, len(f.Steps)} {
		if step > 0 {
			add(f.Steps[step-1].Changes, f.Frame(step-1).View, f.Frame(step).View)
		}
	}
	if c != nil && c.Parting >= 0 {
		pair := &c.Pairs[c.Parting]
		add(pair.Changes, c.File.Frame(c.Parting).View, pair.Frame.View)
	}
	if concernsLeader {
		addLeaderFields(show, f)
	}
	for _, name := range routine {
		delete(show, name)
	}
	return show
}

// addLeaderFields adds the fields from which the leaders of a trace compute the high watermark.
func addLeaderFields(show map[string]string, f *traces.File) {
	for i := range f.States() {
		for _, lane := range f.Frame(i).View.Lanes {
			for _, field := range lane.Fields {
				if isFollowerOffset(field) {
					show[field.Name] = ""
				} else if field.Name == "pending" {
					show["maximal ISR"] = ""
				}
			}
		}
	}
}

func isFollowerOffset(f model.Field) bool { return f.Name != "LEO" && strings.HasPrefix(f.Name, "LEO") }

// tracksFollowers reports whether the named replica has a leader's view of its followers.
func tracksFollowers(view model.View, name string) bool {
	return slices.ContainsFunc(view.Lanes, func(l model.Lane) bool { return l.Name == name && slices.ContainsFunc(l.Fields, isFollowerOffset) })
}
