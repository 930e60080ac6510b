package matrix

import (
	"maps"
	"slices"

	"mc/internal/check/diagnose/known"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
)

// Row is a scenario and the one property that is asked about it.
type Row struct {
	Spec     *specfile.Spec // with the names that its model uses
	Entry    *registry.Entry
	Models   registry.Models // what Entry is one of: a variant may be another
	Property string
	Fairness string // what a claim about runs that go on for ever is asked under; empty for others
	Impact   string // of the property, one of those of the model
	States   uint64 // most distinct states to visit in a cell

	// Bounds replace constants of the spec that only its own protocol bears.
	Bounds map[string]string

	// Needs are constants without which the property means nothing, and values
	// without which the row's bounds leave out what it asks about, as
	// "shrink_bumps_leader_epoch=off".
	Needs []string

	// Further are larger limits of states under some columns.
	Further map[string]uint64

	// Own are the constants that close what the row is about, with the values
	// that do; nil: those in which a twin differs.
	Own map[string]string

	model string // see known.Scenario

	curated    bool   // the row is in CuratedFile
	aboutBug   bool   // the row's cells say whether its bug affects each version
	unreleased string // see Choice.Unreleased
}

// IsCurated reports whether the row is one of the built-in rows. Only these have recorded results.
func (r Row) IsCurated() bool { return r.curated }

// DefaultStates is the limit of a row that gives none.
const DefaultStates = 2_000_000

// Choice is a row as the list of curated rows has it.
type Choice struct {
	Spec     string `yaml:"spec"`
	Property string `yaml:"property"`
	States   uint64 `yaml:"states"`

	Set   map[string]string `yaml:"set"`   // the row's Bounds
	Needs []string          `yaml:"needs"` // the row's Needs
	Own   map[string]string `yaml:"own"`   // the row's Own

	Further map[string]uint64 `yaml:"further"` // the row's Further

	// Unreleased explains why no release has the row's bug, although the scenario reproduces it.
	Unreleased string `yaml:"unreleased"`
}

// Curated lists the rows that a suite comes with; there may be none.
func Curated(specs suite.Specs) ([]Choice, error) {
	list, err := known.List(specs)
	return choicesOf(list), err
}

func choicesOf(list []known.Listed) (all []Choice) {
	for _, listed := range list {
		all = append(all, Choice(listed))
	}
	return all
}

// under is the row's model as a column has it, and the constants of the row
// there: the scenario's own and the column's protocol.
func (r *Row) under(c Column) (registry.Variant, error) {
	return r.Models.Under(r.Entry, c.Name, r.portable().Set)
}

func (r *Row) portable() *specfile.Spec { return load.Portable(r.Entry, r.Spec, r.Bounds) }

// limit is how many distinct states a cell may visit.
func (r *Row) limit(c Column) uint64 { return max(r.States, r.Further[c.Name]) }

func sorted[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
