package releases

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model/transition"
	"mc/specs"
)

// behavior describes the enabled actions, the logs and the high watermarks along seeded walks. It returns nil for invalid constants.
func behavior(t *testing.T, set map[string]string) (seen []any) {
	t.Helper()
	m, _, err := kafka.Template.Build(set)
	if err != nil {
		return nil
	}
	random, stepper := rand.New(rand.NewPCG(1, 2)), transition.Of(m).NewStepper(transition.ReductionFor(false))
	var next []kafka.State
	visit := func(step *transition.Step) {
		next, seen = append(next, *transition.As[kafka.State](step.State)), append(seen, step.Action)
	}
	for i := range testtier.Pick(1000, 4000) {
		if len(next) == 0 || i%40 == 0 {
			m.Init(func(s kafka.State) { next = []kafka.State{s} })
		}
		s := next[random.IntN(len(next))]
		seen = append(seen, s.Controller.Isr, s.Controller.Leader)
		for _, b := range s.Brokers[:3] {
			seen = append(seen, b.Log, b.HW)
		}
		next = next[:0]
		if err := stepper.Successors(transition.PtrOf(&s), visit); err != nil {
			t.Fatal(err)
		}
	}
	return seen
}

// A survey trusts the needs that each constant declares, so this test changes each constant that they call idle.
func TestIdleFixesChangeNoBehavior(t *testing.T) {
	testtier.Long(t)
	e := registry.Of(*kafka.Template)
	catalog, err := modes.Read(e.WithFiles(specs.Files))
	if err != nil {
		t.Fatal(err)
	}
	releases := []string{"0.10.2", "0.11", "1.1", "2.0", "2.1", "2.4", "2.6", "2.8", "3.3", "3.5", "3.7", "3.9", "4.1", "4.3"}
	for _, release := range testtier.Pick([]string{"4.3"}, releases) {
		declared, err := catalog.SurveyRows(modes.Question{Release: release}, "")
		if err != nil {
			t.Fatal(err)
		}
		version, err := registry.Models{e}.Under(e, release, nil)
		if err != nil {
			t.Fatal(err)
		}
		rows, err := Request{Entry: e, Job: registry.Job{Set: version.Set}, Rows: declared}.rows()
		if err != nil {
			t.Fatal(err)
		}
		for i, row := range rows {
			t.Run(fmt.Sprint(release, "/", i), func(t *testing.T) { compareIdleFixes(t, e, row.Base) })
		}
	}
}

func compareIdleFixes(t *testing.T, e *registry.Entry, base map[string]string) {
	constants, _ := e.Constants(base)
	key, _ := effectiveValues(e, base)
	want, compared := behavior(t, base), 0
	for _, c := range constants {
		for value := range max(2, len(c.Choices)) {
			if c.Needs == nil || c.Text(value) == c.Default {
				continue
			}
			set := collect.Merged(base, map[string]string{c.Name: c.Text(value)})
			if other, _ := effectiveValues(e, set); other != key {
				continue
			}
			compared++
			if got := behavior(t, set); got != nil && !slices.Equal(got, want) {
				t.Errorf("%s=%s has an effect without %v", c.Name, c.Text(value), c.Needs)
			}
		}
	}
	if want == nil || compared == 0 {
		t.Error("the test has compared nothing")
	}
	if slices.Equal(want, behavior(t, collect.Merged(base, map[string]string{"min_insync_replicas": "3", "lag_timeouts": "2"}))) {
		t.Error("the walks miss a real change")
	}
}
