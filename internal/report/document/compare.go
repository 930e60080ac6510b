package document

import (
	"mc/internal/report/judge"
)

// CompareSchema identifies the format of a Comparison.
const CompareSchema = "mc.compare/2"

// Comparison is the JSON form of a table.
type Comparison struct {
	Schema   string        `json:"schema"`
	Complete bool          `json:"complete"`
	Cells    []CompareCell `json:"cells"`

	Releases []*Survey `json:"releases,omitempty"`
	Warnings []string  `json:"warnings,omitempty"`
}

// CompareCell is the JSON form of a cell.
type CompareCell struct {
	Module     string         `json:"module,omitempty"`
	Mode       string         `json:"mode,omitempty"`
	Release    string         `json:"release,omitempty"`
	Parameters map[string]int `json:"parameters"`
	Bounds     map[string]int `json:"bounds"`
	Guarantees []Guarantee    `json:"guarantees"`
	States     uint64         `json:"states"`
	Command    string         `json:"command"`
	Trace      string         `json:"trace,omitempty"`

	Omissions judge.Omissions `json:"omissions,omitempty"`
	Notes     []string        `json:"notes,omitempty"` // why the cell lacks a guarantee, or has smaller parameters
	Proof     string          `json:"proof,omitempty"` // the command that proves the guarantees for any number of records
}

// Guarantee is the verdict on one guarantee in one cell.
type Guarantee struct {
	Name     string `json:"name"`
	Property string `json:"property"`
	Note     string `json:"note,omitempty"`
	Verdict  string `json:"verdict"`
	Steps    int    `json:"steps,omitempty"`
	Original string `json:"original,omitempty"` // the verdict of the built-in module, if Module is a copy

	Evidence string         `json:"evidence,omitempty"` // exhaustive-search, restricted-search, cited-theorem or proof
	Bounds   map[string]int `json:"bounds,omitempty"`   // those that the search for the counterexample raised
	Lacks    []string       `json:"lacks,omitempty"`    // the unmet needs of a predicate's terms
}
