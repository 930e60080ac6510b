package cli

// This file gives the parts of a guarantee one row of a matrix.

import (
	"cmp"
	"slices"

	"mc/internal/profile"
	"mc/model"
	"mc/report"
	"mc/run/internal/guarantee"
	"mc/run/internal/profiles"
	"mc/run/matrix"
)

// joinGuarantees returns a copy of a table with one row for each guarantee of which a spec has every part.
// specs are the rows from which the table was filled.
func joinGuarantees(t *matrix.Table, specs []matrix.Row) *matrix.Table {
	bySpec := map[string]*profile.Profile{}
	for _, row := range specs {
		bySpec[row.Spec.Name] = profiles.Of(row.Entry)
	}
	joined := *t
	joined.Rows = nil
	for _, row := range t.Rows {
		facts := bySpec[cmp.Or(row.Current, row.Spec)]
		switch parts := guaranteeParts(t, row, facts.Conjuncts); {
		case len(parts) < 2:
			joined.Rows = append(joined.Rows, row)
		case row.Property == parts[0].Property:
			joined.Rows = append(joined.Rows, guaranteeRow(parts, facts))
		}
	}
	return &joined
}

// guaranteeParts returns the rows of all parts of a row's guarantee. It returns nil if one is missing, or is about a known bug.
func guaranteeParts(t *matrix.Table, row matrix.Line, conjuncts profile.Conjuncts) (parts []matrix.Line) {
	isAboutBug := func(c matrix.Cell) bool { return c.Affected != "" }
	for _, name := range conjuncts.Of(row.Property) {
		i := slices.IndexFunc(t.Rows, func(l matrix.Line) bool { return l.Spec == row.Spec && l.Property == name })
		if i < 0 || slices.ContainsFunc(t.Rows[i].Cells, isAboutBug) {
			return nil
		}
		parts = append(parts, t.Rows[i])
	}
	return parts
}

// guaranteeRow returns a row that has, in each column, the cell of the part that decides the guarantee.
func guaranteeRow(parts []matrix.Line, facts *profile.Profile) matrix.Line {
	row := parts[0]
	row.Property, row.Cells = facts.Guarantees[row.Property][0], nil
	for j := range parts[0].Cells {
		var results []report.Property
		cells := map[string]matrix.Cell{}
		for _, part := range parts {
			cell, verdict := part.Cells[j], model.Inconclusive
			if cell.Verdict == matrix.Holds || cell.Verdict == matrix.Violated {
				verdict = model.Verdict(cell.Verdict)
			}
			cells[part.Property] = cell
			results = append(results, report.Property{Name: part.Property, Verdict: verdict})
		}
		row.Cells = append(row.Cells, cells[guarantee.Decide(facts.Conjuncts, results, results[0]).Name])
	}
	return row
}
