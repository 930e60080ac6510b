package compare

import (
	"slices"
	"testing"

	"mc/internal/check/modes"
)

func TestUntestedNamesAGuaranteeThatOnlySomeRowsTest(t *testing.T) {
	catalog := &modes.Catalog{Guarantees: []modes.Guarantee{{}, {If: modes.Conditions{"2 <= records"}, Untested: "log agreement"}}}
	row := func(records int) []*Cell {
		return []*Cell{{Scenario: &modes.Scenario{Catalog: catalog, Values: map[string]int{"records": records}}}}
	}
	for name, c := range map[string]struct {
		table Table
		want  []string
	}{
		"some rows": {Table{row(2), row(1)}, []string{"log agreement"}},
		"every row": {Table{row(2), row(2)}, nil},
		"no row":    {Table{row(1), row(1)}, nil},
	} {
		if got := c.table.Untested(); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
