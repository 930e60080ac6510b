package compare

import (
	"strconv"

	"mc/internal/report/document"
)

// Document returns the JSON form of the table. The functions return the commands that show and prove a cell.
func (t Table) Document(command, proof func(*Cell) string) document.Comparison {
	d := document.Comparison{Schema: document.CompareSchema, Complete: t.Complete()}
	for _, c := range t.Cells() {
		cell := document.CompareCell{Module: c.Module, Release: c.Release, Parameters: c.Values, Bounds: map[string]int{}, Command: command(c),
			Notes: c.Notes(), Proof: proof(c)}
		for _, note := range []string{c.stalled, c.uncited, c.Objection} {
			if note != "" {
				cell.Notes = append(cell.Notes, note)
			}
		}
		if c.Mode != nil {
			cell.Mode = c.Mode.Name
		}
		if c.Report != nil {
			cell.States, cell.Trace, cell.Omissions = c.Report.Outcome.States.Distinct, c.Report.Saved, c.Report.Outcome.Omissions()
		}
		for _, b := range c.Catalog.Bounds {
			if !c.checksOnlyProgress() || !c.Target.Liveness.IsRepair(b.Name) {
				cell.Bounds[b.Name] = b.Value(c.Values)
			}
		}
		for _, g := range c.Guarantees() {
			p := c.Result(g)
			result := document.Guarantee{Name: g.Text, Property: p.Name, Verdict: string(p.Verdict), Evidence: c.evidence(p)}
			if c.HasPredicates() {
				result.Lacks = p.Lacks
			}
			if p.Wider != nil {
				result.Bounds = map[string]int{}
				for _, k := range p.Wider.Changed {
					result.Bounds[k.Name], _ = strconv.Atoi(k.Value) // Every bound is a number.
				}
			}
			if p.Name == g.Weaker.Property {
				result.Note = g.Weaker.Note
			}
			if p.Trace != nil {
				result.Steps = len(p.Trace.Steps)
			}
			if c.Original != nil {
				result.Original = string(c.Original.Result(g).Verdict)
			}
			cell.Guarantees = append(cell.Guarantees, result)
		}
		d.Cells = append(d.Cells, cell)
	}
	return d
}
