package testgen

import (
	"bytes"
	"slices"
	"testing"

	"mc/model"
	"mc/model/transition"
)

// label is a number whose text has every character that JSON uses for its structure.
type label uint8

func (l label) String() string { return []string{`a,b:c`, `"]}`, `\`, "<é>\n"}[l] }

type shelf struct {
	Label label
	Slots [2]uint8 `name:"b%d"`
}

type store struct {
	Shelves [2]shelf
	Lanes   uint8
}

// storeModel repeats each shelf in states with different lanes.
func storeModel() *Model {
	return must(NewModel(transition.Of(&model.Model[store]{
		Name: "store", Init: func(add func(store)) { add(store{Shelves: [2]shelf{{Label: 1}, {Label: 3}}}) },
		Rules: []model.Rule[store]{{Name: "Change", Params: []model.Param{{Name: "part"}}, Expand: func(s *store, out *model.Steps[store]) {
			out.Step(0).Lanes = (s.Lanes + 1) % 3
			out.Step(1).Shelves[0].Label = (s.Shelves[0].Label + 1) % 4
			out.Step(2).Shelves[1].Slots[0] = (s.Shelves[1].Slots[0] + 1) % 3
		}}},
		View: func(s *store) model.View {
			return model.View{Lanes: []model.Lane{{Name: "b1"}, {Name: "b2"}}[:s.Lanes]}
		},
	})))
}

func TestVariablesKeepPunctuationInStrings(t *testing.T) {
	m := storeModel()
	got := must(m.Variables(must(Explore(t.Context(), m, Limits{})).Initial()[0]))
	want := []model.Field{
		{Name: "Lanes", Value: "0"},
		{Name: "Shelves", Value: `<<[Label |-> "\"]}", Slots |-> ()], [Label |-> "<é>\n", Slots |-> ()]>>`},
	}
	if !slices.EqualFunc(got, want, func(a, b model.Field) bool { return a.Name == b.Name && a.Value == b.Value }) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestCachesDoNotChangeTests(t *testing.T) {
	export := func(memory uint64) (tests []byte) {
		e := must(NewExport(storeModel(), ExportOptions{Walks: 20, Depth: 30, Seed: 1, Memory: memory}))
		if err := e.Prepare(t.Context(), t.Context()); err != nil {
			t.Fatal(err)
		}
		err := e.Emit(t.Context(), func(test []byte) error {
			tests = append(tests, test...)
			return nil
		})
		if err != nil || e.Tests != 20 {
			t.Fatalf("%d tests, %v", e.Tests, err)
		}
		return tests
	}
	const tooLittleForCaches = 64 << 10
	if !bytes.Equal(export(0), export(tooLittleForCaches)) {
		t.Error("the tests differ with and without caches")
	}
}

func TestCachesCountAgainstMemory(t *testing.T) {
	const memory = 32 << 20
	m := storeModel()
	e := must(NewExport(m, ExportOptions{Memory: memory}))
	if total := e.options.Memory + 3*uint64(m.texts.Limit); m.texts.Limit == 0 || total != memory {
		t.Errorf("the graph has %d bytes, and each cache %d", e.options.Memory, m.texts.Limit)
	}
}
