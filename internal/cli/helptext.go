package cli

import (
	"cmp"
	"maps"
	"slices"

	"github.com/alecthomas/kong"

	"mc/internal/check/specfile"
	"mc/internal/forensics/assess"
	"mc/internal/forensics/validate"
	"mc/internal/report/judge"
	"mc/internal/teaching/lesson"
)

// helpFile is the optional file among a program's specs that adapts the help to its models.
const helpFile = "help/examples.yml"

// helpText is the part of the help that depends on the program's models.
type helpText struct {
	Model    string               `yaml:"model"`    // the model that the examples need
	Summary  string               `yaml:"summary"`  // describes the program
	Heading  string               `yaml:"heading"`  // of the commands about the modeled system
	Examples map[string][]example `yaml:"examples"` // by command; "mc" is the overview

	// These keys help a user who guesses wrong.
	Synonyms map[string]string `yaml:"synonyms"` // by command or flag, separated by spaces
	Files    []fileKind        `yaml:"files"`
	Remarks  []struct {
		Flags []string `yaml:"flags"` // flags that no command has
		Text  string   `yaml:"text"`
	} `yaml:"remarks"`
}

// example is a command line and its purpose. Upper-case words are placeholders.
type example struct {
	Run  string `yaml:"run"`
	Does string `yaml:"does"`
}

// helpText returns the program's own help text, completed with text that fits any model.
func (env *environment) helpText() helpText {
	text := helpText{Summary: "An explicit-state model checker.", Heading: "Modeled system", Examples: maps.Clone(genericExamples)}
	var own helpText
	if data, err := env.Specs.Data(helpFile); err != nil || specfile.Beside(data, &own) != nil {
		return text
	}
	if _, ok := env.Models.Find(own.Model); ok {
		text.Model = own.Model
		text.Summary = cmp.Or(own.Summary, text.Summary)
		text.Heading = cmp.Or(own.Heading, text.Heading)
		text.Synonyms, text.Files, text.Remarks = own.Synonyms, own.Files, own.Remarks
		maps.Copy(text.Examples, own.Examples)
	}
	return text
}

// adaptHelp fits the help to a program that has no help file. It hides the commands for
// which the program has no data, and prefers the tag "generic" to the tag "help".
func (env *environment) adaptHelp(root *kong.Node) {
	if env.helpText().Model != "" {
		return
	}
	for _, command := range root.Children {
		switch command.Name {
		case "assess":
			_, err := assess.Read(&env.Suite)
			command.Hidden = err != nil
		case "compare", "init":
			command.Hidden = env.Modes() == nil
		case "learn":
			book, err := lesson.Open(&env.Suite)
			command.Hidden = err != nil || len(book.Lessons) == 0
		case "validate":
			command.Hidden = !slices.ContainsFunc(env.Models, validate.Reads)
		}
		useGenericHelp(command)
	}
}

// useGenericHelp applies the tag "generic" throughout a command. The value "-" hides a flag.
func useGenericHelp(command *kong.Node) {
	command.Help = cmp.Or(command.Tag.Get("generic"), command.Help)
	for _, argument := range command.Positional {
		argument.Help = cmp.Or(argument.Tag.Get("generic"), argument.Help)
	}
	for _, flag := range command.Flags {
		flag.Help = cmp.Or(flag.Tag.Get("generic"), flag.Help)
		flag.Hidden = flag.Hidden || flag.Help == "-"
	}
	for _, child := range command.Children {
		useGenericHelp(child)
	}
}

var genericExamples = map[string][]example{
	"mc":          {{"mc list models", "List the models"}, {"mc check --model NAME", "Check a model"}},
	"check":       {{"mc check SPEC -o trace.json", "Check a spec and save its counterexample"}, {"mc check --model NAME --deadlock", "Check a model, including for deadlock"}},
	"simulate":    {{"mc simulate SPEC --walks 1000", "Run 1000 random walks"}},
	"prove":       {{"mc prove SPEC --invariant NAME", "Check that an invariant is inductive"}},
	"tests":       {{"mc tests SPEC -o tests/", "Write tests that take every transition"}, {"mc tests SPEC --walks 100", "Print 100 random walks, one on each line"}, {"mc tests FIXED --trace loss.json", "Print one counterexample as a test"}},
	"tlc":         {{"mc tlc -workers auto -config MC.cfg SPEC", "Check a module as TLC does"}, {"mc tlc --launcher DIR", "Write DIR/bin/java, which runs mc in place of TLC"}},
	"translate":   {{"mc translate SPEC", "Update the translation in a module"}, {"mc translate --check SPEC", "Fail if the translation is not up to date"}},
	"list":        {{"mc list models", "List the models"}},
	"show":        {{"mc show TRACE -o trace.html", "Write a trace as an HTML report"}},
	"replay":      {{"mc replay TRACE --set NAME=VALUE", "Run the same steps with a changed constant"}},
	"explore":     {{"mc explore SPEC", "Open a spec in a browser"}},
	"eval":        {{"mc eval 'SUBSET {1, 2}'", "Print the value of an expression"}, {"mc eval --module FILE", "Type expressions that use the definitions of a module"}},
	"graph":       {{"mc graph SPEC -o graph.svg", "Draw the first 200 states"}},
	"explain":     {{"mc explain PROPERTY", "Describe a property"}},
	"matrix":      {{"mc matrix SPEC", "Check a spec on each protocol version"}},
	"run show":    {{"mc run show DIR", "Show a run saved by mc check --dir DIR"}},
	"run discard": {{"mc run discard DIR", "Delete the run saved in DIR"}},
	"shard init":  {{"mc shard init SPEC --run DIR", "Create a sharded run"}},
	"shard next":  {{"mc shard next --run DIR", "Print the remaining tasks, or nothing if the run has finished"}},
	"shard do":    {{"mc shard do TASK --run DIR", "Run one task"}},
	"shard show":  {{"mc shard show --run DIR", "Print the progress or the result"}},
	"shard drive": {{"mc shard drive xargs", "Print a script that runs all tasks on this machine with xargs"}},
	"cert new":    {{"mc cert new SPEC -o cert.json", "Record the result of a check"}},
	"cert verify": {{"mc cert verify FILE", "Repeat the recorded check and confirm its result"}},
	"cert diff":   {{"mc cert diff FILE SPEC", "Compare the recorded result with a new check of SPEC"}},
	"bench":       {{"mc bench SPEC --runs 5", "Benchmark one spec"}},
	"completion":  {{"mc completion bash", "Print the completion script for bash"}},
	"licenses":    {{"mc licenses --text", "Print every license in full"}},
	"man":         {{"mc man", "Print the man page in roff format"}},
}

