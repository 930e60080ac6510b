// Package cli implements the command line of mc. It parses flags, calls the tools and prints their results.
package cli

import (
	"cmp"
	"errors"
	"io"
	"os"
	"reflect"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"mc/internal/base/lazyregexp"
	"mc/internal/base/program"
	"mc/internal/check/suite"
	"mc/internal/cli/checkcmd"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/tlc/launcher"
	"mc/internal/report/judge"
)

// commands is the grammar of the command line. The parser fills in one command and calls its Run method.
type commands struct {
	Check     checkcmd.Command `cmd:"" help:"Check invariants and liveness properties."`
	Compare   compareCommand   `cmd:"" help:"Show which faults each mode of the protocol survives."`
	Init      initCommand      `cmd:"" help:"Write a spec, or a protocol to edit, and a GitHub workflow that checks it."`
	Simulate  simulateCommand  `cmd:"" help:"Look for violations in random executions instead of checking every state."`
	Prove     proveCommand     `cmd:"" help:"Prove invariants of a TLA+ module for executions of any length."`
	Tests     testsCommand     `cmd:"" help:"Write behaviors of a model as tests for an implementation."`
	Tlc       tlcCommand       `cmd:"" help:"Check a TLA+ module with TLC's command line, output and exit codes."`
	Translate translateCommand `cmd:"" help:"Translate the PlusCal algorithm in a TLA+ module."`
	Replay    replayCommand    `cmd:"" help:"Re-run a counterexample, optionally on another version of the protocol."`
	Show      showCommand      `cmd:"" help:"Print or export a trace."`
	Eval      evalCommand      `cmd:"" help:"Evaluate a TLA+ expression."`
	Graph     graphCommand     `cmd:"" help:"Draw the state graph."`
	Matrix    matrixCommand    `cmd:"" help:"Show which bugs affect which releases."`
	Cert      certCommand      `cmd:"" help:"Record, verify and compare model-checking results."`
	Explain   explainCommand   `cmd:"" help:"Describe a KIP, ticket, property or term." generic:"Describe a spec, action, property or term."`
	Why       whyCommand       `cmd:"" help:"Explain a log line, metric or error."`
	Explore   exploreCommand   `cmd:"" help:"Step through a model interactively."`
	Learn     learnCommand     `cmd:"" help:"Take a lesson on replication, or check your answer to an exercise."`
	Assess    assessCommand    `cmd:"" help:"Find data-loss and availability risks."`
	Validate  validateCommand  `cmd:"" help:"Check broker logs for data loss." generic:"Check logs against the model."`
	Bench     benchCommand     `cmd:"" help:"Measure the model checker's speed and memory use."`
	Shard     shardCommand     `cmd:"" help:"Divide a search among processes or machines (a sharded run)."`
	Run       runCommand       `cmd:"" help:"Show or delete a saved run."`
	List      listCommand      `cmd:"" help:"List specs, models, properties, actions or constants."`

	Licenses   licensesCommand   `cmd:"" help:"List third-party modules and their licenses."`
	Completion completionCommand `cmd:"" help:"Print a shell completion script."`
	Man        manCommand        `cmd:"" help:"Print the man page."`
	Complete   completeCommand   `cmd:"" hidden:"" help:"Print completions for the last argument. Used by shell completion scripts."`

	Version versionFlag `help:"Print the version and exit."`
}

// RunProcess runs the command line of the process under the name of its executable, and exits.
func RunProcess(s suite.Suite) {
	if info, ok := debug.ReadBuildInfo(); ok {
		program.SetName(program.NameOf(os.Args[0], info.Path))
	}
	os.Exit(int(Main(s, os.Args[1:], os.Stdout, os.Stderr)))
}

// Main runs one command line with the models and specs of a suite, and returns the exit code.
func Main(s suite.Suite, args []string, out, err io.Writer) judge.Code {
	return cmdbase.Main(s, launcher.Arguments(args), out, err, runCommandLine)
}

// environment adds the parser and the help of the whole command line to what every command uses.
type environment struct{ *cmdbase.Environment }

func runCommandLine(shared *cmdbase.Environment) error {
	env := &environment{shared}
	env.ParseStored = env.parseStoredCommand
	return env.runCommand(expandAliases(env.Args))
}

// expandAliases rewrites the command lines that stand for flags, such as "help check".
func expandAliases(args []string) []string {
	switch {
	case len(args) == 0, slices.Equal(args, []string{"help", "help"}):
		return []string{"--help"}
	case args[0] == "help":
		return append(slices.Clone(args[1:]), "--help")
	case len(args) == 1 && args[0] == "version":
		return []string{"--version"}
	case args[0] == "tlc":
		return separateTLCArguments(args)
	}
	return args
}

