package incident

// This file reads the table that maps the Go model to the module.

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/timing"
)

// tableFile is the path of the table among a program's specs.
const tableFile = "help/incident.yml"

// table maps the events, the properties and the constants of a Go model to those of a module.
type table struct {
	module *modes.Catalog

	Model     string // the Go model
	Start     string // a predicate that selects the initial states of the module that the Go model has
	Committed string // the format of a predicate that says that a number of records are committed

	// KeepsCommits is an action that says that a step removes no record from the history of commits.
	KeepsCommits string `yaml:"keeps_commits"`

	Events        []eventRow          // the first row that matches an event applies
	Unpreventable []string            // the events of the module that happen to a design whatever it does
	Bounds        map[string][]string // for each bound of the module, the actions that count toward it
	Needs         []need
	Properties    map[string]string

	// Assumes has the values that some constants of the Go model must have. Doc names what the module lacks.
	Assumes []modes.Setting

	// Switches lists the constants that select the rules of the module. If either of
	// two reproduces the violation of an incident, a result names the later one.
	Switches []ruleSwitch
}

// eventRow maps an event. A word such as $1 stands for an argument, and in braces for a set of brokers.
type eventRow struct {
	Of    string   // an action of the Go model with its leading arguments
	As    []string // the actions of the module
	Lacks string   // if set, the module has no such events, and this text names them
}

// need is a constant that must be TRUE for an action.
type need struct {
	Constant, Action string

	// The action does not need the constant after UnlessAfter on the same broker, until one of UndoneBy.
	UnlessAfter string   `yaml:"unless_after"`
	UndoneBy    []string `yaml:"undone_by"`
}

// ruleSwitch is a constant of the module, with the values that match the rules of the Go model.
type ruleSwitch struct {
	Constant string
	Values   []switchValue
}

// switchValue is the value of a module's constant if a constant of the Go model is one of some values.
type switchValue struct {
	Value, If string
	Is        []string
}

func readTable(files fs.FS) (*table, error) {
	data, err := registry.ReadData(files, tableFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errors.New("this program has no table that maps a Go model to a TLA+ module")
	}
	t := new(table)
	if err == nil {
		err = specfile.Beside(data, t)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", tableFile, err)
	}
	if t.module, err = modes.ReadModule(files); t.module == nil && err == nil {
		err = fmt.Errorf("%s needs %s", tableFile, modes.ModuleFile)
	}
	return t, err
}

// translate returns the events of the module for one of the Go model. If there are none, lacks names what the module lacks.
func (t *table) translate(e timing.Event) (events []timing.Event, lacks string) {
	for _, row := range t.Events {
		arguments, matches := row.match(e)
		if !matches {
			continue
		}
		for _, text := range row.As {
			words := strings.Fields(text)
			action := timing.Event{Rule: words[0]}
			for _, word := range words[1:] {
				action.Args = append(action.Args, arguments.Replace(word))
			}
			events = append(events, action)
		}
		return events, row.Lacks
	}
	return nil, "action for the event " + e.String()
}

// match reports whether the row applies to an event, and returns the values of its variables.
func (row eventRow) match(e timing.Event) (*strings.Replacer, bool) {
	words := strings.Fields(row.Of)
	if words[0] != e.Rule || len(words)-1 > len(e.Args) {
		return nil, false
	}
	var pairs []string
	for i, word := range words[1:] {
		if strings.HasPrefix(word, "$") {
			pairs = append(pairs, word, strings.ReplaceAll(e.Args[i], "+", ", "))
		} else if word != e.Args[i] {
			return nil, false
		}
	}
	return strings.NewReplacer(pairs...), true
}

// isNeededBy reports whether some events need the constant.
func (n need) isNeededBy(events []timing.Event) bool {
	isExempt := map[string]bool{} // by broker
	for _, e := range events {
		broker := e.Args[0]
		switch {
		case e.Rule == n.Action && !isExempt[broker]:
			return true
		case e.Rule == n.UnlessAfter:
			isExempt[broker] = true
		case slices.Contains(n.UndoneBy, e.Rule):
			isExempt[broker] = false
		}
	}
	return false
}
