package testgen

import (
	"strings"
	"testing"

	"mc/model"
	"mc/model/small"
	"mc/model/transition"
	"mc/traces"
)

type members uint8

func (m members) Named() any { return model.Names{"a", "b"}[:m] }

type club struct {
	Open    bool
	Members members
	Rooms   [2]struct{ Seats int8 }
}

func TestWriterFormatsGoModel(t *testing.T) {
	m := must(NewModel(transition.Of(&model.Model[club]{
		Name: "club", Init: func(add func(club)) { add(club{}) },
		Rules: []model.Rule[club]{{
			Name:   "Join",
			Params: []model.Param{{Name: "from", Show: func(uint8) string { return "a" }}, {Name: "n"}},
			Expand: func(s *club, out *model.Steps[club]) {
				if !s.Open {
					next := out.Step(0, 7)
					next.Open, next.Members, next.Rooms[0].Seats = true, 1, -2
				}
			},
		}},
	})))
	g, w := must(Explore(t.Context(), m, Limits{})), NewWriter(m)
	if err := w.ObserveGraph(t.Context(), g); err != nil {
		t.Fatal(err)
	}
	var got []byte
	g.Cover(t.Context(), 1).Visit(func(path *Behavior) bool {
		got = must(w.Append(got, 1, path))
		return true
	})
	want := strings.ReplaceAll(`{"#meta":{"format":"ITF","mc.test":1,"source":"club"},
"vars":["Members","Open","Rooms","mbt::actionTaken","mbt::nondetPicks"],"states":[
{"#meta":{"index":0},"Members":{"#set":[]},"Open":false,"Rooms":[],"mbt::actionTaken":"init","mbt::nondetPicks":{}},
{"#meta":{"index":1},"Members":{"#set":["a"]},"Open":true,"Rooms":[{"Seats":{"#bigint":"-2"}}],"mbt::actionTaken":"Join",
"mbt::nondetPicks":{"from_":{"tag":"Some","value":"a"},"n":{"tag":"Some","value":{"#bigint":"7"},"kind":"bigint"}}}]}`, "\n", "") + "\n"
	if string(got) != want {
		t.Errorf("got  %swant %s", got, want)
	}
}

type color uint8

func (c color) String() string { return [...]string{"red", "green"}[c] }

func TestVariablesShowSetsAndQueues(t *testing.T) {
	type state struct {
		Colors  small.Set8[color]
		Empty   small.Set8[color]
		Numbers small.Set64[uint8]
		Waiting small.Queue[color, [3]color]
		private small.Set8[color]
	}
	s := state{Colors: small.Of[uint8, color](0, 1), Numbers: small.Of[uint64, uint8](0, 63), private: small.Of[uint8, color](1)}
	s.Waiting.Push(1)
	s.Waiting.Push(0)
	m := must(NewModel(transition.Of(&model.Model[state]{Name: "small", Init: func(add func(state)) { add(s) }})))
	var got []string
	for _, v := range must(m.Variables(must(Explore(t.Context(), m, Limits{})).Initial()[0])) {
		got = append(got, v.Value)
	}
	if want := `{"red", "green"}; {}; {0, 63}; <<"green", "red">>; {"green"}`; strings.Join(got, "; ") != want {
		t.Errorf("got %s, want %s", got, want)
	}

	// The export of a trace keeps the form that releases wrote.
	sys := transition.Of(&model.Model[state]{Name: "small"})
	named := must(traces.NamedSystem(sys, &traces.Replayed[transition.State]{Path: transition.Path{Start: must(Explore(t.Context(), m, Limits{})).Initial()[0]}}, &traces.File{}, 0))
	for _, want := range []string{`"Colors":{"bits":3}`, `"Waiting":{"items":[1],"n":2}`} {
		if !strings.Contains(string(named.State), want) {
			t.Errorf("a trace has %s, without %s", named.State, want)
		}
	}
}
