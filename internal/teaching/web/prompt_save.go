package web

// This file saves the steps of an exploration in the terminal.

import (
	"context"
	"strings"

	"mc/internal/base/program"
	"mc/traces/render"
)

// save writes the steps so far to a file, whose extension selects the format. A failure does not end the exploration.
func (x *prompt) save(file string) error {
	format, known := render.For(file)
	switch {
	case !known:
		return x.say("usage: save FILE.yaml for a script, or save FILE.json for a trace\n")
	case format.Name == "script" && x.p.isModule():
		return x.say("use save FILE.json, and convert that trace to a script with %s\n", program.Hint("mc show"))
	}
	saved, err := x.e.save(context.Background(), x.p, Question{Steps: x.course, Format: format.Name})
	if err == nil {
		err = x.t.Save(file, saved.Text)
	}
	if err != nil {
		return x.say("cannot save: %v\n", err)
	}
	text := strings.TrimSpace("Saved " + file + ". " + saved.Note)
	if format.ReadsBack || format.Name == "script" {
		text += program.Hint(" Replay it: mc replay ") + program.Quote(file)
	}
	return x.say("%s\n", text)
}
