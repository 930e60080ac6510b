package main

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mc/internal/matrix"
)

// answered returns a saved table with the answers that today's release history gives. It runs no search.
func answered(t *testing.T, saved *matrix.Table) *matrix.Table {
	t.Helper()
	onDisk := *shipped
	onDisk.Specs.Files = os.DirFS("../../../specs")
	rows, err := matrix.CuratedRows(&onDisk)
	if err != nil {
		t.Fatal(err)
	}
	record, err := matrix.NewRecord(&onDisk)
	if err != nil {
		t.Fatal(err)
	}
	table := filled(t, rows, saved.Columns, matrix.Options{Record: record})
	table.Recorded = 0
	return table
}

// affectedColumns gives the first and last affected column for each ticket or KIP in the
// release history (docs/kafka/known-bugs.md), followed by the spec of each row about it.
const affectedColumns = `0.10.2 0.10.2 kafka-1211-broken hw-truncation-min-isr-2
0.11 0.11 kafka-6361-broken kafka-6361-progress-broken end-offset-without-epoch
0.10.2 2.0 kafka-6880-broken kafka-7128-broken kafka-7164-broken kafka-7164-progress-broken kafka-7152-broken kafka-7152-progress-broken
0.10.2 2.0 kafka-7414-broken kafka-7414-power-failure-broken kafka-7414-power-failure-progress-broken kubernetes-kafka-98-search-broken
0.10.2 2.0 kafka-6082-search-broken
0.11 2.0 kafka-7415-broken
0.10.2 2.1 kafka-2729-broken kafka-2729-progress-broken kafka-10706-epoch-request-broken kafka-10706-epoch-request-progress-broken
0.10.2 2.1 latest-offset-goes-back-broken kafka-8346-search-broken kafka-8346-progress-broken kafka-10101-search-broken kafka-10471-search-broken kafka-9539-search-broken
2.0 2.1 kafka-9807-broken kafka-10778-search-broken
2.1 2.1 kafka-9338-search-broken
0.10.2 0.11 kafka-5634-search-broken kafka-3978-search-broken kafka-5758-search-broken kafka-5758-progress-broken
2.8 2.8 kafka-13141-broken kafka-13091-broken kafka-13091-progress-idle-follower-broken kafka-13207-search-broken kafka-12996-search-broken
2.8 3.1 kafka-13773-search-broken kafka-14010-search-broken kafka-14010-progress-broken
2.8 3.3 kafka-14704-broken kafka-14372-search-broken kafka-14372-progress-broken
0.10.2 3.1 kafka-13916-broken
3.1 3.3 kafka-14296-progress-slow-shutdown-broken
0.10.2 3.3 kafka-14139-broken
0.10.2 3.5 kafka-15021-broken/hw-waits-only-for-eligible
3.1 3.5 kafka-15021-broken/epoch-bumped-only-when-needed
0.10.2 4.0 last-replica-standing-broken
3.1 3.7 kafka-18106-broken kafka-15665-search-broken
4.0 4.0-elr kafka-19522-broken
2.8 4.0-elr kafka-18991-search-broken
0.10.2 4.0-elr kafka-18723-search-broken
3.5 3.5 kafka-15353-progress-partial
2.1 4.3 kafka-15608-progress-broken
3.6 3.6 kafka-15241-search-broken kafka-15510-progress-broken
3.6 3.7 kafka-16452-search-broken kafka-16146-search-broken
3.7 3.7 kafka-16234-search-broken
4.0 4.3 kafka-21954-search-broken
- - kafka-10432-broken kafka-13173-broken kafka-1382-search-broken kafka-15109-search-broken kafka-16540-broken
`

// TestMatrixAgreesWithTheReleaseHistory checks every cell of every row that names its affected
// releases. If the search gives another answer than the history, the cell must say why.
func TestMatrixAgreesWithTheReleaseHistory(t *testing.T) {
	table, err := recordedTable("releases")
	if err != nil {
		t.Fatal(err)
	}
	column := func(name string) int {
		return slices.IndexFunc(table.Columns, func(c matrix.Column) bool { return c.Name == name })
	}
	spans := map[string][2]int{}
	for line := range strings.Lines(affectedColumns) {
		f := strings.Fields(line)
		for _, row := range f[2:] {
			spans[row] = [2]int{column(f[0]), column(f[1])}
		}
	}
	for _, r := range table.Rows {
		span, listed := spans[table.Label(r)]
		if !listed {
			span, listed = spans[r.Spec]
		}
		if listed != (r.Releases != "") {
			t.Errorf("%s: listed in affectedColumns is %t, but the row's releases are %q", r.Spec, listed, r.Releases)
		}
		for j, c := range r.Cells {
			want := span[0] <= j && j <= span[1]
			own := c.Credit == matrix.Own || c.Credit == matrix.Part || c.Credit == matrix.Scenario
			switch at := table.Label(r) + " in " + table.Columns[j].Name; {
			case !listed && c.Credit == matrix.Other && c.Affected == "yes":
				t.Errorf("%s is affected because of another bug", at)
			case listed && c.Affected != map[bool]string{true: "yes", false: "no"}[want]:
				t.Errorf("%s: affected is %q, want %t", at, c.Affected, want)
			case listed && own != want && c.Discrepancy == "":
				t.Errorf("%s: the search (%s, %s) differs from the history without a reason", at, c.Verdict, c.Credit)
			}
		}
	}
}

// TestSavedCredits checks that the saved tables credit each fix to its own ticket, and mark changes that undo one.
func TestSavedCredits(t *testing.T) {
	undoing := map[string]string{"strict_min_isr_hw=off": "KAFKA-15583", "hw_waits_for_caught_up=off": "KAFKA-4485",
		"shrink_bumps_leader_epoch=on": "KAFKA-15021", "completes_with_lagging_replica=off": "KAFKA-19975"}
	for _, which := range []string{"releases", "generations"} {
		table, err := recordedTable(which)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range table.Rows {
			for _, c := range r.Cells {
				if c.Closed == nil {
					continue
				}
				for _, k := range slices.Concat(c.Closed.Keys, c.Closed.Or) {
					if got, want := strings.Join(k.Undoes, ","), undoing[k.Key+"="+k.Value]; got != want {
						t.Errorf("%s: %s=%s undoes %q, want %q", r.Spec, k.Key, k.Value, got, want)
					}
					for _, spec := range k.Whose {
						if ticket := strings.SplitN(spec, "-", 3); ticket[0] == "kafka" && !slices.Contains(k.Refs, "KAFKA-"+ticket[1]) {
							t.Errorf("%s: %s (%v) is credited to %s", r.Spec, k.Key, k.Refs, spec)
						}
					}
				}
			}
		}
	}
}
