package cli

// This file recognizes an argument that belongs to another command or flag, after a command has refused it.

import (
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"mc/internal/base/bounded"
	"mc/internal/base/filetree"
	"mc/internal/base/program"
	"mc/internal/base/textenc"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/cli/suggest"
)

// fileKind is a kind of input file.
type fileKind struct {
	Is       string   `yaml:"is"`       // a noun with its article
	Content  string   `yaml:"content"`  // a regular expression that matches in the start of the file
	Commands []string `yaml:"commands"` // the commands that read such a file; the first one is suggested
}

var genericKinds = []fileKind{
	{"a trace", `\A\s*\{\s*"schema":\s*"mc\.trace/`, []string{"show", "replay", "explore"}},
	{"a spec", `(?m)^model:\s`, strings.Fields("check simulate prove tests explore graph show replay matrix bench cert shard learn")},
	{"a TLA+ module", `(?m)^\s*-{4,}\s*MODULE\b`, strings.Fields("check simulate prove tests tlc translate compare explore graph show replay eval bench cert shard")},
}

// kindOf returns the kind of a regular file, or nil.
func (t helpText) kindOf(path string) *fileKind {
	file, err := bounded.OpenRegular(path, math.MaxInt64)
	if err != nil {
		return nil
	}
	defer func() { _ = file.Close() }()               // The file is only read.
	head, _ := io.ReadAll(io.LimitReader(file, 8192)) // An unreadable file has no kind.
	for _, kind := range slices.Concat(genericKinds, t.Files) {
		if matches, _ := regexp.MatchString(kind.Content, textenc.Decode(head)); matches && len(kind.Commands) > 0 {
			return &kind
		}
	}
	return nil
}

// explainMisplaced adds a line to the error of a command that got an argument for another command or flag.
func (env *environment) explainMisplaced(parsed *kong.Context, err error) error {
	command := parsed.Selected()
	for _, path := range parsed.Path {
		for _, value := range texts(path) {
			if hint := env.misplaced(command, path.Flag, value); hint != "" {
				return fmt.Errorf("%w\n%s", err, hint)
			}
		}
	}
	return err
}

// texts returns the strings of a flag or a positional argument.
func texts(path *kong.Path) []string {
	value := path.Positional
	if path.Flag != nil {
		value = path.Flag.Value
	}
	if value == nil || !value.Target.CanInterface() {
		return nil
	}
	switch v := value.Target.Interface().(type) {
	case string:
		return []string{v}
	case []string:
		if path.Flag != nil && path.Flag.Tag.Sep == ',' { // A predicate can contain the separator.
			return []string{strings.Join(v, ",")}
		}
		return v
	}
	return nil
}

// misplaced returns a sentence that says where a value belongs, or "". flag is nil for a positional argument.
func (env *environment) misplaced(command *kong.Node, flag *kong.Flag, value string) string {
	isInput := flag == nil || flag.Name == "config"
	switch {
	case isInput && strings.Contains(value, "=") && filetree.Existing(value) == "" && hasFlag(command, "--set"):
		return "To change a setting or a constant, use --set " + program.Quote(value)
	case isInput:
		name, _, _ := strings.Cut(command.Path(), " ")
		if kind := env.helpText().kindOf(value); kind != nil && !slices.Contains(kind.Commands, name) {
			return fmt.Sprintf("%s looks like %s. To read it, run %s", value, kind.Is, suggest.Command(kind.Commands[0], value))
		}
		// A command with --mode, and the flag --compare, take a version as an argument.
		if option := env.versionOption(command, value); option != "" && !hasFlag(command, "--mode") && !slices.Contains(env.Args, "--compare") {
			return "To select that version, use " + option
		}
	case flag.Name == "check" && strings.ContainsAny(value, "<>=(") && hasFlag(command, "--never"):
		negation := "not"
		if slices.ContainsFunc(env.Args, specfile.IsModule) {
			negation = "~"
		}
		return fmt.Sprintf("To check a condition of your own, use --never %s. For the syntax, run mc help predicates", program.Quote(negation+" ("+value+")"))
	}
	return ""
}

// versionOption returns the flag and the value with which a command selects the version that a word names, or "".
func (env *environment) versionOption(command *kong.Node, word string) string {
	_, isSpec := env.Specs.Path(word)
	_, _, isVersion := load.Host{Suite: env.Suite}.ProtocolVersion(word)
	for _, flag := range []string{"--columns", "--as", "--release"} {
		if isVersion && !isSpec && hasFlag(command, flag) {
			return flag + " " + program.Quote(word)
		}
	}
	return ""
}
