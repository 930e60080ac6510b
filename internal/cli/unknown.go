package cli

// This file suggests what the user meant by an unknown command, flag or argument.

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"mc/internal/base/english"
	"mc/internal/base/lazyregexp"
	"mc/internal/check/names"
	"mc/internal/check/specfile"
	"mc/internal/cli/exit"
	"mc/internal/cli/guess"
	"mc/internal/cli/suggest"
	"mc/traces/render"
)

// synonyms has the words that other tools use for mc's commands and flags. A program's help file adds more.
var synonyms = map[string]string{
	"check":    "verify test search find model-check run start",
	"compare":  "diff demo table modes versus",
	"init":     "ci new create setup scaffold generate workflow fork edit",
	"replay":   "reproduce repro rerun",
	"explore":  "view demo serve server web ui gui browse browser open play animate visualize debug step",
	"show":     "view print cat trace export report render convert",
	"graph":    "draw dot diagram plot visualize",
	"simulate": "fuzz random walk",
	"prove":    "proof theorem induction",
	"tests":    "testgen",
	"eval":     "repl",
	"explain":  "describe info doc what lookup search glossary",
	"list":     "ls examples scenarios",
	"learn":    "tutorial lesson teach guide course exercise intro",
	"run":      "status clean",

	"--mode":              "protocol variant design",
	"--as":                "with against under using fix version protocol",
	"--release":           "version",
	"--set":               "param parameter constant const define option setting property",
	"--output":            "save out trace write export html file counterexample",
	"--json":              "format",
	"--format":            "type",
	"--check":             "property inv spec liveness",
	"--eventually-always": "liveness progress recovers",
	"--never":             "predicate condition expression forbid",
	"--goal":              "reach find until",
	"--without":           "disable skip exclude",
	"--config":            "cfg",
	"--library":           "include import path",
	"--workers":           "threads cpus cores parallel procs",
	"--timeout":           "time time-limit deadline duration",
	"--memory":            "ram heap",
	"--max-depth":         "steps length bound",
	"--max-states":        "limit",
	"--search":            "bfs dfs strategy order",
	"--continue":          "keep-going all",
	"--verbose":           "debug details stats",
	"--quiet":             "silent",
	"--report":            "junit sarif markdown github ci",
	"--open":              "browser",
	"--interactive":       "step debug",
	"--port":              "listen addr address http",
	"--walks":             "runs traces samples iterations",
}

// mistake answers a command line that the parser refused.
type mistake struct {
	env     *environment
	text    helpText
	command *kong.Node // the selected command, or the root of the grammar
	all     []*kong.Node
}

func (env *environment) newMistake(parsed *kong.Context) *mistake {
	root := env.parser(&commands{}, nil).Model.Node
	env.adaptHelp(root)
	env.adaptHelp(parsed.Model.Node)
	return &mistake{env, env.helpText(), cmp.Or(parsed.Selected(), root), visible(root.Children)}
}

func visible(commands []*kong.Node) []*kong.Node {
	return slices.DeleteFunc(slices.Clone(commands), func(c *kong.Node) bool { return c.Hidden })
}

// more returns the sentence that ends every answer.
func (m *mistake) more() string {
	if m.command.Parent == nil {
		return "Run mc --help to list the commands."
	}
	return "Run mc help " + m.command.Path() + " for its arguments and flags."
}

// unknownFlag answers a flag that the command does not have. The flag is given with its dashes.
func (m *mistake) unknownFlag(flag string) error {
	problem := "unknown flag " + flag
	if remark := m.remark(flag); remark != "" {
		return exit.Usage("%s. %s", problem, remark)
	}
	if flag == "--mode" && m.env.Modes() != nil && slices.ContainsFunc(m.command.Flags, func(f *kong.Flag) bool { return f.Name == "release" }) {
		return exit.Usage("%s. A mode is a design, and this command needs a real release; use --release, or run %s", problem, suggest.Command("compare"))
	}
	if best := guess.Best(flag, slices.Concat(m.flagChoices(m.command), m.settingChoices())); best != nil {
		return m.suggest(problem, best)
	}
	if owners := m.commandsWith(flag); owners != nil && m.command.Parent == nil {
		return exit.Usage("%s needs a command before it, such as %s. %s", flag, english.List(owners, "or"), m.more())
	} else if owners != nil {
		return exit.Usage("%s; it is a flag of %s. %s", problem, english.List(owners, "and"), m.more())
	}
	if strings.Contains(strings.TrimLeft(flag, "-"), "-") { // Only a single word can stand for a command.
		return m.suggest(problem, nil)
	}
	others := slices.DeleteFunc(slices.Clone(m.all), func(c *kong.Node) bool { return c.Name == m.command.Name })
	return m.suggest(problem, guess.Best(flag, m.commandChoices(others)))
}