// runCommand parses a command line, and calls the Run method of its command.
func (env *environment) runCommand(args []string) (err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case exit.Status: // The parser has printed the help or the version.
			err = p
		default:
			panic(p)
		}
	}()
	if topic := helpTopics[args[0]]; topic != nil && slices.Equal(args[1:], []string{"--help"}) {
		return env.printTopic(topic)
	}
	env.JSON = cmdbase.AsksForJSON(args)
	parsed, err := env.parse(args)
	if env.Stdout.Err != nil {
		return nil // Main reports the failure of standard output.
	}
	if err != nil {
		return env.syntaxError(args, err)
	}
	command := parsed.Selected().Target
	env.JSON = cmdbase.PrintsJSON(command)
	defer func() { env.Outputs.Skip(env.Files.Outputs...) }()
	if err := env.Protect(command.Addr().Interface()); err != nil {
		return err
	}
	if env.Files.HasReports { // Otherwise the report of an earlier run would remain.
		defer surviveClosedPipe()()
	}
	env.WarnOfImageNames()
	if err = parsed.Run(); err != nil && !errors.As(err, new(exit.Status)) && slices.Contains([]judge.Code{judge.Usage, judge.BadConfig}, exit.Code(err)) {
		return env.explainMisplaced(parsed, err)
	}
	return err
}

// parse reads a command line. The parser needs the arguments of a list side by side,
// so parse moves a setting that follows a flag to the other arguments.
func (env *environment) parse(args []string) (*kong.Context, error) {
	parsed, err := env.parser(&commands{}, args).Parse(args)
	failure, ok := errors.AsType[*kong.ParseError](err)
	if !ok || failure.Context == nil {
		return parsed, err
	}
	word := refusal.FindStringSubmatch(err.Error())
	if word == nil || word[1] != "unexpected argument" || !strings.Contains(word[2], "=") {
		return parsed, err
	}
	for _, element := range failure.Context.Path {
		if element.Positional == nil || element.Positional.Name != "settings" {
			continue
		}
		end := max(0, len(args)-len(element.Remainder()))
		if i := slices.Index(args[end:], word[2]); i > 0 {
			return env.parse(slices.Concat(args[:end], word[2:], args[end:end+i], args[end+i+1:]))
		}
	}
	return parsed, err
}

// refusal matches the parser's message about an unknown word, with or without its own suggestion.
var refusal = lazyregexp.New(`(?s)^(unknown flag|unexpected argument) (.*?)(?:, did you mean .*)?$`)

// syntaxError adds a remedy to an error of the parser.
func (env *environment) syntaxError(args []string, err error) error {
	failure, ok := errors.AsType[*kong.ParseError](err)
	if hint := tlcFlagHint(args); hint != "" || !ok || failure.Context == nil {
		return exit.Usage("%s", cmp.Or(hint, err.Error()))
	}
	m, problem := env.newMistake(failure.Context), err.Error()
	if errors.Is(err, errVersionAlone) || strings.HasPrefix(problem, "--version:") {
		return m.misusedVersion()
	}
	if argument, ok := strings.CutPrefix(problem, `expected "<`); ok && !strings.HasPrefix(args[0], "-") {
		name, _, _ := strings.Cut(argument, ">")
		return exit.Usage("the argument <%s> is missing. For usage and examples, run mc help %s", name, args[0])
	}
	switch word := refusal.FindStringSubmatch(problem); {
	case word == nil && strings.HasSuffix(problem, "?"):
		return exit.Usage("%s %s", problem, m.more())
	case word == nil:
		return exit.Usage("%s. %s", problem, m.more())
	case word[1] == "unexpected argument":
		return m.unexpectedArgument(word[2])
	default:
		return m.unknownFlag(wholeFlag(args, word[2]))
	}
}

// wholeFlag returns the argument in which the parser found an unknown flag. The parser reads "-mode" as four short flags.
func wholeFlag(args []string, flag string) string {
	for _, arg := range args {
		name, _, _ := strings.Cut(arg, "=")
		if len(flag) == 2 && len(name) > 2 && name[0] == '-' && name[1] != '-' && strings.Contains(name, flag[1:]) && !slices.Contains(args, flag) {
			return name
		}
	}
	return flag
}

// omitOtherCommands returns an option that omits the commands that args does not name.
// Building their grammar would take about a third of the time of a short run.
func omitOtherCommands(args []string) kong.Option {
	if len(args) == 0 || args[0] == "man" || args[0] == "complete" { // These two read the whole grammar.
		return kong.IgnoreFields()
	}
	var names []string
	for _, field := range reflect.VisibleFields(reflect.TypeFor[commands]()) {
		if _, isCommand := field.Tag.Lookup("cmd"); isCommand {
			names = append(names, field.Name)
		}
	}
	i := slices.IndexFunc(names, func(name string) bool { return strings.ToLower(name) == args[0] })
	if i < 0 {
		return kong.IgnoreFields()
	}
	return kong.IgnoreFields(`^commands\.(` + strings.Join(slices.Delete(names, i, i+1), "|") + `)$`)
}

// parser returns a parser that reads args into c.
func (env *environment) parser(c *commands, args []string) *kong.Kong {
	return env.NewParser(c, kong.Bind(env), omitOtherCommands(args), kong.Help(env.printHelp),
		kong.Exit(func(code int) { panic(exit.Status(code)) }))
}
