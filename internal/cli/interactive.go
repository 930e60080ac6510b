package cli

import (
	"bufio"
	"fmt"
	"os"
	"strconv"
	"strings"

	"mc/internal/base/term"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/repl"
	"mc/internal/teaching/web"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/tell"
)

// walk is a trace that a person goes through step by step.
type walk struct {
	env   *environment
	suite *suite.Suite // with the permissions of the command
	f     *traces.File
	name  string // of the file of f
	r     *registry.Replayed
	other *traces.Comparison // nil without other rules
	text  tell.Options
	from  int // the first and the last step to go to
	until int
	now   int
}

// stroll reads what to do next until the reader leaves.
func (k *walk) stroll() error {
	if err := k.say("%s", k.greeting()); err != nil {
		return err
	}
	if err := k.jump(k.from); err != nil {
		return err
	}
	lines := repl.NewScanner(os.Stdin)
	typed := term.IsTerminal(os.Stdin) // then the terminal shows what is typed
	for {
		if err := k.say("step %d of %d> ", k.now, len(k.f.Steps)); err != nil {
			return err
		}
		if !lines.Scan() {
			if err := lines.Err(); err != nil {
				return exit.Usage("cannot read the command (the limit is 64 KiB): %v", err)
			}
			return k.say("\n")
		}
		if !typed {
			if err := k.say("%s\n", lines.Text()); err != nil {
				return err
			}
		}
		words := strings.Fields(lines.Text())
		if len(words) == 1 && (words[0] == "x" || words[0] == "explore") {
			return k.leave(lines)
		}
		left, err := k.obey(words)
		if left || err != nil {
			return err
		}
	}
}

func (k *walk) greeting() string {
	about := tell.Summary(k.f)
	if k.other != nil {
		about = []string{tell.ComparisonSummary(k.other)}
	}
	return tell.Wrap(about, k.text) + "\n" + strollHelp + "\n"
}

const strollHelp = `n or Enter: next    b: back    N or j N: jump to step N    e: list enabled actions
w: go to the cause    s: print the full state    x: explore other actions from this state
?: this help    q: quit
`

// leave goes on from the present step with whatever the reader chooses.
func (k *walk) leave(lines *bufio.Scanner) error {
	e := web.New(k.suite, cmdbase.Version())
	open, err := e.Trace(k.f, k.name)
	if err != nil {
		return exit.Trace("the trace", err)
	}
	open.At = k.now
	e.Opening = open
	return e.Prompt(lines, k.env.terminal())
}

// obey carries out one line and reports whether it was the last.
func (k *walk) obey(words []string) (left bool, err error) {
	if len(words) == 0 {
		words = []string{"n"}
	}
	switch word := words[0]; word {
	case "n", "next":
		return false, k.jump(k.now + 1)
	case "b", "back", "p":
		return false, k.jump(k.now - 1)
	case "w", "wrong":
		return false, k.jump(k.wrong())
	case "e", "enabled":
		return false, k.enabled()
	case "s", "state":
		return false, k.say("%s", tell.State(k.f, k.now, k.text))
	case "q", "quit", "exit":
		return true, nil
	case "?", "h", "help":
		return false, k.say("%s", strollHelp)
	case "j", "jump":
		return false, k.jumpTo(words[1:])
	default:
		return false, k.jumpTo(words)
	}
}

// jumpTo goes to the step that the reader names.
func (k *walk) jumpTo(words []string) error {
	if len(words) != 1 {
		return k.say("j needs a step number, as in j 7\n")
	}
	n, err := strconv.Atoi(words[0])
	if err != nil {
		return k.say("unknown command %q; type ? for help\n", words[0])
	}
	return k.jump(n)
}

// jump goes to a step and tells it.
func (k *walk) jump(to int) error {
	switch {
	case to < k.from:
		return k.say("already at the first step (the range is %d to %d)\n", k.from, k.until)
	case to > k.until+1:
		return k.say("there is no step %d (the range is %d to %d)\n", to, k.from, k.until)
	case to > k.until:
		return k.say("already at the last step (the range is %d to %d)\n", k.from, k.until)
	}
	k.now = to
	if k.other != nil {
		return k.say("%s\n", tell.Pair(k.other, to, k.text))
	}
	return k.say("%s", tell.Step(k.f, to, k.text))
}

// wrong is where a reader should look first.
func (k *walk) wrong() int {
	var step int
	if k.other != nil && k.other.Parting >= 0 {
		step = explanation.Compare(k.other).Marked()
	} else {
		step = explanation.OfTrace(k.f).Marked()
	}
	return min(max(step, k.from), k.until)
}

// enabled lists what the model can do here, and what the trace does.
func (k *walk) enabled() error {
	choices := k.r.Choices(k.now)
	if len(choices) == 0 {
		return k.say("     no action is enabled in this state\n")
	}
	for _, c := range choices {
		mark := "     "
		if c.Taken {
			mark = "  => "
		}
		line := mark + c.Action
		if c.Title != c.Action {
			line += ": " + c.Title
		}
		if err := k.say("%s\n", line); err != nil {
			return err
		}
	}
	return nil
}

func (k *walk) say(format string, args ...any) error {
	_, err := fmt.Fprintf(k.env.Prose, format, args...)
	return exit.IO(err)
}
