package compare

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/internal/check/cache"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/test/testtier"
	"mc/model"
)

func searchedTable(t *testing.T, host load.Host, sizes map[string]int, verdictsOnly bool) Table {
	t.Helper()
	table := must(Plan(host, nil, sizes))
	must(table, table.Load(t.Context(), host, explorer.Options{}))
	for _, c := range table.Cells() {
		c.VerdictsOnly = verdictsOnly
	}
	return must(table, table.Run(t.Context(), host, 0, nil))
}

func textOf(table Table, style report.Style) string {
	var text strings.Builder
	must(table, table.Page(style).Print(&text, false, 0))
	return text.String()
}

// The oracle gives each cell its own breadth-first search.
func TestSharedVerdictsEqualOwnSearches(t *testing.T) {
	testtier.Long(t)
	all := []map[string]int{{"replicas": 1}, {"replicas": 2}, {"replicas": 2, "min-isr": 1, "records": 1},
		{"replicas": 2, "min-isr": 1}, {"records": 1}, {"min-isr": 1}, {"min-isr": 3, "records": 1}, {}}
	for _, sizes := range testtier.Pick(all[:3], all) {
		got, want := searchedTable(t, testHost(t), sizes, true), searchedTable(t, testHost(t), sizes, false)
		if diff := cmp.Diff(textOf(want, report.Style{}), textOf(got, report.Style{})); diff != "" {
			t.Errorf("%v: the tables differ (-want +got):\n%s", sizes, diff)
		}
		if noCrash, oneCrash := got[0][2], got[1][2]; noCrash.Report != oneCrash.Report {
			t.Errorf("%v: elr mode has searched a row that another pass contains", sizes)
		}
	}
}

func TestCacheKeepsTracesShortest(t *testing.T) {
	testtier.Long(t)
	sizes, cached := map[string]int{"replicas": 2, "records": 1, "crashes": 1, "power-failures": 1}, testHost(t)
	cached.Cache = must(cache.Open(t.TempDir()))
	searchedTable(t, cached, sizes, true)
	got, want := searchedTable(t, cached, sizes, false), searchedTable(t, testHost(t), sizes, false)
	if diff := cmp.Diff(textOf(want, report.Style{Verbose: true}), textOf(got, report.Style{Verbose: true})); diff != "" {
		t.Errorf("the tables differ (-want +got):\n%s", diff)
	}
}

func TestTimeLimitKeepsTheSmallestVerdict(t *testing.T) {
	testtier.Long(t)
	host := testHost(t)
	table := must(Plan(host, []modes.Question{{Mode: "epoch"}}, map[string]int{"replicas": 2, "records": 1}))
	must(table, table.Load(t.Context(), host, explorer.Options{}))
	for _, c := range table.Cells() {
		c.VerdictsOnly = true
	}
	ctx, expire := context.WithTimeout(t.Context(), 24*time.Hour)
	defer expire()
	noCrash := table[0][0]
	must(table, table.Run(ctx, host, 0, func(_ int, c *Cell) func(explorer.Progress) {
		if c != noCrash {
			expire()
		}
		return nil
	}))
	if !noCrash.hasOnly(model.Holds, noCrash) || table.Complete() {
		t.Errorf("want only the first row to hold:\n%s", textOf(table, report.Style{}))
	}
}
