package matrix

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"mc/internal/check/cache"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report"
)

// searchCounter counts the searches of each set of constants.
type searchCounter struct {
	*registry.Entry
	mu       sync.Mutex
	searches map[string]int
}

func (e *searchCounter) Check(ctx context.Context, job registry.Job) (*report.Outcome, error) {
	e.mu.Lock()
	e.searches[fmt.Sprint(job.Set)]++
	e.mu.Unlock()
	return e.Entry.Check(ctx, job)
}

func TestEqualCellsRepeatNoSearch(t *testing.T) {
	entry := &searchCounter{Entry: holed(hole{"a"}, hole{"b"}), searches: map[string]int{}}
	row := Row{Spec: &specfile.Spec{Name: "row", Model: "holed"}, Entry: entry.WithCheck(entry.Check), Models: registry.Models{entry.Entry}, Property: "dry", States: 100}
	owners := &Owners{[]owner{{spec: "row", property: "dry", own: map[string]string{"a": "on"}}}}
	columns, err := Columns(entry.Variants(), "old")
	if err != nil {
		t.Fatal(err)
	}
	results, err := cache.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	table, err := Fill(t.Context(), []Row{row}, slices.Repeat(columns, 4), Options{Workers: 4, Cache: results, Owners: owners})
	if err != nil {
		t.Fatal(err)
	}
	for i, cell := range table.Rows[0].Cells {
		if cell.Credit != Part {
			t.Errorf("column %d has the credit %q, want %q", i, cell.Credit, Part)
		}
	}
	if len(entry.searches) < 2 {
		t.Errorf("the searches are %v, want those of the cell and of a fix", entry.searches)
	}
	for constants, n := range entry.searches {
		if n > 1 {
			t.Errorf("%s was searched %d times", constants, n)
		}
	}
}
