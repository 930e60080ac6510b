package matrix

// This file gives the parts of a guarantee one row.

import (
	"slices"

	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/model"
	"mc/model/profile"
)

// byGuarantee returns a copy of the table with one row for each guarantee of which a spec has every part.
func (t *Table) byGuarantee() *Table {
	joined := *t
	joined.Rows = nil
	for _, row := range t.Rows {
		switch parts := t.partsOf(row); {
		case len(parts) < 2:
			joined.Rows = append(joined.Rows, row)
		case row.Property == parts[0].Property:
			joined.Rows = append(joined.Rows, t.guaranteeRow(parts))
		}
	}
	return &joined
}

// partsOf returns the rows of all parts of a row's guarantee. It returns nil if one is missing, or is about a known bug.
func (t *Table) partsOf(row Line) (parts []Line) {
	for _, name := range t.words().Rows[row.Property].Properties {
		i := slices.IndexFunc(t.Rows, func(l Line) bool { return l.Spec == row.Spec && l.Property == name })
		if i < 0 || t.Rows[i].aboutBug() {
			return nil
		}
		parts = append(parts, t.Rows[i])
	}
	return parts
}

// guaranteeRow returns a row that has, in each column, the cell of the part that decides the guarantee.
func (t *Table) guaranteeRow(parts []Line) Line {
	row := parts[0]
	shared := t.words().Rows[row.Property]
	conjuncts := profile.Conjuncts{row.Property: shared.Properties}
	row.Property, row.Cells = shared.Title, nil
	for j := range t.Columns {
		var results []report.Property
		cells := map[string]Cell{}
		for _, part := range parts {
			cell, verdict := part.Cells[j], model.Inconclusive
			if cell.Verdict == Holds || cell.Verdict == Violated {
				verdict = model.Verdict(cell.Verdict)
			}
			cells[part.Property] = cell
			results = append(results, report.Property{Name: part.Property, Verdict: verdict})
		}
		row.Cells = append(row.Cells, cells[modes.DecideGuarantee(conjuncts, results, results[0]).Name])
	}
	return row
}
