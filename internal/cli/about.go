package cli

import (
	"fmt"

	"github.com/alecthomas/kong"

	"mc/internal/base/program"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/licenses"
	"mc/internal/cli/manual"
	"mc/internal/report/judge"
)

// This file has the commands that describe the program.

// licensesCommand is mc licenses.
type licensesCommand struct {
	Text bool `help:"Print the full license texts."`
}

// Run names the modules that the program contains, with their licenses.
func (c *licensesCommand) Run(env *environment) error {
	if c.Text {
		return exit.IO(licenses.Texts(env.Out, licenses.Program()))
	}
	return exit.IO(licenses.Table(env.Out, licenses.Program()))
}

// manCommand is mc man.
type manCommand struct{}

// Run prints the manual page.
func (c *manCommand) Run(env *environment, k *kong.Kong) error {
	k.Model.Help = env.helpText().Summary
	env.adaptHelp(k.Model.Node)
	about := manual.About{Version: program.Name() + " " + cmdbase.Version(), Sections: sections}
	return exit.IO(manual.Page(program.Messages(env.Out), k.Model, about))
}

// sections lists the parts of the man page that follow the commands.
var sections = []manual.Section{
	{Name: "exit codes", Terms: exitTerms()},
	{Name: "environment", Terms: []manual.Term{
		{Word: "NO_COLOR", Means: "Disables colored output if set to a non-empty value."},
		{Word: "GOMAXPROCS", Means: "Number of CPUs to use. By default, mc runs one worker per CPU."},
		{Word: "GOMEMLIMIT", Means: "Caps the default memory limit, which applies when --memory is not set."}}},
	{Name: "see also", Terms: []manual.Term{
		{Means: "mc explain TOPIC describes a ticket, constant or property. mc list prints the built-in specs and names the other lists."}}},
}

func exitTerms() (terms []manual.Term) {
	for _, c := range judge.Codes() {
		terms = append(terms, manual.Term{Word: fmt.Sprint(int(c)), Means: c.String()})
	}
	return terms
}