type flagGroup struct{ heading, names string }

// flagGroups sorts long lists of flags under headings. Unlisted flags go under "Other flags".
var flagGroups = []flagGroup{
	{"Selection", "topic partition since until"},
	{"Model", "model config library mode release controller as set without replication-factor survive compare columns"},
	{"Properties", "invariant check deadlock no-deadlock never goal expect fairness strict fail-on"},
	{"Search", "search store symmetry continue widen workers seed walk weight swarm keep-going causes"},
	{"Limits", "timeout memory max-states max-tests max-size max-depth max-int max-length walks depth places"},
	{"Tasks", "inline target program task-memory task-workers"},
	{"Saved runs and results", "run dir resume checkpoint cache no-cache recorded"},
	{"Multiple specs and CI", "jobs shard changed-since report"},
	{"Output", "output format refusals except json full brief risk changed steps verbose quiet minimize coverage digests"},
}

// exitLabels are short forms of the exit codes that any command can return.
var exitLabels = map[judge.Code]string{judge.OK: "success", judge.Usage: "invalid input", judge.IO: "I/O error"}

var checkExits = map[judge.Code]string{
	judge.OK: "all results as expected", judge.Unmet: "a result differs from what the spec expects", judge.Inconclusive: "the search stopped before it reached a verdict",
	judge.Deadlock: "deadlock", judge.Safety: "safety violation", judge.Liveness: "liveness violation",
	judge.Fault: "error in the model", judge.Interrupted: "interrupted",
	judge.Assumption: "a TLA+ assumption is false", judge.Assertion: "a TLA+ assertion failed",
	judge.LivenessFault: "a TLA+ temporal property has no value", judge.TooLarge: "a TLA+ module is too large",
	judge.InvariantFault: "a TLA+ invariant has no value", judge.BadModule: "error in a TLA+ module", judge.BadConfig: "error in a TLC configuration",
}

// commandExits adds to exitLabels, by command.
var commandExits = map[string]map[judge.Code]string{
	"check": checkExits, "run show": checkExits, "shard show": checkExits,
	"compare":     {judge.OK: "every cell has a verdict, whether it holds or fails", judge.Unmet: "an edited module makes no progress, or a grid has an unexpected result", judge.Safety: "an edited module has a new safety violation", judge.Liveness: "an edited module has a new liveness violation", judge.Inconclusive: "a search stopped at a limit", judge.Interrupted: "interrupted"},
	"simulate":    {judge.OK: "no unexpected violation found", judge.Inconclusive: "no walk took a step, or another incomplete result", judge.Unmet: "an unexpected result, or no initial state", judge.Deadlock: "deadlock", judge.Safety: "safety violation", judge.Liveness: "liveness violation"},
	"prove":       {judge.OK: "proved", judge.Unmet: "the model has no initial state", judge.Inconclusive: "stopped at a limit, no initial state or step within the bounds, a requested property that is not an invariant, no proof for --any or beyond the default bounds, or a partial result (with --strict)", judge.Assumption: "false assumption", judge.Safety: "an obligation fails", judge.Interrupted: "interrupted", judge.BadModule: "error in a TLA+ module", judge.BadConfig: "error in a TLC configuration, or an unsupported construct"},
	"tests":       {judge.OK: "all tests written", judge.Inconclusive: "stopped at a limit, or no test takes a step", judge.Fault: "error in the model", judge.Interrupted: "interrupted", judge.BadModule: "error in a TLA+ module", judge.BadConfig: "error in a TLC configuration"},
	"replay":      {judge.Unmet: "the violation remains, or is gone despite --expect FAILS", judge.Inconclusive: "mc did not confirm the change as a fix", judge.Fault: "the trace does not match the model"},
	"eval":        {judge.Inconclusive: "stopped at a limit", judge.Fault: "the expression has no value", judge.BadModule: "error in the expression or a module", judge.BadConfig: "error in a TLC configuration"},
	"graph":       {judge.Inconclusive: "incomplete graph (with --strict)"},
	"matrix":      {judge.Unmet: "a result differs from the precomputed result (with --strict)"},
	"validate":    {judge.OK: "the logs show no data loss", judge.Unmet: "the logs show behavior that the model does not allow", judge.Inconclusive: "data is at risk, or the logs do not show whether data was lost", judge.Safety: "data loss or another violation"},
	"assess":      {judge.Inconclusive: "a search stopped at a limit, or the input lacks a deciding setting", judge.Safety: "data can be lost (see --fail-on)"},
	"learn check": {judge.Unmet: "an answer is incorrect"},
	"translate":   {judge.Unmet: "a translation is not up to date (with --check)", judge.BadModule: "error in the algorithm"},
	"cert new":    {judge.Inconclusive: "stopped at a limit"},
	"cert verify": {judge.Unmet: "the results differ", judge.Inconclusive: "stopped at a limit"},
}
