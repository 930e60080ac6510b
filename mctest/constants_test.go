package mctest

import (
	"os"
	"strings"
	"testing"

	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// adder counts from the constant first to the bound last. With the switch guarded, it stops at 2.
var adder = model.Template[uint8]{
	Name: "adder",
	Constants: model.Fixed(
		model.Constant{Name: "first", Default: "0", Max: 9},
		model.Constant{Name: "last", Default: "5", Max: 9, Role: model.OfBounds},
		model.Constant{Name: "guarded", Default: "off", Switch: true}),
	New: func(v model.Values) (*model.Model[uint8], error) {
		return &model.Model[uint8]{
			Name: "adder",
			Init: func(add func(uint8)) { add(uint8(v["first"])) },
			Rules: []model.Rule[uint8]{{Name: "Add", Expand: func(s *uint8, out *model.Steps[uint8]) {
				if int(*s) < v["last"] && (*s < 2 || !v.On("guarded")) {
					*out.Step() = *s + 1
				}
			}}},
			Properties: []model.Property[uint8]{model.Invariant("small", "The count is at most 2.", func(s *uint8) error {
				if *s > 2 {
					return os.ErrInvalid
				}
				return nil
			})},
		}, nil
	},
}

type sum struct{ Value int }

func buildAdder(t *testing.T, set map[string]string) *transition.System {
	t.Helper()
	m, _, err := adder.Build(set)
	if err != nil {
		t.Fatal(err)
	}
	return transition.Of(m)
}

func TestSavedBehaviorHasTheConstantsOfTheModel(t *testing.T) {
	t.Chdir(t.TempDir())
	stuck := implementationOf(func(Step) error { return nil }, func() sum { return sum{3} })
	_, file, found := strings.Cut(outcomeOf(t, buildAdder(t, map[string]string{"first": "3"}), stuck), "run: mc show ")
	in, err := os.Open(file)
	if !found || err != nil {
		t.Fatalf("the report names no trace: %v", err)
	}
	defer in.Close()
	f, err := traces.Read(in)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := traces.ReplaySystem(buildAdder(t, f.Constants), f); err != nil {
		t.Errorf("with the constants %v: %v", f.Constants, err)
	}
}
