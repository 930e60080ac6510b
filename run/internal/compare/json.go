package compare

import "mc/model"

// Schema identifies the format of a Document.
const Schema = "mc.compare/1"

// Document is the JSON form of a table.
type Document struct {
	Schema   string       `json:"schema"`
	Complete bool         `json:"complete"`
	Cells    []CellResult `json:"cells"`
}

// CellResult is the JSON form of a cell.
type CellResult struct {
	Mode       string            `json:"mode,omitempty"`
	Release    string            `json:"release,omitempty"`
	Parameters map[string]int    `json:"parameters"`
	Bounds     map[string]int    `json:"bounds"`
	Guarantees []GuaranteeResult `json:"guarantees"`
	States     uint64            `json:"states"`
	Command    string            `json:"command"`
	Trace      string            `json:"trace,omitempty"`
}

// GuaranteeResult is the verdict on one guarantee in one cell.
type GuaranteeResult struct {
	Name     string        `json:"name"`
	Property string        `json:"property"`
	Note     string        `json:"note,omitempty"`
	Verdict  model.Verdict `json:"verdict"`
	Steps    int           `json:"steps,omitempty"`
}

// Document returns the JSON form of the table. command returns the command that shows a cell.
func (t Table) Document(command func(*Cell) string) Document {
	d := Document{Schema: Schema, Complete: t.Complete()}
	for _, c := range t.Cells() {
		cell := CellResult{Release: c.Release, Parameters: c.Values, Bounds: map[string]int{}, Command: command(c)}
		if c.Mode != nil {
			cell.Mode = c.Mode.Name
		}
		if c.Report != nil {
			cell.States, cell.Trace = c.Report.Outcome.States.Distinct, c.Report.Saved
		}
		for _, b := range c.Catalog.Bounds {
			cell.Bounds[b.Name] = b.Value(c.Values)
		}
		for _, g := range c.Catalog.Guarantees {
			p := c.Result(g)
			result := GuaranteeResult{Name: g.Text, Property: p.Name, Verdict: p.Verdict}
			if p.Name != g.Property {
				result.Note = g.Weaker.Note
			}
			if p.Trace != nil {
				result.Steps = len(p.Trace.Steps)
			}
			cell.Guarantees = append(cell.Guarantees, result)
		}
		d.Cells = append(d.Cells, cell)
	}
	return d
}