// unexpectedArgument answers an unknown command, or an argument for which the command has no place.
func (m *mistake) unexpectedArgument(word string) error {
	if len(m.command.Children) == 0 {
		if option := m.env.versionOption(m.command, word); option != "" && m.env.Modes().Mode(word) == nil {
			return m.suggest("unexpected argument "+word, []guess.Choice{{Text: option}})
		}
		return m.suggest("unexpected argument "+word, guess.Best(word, m.flagChoices(m.command)))
	}
	problem, choices := "unknown command "+word, m.commandChoices(visible(m.command.Children))
	if m.command.Parent == nil {
		choices = append(choices, m.topicChoices()...)
	}
	best := m.commandsFor(word)
	if best == nil {
		best = guess.Best(word, choices)
	}
	if owners := m.commandsWith("--" + word); best == nil && owners != nil {
		return exit.Usage("%s; --%s is a flag of %s. %s", problem, word, english.List(owners, "and"), m.more())
	}
	if best == nil && m.command.Parent == nil {
		return exit.Usage("%s. %s To look up a term, run %s", problem, m.more(), suggest.Command("explain", word))
	}
	return m.suggest(problem, best)
}

// suggest lists the choices, and describes each one in a line.
func (m *mistake) suggest(problem string, choices []guess.Choice) error {
	if choices == nil {
		return exit.Usage("%s. %s", problem, m.more())
	}
	var quoted []string
	rows, width := m.env.newHelpPage(), 0
	for _, c := range choices {
		if quoted = append(quoted, `"`+c.Text+`"`); c.Help != "" {
			width = max(width, len(c.Text))
		}
	}
	for _, c := range choices {
		if first, _, _ := strings.Cut(c.Help, ". "); first != "" {
			rows.row(c.Text, width, strings.TrimSuffix(first, "."))
		}
	}
	return exit.Usage("%s, did you mean %s?\n%s%s", problem, english.List(quoted, "or"), rows, m.more())
}

func (m *mistake) synonyms(name string) []string {
	return strings.Fields(synonyms[name] + " " + m.text.Synonyms[name])
}

// remark returns the program's own answer to a flag, or "".
func (m *mistake) remark(flag string) string {
	for _, r := range m.text.Remarks {
		if slices.Contains(r.Flags, flag) {
			return r.Text
		}
	}
	return ""
}

// flagChoices returns the flags of a command, and a choice for each mode if the command takes one.
func (m *mistake) flagChoices(command *kong.Node) (choices []guess.Choice) {
	for _, f := range command.Flags {
		if f.Hidden {
			continue
		}
		c := guess.Choice{Text: "--" + f.Name, Names: append([]string{f.Name}, f.Aliases...), Synonyms: m.synonyms("--" + f.Name), Help: f.Help}
		if catalog := m.env.Modes(); catalog != nil && slices.Contains(c.Names, "mode") {
			for _, mode := range catalog.Modes {
				choices = append(choices, guess.Choice{Text: c.Text + " " + mode.Name, Synonyms: []string{mode.Name}, Help: mode.Summary})
			}
			c.Synonyms = append(c.Synonyms, catalog.Modes[0].Set[0].Name)
		}
		choices = append(choices, c)
	}
	return choices
}

// settingChoices returns what --set accepts for the program's main model, if the command has that flag.
// A command whose arguments are settings gets those, without the model's constants.
func (m *mistake) settingChoices() (choices []guess.Choice) {
	entry, ok := m.env.Models.Find(m.text.Model)
	if !ok {
		return nil
	}
	// A model that cannot list its settings gets no suggestions.
	settings, _ := names.Settings(entry)
	constants, _ := entry.Constants(nil)
	prefix := "--set "
	if slices.ContainsFunc(m.command.Positional, func(p *kong.Positional) bool { return p.Name == "settings" }) {
		prefix, constants = "", nil
	} else if !hasFlag(m.command, "--set") {
		return nil
	}
	flagWords := m.absentParameters()
	add := func(name, constant string) {
		if !slices.ContainsFunc(choices, func(c guess.Choice) bool { return c.Names[0] == name }) {
			choices = append(choices, guess.Choice{Text: prefix + name + "=VALUE", Names: []string{name},
				Synonyms: append(m.synonyms(name+"="), flagWords[constant]...)})
			delete(flagWords, constant)
		}
	}
	for _, s := range settings {
		add(s.Names[0], s.Sets)
	}
	for _, c := range constants {
		add(c.Name, c.Name)
	}
	return choices
}

