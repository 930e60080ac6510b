package matrix

// This file recomputes the tables in specs/matrix.

import (
	"bytes"
	"flag"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/internal/check/cache"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/specs"
)

// If this environment variable is set, TestMatrixIsFresh compares the causes of all rows.
const everyCauseVariable = "MC_EVERY_CAUSE"

var rowsFlag = flag.String("rows", "", "recompute only the rows whose spec names contain one of these comma-separated texts")

var tableFlag = flag.String("table", "", "with -update, record only the tables whose names contain this text")

// recordedSets lists each table's name and its argument of Columns.
var recordedSets = []struct{ name, columns string }{
	{"generations", "generations"},
	{"releases", "releases"},
	{"branches", "1.0,1.1,2.2,2.3,2.4,2.5,2.6,2.7,3.0,3.2,3.4,3.8,3.9,4.2,4.4"},
	{"patches", "0.11.0.1,3.3.2,3.7.1"}, // Each differs from its branch.
}

// TestMatrixIsFresh compares the verdict of every recorded cell, and the causes in every fourth
// row, with new searches. With -update, it records all verdicts and causes instead. Afterwards,
// run TestKnownBugsPage with -update. With -rows, it compares or records only those rows.
// With -table, it records only that table.
func TestMatrixIsFresh(t *testing.T) {
	testtier.FullOnly(t)
	entry := registry.OfLanguage(*kafka.Template, script.Language())
	shipped := &suite.Suite{Models: registry.Models{entry}, Specs: suite.Specs{Files: specs.Files, Dir: "specs"}}
	rows, err := CuratedRows(shipped)
	if err != nil {
		t.Fatal(err)
	}
	attribution := NewAttribution(shipped, rows)
	attribution.Confirms, attribution.Retests = true, true
	results, err := cache.Open(t.TempDir()) // The tables share cells.
	if err != nil {
		t.Fatal(err)
	}
	withoutCauses := Options{Workers: 2, Cache: results}
	withCauses := Options{Workers: 2, Cache: results, Attribution: attribution}
	selected := selectRows(t, rows)
	var allColumns []Column
	var recorded Recorded
	for _, set := range recordedSets {
		columns, err := Columns(entry.Variants(), set.columns)
		if err != nil {
			t.Fatal(err)
		}
		if *update && strings.Contains(set.name, *tableFlag) {
			recordTable(t, set.name, NewTable(rows, columns), mustFill(t, selected, columns, withCauses))
		}
		allColumns = append(allColumns, columns...)
		recorded.Tables = append(recorded.Tables, readTable(t, set.name))
	}
	if *update {
		return
	}
	// The cache keeps no traces, so separate tables would repeat each trial that finds a violation.
	compareWithRecord(t, mustFill(t, rowsWithCauses(selected), allColumns, withCauses), &recorded)
	for _, row := range selected {
		compareWithRecord(t, fillDistinct(t, row, allColumns, withoutCauses), &recorded)
	}
}

// fillDistinct fills one row, but searches only one of the columns that differ in constants
// with an unmet need. The seed chooses that column, so a wrong need fails with some seed.
func fillDistinct(t *testing.T, row Row, columns []Column, o Options) *Table {
	t.Helper()
	seed, _ := strconv.ParseUint(os.Getenv("RAPID_SEED"), 10, 64) // Without a seed, the choice is fixed.
	var distinct []Column
	searched := map[string]int{}         // the index in distinct, by the constants that have an effect
	sources := make([]int, len(columns)) // the index in distinct, by column
	for _, j := range rand.New(rand.NewPCG(seed, 0)).Perm(len(columns)) {
		key, err := row.acting(columns[j])
		if err != nil {
			t.Fatal(err)
		}
		// An inapplicable cell has no key, and its reason depends on the column.
		if _, ok := searched[key]; !ok || key == "" {
			searched[key] = len(distinct)
			distinct = append(distinct, columns[j])
		}
		sources[j] = searched[key]
	}
	cells := mustFill(t, []Row{row}, distinct, o).Rows[0].Cells
	table := NewTable([]Row{row}, columns)
	for _, source := range sources {
		table.Rows[0].Cells = append(table.Rows[0].Cells, cells[source])
	}
	return table
}

func mustFill(t *testing.T, rows []Row, columns []Column, o Options) *Table {
	t.Helper()
	table, err := Fill(t.Context(), rows, columns, o)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// selectRows returns the rows that -rows selects. The default is all rows.
func selectRows(t *testing.T, rows []Row) (selected []Row) {
	t.Helper()
	for _, r := range rows {
		matches := func(part string) bool { return strings.Contains(r.Spec.Name, part) }
		if slices.ContainsFunc(strings.Split(*rowsFlag, ","), matches) {
			selected = append(selected, r)
		}
	}
	if len(selected) == 0 {
		t.Fatalf("-rows %s matches no spec in specs/matrix/rows.yml", *rowsFlag)
	}
	return selected
}

// rowsWithCauses returns the rows whose causes the test compares.
func rowsWithCauses(rows []Row) (sample []Row) {
	if os.Getenv(everyCauseVariable) != "" || *rowsFlag != "" {
		return rows
	}
	const step = 4
	for i := step / 2; i < len(rows); i += step {
		sample = append(sample, rows[i])
	}
	return sample
}

func compareWithRecord(t *testing.T, table *Table, recorded *Recorded) {
	t.Helper()
	differences, missing := table.Differences(recorded)
	for _, d := range differences {
		t.Error(d)
	}
	for _, cell := range missing {
		t.Errorf("%s is not recorded", cell)
	}
}

const specsDirectory = "../../specs"

func readTable(t *testing.T, name string) *Table {
	t.Helper()
	recorded, err := ReadRecorded(suite.Specs{Files: os.DirFS(specsDirectory)}, name)
	if err != nil {
		t.Fatal(err)
	}
	if len(recorded.Tables) == 0 {
		t.Fatalf("specs/matrix/%s.json is missing", name)
	}
	return recorded.Tables[0]
}

// recordTable fills an empty table with the fresh cells, and writes it.
// The rows that -rows does not select keep their recorded cells.
func recordTable(t *testing.T, name string, table, fresh *Table) {
	t.Helper()
	sources := Recorded{Tables: []*Table{fresh}}
	if *rowsFlag != "" {
		sources.Tables = append(sources.Tables, readTable(t, name))
	}
	for i := range table.Rows {
		r := &table.Rows[i]
		for _, c := range table.Columns {
			cell, ok := sources.Cell(r.Spec, r.Property, c.Name)
			if !ok {
				t.Fatalf("%s (%s) under %s is not recorded; name it in -rows", r.Spec, r.Property, c.Name)
			}
			r.Cells = append(r.Cells, cell)
		}
	}
	var out bytes.Buffer
	if err := table.JSON(&out); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(specsDirectory, "matrix", name+".json"), out.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// acting returns a key for a cell without the constants that have an unmet need, or "" if the row does not apply.
func (r *Row) acting(c Column) (string, error) {
	t, err := prepare(r, c)
	if err != nil || t.cell.Verdict == NotApplicable {
		return "", err
	}
	constants, err := t.entry.Constants(t.job.Set)
	if err != nil {
		return "", err
	}
	values, err := model.Resolve(constants, t.job.Set)
	if err != nil {
		return "", err
	}
	acting := maps.Clone(t.values)
	for _, one := range constants {
		// A bound of 0 is equivalent to a bound that has no effect.
		if acting[one.Name] == "0" || len(model.Unmet(constants, values, one.Needs)) > 0 {
			delete(acting, one.Name)
		}
	}
	return cache.Key(t.decides(acting)), nil
}
