package compare

// This file gives a table its answer and its header.

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/model"
	"mc/traces/explanation/page"
)

// Page returns the result of a table, without its exit code and its next command. The first cell must have run.
func (t Table) Page(style report.Style) *page.Page {
	first := t[0][0]
	var scenarios []*modes.Scenario
	for _, c := range t.Cells() {
		scenarios = append(scenarios, c.Scenario)
	}
	result := &page.Page{Answer: t.outcomes(), Checked: modes.SizesOf(scenarios), Faults: t.faults(), Scope: t.assumptions(),
		NotChecked: slices.Concat(t.Untested(), first.Catalog.NotChecked)}
	if first.Original != nil {
		result.Answer, result.Status = t.changes()
	}
	if !t.Complete() {
		result.Subject, result.Status = "Incomplete", page.Incomplete
	}

	p := &printer{Writer: page.Writer{Color: style.Color, Width: style.Width}, details: style.Verbose}
	if first.Original != nil && !style.Verbose {
		p.changedCells(t)
		result.Footnotes = append(p.footnotes(nil), t.sharedNotes()...)
		result.Omissions = []string{"With your edit, " + t.outcomes() + "."}
	} else {
		weakened := p.allCells(t)
		result.Footnotes = slices.Concat(p.footnotes(weakened), p.scenarioNotes(t.usual()), t.theoremNote())
	}
	result.Table = p.String()
	if style.Verbose {
		result.Omissions = t.coverage()
	}
	return result
}

// Untested lists the guarantees that only some rows are large enough to test. If no row is, a footnote says so.
func (t Table) Untested() (facts []string) {
	cells := t.Cells()
	for _, g := range cells[0].Catalog.Guarantees {
		tests := func(c *Cell) bool { return g.If.Hold(c.Values) }
		if slices.ContainsFunc(cells, tests) && slices.ContainsFunc(cells, func(c *Cell) bool { return !tests(c) }) {
			facts = append(facts, g.Untested)
		}
	}
	return facts
}

// usual returns the cell whose sizes and notes apply to most rows.
func (t Table) usual() *Cell {
	if t[0][0].Module != "" {
		return t[len(t)-1][0]
	}
	return t[0][0]
}

// outcomes says with which faults each column first fails. Columns with the same outcome share a clause.
func (t Table) outcomes() string {
	var order []outcome
	columns := map[outcome][]string{}
	for i, c := range t[0] {
		o := t.outcome(i)
		order, columns[o] = collect.AppendNew(order, o), append(columns[o], c.Column())
	}
	var clauses []string
	for _, o := range order {
		text := o.one
		if len(columns[o]) > 1 {
			text = o.many
		}
		clauses = append(clauses, english.List(columns[o], "and")+" "+text)
	}
	return strings.Join(clauses, "; ")
}

// outcome is the predicate of a clause about one column, and about several.
type outcome struct{ one, many string }

func (t Table) outcome(column int) outcome {
	holds, vacuous, results, isIncomplete := 0, 0, 0, false
	for _, row := range t {
		c := row[column]
		if c.count(model.Violated) > 0 {
			return outcome{"fails with " + c.Row(), "fail with " + c.Row()}
		}
		holds, vacuous, results = holds+c.count(model.Holds), vacuous+c.count(model.Vacuous), results+len(c.Guarantees())
		isIncomplete = isIncomplete || c.isIncomplete()
	}
	switch {
	case isIncomplete:
		return outcome{"has no verdict", "have no verdict"}
	case holds == results:
		return outcome{"holds", "hold"}
	case vacuous == results:
		return outcome{"is vacuous", "are vacuous"}
	}
	return outcome{"has no failure", "have no failure"}
}

// otherFaults returns the fault bounds of a loaded cell that are above zero, apart from those that name its row.
func (c *Cell) otherFaults() map[string]int {
	bounds := map[string]int{}
	for _, fault := range c.Catalog.Survey.Faults {
		namesRow := slices.ContainsFunc(c.Catalog.Parameters, func(p modes.Parameter) bool { return p.Constant == fault.Constant })
		isRepair := c.checksOnlyProgress() && c.Target.Liveness.IsRepair(fault.Constant)
		if n, _ := strconv.Atoi(c.Target.Job.Set[fault.Constant]); n > 0 && !namesRow && !isRepair {
			bounds[fault.Constant] = n
		}
	}
	return bounds
}

// faultsOfRows stands in a header for the faults that differ between the rows.
const faultsOfRows = "as named in each row"

// faults describes the fault bounds that the rows share, and those that mc has raised to find a failure.
func (t Table) faults() []string {
	first := t[0][0]
	list := append([]string{faultsOfRows}, first.Catalog.CountFaults(t.usual().otherFaults())...)
	if len(t) == 1 {
		list = append(first.Faults(), list[1:]...)
	}
	if raised := first.Catalog.CountFaults(t.raisedBounds()); raised != nil {
		list = append(list, "and some counterexamples use "+english.List(raised, "or"))
	}
	return list
}

// raisedBounds returns the highest value to which the search for a failure has raised each bound.
func (t Table) raisedBounds() map[string]int {
	highest := map[string]int{}
	for _, c := range t.Searches() {
		for _, g := range c.Guarantees() {
			wider := c.Result(g).Wider
			if wider == nil {
				continue
			}
			for _, k := range wider.Changed {
				isFault := slices.ContainsFunc(c.Catalog.Survey.Faults, func(p modes.Parameter) bool { return p.Constant == k.Name })
				own, _ := strconv.Atoi(c.Target.Job.Set[k.Name])
				if n, _ := strconv.Atoi(k.Value); isFault && n > own {
					highest[k.Name] = max(highest[k.Name], n)
				}
			}
		}
	}
	return highest
}

// label names the row of a cell. It adds the sizes and the fault bounds that differ from the usual ones.
func (t Table) label(c *Cell) string {
	usual := t.usual()
	sizes := slices.DeleteFunc(c.Sizes(), func(size string) bool { return slices.Contains(usual.Sizes(), size) })
	faults, shared := c.otherFaults(), usual.otherFaults()
	maps.DeleteFunc(faults, func(name string, n int) bool { return shared[name] == n })
	return strings.Join(slices.Concat([]string{c.Row()}, sizes, c.Catalog.CountFaults(faults)), ", ")
}

// assumptions returns the user's changes, and the fairness of the liveness properties.
func (t Table) assumptions() (paragraphs []string) {
	first := t[0][0]
	if set := first.Predicates.Set; len(set) > 0 {
		paragraphs = []string{"Changed: " + strings.Join(set, ", ")}
	}
	if len(first.Predicates.EventuallyAlways) > 0 {
		results := first.Report.Outcome.Properties
		last := results[len(results)-1] // The claims follow the invariants.
		paragraphs = append(paragraphs, english.Capital(first.Catalog.Profile.Words.Assuming(last.Fairness)))
	}
	return paragraphs
}
