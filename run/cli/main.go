package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"mc/internal/builtin"
	"mc/internal/fileguard"
	"mc/internal/program"
	"mc/model"
	"mc/run/cli/internal/launcher"
	"mc/run/cli/manual"
	"mc/run/explain"
	"mc/run/internal/actions"
	"mc/run/licenses"
	"mc/run/listing"
	"mc/run/suite"
	"mc/run/verdict"
	"mc/term"
	"mc/traces/render"
)

// commands is the command line of mc; each command is a file of its own.
type commands struct {
	Check     checkCommand     `cmd:"" help:"Check invariants and liveness properties."`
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
	Shard     shardCommand     `cmd:"" help:"Distribute a search across processes or machines."`
	Run       runCommand       `cmd:"" help:"Show or delete a search that was saved to disk."`
	List      listCommand      `cmd:"" help:"List specs, models, properties, actions or constants."`

	Licenses   licensesCommand   `cmd:"" help:"List third-party modules and their licenses."`
	Completion completionCommand `cmd:"" help:"Print a shell completion script."`
	Man        manCommand        `cmd:"" help:"Print the man page."`
	Complete   completeCommand   `cmd:"" hidden:"" help:"Print completions for the last argument. Used by shell completion scripts."`

	Version kong.VersionFlag `help:"Print the version and exit."`
}

// Main is the whole command line of a program that can check what the suite
// has: it carries out one line and returns the exit code.
func Main(s suite.Suite, args []string, out, err io.Writer) verdict.Code {
	defer fileguard.Begin()()
	args = launcher.Arguments(args)
	builtin.Mount(s.Specs.Files)
	s.Listing = func(kind, model string) string { return program.Name() + " list " + kind + " --model " + model }
	kept, stderr := &keptError{w: fileguard.Stream(out)}, fileguard.Stream(err)
	colors := term.Paint(term.IsTerminal(out) && term.ColorsWanted())
	shown := term.Filter(actions.Escape(kept), colors)
	w := &world{args: args, out: shown, prose: term.Fold(shown, term.Columns(out)), kept: kept, colors: colors,
		columns: term.Columns(out), err: term.Fold(term.Filter(actions.Escape(stderr), false), term.Columns(err)), line: stderr,
		errTTY: term.IsTerminal(err), Suite: s}
	w.err = program.Messages(w.err)
	if !w.errTTY {
		w.line = actions.Escape(stderr)
	}
	w.streams = []io.Writer{out, err}
	w.Skipped = func(kind string, files []string) {
		fmt.Fprintf(w.err, "mc: skipped %s: %s\n", kind, strings.Join(files, ", "))
	}
	w.Renamed, w.Loaded = w.renamed(), func([]string) error { return w.checkOutputs() }
	w.connectModules(w.err)
	code := w.carryOut(spelled(args))
	if lost := written(kept.err); lost != nil && code != codeOf(lost) {
		return w.finish(lost)
	}
	return code
}

// renamed says once of each spec that was asked for by a former name what it is called
// now.
func (w *world) renamed() func(former, now string) {
	said := map[string]bool{}
	return func(former, now string) {
		if !said[former] {
			fmt.Fprintf(w.err, "mc: %s is now called %s\n", former, now)
		}
		said[former] = true
	}
}

// spelled are arguments with the words that are short for flags.
func spelled(args []string) []string {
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

// carryOut parses and runs one command.
func (w *world) carryOut(args []string) (code verdict.Code) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case left: // help or version were asked for
			code = verdict.Code(p)
		default:
			panic(p)
		}
	}()
	if slices.Equal(args, []string{"exit-codes", "--help"}) {
		return w.finish(w.printExitCodes())
	}
	w.json = asksForJSON(args)
	command, wrong := w.parser(&commands{}, args).Parse(args)
	if hint := tlcFlagHint(args); wrong != nil && hint != "" {
		return w.finish(usage("%s", hint))
	}
	if wrong != nil && w.kept.err == nil {
		problem := wrong.Error()
		if argument, ok := strings.CutPrefix(problem, `expected "<`); ok && !strings.HasPrefix(args[0], "-") {
			name, _, _ := strings.Cut(argument, ">")
			return w.finish(usage("the argument <%s> is missing. For usage and examples, run mc help %s", name, args[0]))
		}
		if !strings.HasSuffix(problem, "?") {
			problem += "."
		}
		return w.finish(usage("%s Run mc --help to list the commands and flags.", problem))
	}
	if wrong != nil {
		return verdict.OK // but for the stream, which Main looks at
	}
	w.json = printsJSON(command.Selected().Target)
	if err := w.protect(command.Selected().Target.Addr().Interface()); err != nil {
		return w.finish(err)
	}
	return w.finish(command.Run())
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
func (w *world) parser(c *commands, args []string) *kong.Kong {
	return kong.Must(c, kong.Name(program.Name()), kong.Bind(w), w.vars(), kong.Writers(w.out, w.err), omitOtherCommands(args),
		kong.Exit(func(code int) { panic(left(code)) }),
		kong.PostBuild(acceptAutoWorkers), kong.Help(w.printHelp))
}

// licensesCommand is mc licenses.
type licensesCommand struct {
	Text bool `help:"Print the full license texts."`
}