// absentParameters returns the words for each parameter of the modes that is not a flag
// of the command, by the parameter's constant.
func (m *mistake) absentParameters() map[string][]string {
	words := map[string][]string{}
	if catalog := m.env.Modes(); catalog != nil {
		for _, p := range catalog.Parameters {
			spellings := append([]string{p.Name}, p.Aliases...)
			if !slices.ContainsFunc(spellings, func(name string) bool { return hasFlag(m.command, "--"+name) }) {
				words[p.Constant] = append(spellings, m.synonyms("--"+p.Name)...)
			}
		}
	}
	return words
}

// unknownFormat answers a value of --format that is not among the known ones. It recognizes
// a format by its extension and its description too.
func unknownFormat(given string, known []string) error {
	var choices []guess.Choice
	for _, name := range known {
		format, _ := render.Find(name) // A format that traces do not have is recognized by its name alone.
		choices = append(choices, guess.Choice{Text: name, Names: []string{name}, Synonyms: []string{format.Extension}, Help: format.Doc})
	}
	hint := ""
	if best := guess.Best(given, choices); len(best) == 1 {
		hint = `, did you mean "` + best[0].Text + `"`
	}
	return exit.Usage("--format %s: unknown format%s; use one of %s", given, hint, strings.Join(known, ", "))
}

func hasFlag(command *kong.Node, flag string) bool {
	return slices.ContainsFunc(command.Flags, func(f *kong.Flag) bool { return !f.Hidden && "--"+f.Name == flag })
}

// commandsWith names the first few commands that have a flag.
func (m *mistake) commandsWith(flag string) (owners []string) {
	for _, c := range m.all {
		if hasFlag(c, flag) && len(owners) < 3 {
			owners = append(owners, suggest.Command(c.Name))
		}
	}
	return owners
}

func (m *mistake) commandChoices(commands []*kong.Node) (choices []guess.Choice) {
	for _, c := range commands {
		choices = append(choices, guess.Choice{Text: suggest.Command(strings.Fields(c.Path())...), Names: []string{c.Name}, Synonyms: m.synonyms(c.Path()), Help: c.Help})
	}
	return choices
}

// topicChoices returns the command lines for the names of lists, modes and help topics.
func (m *mistake) topicChoices() (choices []guess.Choice) {
	add := func(name string, args ...string) {
		choices = append(choices, guess.Choice{Text: suggest.Command(append(args, name)...), Synonyms: []string{name}})
	}
	for _, name := range slices.Sorted(maps.Keys(helpTopics)) {
		add(name, "help")
		choices[len(choices)-1].Synonyms = append(strings.Split(name, "-"), name)
	}
	for _, name := range m.env.listNames() {
		add(name, "list")
	}
	if catalog := m.env.Modes(); catalog != nil {
		add("modes", "list")
		for _, name := range catalog.Names() {
			add(name, "check", "--mode")
		}
	}
	return append(choices, guess.Choice{Text: suggest.Command("--version"), Names: []string{"version"}})
}

// ticket matches a reference to a proposal or a bug report.
var ticket = lazyregexp.New(`^[A-Za-z]+-\d+$`)

// commandsFor returns the commands that take a word as their argument, if it names a file, a spec or a ticket.
func (m *mistake) commandsFor(word string) (choices []guess.Choice) {
	var commands []string
	if kind := m.text.kindOf(word); kind != nil {
		commands = kind.Commands[:1]
	} else if ticket.MatchString(word) {
		commands = []string{"explain", "check"}
	} else if _, isSpec := m.env.Specs.Path(m.env.Specs.Current(word)); isSpec || specfile.IsModule(word) || strings.HasSuffix(word, ".yaml") {
		commands = []string{"check"}
	}
	for _, name := range commands {
		choices = append(choices, guess.Choice{Text: suggest.Command(name, word)})
	}
	return choices
}

// versionFlag prints the version. In a longer command line it would skip a check and still exit with 0.
type versionFlag bool

// BeforeReset is called by the parser.
func (versionFlag) BeforeReset(parsed *kong.Context, vars kong.Vars) error {
	if len(parsed.Args) > 1 {
		return errVersionAlone
	}
	return kong.VersionFlag(true).BeforeReset(parsed.Kong, vars)
}

var errVersionAlone = errors.New("--version prints the version of mc, and takes no other arguments")

// misusedVersion answers --version in a longer command line.
func (m *mistake) misusedVersion() error {
	for _, c := range m.flagChoices(m.command) {
		if slices.Contains(c.Synonyms, "version") {
			return exit.Usage("%w. To select a version of the modeled system, use %s", errVersionAlone, c.Text)
		}
	}
	return exit.Usage("%w. %s", errVersionAlone, m.more())
}
