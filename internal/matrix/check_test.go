package matrix

import (
	"maps"
	"slices"
	"testing"

	"mc/internal/check/diagnose/known"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/specs"
)

// Equal constants and actions give equal verdicts, so this test needs no search.
func TestCheckLoadsTheModelOfEachCell(t *testing.T) {
	testtier.Long(t)
	s := suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}}
	var names []string
	for _, file := range testtier.Sample(known.SpecsExpecting(s.Specs, model.Violated), 20) {
		if spec, err := s.Specs.Parse(file); err == nil && spec.Model == s.Models[0].Name() {
			names = append(names, spec.Name)
		}
	}
	rows, _, err := NamedRows(&s, names)
	if len(rows) == 0 {
		t.Fatal("no rows:", err)
	}
	cells := 0
	for _, row := range rows {
		for _, release := range []string{"2.8", "3.9", "4.3"} {
			want, err := prepare(&row, Column{Name: release})
			spec, unread := s.Embedded(row.Spec.Name)
			if err != nil || unread != nil {
				t.Fatal(err, unread)
			} else if want.cell.Verdict == NotApplicable {
				continue
			}
			cells++
			o := load.Overrides{Release: release, Check: []string{row.Property}}
			got, err := load.New(load.Host{Suite: s}, load.Request{Overrides: o}).Spec(t.Context(), spec)
			if err != nil {
				t.Errorf("%s on %s: %v", spec.Name, release, err)
			} else if !maps.Equal(known.EffectiveValues(got.Entry, got.Job.Set), want.values) || !slices.Equal(got.Job.Without, want.job.Without) {
				t.Errorf("%s on %s: got %v without %v, want %v without %v", spec.Name, release, got.Job.Set, got.Job.Without, want.job.Set, want.job.Without)
			}
		}
	}
	t.Logf("compared %d cells of %d specs", cells, len(names))
}
