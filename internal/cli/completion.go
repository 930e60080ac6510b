package cli

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"mc/internal/base/program"
	"mc/internal/cli/exit"
	"mc/internal/cli/manual"
	"mc/internal/teaching/explain"
	"mc/internal/teaching/listing"
	"mc/model"
	"mc/traces/render"
)

// This file has the commands for shell completion.

// completionCommand is mc completion.
type completionCommand struct {
	Shell string `arg:"" name:"shell" help:"The shell: ${shells}."`
	Name  string `default:"${program}" placeholder:"NAME" help:"The name under which this program is installed."`
}

// Run prints the script.
func (c *completionCommand) Run(env *environment) error {
	if !slices.Contains(manual.Shells(), c.Shell) {
		return exit.Usage("unsupported shell %s%s; use one of %s", c.Shell, model.Nearest(c.Shell, manual.Shells()),
			strings.Join(manual.Shells(), ", "))
	}
	return exit.IO(manual.Script(env.Out, c.Shell, c.Name))
}

// completeCommand is mc complete, which the completion scripts call.
type completeCommand struct {
	Words []string `arg:"" optional:"" passthrough:"" help:"The command line, without the program."`
}

// Run prints each candidate with its description.
func (c *completeCommand) Run(env *environment, k *kong.Kong) error {
	env.adaptHelp(k.Model.Node)
	words := c.Words
	if len(words) > 0 && words[0] == "--" {
		words = words[1:]
	}
	for _, one := range manual.Complete(k.Model, words, env.candidates) {
		if _, err := fmt.Fprintf(env.Out, "%s\t%s\n", one.Word, program.Hint(one.Means)); err != nil {
			return exit.IO(err)
		}
	}
	return nil
}

// completionLists maps an argument or flag to the lists of mc list that hold its values.
var completionLists = map[string][]string{
	"spec": {"specs"}, "a": {"specs", "models"}, "b": {"specs", "models"}, "trace": {"specs"}, "--model": {"models"}, "--check": {"properties"}, "--without": {"rules"},
	"--fairness": {"fairness"}, "--columns": {listing.Variants}, "--under": {listing.Variants}, "--release": {listing.Variants}, "--set": {"axes", "switches"},
}

// candidates returns the possible values of an argument or flag.
func (env *environment) candidates(argument string) (out []manual.Candidate) {
	for _, name := range completionLists[argument] {
		out = append(out, env.listed(name)...)
	}
	switch argument {
	case "what":
		out = words(env.listNames())
	case "shell":
		out = words(manual.Shells())
	case "--format":
		out = words(render.Names())
	case "topic":
		if l, err := explain.Open(&env.Suite); err == nil {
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

// listed returns the distinct names in a list of mc list. Completion is silent, so an error yields no names.
func (env *environment) listed(name string) (out []manual.Candidate) {
	lists := listing.Lists(env.Models)
	i := slices.IndexFunc(lists, func(l listing.List) bool { return l.Name == name })
	l, err := lists[i].Of(&env.Suite, env.Models, &listing.Filter{})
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
