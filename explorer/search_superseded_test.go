package explorer_test

import (
	"errors"
	"reflect"
	"testing"

	"mc/explorer"
	"mc/model"
)

// A search with a superseded invariant must equal the search without it.
func TestSupersededBy(t *testing.T) {
	for _, faulty := range []bool{false, true} {
		for _, secondFails := range []bool{false, true} {
			m := twoPhase(faulty)
			first := m.Properties[0].Name
			m.Properties = append(m.Properties, model.Invariant("second", "", func(s *commit) error {
				if secondFails && s.Manager[0] == prepared {
					return errors.New("the first manager is prepared")
				}
				return nil
			}))
			search := func(by map[string]string, check ...string) []any {
				r, err := explorer.Check(t.Context(), m, explorer.Options{Workers: 1, Check: check, SupersededBy: by})
				if err != nil {
					t.Fatal(err)
				}
				return []any{r.Verdict, r.FirstViolated, r.States.Distinct, len(r.Properties)}
			}
			both := search(nil, first, "second")
			want := both
			if faulty {
				want = search(nil, first)
			}
			if got := search(map[string]string{"second": first}, first, "second"); !reflect.DeepEqual(got, want) {
				t.Errorf("faulty %t, second fails %t: got %v, want %v", faulty, secondFails, got, want)
			}
			if got := search(map[string]string{"second": first, first: "second"}, first, "second"); !reflect.DeepEqual(got, both) {
				t.Errorf("with a cycle: got %v, want %v", got, both)
			}
		}
	}
}

// The saved run stopped checking the second invariant before the state that violates it.
func TestResumeWithoutSupersededBy(t *testing.T) {
	avoids := func(name string, value uint8) model.Property[uint8] {
		return model.Invariant(name, "The counter avoids a value.", func(s *uint8) error {
			if *s == value {
				return errors.New("the counter has that value")
			}
			return nil
		})
	}
	m := &model.Model[uint8]{
		Name: "counter", Init: func(add func(uint8)) { add(0) },
		Rules: []model.Rule[uint8]{{Name: "Up", Doc: "The counter grows.",
			Expand: func(s *uint8, out *model.Steps[uint8]) { *out.Step() = (*s + 1) % 20 }}},
		Properties: []model.Property[uint8]{avoids("first", 2), avoids("second", 5), avoids("open", 99)},
	}
	for _, depth := range []int{2, 4, 10} {
		o := explorer.Options{Workers: 1, Dir: t.TempDir(), MaxDepth: depth, SupersededBy: map[string]string{"second": "first"}}
		if _, err := explorer.Check(t.Context(), m, o); err != nil {
			t.Fatal(err)
		}
		r, err := explorer.Check(t.Context(), m, explorer.Options{Workers: 1, Dir: o.Dir, Resume: true})
		if err != nil {
			t.Fatal(err)
		}
		if p := r.Properties[1]; p.Name != "second" || p.Verdict != model.Violated {
			t.Errorf("saved at depth %d: %s has the verdict %s", depth, p.Name, p.Verdict)
		}
	}
}
