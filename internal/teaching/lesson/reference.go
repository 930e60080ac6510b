package lesson

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/model/schedule"
)

// describeCommands looks up the step commands that the lesson's exercises list.
func (b *Book) describeCommands(l *Lesson) error {
	for i := range l.Exercises {
		e := &l.Exercises[i]
		if len(e.Commands) == 0 {
			continue
		}
		start, err := l.start(i + 1)
		if err != nil {
			return err
		}
		entry, ok := b.suite.Models.Find(start.Model)
		if !ok {
			return fmt.Errorf("exercise %d: unknown model %q", i+1, start.Model)
		}
		known, _, _ := entry.Language()
		for _, name := range e.Commands {
			j := slices.IndexFunc(known, func(w schedule.Word) bool { return w.Name == name })
			if j < 0 {
				return fmt.Errorf("exercise %d: model %s has no step command %q", i+1, start.Model, name)
			}
			e.commands = append(e.commands, known[j])
		}
	}
	return nil
}

// Reference explains the notation of the exercise, one paragraph per element.
func (e *Exercise) Reference() []string {
	if e.Kind == Setting && len(e.Offers) > 0 {
		return []string{`Change or add constants under the key "set". Choose from ` + strings.Join(e.Offers, ", ") +
			program.Hint(`. Run "mc explain NAME" to read about a constant.`)}
	}
	if e.Kind == Setting {
		return []string{program.Hint(`Change or add constants under the key "set". Run "mc list constants" to list the constants, or "mc explain NAME" to read about one.`)}
	}
	out := []string{"Write each step as a YAML list item of the form `- COMMAND: ARGUMENT`. For several arguments, use the form `- COMMAND: {NAME: VALUE, ...}`. " +
		program.Hint("To list all step commands, run `mc list commands` in a terminal.")}
	for _, c := range e.commands {
		text := "`" + c.Name + "`: " + c.Doc
		switch args := strings.Fields(c.Usage); {
		case len(args) == 1:
			text += ` The command takes one argument, named "` + args[0] + `".`
		case len(args) > 1:
			text += ` The command takes the arguments "` + strings.Join(args[:len(args)-1], `", "`) + `" and "` + args[len(args)-1] + `".`
		}
		out = append(out, text)
	}
	if e.Offers != nil {
		out = append(out, "Your steps may take only these actions of the model: "+english.List(e.Offers, "and")+". "+
			program.Hint("To read about them, run `mc list actions` in a terminal."))
	}
	if e.Requires != nil {
		out = append(out, "Your steps must take "+english.List(e.Requires, "and")+" before they reach the goal.")
	}
	return out
}
