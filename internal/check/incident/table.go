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

	Model    string // the Go model
	Counters string // the variable of the module that says how many steps each bound still allows

	// These fields are TLA+ expressions. In them, %d stands for a number of records, and $1 for the subject.
	Start        string // selects the initial states of the module that the Go model has
	Committed    string // some records are committed
	KeepsCommits string `yaml:"keeps_commits"` // a step removes no record from the history of commits
	Loses        string // the number of records that a step removes from the log of a broker
	Absent       string // the number of brokers that are stopped or fenced
	HasLeader    string `yaml:"has_leader"` // the controller has elected a running broker that has the first committed records
	Serves       string // that broker knows of its election
	Refilled     string // the counters, with room for another step in some of them
	Restored     string // the counters after a step, with the former values of some of them
	Spends       string // a step changes one of some counters

	Events        []eventRow // the first row that matches an event applies
	Unpreventable []string   // the events of the module that happen to a design whatever it does
	Lossy         string     // the event that can lose records
	Fencing       fencing
	Returns       []returnRow
	Bounds        []bound
	Needs         []need
	Properties    map[string]string

	// OriginalInvariants are those of the module's own configuration. A correct design can violate them during an incident.
	OriginalInvariants []string `yaml:"original_invariants"`

	// Assumes has the values that some constants of the Go model must have. Doc names what the module lacks.
	Assumes []modes.Setting

	// Switches lists the constants that select the rules of the module.
	Switches []ruleSwitch
}

// eventRow maps an event. A word such as $1 stands for an argument, and in braces for a set of brokers.
type eventRow struct {
	Of    string   // an action of the Go model with its leading arguments
	As    []string // the actions of the module
	Says  []string // the commands of a script that have the event
	Lacks string   // if set, the module has no such events, and this text names them
}

// fencing names the action that fences a broker, and those that unfence it.
type fencing struct {
	Action   string
	UndoneBy []string `yaml:"undone_by"`
}

// returnRow is an action with which a broker returns after an incident.
type returnRow struct {
	Action, Says string
	If           string // a predicate that selects the brokers
}

// bound is a constant that limits some actions.
type bound struct {
	Constant, Counter string
	Actions           []string
}

// need is a constant that must be TRUE for an action.
type need struct {
	Constant, Action string
	UnlessFenced     bool `yaml:"unless_fenced"` // the action of a fenced broker does not need the constant
	IsRecent         bool `yaml:"is_recent"`     // in an earlier copy, which lacks the constant, an action of that name is the user's own
}

// ruleSwitch is a constant of the module. It has the value Other if the constant If of the Go model is one of some values.
type ruleSwitch struct {
	Constant, Default, Other, If string
	Is                           []string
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

// event is an event of the module, with the words of a script for it.
type event struct {
	timing.Event
	words string
	step  int // its number in a trace of the Go model, or 0
}

// translate returns the events of the module for one of the Go model. It prefers the given commands for their words.
// If there are no such events, lacks names what the module lacks.
func (t *table) translate(e timing.Event, commands []string) (events []event, lacks string) {
	for _, row := range t.Events {
		arguments, matches := row.match(e)
		if !matches {
			continue
		}
		isUsed := func(command string) bool { return slices.Contains(commands, command) }
		for _, text := range row.As {
			words := strings.Fields(text)
			action := timing.Event{Rule: words[0]}
			for _, word := range words[1:] {
				action.Args = append(action.Args, arguments.Replace(word))
			}
			command, brokers := row.Says[max(0, slices.IndexFunc(row.Says, isUsed))], action.Args[len(action.Args)-1]
			events = append(events, event{Event: action, words: command + " " + strings.NewReplacer("{", "", "}", "", ",", "").Replace(brokers)})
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

// fencedBefore reports for each event whether the earlier events leave its broker fenced.
func (f fencing) fencedBefore(events []timing.Event) (list []bool) {
	isFenced := map[string]bool{} // by broker
	for _, e := range events {
		broker := e.Args[0]
		list = append(list, isFenced[broker])
		isFenced[broker] = e.Rule == f.Action || isFenced[broker] && !slices.Contains(f.UndoneBy, e.Rule)
	}
	return list
}

// isNeeded reports whether some events need a constant.
func (t *table) isNeeded(n need, events []timing.Event) bool {
	for i, isFenced := range t.Fencing.fencedBefore(events) {
		if events[i].Rule == n.Action && !(n.UnlessFenced && isFenced) {
			return true
		}
	}
	return false
}

// requiringFaults returns a copy of a schedule whose runs have every unpreventable event.
// They need not fence a broker twice, as the expired session of a broker in controlled shutdown would.
func (t *table) requiringFaults(s timing.Schedule) *timing.Schedule {
	faults := s.Requiring(t.Unpreventable)
	for i, isFenced := range t.Fencing.fencedBefore(s.Events) {
		if isFenced && s.Events[i].Rule == t.Fencing.Action {
			faults.Events[i].Required = false
		}
	}
	return faults
}

// returnOf returns the row of an action with which a broker returns, or nil.
func (t *table) returnOf(action string) *returnRow {
	if i := slices.IndexFunc(t.Returns, func(r returnRow) bool { return r.Action == action }); i >= 0 {
		return &t.Returns[i]
	}
	return nil
}
