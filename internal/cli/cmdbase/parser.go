package cmdbase

// This file builds the parser of a command line, and runs the command that it has read.

import (
	"fmt"
	"io"
	"strings"

	"github.com/alecthomas/kong"

	"mc/explorer"
	"mc/internal/base/fileguard"
	"mc/internal/base/program"
	"mc/internal/check/suite"
	"mc/internal/cli/cireport"
	"mc/internal/cli/exit"
	"mc/internal/cli/manual"
	"mc/internal/report/judge"
	"mc/traces/render"
)

// Main calls run in a new environment, prints its error, and returns the exit code.
func Main(s suite.Suite, args []string, out, err io.Writer, run func(*Environment) error) judge.Code {
	defer fileguard.Begin()()
	env := NewEnvironment(s, args, out, err)
	code := env.ExitCode(run(env))
	if failure := exit.IO(env.Stdout.Err); failure != nil && code != exit.Code(failure) {
		return env.ExitCode(failure)
	}
	return code
}

// NewParser returns a parser that fills in grammar, a pointer to a struct of commands.
func (env *Environment) NewParser(grammar any, options ...kong.Option) *kong.Kong {
	env.declareModeFlags(grammar)
	shared := []kong.Option{kong.Name(program.Name()), kong.Bind(env), ProgramVariables(), kong.Writers(env.Out, env.Err),
		kong.PostBuild(acceptAutoWorkers), kong.PostBuild(env.ExpandHelp)}
	return kong.Must(grammar, append(shared, options...)...)
}

// ProgramVariables returns the values that kong inserts into defaults, and the text of --version.
func ProgramVariables() kong.Vars {
	return kong.Vars{"program": program.Name(), "version": program.Name() + " " + Version()}
}

// ExpandHelp replaces the ${name} references in the help of flags and arguments.
// These long texts are not kong.Vars, because kong parses every variable again for each flag.
func (env *Environment) ExpandHelp(k *kong.Kong) error {
	references := strings.NewReplacer(
		"${modes}", env.modeHelp(),
		"${formats}", strings.Join(render.Names(), ", "),
		"${shells}", strings.Join(manual.Shells(), ", "),
		"${reports}", cireport.Help(),
		"${stores}", storeHelp(explorer.Stores()),
		"${searches}", searchHelp(explorer.Searches()),
	)
	return kong.Visit(k.Model, func(node kong.Visitable, next kong.Next) error {
		if value, ok := node.(*kong.Value); ok {
			value.Help = references.Replace(value.Help)
		}
		return next(nil)
	})
}

// modeHelp lists the program's modes with their summaries.
func (env *Environment) modeHelp() string {
	catalog := env.Modes()
	if catalog == nil {
		return "This program has no modes"
	}
	var summaries []string
	for _, m := range catalog.Modes {
		summaries = append(summaries, m.Name+": "+m.Summary)
	}
	return strings.Join(summaries, "; ")
}

// storeHelp and searchHelp describe what there is, the default first.
func storeHelp(stores []explorer.Store) string {
	lines := make([]string, len(stores))
	for i, s := range stores {
		lines[i] = fmt.Sprintf("%q %s", s.Name, s.Doc)
	}
	return strings.Join(lines, ". ") + ". Default: " + stores[0].Name
}

func searchHelp(searches []explorer.Search) string {
	var lines, shortest []string
	for _, s := range searches {
		line := s.Name
		if !strings.HasPrefix(s.Doc, s.Name) {
			line += " (" + s.Doc + ")"
		}
		lines = append(lines, line)
		if s.Shortest {
			shortest = append(shortest, s.Name)
		}
	}
	return strings.Join(lines, ", ") + ". Default: " + searches[0].Name +
		". Only " + strings.Join(shortest, " and ") + " guarantees a shortest trace"
}
