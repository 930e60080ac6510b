// Package former converts the names in stored files to the current ones.
//
// Each model has one [Table]. Only the readers of stored files use it, so the rest of mc
// knows one name for each constant, action, spec and refusal. TestOnlyReadersKnowFormerNames enforces that.
package former

import (
	"cmp"
	"maps"
	"slices"
)

// Table lists the names that the earlier releases of one model used. The zero value converts nothing.
type Table struct {
	Constants map[string]string // the current name, by former name
	Specs     map[string]string // the current name of a built-in spec, by former name
	Refusals  map[string]string // the current wording of an expected refusal, by former wording
	Actions   map[string]string // the former text of an action's steps, by the action's current name

	// Splits has the switches that replaced a former switch. Applies reports
	// whether one of them has a meaning under the other constants.
	Splits  map[string][]string
	Applies func(name string, set map[string]string) bool
}

// tables is written only while packages are initialized, so it needs no lock.
var tables = map[string]Table{}

// Register declares the table for the files that name a model. Only an init function may call it.
func Register(model string, t Table) { tables[model] = t }

// Of returns the table of a model, which is empty if the model has none.
func Of(model string) Table { return tables[model] }

// Models returns the sorted names of the models that have a table.
func Models() []string { return slices.Sorted(maps.Keys(tables)) }

// Constant returns the current name of a constant.
func (t Table) Constant(name string) string { return cmp.Or(t.Constants[name], name) }

// Renamed returns a copy of set in which each renamed constant has its current name.
// If set has both names of a constant, the value of the current name applies.
func (t Table) Renamed(set map[string]string) map[string]string {
	renamed := maps.Clone(set)
	for _, name := range slices.Sorted(maps.Keys(set)) {
		current := t.Constant(name)
		if current == name {
			continue
		}
		delete(renamed, name)
		if _, isGiven := renamed[current]; !isGiven {
			renamed[current] = set[name]
		}
	}
	return renamed
}

// Split replaces each former switch in set by those of its successors that apply under all and have no value yet.
func (t Table) Split(set, all map[string]string) {
	for name, successors := range t.Splits {
		value, isGiven := set[name]
		if !isGiven {
			continue
		}
		delete(set, name)
		for _, successor := range successors {
			if _, hasValue := set[successor]; !hasValue && t.Applies(successor, all) {
				set[successor] = value
			}
		}
	}
}

// Converted returns a copy of a model's stored constants with only current names.
func (t Table) Converted(set map[string]string) map[string]string {
	converted := t.Renamed(set)
	t.Split(converted, converted)
	return converted
}
