package cli

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/cli/pager"
	"mc/internal/report/judge"
	"mc/internal/teaching/lesson"
	"mc/model"
	"mc/traces/explanation/page"
)

// learnCommand is mc learn.
type learnCommand struct {
	Lesson learnLessonCommand `cmd:"" default:"withargs" help:"List the lessons, or start one."`
	Check  learnCheckCommand  `cmd:"" help:"Grade exercise files and links. A single incorrect answer gets a hint."`
}

// learnLessonCommand is mc learn without another word, or with the name of a lesson.
type learnLessonCommand struct {
	Name     string `arg:"" optional:"" help:"Lesson name. Omit it to list all lessons."`
	All      bool   `help:"Print the whole lesson without pausing."`
	Exercise int    `placeholder:"N" help:"Write the starting file for exercise N."`
	Print    bool   `help:"Write the lesson as printable HTML, with the answers on the last page."`
	Output   string `short:"o" placeholder:"FILE" help:"Write the exercise or the HTML to FILE instead of standard output."`
}

// Run lists the lessons, or tells one.
func (c *learnLessonCommand) Run(env *environment) error {
	book, err := lesson.Open(&env.Suite)
	if err != nil {
		return err
	}
	if c.Name == "" {
		return c.list(env, book)
	}
	l, found := book.Find(c.Name)
	switch {
	case !found:
		return exit.Usage("unknown lesson %q%s; run mc learn to list the lessons", c.Name, model.Nearest(c.Name, book.Names()))
	case c.Exercise != 0 && c.Print:
		return exit.Usage("--exercise and --print cannot be used together")
	case c.Exercise != 0:
		return c.exercise(env, l)
	case c.Output != "" && !c.Print:
		return exit.Usage("--output requires --exercise or --print")
	}
	told, err := book.Tell(l, env.Columns)
	if err != nil {
		return exit.Fault(err)
	}
	if c.Print {
		return c.write(env, func(out io.Writer) error { return lesson.Print(out, told) })
	}
	t := &lesson.Teller{Out: env.Guide, Color: env.Colors, Width: env.Columns, Commands: exerciseCommands}
	if env.Columns > 0 && term.IsTerminal(os.Stdin) && !c.All {
		p := &pager.Pager{Out: env.Out, In: bufio.NewReader(os.Stdin), Size: func() (int, int) { return pager.Size(env.Streams[0]) }}
		t.Out = term.Fold(p, env.Columns)
		t.Pause = func() error { return p.Wait("Press Enter to see the answer, or type q to quit: ") }
	}
	if err := t.Tell(told); !errors.Is(err, io.EOF) {
		return exit.IO(err)
	}
	return nil // the reader has had enough
}

// exerciseCommands are what a reader types to do an exercise.
func exerciseCommands(name string, n int) []string {
	return []string{fmt.Sprintf(program.Hint("mc learn %s --exercise %d -o answer.yaml"), name, n), program.Hint("mc learn check answer.yaml")}
}

// list names the lessons; what is of one makes no sense without one.
func (c *learnLessonCommand) list(env *environment, book *lesson.Book) error {
	if c.Print || c.Exercise != 0 || c.Output != "" || c.All {
		return exit.Usage("missing lesson name; run mc learn to list the lessons")
	}
	if len(book.Lessons) == 0 {
		_, err := fmt.Fprintln(env.Guide, "There are no lessons.")
		return exit.IO(err)
	}
	for _, l := range book.Lessons {
		if _, err := fmt.Fprintf(env.Guide, "%-8s  %s\n", l.Name, l.Title); err != nil {
			return exit.IO(err)
		}
	}
	_, err := fmt.Fprintf(env.Guide, program.Hint("\nStart the first lesson: mc learn %s\n"), book.Lessons[0].Name)
	return exit.IO(err)
}

// exercise writes the file of an exercise.
func (c *learnLessonCommand) exercise(env *environment, l *lesson.Lesson) error {
	if c.Exercise < 1 || c.Exercise > len(l.Exercises) {
		return exit.Usage("lesson %s has no exercise %d (number of exercises: %d)", l.Name, c.Exercise, len(l.Exercises))
	}
	if _, err := os.Stat(c.Output); c.Output != "" && err == nil && !outfile.IsStream(c.Output) {
		return exit.Usage("%s already exists and was not overwritten; choose another file name", c.Output)
	}
	return c.write(env, func(out io.Writer) error {
		_, err := io.WriteString(out, l.File(c.Exercise, 0))
		return err
	})
}

// write writes to the file that was named, or to standard output.
func (c *learnLessonCommand) write(env *environment, to func(io.Writer) error) error {
	if c.Output == "" {
		return exit.IO(to(env.Out))
	}
	return env.Create(c.Output, to)
}

// learnCheckCommand is mc learn check.
type learnCheckCommand struct {
	Answers []string `arg:"" sep:"none" name:"answer" help:"An exercise file, the link to an exercise in mc explore, or a list of links, such as a spreadsheet's CSV export. Create an exercise file with mc learn LESSON --exercise N -o FILE."`
	JSON    bool     `name:"json" help:"Print each grade as a JSON object (schema mc.grade/1)."`
}

// Run grades the answers. A single answer gets a hint, and several get a row each.
func (c *learnCheckCommand) Run(env *environment) error {
	book, err := lesson.Open(&env.Suite)
	if err != nil {
		return err
	}
	all, isSingle := book.Submissions(c.Answers, env.Notify)
	if !isSingle {
		return c.printGrades(env, book.GradeAll(context.Background(), all))
	}
	if all[0].Err != nil {
		return all[0].Err
	}
	grade, err := book.Grade(all[0].Spec)
	if err != nil {
		return err
	}
	if c.JSON {
		err = page.JSON(env.Out, grade, "  ")
	} else {
		err = grade.Text(env.Guide)
	}
	return cmp.Or(exit.IO(err), gradeStatus(*grade))
}

func (c *learnCheckCommand) printGrades(env *environment, grades []lesson.Grade) error {
	if !c.JSON {
		return cmp.Or(exit.IO(lesson.Table(env.Out, grades)), gradeStatus(grades...))
	}
	for _, grade := range grades {
		if err := page.JSON(env.Out, grade, ""); err != nil {
			return exit.IO(err)
		}
	}
	return gradeStatus(grades...)
}

// gradeStatus returns the exit status of the worst grade.
func gradeStatus(grades ...lesson.Grade) (status error) {
	for _, g := range grades {
		if g.Error != "" {
			return exit.Status(judge.Usage)
		}
		if !g.Right {
			status = exit.Status(judge.Unmet)
		}
	}
	return status
}
