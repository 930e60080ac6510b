package web

// This file reads the start page's table of modes against faults.

import (
	"encoding/json"
	"fmt"

	"mc/internal/check/registry"
	"mc/model"
)

// tableFile stores the results of mc compare. TestStoredTable repeats its searches.
const tableFile = "help/compare.json"

// modeTable is the content of tableFile, and the response to askTable.
type modeTable struct {
	Cells []modeCell `json:"cells,omitempty"` // row by row
	Notes []string   `json:"notes,omitempty"`
}

type modeCell struct {
	Mode    string `json:"mode"`
	Summary string `json:"summary"`
	Faults  string `json:"faults"`
	Place   Place  `json:"place"`
	Results []struct {
		Name      string        `json:"name"` // in addresses
		Guarantee string        `json:"guarantee"`
		Note      string        `json:"note,omitempty"` // how the search weakened the guarantee
		Verdict   model.Verdict `json:"verdict"`
		Steps     []string      `json:"steps,omitempty"`
		Property  string        `json:"property,omitempty"` // that the steps violate
		Title     string        `json:"title,omitempty"`
		Witness   string        `json:"witness,omitempty"`
		Place     *Place        `json:"place,omitempty"` // if only another result needs the cell's higher bound
	} `json:"results"`
}

// table returns the stored table, which is empty if the suite has none.
func (e *Engine) table() (*modeTable, error) {
	t := &modeTable{}
	if err := registry.DecodeData(e.suite.Specs.Files, tableFile, json.Unmarshal, t); err != nil {
		return nil, fmt.Errorf("%s: %w", e.suite.Specs.Shown(tableFile), err)
	}
	return t, nil
}
