package matrix

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"mc/internal/check/suite"
)

// Record are the recorded tables with the rows that they are of, from which cells
// can be taken that are of the very same scenario and variant.
type Record struct {
	tables *Recorded
	rows   []Row

	// branches reads the table of the release branches that are not members of their family.
	// Few commands need that table, so it is read on first use. The field may be nil.
	branches func() (*Recorded, error)
	// patches likewise reads the table of some patch releases that differ from their branches.
	patches func() (*Recorded, error)
}

// NewRecord is that of a suite.
func NewRecord(s *suite.Suite) (*Record, error) {
	tables, err := ReadRecorded(s.Specs, s.Models.Families()...)
	if err != nil {
		return nil, err
	}
	rows, err := CuratedRows(s)
	onFirstUse := func(set string) func() (*Recorded, error) {
		return sync.OnceValues(func() (*Recorded, error) { return ReadRecorded(s.Specs, set) })
	}
	return &Record{tables, rows, onFirstUse("branches"), onFirstUse("patches")}, err
}

// cell returns the recorded cell of a row under a column, if the row is the recorded one.
// A patch release has the cell of its branch or of a recorded patch release, if their searches are the same.
func (r *Record) cell(row *Row, c Column) (Cell, bool) {
	if r == nil || !slices.ContainsFunc(r.rows, row.equal) {
		return Cell{}, false
	}
	if found, ok := r.tables.Cell(row.Spec.Name, row.Property, c.Name); ok || c.As == "" {
		return found, ok
	}
	closest, tables := r.columnOf(c.As, c.Name)
	if closest.Name != c.Name && !row.hasSameSearch(c, closest) {
		return r.patchCell(row, c)
	}
	return tables.Cell(row.Spec.Name, row.Property, closest.Name)
}

// patchCell returns the cell of a recorded patch release that has the same search as a column.
func (r *Record) patchCell(row *Row, c Column) (Cell, bool) {
	if r.patches == nil {
		return Cell{}, false
	}
	patches, err := r.patches()
	if err != nil {
		return Cell{}, false // The cell is searched instead.
	}
	for _, t := range patches.Tables {
		for _, patch := range t.Columns {
			if patch.Name == c.Name || patch.As == c.As && row.hasSameSearch(c, patch) {
				return patches.Cell(row.Spec.Name, row.Property, patch.Name)
			}
		}
	}
	return Cell{}, false
}

// hasSameSearch reports whether two columns give every constant of a row the same value.
func (r *Row) hasSameSearch(a, b Column) bool {
	x, err := prepare(r, a)
	if err != nil {
		return false
	}
	y, err := prepare(r, b)
	return err == nil && x.key == y.key
}

// equal reports whether two rows ask the same within the same limits.
func (r *Row) equal(o Row) bool {
	own, other := *r.Spec, *o.Spec
	own.Unlisted, other.Unlisted = nil, nil // Only a full resolution sets it.
	return r.Property == o.Property && r.Fairness == o.Fairness && r.States == o.States &&
		r.Entry.Name() == o.model && reflect.DeepEqual(&own, &other) && maps.Equal(r.Bounds, o.Bounds) && slices.Equal(r.Needs, o.Needs) &&
		maps.Equal(r.Further, o.Further)
}

// columnOf returns the recorded column that is closest to a protocol: that of its release
// branch if there is one, and otherwise that of its version.
func (r *Record) columnOf(version, release string) (Column, *Recorded) {
	if release == "" || release == version || r.branches == nil {
		return Column{Name: version}, r.tables
	}
	if branches, err := r.branches(); err == nil {
		for _, t := range branches.Tables {
			for _, c := range t.Columns {
				if c.As == version && strings.HasPrefix(release+".", c.Name+".") {
					return c, branches
				}
			}
		}
	}
	return Column{Name: version}, r.tables
}
