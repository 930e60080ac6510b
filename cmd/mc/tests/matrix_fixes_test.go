package main

import (
	"slices"
	"strings"
	"testing"

	"mc/internal/matrix"
	"mc/internal/test/testtier"
	"mc/model/kafka"
)

// Each recorded fix comes from a search, and a user can apply it to its version.
func TestRecordedFixesAreValidSettings(t *testing.T) {
	for _, name := range []string{"generations", "releases", "branches", "patches"} {
		t.Run(name, func(t *testing.T) { checkRecordedFixes(t, name) })
	}
}

func checkRecordedFixes(t *testing.T, name string) {
	table, err := recordedTable(name)
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range table.Rows {
		for i, cell := range row.Cells {
			listsOnlyAttempts := cell.Credit == matrix.Open
			if cell.Closed == nil || listsOnlyAttempts {
				continue
			}
			if cell.Closed.Replayed {
				t.Errorf("%s in %s: no search has tested the fix", row.Spec, table.Columns[i].Name)
			}
			set := map[string]string{"generation": table.Columns[i].Name}
			if column := table.Columns[i]; column.As != "" {
				set["generation"], set["kafka_version"] = column.As, column.Name
			}
			for _, change := range cell.Closed.Keys {
				set[change.Key] = change.Value
			}
			if _, err := kafka.Template.Constants(set); err != nil {
				t.Errorf("%s in %s: %v", row.Spec, table.Columns[i].Name, err)
			}
		}
	}
}

// Separate checks confirm that a recorded fix suffices, and that it needs each of its changes.
func TestCheckConfirmsRecordedFixes(t *testing.T) {
	testtier.Long(t)
	table, err := recordedTable("releases")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		spec, property, release string
		violated                int
	}{
		{"kafka-7164-broken", "log-matching-below-hw", "2.0", 12},
		{"kafka-14296-progress-slow-shutdown-broken", "produce-answered", "2.8", 13},
	} {
		cell, _ := table.Cell(c.spec, c.property, c.release)
		if cell.Closed == nil {
			t.Fatalf("%s has no fix in %s", c.spec, c.release)
		}
		var fix []string
		for _, change := range cell.Closed.Keys {
			fix = append(fix, "--set="+change.Key+"="+change.Value)
		}
		check := []string{"check", c.spec, "--release", c.release, "--check", c.property}
		matchOutput(t, slices.Concat(check, fix), 0, `^  holds `)
		for i := range fix {
			matchOutput(t, slices.Concat(check, fix[:i], fix[i+1:]), c.violated, `^  FAILS `)
		}
	}
}

// The scenario has no controlled shutdown to detect. The state limit rules out the recorded cell.
func TestReplayedFixHasNoIdleChange(t *testing.T) {
	testtier.Long(t)
	out := matchOutput(t, strings.Fields("matrix last-replica-standing-broken --columns 3.0 --max-states 100000 --json"), 0,
		`"key": "elr"`, `"replayed": true`)
	if strings.Contains(out, "clean_shutdown_detection") {
		t.Errorf("the fix has a change without effect:\n%s", out)
	}
}
