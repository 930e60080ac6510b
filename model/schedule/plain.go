package schedule

import (
	"cmp"
	"fmt"
	"strings"

	"mc/model"
	"mc/model/transition"
)

// PlainSystem is the language of any model: its actions by their own names, and the
// fields of its view.
//
//   - do: Fetch b2
//     expect: {LEO: {b2: 1}, log: {b2: "r1"}}
func PlainSystem() SystemLanguage {
	return SystemLanguage{
		Validate: validatePlain,
		Fits:     fitsPlain,
		Defaults: func(Script) map[string]string { return nil },
		Play:     playPlain,
		Commands: []Word{
			{"do", "action", "Runs one model action by name, such as \"Fetch b2\"."},
			{"look", "", "Checks expectations without taking an action."},
		},
		Sights: []Word{
			{"FIELD", "per process", "Any state field that traces display."},
			{"log", "per process", "The records in the process's log."},
			{"role", "per process", "The role of the process, such as \"leader e1\"."},
		},
	}
}

func validatePlain(sc Script) (problems []Problem) {
	for i, step := range sc.Steps {
		if name := step.Command.Name; name != "do" && name != "look" {
			problems = append(problems, Problem{Step: i + 1, Message: fmt.Sprintf("unknown command %q; this model supports do: ACTION and look:", name)})
		}
	}
	return problems
}

func fitsPlain(m *transition.System, _ model.Values, sc Script) (problems []Problem) {
	if m.Source != nil {
		return fitsModule(m, sc)
	}
	for i, step := range sc.Steps {
		if step.Command.Name != "do" {
			continue
		}
		if err := fitsAction(m, step.Command.words()); err != nil {
			problems = append(problems, Problem{Step: i + 1, Message: err.Error()})
		}
	}
	return problems
}

// FitsAction complains of the text of an action that names no rule of m.
func FitsAction[S comparable](m *model.Model[S], text string) error {
	return fitsAction(transition.Of(m), text)
}

func fitsAction(m *transition.System, text string) error {
	name, _, _ := strings.Cut(text, " ")
	return fitsName(m, name)
}

func fitsName(m *transition.System, name string) error {
	if name == "" {
		return fmt.Errorf("do needs an action name")
	}
	if m.Rule(name) >= 0 || m.ActionsNamed(name) != nil {
		return nil
	}
	names := make([]string, len(m.Rules))
	for i := range m.Rules {
		names[i] = m.Rules[i].Name
	}
	return fmt.Errorf("unknown action %q%s", name, model.DidYouMean(name, names))
}

// misses returns the expectations that a state does not meet.
func misses(sys *transition.System, s transition.State, expect []Want) (list []Miss) {
	if sys.Source != nil {
		return missesOfModule(sys, s, expect)
	}
	for _, w := range expect {
		want, seen := strings.Join(w.Values, ", "), cmp.Or(field(sys.Describe(s.Ptr()), w), "none")
		if want != seen {
			list = append(list, Miss{w.Name(), want, seen})
		}
	}
	return list
}

// words are the arguments of a command, in a row.
func (c Command) words() string {
	var list []string
	for _, a := range c.Args {
		list = append(list, a.Values...)
	}
	return strings.Join(list, " ")
}

// field is what the view shows under a key of a lane; a lane need not be
// named if there is only one.
func field(view model.View, w Want) string {
	for _, lane := range view.Lanes {
		if lane.Name != w.Of && (w.Of != "" || len(view.Lanes) > 1) {
			continue
		}
		switch {
		case w.Key == "role":
			return lane.Badge
		case w.Key == "log" && lane.Log != nil:
			return records(lane.Log)
		}
		for _, f := range lane.Fields {
			if f.Name == w.Key {
				return f.Value
			}
		}
	}
	return "no such field"
}

func records(l *model.Log) string {
	words := make([]string, len(l.Cells))
	for i, c := range l.Cells {
		words[i] = c.Text
	}
	return strings.Join(words, ", ")
}
