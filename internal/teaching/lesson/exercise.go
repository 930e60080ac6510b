package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/schedule"
)

// Exercise is a task that a run of the reader's file grades.
type Exercise struct {
	Title string `yaml:"title"`
	Task  string `yaml:"task"`
	Kind  Kind   `yaml:"kind"`
	Start string `yaml:"start"` // the spec to be completed, without its name
	Most  int    `yaml:"most"`  // actions of a schedule, or constants changed; 0: any number
	Musts []Must `yaml:"musts"` // in the order in which they are looked at

	// Hints are for numbers, by the step and what is seen: "7 leo b2".
	Hints map[string]string `yaml:"hints"`

	// Offers lists everything that an answer may use: the constants that a setting exercise may change,
	// or the actions that the steps of a schedule may take, including the given steps.
	// Without it, the exercise offers every constant that is not a number, or every action.
	Offers []string `yaml:"offers"`

	// Requires lists the offered actions that the steps must take before they reach the goal.
	Requires []string `yaml:"requires"`

	// Added names the constants of Start that earlier versions of the exercise lacked, as users
	// spell them. An answer may omit them, but must obey them.
	Added []string `yaml:"added"`

	// Commands names the step commands that the exercise file explains. It does not affect the grade.
	Commands []string `yaml:"commands"`
	commands []schedule.Word
}

// Kind is what a reader hands in.
type Kind string

// The kinds.
const (
	Schedule Kind = "schedule" // steps that come to something
	Setting  Kind = "setting"  // constants under which something holds
	Numbers  Kind = "numbers"  // what is seen on the way of a given schedule
)

// Must is what has to be so.
type Must struct {
	Claim string        `yaml:"claim"` // a property of the model
	Ask   string        `yaml:"ask"`   // or a predicate that has to be reached
	Is    model.Verdict `yaml:"is"`
	Under *Rules        `yaml:"under"` // the same schedule under other rules: it must not break the claim there
	Hint  string        `yaml:"hint"`  // what is said where it is not so

	// Optional marks a milestone, which only selects the hint for an answer that misses the goal.
	Optional bool `yaml:"optional"`
}

// usual is how wide texts are that go to no terminal.
const usual = 96

// blank stands in a file for what the reader is to fill in.
const blank = "__"

func (e *Exercise) problems() (all []error) {
	complain := func(format string, args ...any) { all = append(all, fmt.Errorf(format, args...)) }
	if e.Title == "" || e.Task == "" || e.Start == "" {
		complain("the keys title, task and start are required")
	}
	switch e.Kind {
	case Schedule, Setting:
		if len(e.Musts) == 0 {
			complain("the key musts is required; without it, every answer would be correct")
		} else if !slices.ContainsFunc(e.Musts, func(m Must) bool { return !m.Optional }) {
			complain("every entry of musts is optional, so every answer would be correct; remove optional from the goal")
		}
	case Numbers:
		if !strings.Contains(e.Start, blank) {
			complain("start has no blanks; write %s for each value that the reader fills in", blank)
		}
	default:
		complain("unknown kind %q; use schedule, setting or numbers", e.Kind)
	}
	if e.Kind == Numbers && e.Offers != nil {
		complain("an exercise of the kind numbers offers nothing; remove the key offers")
	}
	for _, action := range e.Requires {
		if e.Kind != Schedule || !e.offersAction(action) {
			complain("requires names %s, which is not an offered action; add it to the offers of a schedule", action)
		}
	}
	for _, m := range e.Musts {
		if (m.Claim == "") == (m.Ask == "") || m.Hint == "" || !slices.Contains(model.Expectable(), m.Is) {
			complain(`each entry of musts requires either "claim" or "ask", a verdict in "is", and a "hint"`)
		}
	}
	return all
}

// ExerciseName is what the file of an exercise has for a name; n is from 1.
func (l *Lesson) ExerciseName(n int) string { return fmt.Sprintf("%s-exercise-%d", l.Name, n) }

// File is the file that a reader completes: the task in comments, and the start.
func (l *Lesson) File(n, width int) string {
	e := &l.Exercises[n-1]
	var out strings.Builder
	for _, p := range slices.Concat([]string{e.Title + "."}, paragraphs(e.Task), e.Reference()) {
		for line := range term.Wrap("# ", p, cmp.Or(width, usual)) {
			out.WriteString(line + "\n")
		}
		out.WriteString("#\n")
	}
	fmt.Fprintf(&out, program.Hint("# Check your answer with: mc learn check FILE\nname: %s\n%s\n"), l.ExerciseName(n), strings.TrimSpace(e.Start))
	return out.String()
}

// start is the spec that the reader begins with.
func (l *Lesson) start(n int) (*specfile.Spec, error) {
	return specfile.Parse(l.ExerciseName(n)+".yaml", []byte(l.File(n, 0)))
}

// Exercise finds the exercise that a file is of.
func (b *Book) Exercise(name string) (l *Lesson, n int, err error) {
	for i := range b.Lessons {
		l := &b.Lessons[i]
		for n := range l.Exercises {
			if l.ExerciseName(n+1) == name {
				return l, n + 1, nil
			}
		}
	}
	return nil, 0, fmt.Errorf("unknown exercise %q; keep the original name in the exercise file (LESSON-exercise-N)", name)
}
