package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/filetree"
	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/check/specfile"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/repl"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model/transition"
	"mc/model/view/stateview"
)

// evalCommand is mc eval.
type evalCommand struct {
	Expression *string `arg:"" optional:"" help:"A TLA+ expression, or a term or predicate for the trace of a Go model (see mc list terms). Put -- before one that starts with a minus sign. If you omit this argument, mc reads expressions and definitions from standard input."`

	Module string `placeholder:"FILE" help:"Use the definitions of this TLA+ module, and the constants of its configuration if it has one."`
	cmdbase.ModuleFlags
	cmdbase.ExecFlag
	Set     []string      `sep:"none" placeholder:"NAME=VALUE" help:"Set a constant of the module. Write VALUE as you would in a TLC .cfg file. Repeatable."`
	Trace   string        `placeholder:"FILE" help:"Evaluate in a state of this trace (from mc check -o), with the model that the trace names."`
	Step    string        `placeholder:"N|all" help:"Evaluate in the state after step N of the trace, or in all of its states. Step 0 is the initial state. An expression with primes is evaluated on step N itself. Default: the last step."`
	Timeout time.Duration `placeholder:"DURATION" help:"Time limit for each expression, such as 10s."`
	Memory  report.Size   `placeholder:"SIZE" help:"Memory limit for values, such as 4GiB."`
}

// allSteps stands for --step all.
const allSteps = -1

// evaluation is a session of mc eval.
type evaluation struct {
	*stateview.Evaluator
	env     *environment
	step    int
	timeout time.Duration

	// startBudget starts the budget for loading, or for one expression.
	startBudget func(budget.Limits) (context.Context, context.CancelFunc)
}

// Run prints the value of the expression, or of each expression on standard input.
func (c *evalCommand) Run(env *environment) error {
	if err := c.contradictions(); err != nil {
		return err
	}
	e := &evaluation{env: env, timeout: c.Timeout, startBudget: cmdbase.StartBudget}
	if c.Expression != nil { // Without a prompt to return to, a signal ends the whole command.
		ctx, stop := cmdbase.Interruptible()
		defer stop()
		e.startBudget = func(l budget.Limits) (context.Context, context.CancelFunc) { return budget.Start(ctx, l) }
	}
	if err := c.load(e); err != nil {
		return err
	}
	e.LimitValues(cmp.Or(uint64(c.Memory), explorer.DefaultMemory().Bytes))
	if c.Step != "" {
		if err := e.selectStep(c.Step); err != nil {
			return err
		}
	}
	if c.Expression == nil {
		return e.loop(repl.NewReader(os.Stdin, env.Streams[0]))
	}
	return e.print(*c.Expression)
}

func (c *evalCommand) contradictions() error {
	configured := c.Config != "" || len(c.Set) > 0
	switch x := c.Expression; {
	case c.Trace != "" && (c.Module != "" || configured || len(c.Library) > 0):
		return exit.Usage("a trace names its own module and constants; use --trace without --module, --config, --library and --set")
	case c.Trace == "-" && x == nil:
		return exit.Usage("--trace - reads standard input, so the expression must be an argument")
	case c.Step != "" && c.Trace == "":
		return exit.Usage("--step requires --trace")
	case configured && c.Module == "":
		return exit.Usage("--config and --set require --module")
	case c.Module != "" && !specfile.IsModule(c.Module):
		return exit.Usage("--module %s: name a .tla file", c.Module)
	case c.Timeout < 0:
		return exit.Usage("--timeout must not be negative")
	case x != nil && specfile.IsModule(*x) && filetree.Existing(*x) != "":
		return exit.Usage("%s is a file, not an expression; use --module %s", *x, program.Quote(*x))
	case x != nil && strings.HasSuffix(*x, ".json") && filetree.Existing(*x) != "":
		return exit.Usage("%s is a file, not an expression; use --trace %s", *x, program.Quote(*x))
	}
	return nil
}

// load gives e its Evaluator.
func (c *evalCommand) load(e *evaluation) error {
	ctx, stop := e.startBudget(budget.Limits{Time: c.Timeout, Memory: uint64(c.Memory), Metered: c.Trace == ""})
	defer stop()
	req := load.Request{Model: c.Module, Overrides: c.Overrides(), Runtime: c.Runtime(), Print: e.env.PrintToStdout()}
	req.Set, req.Search.Timeout, req.Search.Memory = c.Set, c.Timeout, uint64(c.Memory)
	loader := e.env.Loader(req)
	if c.Trace != "" {
		f, err := replay.Open(ctx, loader, c.Trace)
		if err != nil {
			return exit.Trace(c.Trace, err)
		}
		e.step = len(f.Steps)
		e.Evaluator, err = replay.Evaluator(ctx, loader, f)
		return exit.Trace(c.Trace, err)
	}
	module, err := loader.Definitions(ctx)
	if err != nil {
		return err
	}
	e.Evaluator = stateview.New(module.System(), true)
	return nil
}