// Run names the modules that the program contains, with their licenses.
func (c *licensesCommand) Run(w *world) error {
	if c.Text {
		return written(licenses.Texts(w.out, licenses.Program()))
	}
	return written(licenses.Table(w.out, licenses.Program()))
}

// completionCommand is mc completion.
type completionCommand struct {
	Shell string `arg:"" name:"shell" help:"The shell: ${shells}."`
	Name  string `default:"${program}" placeholder:"NAME" help:"The name under which this program is installed."`
}

// Run prints the script.
func (c *completionCommand) Run(w *world) error {
	if !slices.Contains(manual.Shells(), c.Shell) {
		return usage("unsupported shell %s%s; use one of %s", c.Shell, model.Nearest(c.Shell, manual.Shells()),
			strings.Join(manual.Shells(), ", "))
	}
	return written(manual.Script(w.out, c.Shell, c.Name))
}

// manCommand is mc man.
type manCommand struct{}

// Run prints the manual page.
func (c *manCommand) Run(w *world, k *kong.Kong) error {
	k.Model.Help = w.helpText().Summary
	w.adaptHelp(k.Model.Node)
	about := manual.About{Version: program.Name() + " " + version(), Sections: sections}
	return written(manual.Page(program.Messages(w.out), k.Model, about))
}

// completeCommand is mc complete, which only the scripts of mc completion type.
type completeCommand struct {
	Words []string `arg:"" optional:"" passthrough:"" help:"The command line, without the program."`
}

// Run prints the words, and what each is.
func (c *completeCommand) Run(w *world, k *kong.Kong) error {
	w.adaptHelp(k.Model.Node)
	words := c.Words
	if len(words) > 0 && words[0] == "--" {
		words = words[1:]
	}
	for _, one := range manual.Complete(k.Model, words, w.candidates) {
		if _, err := fmt.Fprintf(w.out, "%s\t%s\n", one.Word, program.Hint(one.Means)); err != nil {
			return written(err)
		}
	}
	return nil
}

// left is the exit code of a parser that has said all there is to say.
type left int

// keptError is a stream that remembers the first error of writing to it, for
// those who do not look.
type keptError struct {
	w    io.Writer
	err  error
	used bool // something was written
}

func (k *keptError) Write(p []byte) (int, error) {
	n, err := k.w.Write(p)
	k.used = k.used || n > 0
	if err != nil && k.err == nil {
		k.err = err
	}
	return n, err
}

// completes are the lists of mc list that hold what an argument may be, or the value
// of a flag.
var completes = map[string][]string{
	"spec": {"specs"}, "a": {"specs", "models"}, "b": {"specs", "models"}, "trace": {"specs"}, "--model": {"models"}, "--check": {"properties"}, "--without": {"rules"},
	"--fairness": {"fairness"}, "--columns": {listing.Variants}, "--under": {listing.Variants}, "--release": {listing.Variants}, "--set": {"axes", "switches"},
}

// candidates are the names that an argument may be, or the value of a flag.
func (w *world) candidates(argument string) (out []manual.Candidate) {
	for _, name := range completes[argument] {
		out = append(out, w.listed(name)...)
	}
	switch argument {
	case "what":
		out = words(w.listNames())
	case "shell":
		out = words(manual.Shells())
	case "--format":
		out = words(render.Names())
	case "topic":
		if l, err := explain.Open(&w.Suite); err == nil {
			out = words(l.Names())
		}
	case "--set":
		for i := range out {
			out[i].Word += "="
		}
	}
	return out
}

func words(names []string) (out []manual.Candidate) {
	for _, n := range names {
		out = append(out, manual.Candidate{Word: n})
	}
	return out
}

// listed are the names of a list of mc list, each once. A list that cannot be made has
// none: nobody who presses a key wants to hear why.
func (w *world) listed(name string) (out []manual.Candidate) {
	lists := listing.Lists(w.Models)
	i := slices.IndexFunc(lists, func(l listing.List) bool { return l.Name == name })
	l, err := lists[i].Of(&w.Suite, w.Models, &listing.Filter{})
	if err != nil {
		return nil
	}
	text, err := json.Marshal(l.Rows)
	var rows []struct{ Name, Title, Doc string }
	if err != nil || json.Unmarshal(text, &rows) != nil {
		return nil
	}
	for _, r := range rows {
		c := manual.Candidate{Word: r.Name, Means: r.Title + r.Doc}
		if !slices.ContainsFunc(out, func(o manual.Candidate) bool { return o.Word == c.Word }) {
			out = append(out, c)
		}
	}
	return out
}

// sections are what the manual page says beside commands and flags.
var sections = []manual.Section{
	{Name: "exit codes", Terms: exitTerms()},
	{Name: "environment", Terms: []manual.Term{
		{Word: "NO_COLOR", Means: "Disables colored output if set to a non-empty value."},
		{Word: "GOMAXPROCS", Means: "Number of CPUs to use. By default, mc runs one worker per CPU."},
		{Word: "GOMEMLIMIT", Means: "Caps the default memory limit, which applies when --memory is not set."}}},
	{Name: "see also", Terms: []manual.Term{
		{Means: "mc explain TOPIC describes a ticket, constant or property. mc list prints the available names."}}},
}

func exitTerms() (terms []manual.Term) {
	for _, c := range verdict.Codes() {
		terms = append(terms, manual.Term{Word: fmt.Sprint(int(c)), Means: c.String()})
	}
	return terms
}
