package render

// This file finds the processes of a TLA+ trace, which become the lanes of a sequence diagram.
// TLA+ has no notion of a process, so the lanes follow the conventions of specifications.

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/tlatext"
	"mc/model/view"
	"mc/traces"
)

const (
	maxProcesses = 40
	systemLane   = "system" // has the steps that belong to no process
)

// The fields of a message that name its sender and its receiver.
var (
	senderFields   = []string{"from", "src", "source", "sender", "msource"}
	receiverFields = []string{"to", "dst", "dest", "destination", "receiver", "mdest"}
)

// processStep is a step of a TLA+ trace in a sequence diagram.
type processStep struct {
	title, lane string
	sender      string // of the message that the step receives, or ""
}

// hasProcesses reports whether the lanes of f are processes instead of those of its views.
func hasProcesses(f *traces.File) bool { return f.Source != nil && !view.HasLogs(f.Start.View) }

// processLanes returns the lanes of a TLA+ trace and its steps, including one that closes a cycle.
func processLanes(f *traces.File) (lanes []string, steps []processStep) {
	events := f.Steps
	if l := f.Loop; l != nil && !l.Stays() {
		rule, args, _ := strings.Cut(l.Title, "(")
		closing := traces.Event{Title: l.Title, Rule: rule, Args: tlatext.Parse("<<"+strings.TrimSuffix(args, ")")+">>", 0).Items}
		events = append(slices.Clip(events), closing)
	}
	before, _ := f.Variables(0) // A state that cannot be read names no process.
	processes := findProcesses(before, events)
	for _, p := range processes {
		lanes = append(lanes, laneName(p))
	}
	use := func(name string) string {
		if len(lanes) >= maxProcesses && !slices.Contains(lanes, name) {
			name = systemLane
		}
		lanes = collect.AppendNew(lanes, name)
		return name
	}
	for i := range events {
		state := i + 1
		if state > len(f.Steps) {
			state = f.Loop.To
		}
		after, _ := f.Variables(state)
		step := processStep{title: events[i].Title}
		actor, sender := actorOf(&events[i], processes, before, after)
		if sender != "" {
			step.sender = use(laneName(sender))
		}
		step.lane = use(cmp.Or(laneName(actor), systemLane))
		steps, before = append(steps, step), after
	}
	if lanes == nil {
		lanes = []string{systemLane}
	}
	return lanes, steps
}

func laneName(process string) string {
	if name, err := strconv.Unquote(process); err == nil && name != "" {
		return name
	}
	return process
}

// entries returns the arguments and the values of a function, in TLA+ syntax.
func entries(text string) (keys, values []string) {
	v := tlatext.Parse(text, 0)
	for i := range v.Items {
		switch v.Kind {
		case tlatext.Sequence:
			keys = append(keys, strconv.Itoa(i+1))
		case tlatext.Record:
			keys = append(keys, `"`+v.Keys[i]+`"`)
		case tlatext.Function:
			keys = append(keys, v.Keys[i])
		default:
			return nil, nil
		}
	}
	return keys, v.Items
}

// findProcesses returns the domain of pc. Without that variable, it returns the domain of the
// function that has the most first arguments of actions, or else the model values among those arguments.
func findProcesses(start map[string]string, events []traces.Event) (best []string) {
	if keys, _ := entries(start["pc"]); len(keys) > 0 {
		return withinLimit(keys, events)
	}
	most := 0
	for _, name := range slices.Sorted(maps.Keys(start)) {
		keys, _ := entries(start[name])
		uses := 0
		for i := range events {
			if args := events[i].Args; len(args) > 0 && slices.Contains(keys, args[0]) {
				uses++
			}
		}
		if uses > most {
			best, most = keys, uses
		}
	}
	if best != nil {
		return withinLimit(best, events)
	}
	for i := range events {
		if args := events[i].Args; len(args) > 0 && tlatext.IsModelValue(args[0]) && !slices.Contains(best, args[0]) {
			best = append(best, args[0])
		}
	}
	return withinLimit(best, events)
}

// withinLimit keeps only the processes that occur as arguments, if there are too many.
func withinLimit(processes []string, events []traces.Event) []string {
	if len(processes) <= maxProcesses {
		return processes
	}
	used := map[string]bool{}
	for i := range events {
		for _, arg := range events[i].Args {
			used[arg] = true
		}
	}
	processes = slices.DeleteFunc(processes, func(p string) bool { return !used[p] })
	return processes[:min(len(processes), maxProcesses)]
}

// actorOf returns the process that takes a step, or "". If an argument is a message, it also returns the sender.
func actorOf(e *traces.Event, processes []string, before, after map[string]string) (actor, sender string) {
	moved := changedEntries(before["pc"], after["pc"])
	if len(moved) == 1 {
		actor = moved[0]
	}
	for _, arg := range e.Args {
		if actor == "" && slices.Contains(processes, arg) {
			actor = arg
		}
	}
	for _, arg := range e.Args {
		if from, to := fieldOf(arg, senderFields), fieldOf(arg, receiverFields); to != "" && (actor == "" || actor == to) {
			return to, from
		}
	}
	if actor != "" {
		return actor, ""
	}
	keys, labels := entries(before["pc"]) // A PlusCal step can return to its own label.
	if i := slices.Index(labels, `"`+e.Rule+`"`); i >= 0 {
		return keys[i], ""
	}
	for name := range after {
		for _, key := range changedEntries(before[name], after[name]) {
			if !slices.Contains(processes, key) {
				continue
			} else if actor != "" && actor != key {
				return "", ""
			}
			actor = key
		}
	}
	return actor, ""
}

// changedEntries returns the arguments at which two functions with the same domain differ.
func changedEntries(before, after string) (changed []string) {
	if before == after {
		return nil
	}
	keys, old := entries(before)
	if others, values := entries(after); slices.Equal(keys, others) {
		for i, key := range keys {
			if old[i] != values[i] {
				changed = append(changed, key)
			}
		}
	}
	return changed
}

// fieldOf returns the first of the named fields of a record that holds an atom, or "".
func fieldOf(record string, names []string) string {
	v := tlatext.Parse(record, 0)
	for _, name := range names {
		if i := slices.Index(v.Keys, name); v.Kind == tlatext.Record && i >= 0 && tlatext.Parse(v.Items[i], 1).Kind == tlatext.Atom {
			return v.Items[i]
		}
	}
	return ""
}

// drawProcesses draws the steps of a TLA+ trace.
func (d *diagram) drawProcesses() {
	for i, step := range d.steps {
		if l := d.f.Loop; l != nil && !l.Stays() && i == l.To {
			d.chapter(d.text("Cycle, repeated forever"))
			defer d.end()
		}
		text := d.text(strconv.Itoa(i+1) + ". " + step.title)
		if step.sender != "" {
			d.arrow(d.index(step.sender), d.index(step.lane), text)
		} else {
			d.note(d.index(step.lane), text)
		}
	}
}
