package main

import (
	"slices"
	"testing"

	"mc/internal/testtier"
	"mc/model/kafka"
)

// A user must be able to apply each recorded fix to its release.
func TestRecordedFixesAreValidSettings(t *testing.T) {
	table, err := recordedTable("releases")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range table.Rows {
		for i, cell := range row.Cells {
			if cell.Closed == nil {
				continue
			}
			set := map[string]string{"generation": table.Columns[i].Name}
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
