package traces

import (
	"slices"

	"mc/model"
)

// Chapter is a range of consecutive steps of a long trace, which a report shows under one heading.
// See [File.Chapters].
type Chapter struct {
	From, Until int      // the first and the last step, inclusive
	Turns       []string // the key events of those steps, such as "b3 is elected in epoch 1"
}

// A run of few steps is told as it is. A chapter has few turns, as its heading does.
const (
	longRun  = 12
	fewTurns = 3
)

// Chapters divides the steps of a long trace into consecutive chapters. A new chapter usually
// begins at a leader election, or after the previous chapter has three key events (see
// [Event.Turns]). The result is nil if the trace has at most 12 steps, or if no step has a key
// event.
func (f *File) Chapters() (out []Chapter) {
	if len(f.Steps) <= longRun || !slices.ContainsFunc(f.Steps, func(e Event) bool { return len(e.Turns) > 0 }) {
		return nil
	}
	begun, settled := Chapter{From: 1}, false // settled: more than an election is told of in it
	for i := range f.Steps {
		turns := f.Steps[i].Turns
		elects := slices.ContainsFunc(turns, func(t model.Turn) bool { return t.Kind == model.Election })
		if len(begun.Turns) >= fewTurns || elects && (settled || len(begun.Turns) > 0 && i+1-begun.From > longRun/2) {
			out = append(out, begun)
			begun, settled = Chapter{From: i + 1}, false
		}
		begun.Until = i + 1
		for _, t := range turns {
			begun.Turns = append(begun.Turns, t.Words)
			settled = settled || t.Kind != model.Election
		}
	}
	if n := len(out); n > 0 && len(begun.Turns) == 0 {
		out[n-1].Until = begun.Until
		return out
	}
	return append(out, begun)
}

// News reports whether step i is important enough to show in a shortened report of a long trace.
// That is true of a step that has a key event ([Event.Turns]), sets [Event.Held], or changes a log
// or a high watermark. It is also true of the initial state (i = 0) and the last step.
func (f *File) News(i int) bool {
	if i == 0 || i == len(f.Steps) {
		return true
	}
	e := &f.Steps[i-1]
	return len(e.Turns) > 0 || e.Held || slices.ContainsFunc(e.Changes, func(c Change) bool {
		return c.What == RecordChanged || c.What == WatermarkChanged
	})
}

// news is what was said before of what did not happen, by what it is about.
type news map[string]string

// fresh are the sentences that say something else than was said last of the same.
func (n news) fresh(held []model.Held) (out []string) {
	for _, h := range held {
		if n != nil && n[h.About] != h.Words {
			n[h.About] = h.Words
			out = append(out, h.Words)
		}
	}
	return out
}

// turnsOf finds again what a file does not keep of a step.
func (f *File) turnsOf(i int, story model.Story, told news) {
	e := &f.Steps[i]
	e.Turns, e.Held, e.Lost = slices.Clone(story.Turns), len(told.fresh(story.Held)) > 0, slices.Clone(story.Lost)
	for k := range e.Lost {
		e.Lost[k].Text = f.Labelled(e.Lost[k].Text)
	}
	for k := range e.Turns {
		e.Turns[k].Words, e.Turns[k].Cause = f.Labelled(e.Turns[k].Words), f.Labelled(e.Turns[k].Cause)
	}
}
