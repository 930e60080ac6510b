package main

import (
	"encoding/json"
	"errors"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/cache"
	"mc/internal/matrix"
	"mc/internal/test/testtier"
	"mc/model/kafka"
)

// quick are the rows whose recorded cells took few states under some releases.
func quick(t *testing.T, most uint64, columns ...string) (rows []matrix.Row) {
	t.Helper()
	all, err := matrix.CuratedRows(shipped)
	if err != nil {
		t.Fatal(err)
	}
	table, err := recordedTable("releases")
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range all {
		large := func(column string) bool {
			c, ok := table.Cell(r.Spec.Name, r.Property, column)
			return !ok || c.States > most
		}
		if !slices.ContainsFunc(columns, large) {
			rows = append(rows, r)
		}
	}
	return rows
}

func filled(t *testing.T, rows []matrix.Row, columns []matrix.Column, o matrix.Options) *matrix.Table {
	t.Helper()
	table, err := matrix.Fill(t.Context(), rows, columns, o)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// TestMatrixSampleIsFresh repeats the small recorded searches, which show a change of the model,
// and the smallest one that stopped at its limit, which shows a change of the engine.
func TestMatrixSampleIsFresh(t *testing.T) {
	testtier.Long(t)
	rows, err := matrix.CuratedRows(shipped)
	if err != nil {
		t.Fatal(err)
	}
	results, err := cache.Open(t.TempDir()) // Many columns have the same constants.
	if err != nil {
		t.Fatal(err)
	}
	repeat := func(recorded *matrix.Table, row matrix.Row, names ...string) {
		columns, err := matrix.Columns(kafka.Variants, strings.Join(names, ","))
		if err != nil {
			t.Fatal(err)
		}
		table := filled(t, []matrix.Row{row}, columns, matrix.Options{Workers: 2, Cache: results})
		for i, got := range table.Rows[0].Cells {
			want, _ := recorded.Cell(row.Spec.Name, row.Property, names[i])
			if got.Verdict != want.Verdict || got.Length != want.Length || got.States != want.States || got.Depth != want.Depth {
				t.Errorf("%[1]s under %s: %s with %d states, but %s with %d is recorded; run MC_TEST_TIER=full go test -timeout 4h ./internal/matrix -run TestMatrixIsFresh -update -rows %[1]s",
					row.Spec.Name, names[i], got.Text(), got.States, want.Text(), want.States)
			}
		}
	}
	var repeatStopped func()
	searches, least := 0, uint64(math.MaxUint64)
	for _, which := range []string{"generations", "releases", "branches", "patches"} {
		recorded, err := recordedTable(which)
		if err != nil {
			t.Fatal(err)
		}
		for _, row := range rows {
			var small []string
			for _, column := range recorded.Columns {
				cell, _ := recorded.Cell(row.Spec.Name, row.Property, column.Name)
				if cell.States <= testtier.Pick[uint64](4000, 10_000) {
					small = append(small, column.Name)
				} else if cell.Verdict == matrix.Bound && cell.States < least {
					least, repeatStopped = cell.States, func() { repeat(recorded, row, column.Name) }
				}
			}
			if searches += len(small); len(small) > 0 {
				repeat(recorded, row, small...)
			}
		}
	}
	if searches < 1000 || repeatStopped == nil {
		t.Fatalf("the sample has only %d small searches, or none that stopped", searches)
	}
	repeatStopped()
}

// TestRecordIsWhatIsExplored: a cell that is taken from the record under another name
// of a release is, to the number of states, what a search finds there.
func TestRecordIsWhatIsExplored(t *testing.T) {
	testtier.Long(t)
	columns, err := matrix.Columns(kafka.Variants, "3.3,3.4,3.7,3.9,4.2,2.8.1,3.9.1")
	if err != nil {
		t.Fatal(err)
	}
	rows := quick(t, testtier.Pick[uint64](500, 8_000), "2.8", "3.3", "3.7", "4.1")
	record, err := matrix.NewRecord(shipped)
	if err != nil {
		t.Fatal(err)
	}
	taken := filled(t, rows, columns, matrix.Options{Workers: 2, Record: record})
	explored := filled(t, rows, columns, matrix.Options{Workers: 2})
	for i, r := range explored.Rows {
		for j, want := range r.Cells {
			got := taken.Rows[i].Cells[j]
			if got.Text() != want.Text() || got.States != want.States || got.Depth != want.Depth {
				t.Errorf("%s under %s: %s, %d states, want %s, %d states", explored.Label(r), columns[j].Name, got.Text(),
					got.States, want.Text(), want.States)
			}
		}
	}
	if cells := len(rows) * len(columns); len(rows) < testtier.Pick(4, 20) || taken.Recorded < cells/2 || taken.Recorded > cells-len(rows)/2 {
		t.Errorf("%d of %d cells of %d rows are recorded: the test shows little", taken.Recorded, cells, len(rows))
	}
}

// TestAgainShowsTheCell: the command that a violated cell names finds a trace of the
// same length.
func TestAgainShowsTheCell(t *testing.T) {
	testtier.Long(t)
	names := []string{}
	for _, r := range quick(t, testtier.Pick[uint64](300, 3_000), "0.11", "2.8", "4.1") {
		if !slices.Contains(names, r.Spec.Name) {
			names = append(names, r.Spec.Name)
		}
	}
	args := append([]string{"matrix", "-q", "--json", "--columns", "0.11,2.8,4.1"}, names...)
	out, err := exec.Command("mc", args...).Output()
	if err != nil {
		t.Fatal(err)
	}
	table, err := matrix.Read(out)
	if err != nil {
		t.Fatal(err)
	}
	n, want := 0, testtier.Pick(1, 3)
	for _, r := range table.Rows {
		for _, c := range r.Cells {
			if c.Verdict != matrix.Violated || !testtier.Full() && n == want {
				continue
			}
			n++
			out, _ := exec.Command("sh", "-c", c.Again+" -q --json").Output()
			length, err := lengthIn(out, r.Property)
			if err != nil || length != c.Length {
				t.Errorf("%s: %.200s, %v; want %s in %d states", c.Again, out, err, r.Property, c.Length)
			}
		}
	}
	if n < want {
		t.Errorf("%d cells: the test shows little", n)
	}
}

// lengthIn is the length of the trace that a run tells of the property alone, or that
// the only cell of a table does: what no flags of a run can say is shown so.
func lengthIn(out []byte, property string) (int, error) {
	if table, err := matrix.Read(out); err == nil {
		if len(table.Rows) != 1 || len(table.Rows[0].Cells) != 1 || table.Rows[0].Property != property {
			return 0, errors.New("not the table of one cell")
		}
		return table.Rows[0].Cells[0].Length, nil
	}
	var result struct {
		Properties []struct {
			Name        string `json:"name"`
			TraceLength int    `json:"trace_length"`
		} `json:"properties"`
	}
	if err := json.Unmarshal(out, &result); err != nil {
		return 0, err
	}
	if len(result.Properties) != 1 || result.Properties[0].Name != property {
		return 0, errors.New("not the result of one property")
	}
	return result.Properties[0].TraceLength, nil
}

// TestPagesOfCells: each violated cell of a page in a directory leads to a page beside
// it, which tells the trace that the cell counts.
func TestPagesOfCells(t *testing.T) {
	testtier.Long(t)
	dir := filepath.Join(t.TempDir(), "pages")
	cmd := exec.Command("mc", "matrix", "-q", "--no-cache", "--recorded", "--columns", "0.10.2,0.11,2.8", "--format", "html",
		"-o", dir+"/", "kafka-7414-broken", "kafka-7152-broken", "kafka-14704-broken")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	index, err := os.ReadFile(filepath.Join(dir, "index.html"))
	if err != nil {
		t.Fatal(err)
	}
	cells := regexp.MustCompile(`Search result: <a href="([^"]*)">violated in (\d+) steps?</a>`).FindAllStringSubmatch(string(index), -1)
	if len(cells) != 4 {
		t.Errorf("%d violated cells lead somewhere, want 4", len(cells))
	}
	for _, c := range cells {
		page, err := os.ReadFile(filepath.Join(dir, c[1]))
		if err != nil {
			t.Error(err)
			continue
		}
		if states := strings.Count(string(page), ` data-step="`); c[2] != map[int]string{3: "2", 8: "7", 10: "9"}[states] {
			t.Errorf("%s shows %d states, but its cell says %s steps", c[1], states, c[2])
		}
	}
	all, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil || len(all) < 4 || len(all) > 5 {
		t.Errorf("%q, %v", all, err)
	}
}

// TestEveryBranchIsRecorded checks that the releases are all branches in order, and need no search.
func TestEveryBranchIsRecorded(t *testing.T) {
	testtier.Long(t)
	rows, err := matrix.CuratedRows(shipped)
	if err != nil {
		t.Fatal(err)
	}
	branches, err := recordedTable("branches")
	if err != nil {
		t.Fatal(err)
	}
	same := func(r matrix.Row, l matrix.Line) bool {
		return r.Spec.Name == l.Spec && r.Property == l.Property && r.States == l.Limit
	}
	if !slices.EqualFunc(rows, branches.Rows, same) {
		t.Fatal("the branches were recorded for other rows; run MC_TEST_TIER=full go test -timeout 4h ./internal/matrix -run TestMatrixIsFresh -update")
	}
	table, err := matrix.Read(successfulOutput(t, "matrix", "-q", "--json", "--columns", "releases"))
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, c := range table.Columns {
		names = append(names, c.Name)
	}
	const want = "0.10.2 0.11 1.0 1.1 2.0 2.1 2.2 2.3 2.4 2.5 2.6 2.7 2.8 3.0 3.1 3.2 3.3 3.4 3.5 3.6 3.7 3.8 3.9 4.0 4.0-elr 4.1 4.2 4.3 4.4"
	if got := strings.Join(names, " "); got != want || table.Set != "releases" {
		t.Errorf("the set %q has the columns %s, want %s", table.Set, got, want)
	}
	if cells := len(rows) * len(names); table.Recorded != cells {
		t.Errorf("%d of %d cells are recorded", table.Recorded, cells)
	}
}
