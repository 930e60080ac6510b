// Package compare checks the modes of a protocol against faults, and prints the results.
//
// [Plan] lists the cells of the table, and [Cell.Run] searches one of them.
package compare

import (
	"context"
	"maps"
	"slices"

	"mc/explorer"
	"mc/model"
	"mc/report"
	"mc/run/internal/check"
	"mc/run/internal/load"
	"mc/run/internal/modes"
)

// Cell is one mode or release under one set of faults.
type Cell struct {
	*modes.Scenario

	// Report has one property for each guarantee of the catalog. It is nil until the cell has run.
	Report *report.Report
}

// Table has a row for each set of faults, and a column for each mode or release.
type Table [][]*Cell

// Plan returns a table whose cells have not run. Without columns, the table has every mode.
// If values names a fault, the table has only that row.
func Plan(host load.Host, columns []modes.Question, values map[string]int) (Table, error) {
	catalog, _, err := host.Modes()
	if err != nil {
		return nil, err
	}
	if len(columns) == 0 {
		for _, name := range catalog.Names() {
			columns = append(columns, modes.Question{Mode: name})
		}
	}
	rows := catalog.Rows
	if len(rows) == 0 || catalog.NamesFault(modes.Question{Values: values}) {
		rows = []map[string]int{{}}
	}
	table := make(Table, len(rows))
	for i, faults := range rows {
		for _, q := range columns {
			q.Values = maps.Clone(faults)
			maps.Copy(q.Values, values)
			s, err := catalog.Scenario(q, host.OptionPrefix)
			if err != nil {
				return nil, err
			}
			if !slices.ContainsFunc(table[i], func(c *Cell) bool { return c.Name() == s.Name() }) {
				table[i] = append(table[i], &Cell{Scenario: s})
			}
		}
	}
	return table, nil
}

// Cells returns the cells row by row.
func (t Table) Cells() []*Cell { return slices.Concat(t...) }

// Load resolves the spec of the cell.
func (c *Cell) Load(ctx context.Context, host load.Host, search explorer.Options) (load.Target, error) {
	q := &modes.Question{Release: c.Release, Values: c.Values}
	if c.Mode != nil {
		q.Mode = c.Mode.Name
	}
	return load.New(host, load.Request{Question: q, Search: search}).One(ctx, "compare")
}

// Run searches the cell and sets its Report. Report.Trace is then the counterexample, if there is one.
func (c *Cell) Run(ctx context.Context, host load.Host, search explorer.Options) error {
	target, err := c.Load(ctx, host, search)
	if err != nil {
		return err
	}
	checker := check.Checker{Suite: &host.Suite}
	c.Report, _, err = checker.Run(ctx, check.Request{Target: target}.Undiagnosed())
	return err
}

// Result returns the result for a guarantee. Its verdict is holds, violated or inconclusive.
func (c *Cell) Result(g modes.Guarantee) report.Property {
	if c.Report != nil {
		for _, p := range c.Report.Outcome.Properties {
			if p.Name == c.Property(g) && (p.Verdict == model.Holds || p.Verdict == model.Violated) {
				return p
			}
		}
	}
	return report.Property{Name: c.Property(g), Verdict: model.Inconclusive}
}

// count returns the number of guarantees with a verdict.
func (c *Cell) count(v model.Verdict) (n int) {
	for _, g := range c.Catalog.Guarantees {
		if c.Result(g).Verdict == v {
			n++
		}
	}
	return n
}

// Complete reports whether every cell has a verdict on every guarantee.
func (t Table) Complete() bool {
	return !slices.ContainsFunc(t.Cells(), func(c *Cell) bool { return c.count(model.Inconclusive) > 0 })
}

// Example returns a cell with a counterexample, and the cell to its right. It prefers
// a cell that has a fault and whose neighbor passes. Either result may be nil.
func (t Table) Example() (cell, next *Cell) {
	best := 0
	for _, row := range t {
		for i, c := range row {
			var right *Cell
			score := 1 + min(1, len(c.Faults()))
			if i+1 < len(row) {
				right = row[i+1]
				score += 2 * right.count(model.Holds)
			}
			if c.count(model.Violated) > 0 && score > best {
				best, cell, next = score, c, right
			}
		}
	}
	return cell, next
}

// Column returns the name of the cell's mode or release.
func (c *Cell) Column() string {
	if c.Mode == nil {
		return c.Release
	}
	return c.Mode.Name
}