func (e *evaluation) selectStep(text string) error {
	step, err := strconv.Atoi(text)
	switch {
	case e.States == nil:
		return exit.Usage("there is no trace; start mc eval with --trace")
	case text == "all":
		step = allSteps
	case err != nil || step < 0 || step >= len(e.States):
		return exit.Usage("the trace has no step %q; use 0 to %d, or all", text, len(e.States)-1)
	}
	e.step = step
	return nil
}

// print evaluates an expression at the selected steps.
func (e *evaluation) print(text string) error {
	x, err := e.Compile(text)
	if err != nil {
		return withTermsHint(err)
	}
	ctx, stop := e.startBudget(budget.Limits{Time: e.timeout, Metered: true})
	defer stop()
	if e.step != allSteps {
		return e.printValue(ctx, x, e.step, "")
	}
	for step := max(x.States-1, 0); step < max(len(e.States), x.States) && err == nil; step++ {
		if err = e.printValue(ctx, x, step, fmt.Sprintf("%d: ", step)); errors.As(err, new(*tla.Error)) {
			err = fmt.Errorf("at step %d: %w", step, err)
		}
	}
	return err
}

func (e *evaluation) printValue(ctx context.Context, x *transition.Expression, step int, prefix string) error {
	value, err := e.Value(ctx, x, step)
	switch {
	case errors.Is(err, stateview.ErrNoState) && e.States == nil:
		return exit.Usage("the expression uses a variable, which has a value only in a state; save a trace with mc check -o, and use --trace")
	case errors.Is(err, stateview.ErrNoState):
		return exit.Usage("an expression with primes needs a step, and no step leads to the initial state; select a later step")
	case errors.Is(err, context.Canceled):
		return exit.WithCode(errors.New("interrupted"), judge.Interrupted)
	case errors.Is(err, context.DeadlineExceeded):
		return exit.AddHint(budget.TimedOut("the evaluation took longer than %v", e.timeout))
	case err != nil:
		return exit.AddHint(err)
	}
	_, err = fmt.Fprintln(e.env.Out, prefix+value)
	return exit.IO(err)
}

// language returns the sentences of the help that say what the user can type.
func (e *evaluation) language() string {
	if e.IsTLA() {
		return "Type a TLA+ expression, or a definition such as Double(n) == 2 * n.\nAn incomplete line continues on the next one.\n"
	}
	return "Type a term or a predicate. " + suggest.Command("list", "terms") + " lists the terms.\n"
}

const replHelp = `The up arrow recalls earlier lines, and Ctrl-C discards a line or stops an evaluation.
  :step N     evaluate after step N of the trace; :step all evaluates in every state
  :quit       exit, as does Ctrl-D
`

// loop evaluates each entry of the input. Unless a person types them, the first error decides the exit code.
func (e *evaluation) loop(in *repl.Reader) error {
	if in.Interactive() && e.IsTLA() {
		fmt.Fprintln(e.env.Out, "Type a TLA+ expression or definition, or :help.")
	} else if in.Interactive() {
		fmt.Fprintln(e.env.Out, "Type a term or a predicate, or :help.")
	}
	var entry string
	var failure error
	for more := true; more; {
		line, err := in.Line(e.prompt(entry))
		if err == repl.ErrDiscarded {
			entry = ""
			continue
		}
		if more = err == nil && strings.TrimSpace(line) != ":quit"; err != nil && err != io.EOF {
			return exit.Usage("cannot read standard input: %v", err)
		}
		if !more {
			line = ""
		}
		entry += line + "\n"
		err = e.enter(strings.TrimRight(entry, "\n"))
		if incomplete(err) && strings.TrimSpace(line) != "" {
			continue
		}
		if entry = ""; exit.IsIO(err) {
			return err
		}
		if err != nil {
			fmt.Fprintf(e.env.Err, "mc: %v\n", err)
			failure = cmp.Or[error](failure, exit.Status(exit.Code(err)))
		}
	}
	if in.Interactive() {
		fmt.Fprintln(e.env.Out)
		return nil
	}
	return failure
}

func (e *evaluation) prompt(entry string) string {
	prompt := "tla> "
	if e.step == allSteps {
		prompt = "all steps> "
	} else if e.States != nil {
		prompt = fmt.Sprintf("step %d> ", e.step)
	}
	if entry != "" { // The same width keeps the bullets of a list aligned.
		return strings.Repeat(".", len(prompt)-1) + " "
	}
	return prompt
}

// enter runs a command, adds a definition or prints a value.
func (e *evaluation) enter(entry string) error {
	switch words := strings.Fields(entry); {
	case len(words) == 0, strings.HasPrefix(words[0], `\*`) && !strings.Contains(entry, "\n"):
		return nil
	case words[0] == ":help":
		_, err := io.WriteString(e.env.Out, e.language()+replHelp)
		return exit.IO(err)
	case words[0] == ":step":
		return e.selectStep(strings.Join(words[1:], " "))
	case words[0][0] == ':':
		return exit.Usage("unknown command %s; type :help", words[0])
	}
	if defined, err := e.Define(entry); defined {
		return err
	}
	return e.print(entry)
}

// incomplete reports whether more text could repair an error.
func incomplete(err error) bool {
	e, ok := errors.AsType[*tla.Error](err)
	return ok && e.File == stateview.Origin && transition.NeedOf(err) == transition.NeedsMoreText
}
