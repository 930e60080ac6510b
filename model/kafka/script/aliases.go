package script

// This file maps the verbs that results print to commands.

import (
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/schedule"
)

// aliases has the other names of some commands.
var aliases = map[string][]string{
	"produce":       {"append", "write"},
	"respond":       {"receive", "handle-response"},
	"learn":         {"apply-metadata", "become-leader", "follow"},
	"shrink":        {"lag"},
	"fence":         {"expire", "expire-session"},
	"unfence":       {"reconnect"},
	"shut-down":     {"shutdown"},
	"kill":          {"process-crash"},
	"power-failure": {"lose-power"},
	"freeze":        {"pause"},
	"thaw":          {"resume"},
	"ack":           {"acknowledge"},
	"read":          {"consume"},
}

// description returns the documentation of a command, with its aliases.
func (c *command) description() string {
	if list := aliases[c.name]; list != nil {
		return c.doc + " You can also write `" + strings.Join(list, "` or `") + "`."
	}
	return c.doc
}

// unknownCommand returns the message for a name that is neither a command nor an action.
func unknownCommand(name string) string {
	known := commandNames()
	for _, c := range commands {
		known = append(known, aliases[c.name]...)
	}
	if suggestion := model.DidYouMean(name, known); suggestion != "" {
		return fmt.Sprintf("unknown command %q%s", name, suggestion)
	}
	return fmt.Sprintf("unknown command %q. The commands are %s", name, strings.Join(slices.Sorted(slices.Values(commandNames())), ", "))
}

// actionOf splits the text of a "do" command.
func actionOf(c schedule.Command) (rule, arguments string) {
	var words []string
	for _, a := range c.Args {
		words = append(words, a.Values...)
	}
	rule, arguments, _ = strings.Cut(strings.Join(words, " "), " ")
	return rule, arguments
}

// unwrapped returns the command that a "do" step names in place of an action, as in "do: PowerFailure b2".
// It returns any other command unchanged.
func unwrapped(c schedule.Command) schedule.Command {
	if c.Name != "do" {
		return c
	}
	rule, arguments := actionOf(c)
	name := hyphened(rule)
	if name == "crash" { // Results and the TLA+ module use this word for a crash that keeps the records.
		name = "kill"
	}
	if _, isCommand := find(name); !isCommand || name == "do" || rulewords()[name].Name == rule {
		return c
	}
	return schedule.Line(name + " " + arguments)
}
