// Package catalog declares each constant of the Kafka model once. An [Entry] holds the
// constant's name, its field in package protocol, its default in each protocol version,
// the Kafka releases that have each value, and the phrases that describe it.
//
// The entries are in sizes.go, bounds.go, options.go and switches.go. The other files
// derive the release presets, the template's constants and the display text from them.
package catalog

import (
	"strings"

	"mc/model"
	"mc/model/kafka/internal/protocol"
	"mc/model/profile/wording"
)

// Entry declares one constant. Fields without a comment are those of model.Constant.
type Entry struct {
	Name     string
	Ref, Doc string
	Spelled  map[string]string
	Needs    []string
	Compared model.ComparisonOverride

	Field  field              // the constant's type and its place in a Protocol
	Values map[string]Phrases // by value

	// Default is the default value. A switch can instead list one value for each of
	// Generations, with "--" where the switch does not apply.
	Default string

	// Only switches use these fields.
	OnlyIf   string     // the condition under which the switch applies, as in "truncation=on-fetch"
	Scenario bool       // the switch belongs to the scenario, so a comparison of versions keeps its value
	History  []Behavior // the values in Kafka's releases; without it, a release has its generation's default

	// Only bounds use these fields.
	Noun     wording.Noun                       // the event that the bound counts
	Without  string                             // what a limit of 0 excludes
	Actions  []string                           // the actions that always count as the event
	Counter  func(*protocol.EventCounts) *uint8 // the event's count in a state
	Implied  func(*config) bool                 // another bound makes counting unnecessary
	Moot     func(*config) bool                 // raising only this bound would allow nothing
	Unlisted func(*config) bool                 // the model omits the bound, so --widen never raises it

	// declare derives these fields.
	constant model.Constant
	cells    []string // the default of a switch in each generation, or model.NotApplicable
}

// Phrases describes one value of a constant. A value that mc can name as a fix needs Fix.
// It also needs Cause, unless the Behavior of the other values states the harm.
type Phrases struct {
	Behavior string // a clause that states what Kafka does with this value
	Cause    string // a sentence, without its period, that states the fault that this value removes
	Fix      string // the rule: a clause with "must" that states what this value requires
	Feature  string // completes "The scenario applies only to Kafka versions that"
	Prevents string // a sentence that states what cannot happen; at most one value has it

	Finding *wording.Finding // a bug that mc found, for which this value is the proposed fix
}

const findingsPage = "docs/findings.md"

// Conditions for OnlyIf and Needs.
const (
	withAlterPartition       = "isr_update=alter-partition"
	withZooKeeperIsr         = "isr_update=zk-cas"
	withDivergingFetch       = "truncation=on-fetch"
	withEpochRequests        = "truncation=epoch-offset|epoch-pair"
	withLeaderEpochs         = "truncation=epoch-offset|epoch-pair|on-fetch"
	withStepwiseReassignment = "reassignment=process"
	withRestarts             = "process_crashes or power_failures or controlled_shutdowns or failed_appends or dir_failures or disk_replacements"
	withRestartsOrHalts      = withRestarts + " or out_of_range=halt"
	withDeletion             = "deletes or retentions"
)

type config = protocol.Protocol

// field is the range of a constant, with the function that stores a value.
type field struct {
	onOff    bool
	choices  []string
	min, max int
	set      func(p *config, v int)
	bound    func(*config) *protocol.Bound
}

func onOff(at func(*config) *bool) field {
	return field{onOff: true, set: func(p *config, v int) { *at(p) = v != 0 }}
}

// either is a choice between two names. The second one sets the field to true.
func either(at func(*config) *bool, first, second string) field {
	return choiceFunc(onOff(at).set, first, second)
}

// choice stores the index of the chosen name.
func choice[T ~uint8](at func(*config) *T, names ...string) field {
	return choiceFunc(func(p *config, v int) { *at(p) = T(v) }, names...)
}

func choiceFunc(set func(*config, int), names ...string) field {
	return field{choices: names, set: set}
}

func number[T ~int | ~uint8](at func(*config) *T, least, most int) field {
	return field{min: least, max: most, set: func(p *config, v int) { *at(p) = T(v) }}
}

func bound(at func(*config) *protocol.Bound, most int) field {
	return field{max: most, bound: at, set: func(p *config, v int) { at(p).Limit = uint8(v) }}
}

// declare fills the derived fields of entries.
func declare(role model.Role, entries []Entry) []Entry {
	for i := range entries {
		e := &entries[i]
		e.constant = model.Constant{Name: e.Name,
			Ref: e.Ref, Doc: e.Doc, Spelled: e.Spelled, Needs: e.Needs, Compared: e.Compared, Role: role,
			Switch: e.Field.onOff, Choices: e.Field.choices, Min: e.Field.min, Max: e.Field.max}
		if e.Scenario {
			e.constant.Role = model.OfScenario
		}
		for value, phrases := range e.Values {
			if phrases.Prevents != "" {
				e.constant.Prevents = model.Prevention{By: value, Words: phrases.Prevents}
			}
		}
		for row := range e.History {
			e.History[row].Constant = e.Name
		}
		if role != model.OfVariant {
			e.constant.Default = e.Default
			continue
		}
		e.cells = strings.Fields(strings.ReplaceAll(e.Default, "--", model.NotApplicable))
		for len(e.cells) < len(Generations) {
			e.cells = append(e.cells, e.cells[len(e.cells)-1])
		}
	}
	return entries
}

// Constant returns the entry as a model declares it. A switch has no default there,
// because that depends on the version.
func (e *Entry) Constant() model.Constant { return e.constant }

// Defaults returns the default of a switch in each of Generations, or model.NotApplicable.
func (e *Entry) Defaults() []string { return e.cells }

// Bound returns the limit that an entry of Bounds sets in p.
func (e *Entry) Bound(p *protocol.Protocol) *protocol.Bound { return e.Field.bound(p) }

// All yields every entry, in the order in which mc lists constants.
func All(yield func(*Entry) bool) {
	for _, entries := range [][]Entry{Sizes, Bounds, Options, Switches} {
		for i := range entries {
			if !yield(&entries[i]) {
				return
			}
		}
	}
}

// Named returns the entry with the given stable name, or nil.
func Named(name string) *Entry {
	for e := range All {
		if e.Name == name {
			return e
		}
	}
	return nil
}

// Column is a switch with its default in every protocol version.
type Column struct {
	model.Constant
	Cells []string // one for each protocol version; model.NotApplicable where the switch does not apply
}

// Columns returns the table of the switches' defaults, from which the manual's tables are generated.
func Columns() []Column {
	columns := make([]Column, len(Switches))
	for i := range Switches {
		columns[i] = Column{Switches[i].Constant(), Switches[i].Defaults()}
	}
	return columns
}
