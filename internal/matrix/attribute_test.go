package matrix

import (
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
)

// The row tests fix a, and another row tests fix c. A later version has d, and none has f.
func TestAttributionNeedsAWorkingFix(t *testing.T) {
	owners := &Owners{[]owner{
		{spec: "row", property: "dry", model: "holed", own: map[string]string{"a": "on"}},
		{spec: "other", property: "dry", model: "holed", own: map[string]string{"c": "on"}},
	}}
	attribution := &Attribution{
		record: func() (*Record, error) { return nil, nil },
		owners: func() (*Owners, error) { return owners, nil },
	}
	for fix, want := range map[string]Credit{"a": Own, "c": Other, "d": Other, "f": ""} {
		entry := holed(hole{fix})
		spec := &specfile.Spec{Name: "row", Refs: []string{"T-a"}, Set: map[string]string{}}
		row := Row{Spec: spec, Entry: entry, Models: registry.Models{entry}, Property: "dry", States: 100}
		table, err := Fill(t.Context(), []Row{row}, []Column{{Name: "old"}}, Options{Attribution: attribution})
		if err != nil {
			t.Fatal(err)
		}
		cell := table.Rows[0].Cells[0]
		if cell.Credit != want || want != "" && cell.Closed.Keys[0].Key != fix || (cell.note() == "") != (want == Own) {
			t.Errorf("fixed by %s: got %+v with note %q", fix, cell, cell.note())
		}
	}
}
