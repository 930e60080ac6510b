package registry_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/predicate"
	"mc/model/schedule"
	"mc/traces"
)

// TestPanics checks that every operation names the action, state and line of a panic.
func TestPanics(t *testing.T) {
	broken := registry.Of(model.Template[lamp]{Name: "broken", New: func(model.Values) (*model.Model[lamp], error) {
		return &model.Model[lamp]{
			Name: "broken",
			Init: func(add func(lamp)) { add(lamp{}) },
			Rules: []model.Rule[lamp]{{Name: "Press", Expand: func(s *lamp, out *model.Steps[lamp]) {
				if s.Presses == 1 {
					panic("the switch is off")
				}
				out.Step().Presses++
			}}},
		}, nil
	}})
	press := schedule.Step{Command: schedule.Line("do Press")}
	play := func(n int) (err error) {
		sc := schedule.Script{}
		for range n {
			sc.Steps = append(sc.Steps, press)
		}
		_, err = broken.Play(registry.Job{}, sc)
		return err
	}
	if err := play(1); err != nil {
		t.Fatal(err)
	}
	_, replayed := broken.Replay(&traces.File{Model: "broken"})
	session, err := broken.Begin(nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	job, ctx := registry.Job{}, t.Context()
	failures := map[string]error{"Play": play(2), "Follow": session.Follow([]string{"Press", "Press"}), "Take": session.Take(0)}
	asked := broken.Asking([]predicate.Question{{Name: "lit", Text: "lit > 0"}})
	_, failures["Check"] = asked.Check(ctx, job)
	_, failures["Walk"] = asked.Walk(ctx, job, simulate.Options{Walks: 1, Depth: 5, Workers: 1})
	_, failures["Graph"] = broken.Graph(ctx, job, 10)
	_, failures["Between"] = broken.Between(ctx, job, broken, job, 10)
	want := regexp.MustCompile(`^action Press in state {Presses:1 Lit:0}: panic: the switch is off \(.*TestPanics.*, line \d+\)`)
	for name, err := range failures {
		if fault, ok := errors.AsType[*explorer.ModelError](err); !ok || fault.Model != "broken" || !want.MatchString(fault.Detail) {
			t.Errorf("%s: got %v, want a ModelError that matches %s", name, err, want)
		}
	}
	if replayed == nil {
		t.Error("an empty trace replays")
	}
}

// An exhaustive search identifies a state by its bytes. A script and a session need not.
func TestStateWithPointers(t *testing.T) {
	type state struct{ Owner string }
	e := registry.Of(model.Template[state]{Name: "named", New: func(model.Values) (*model.Model[state], error) {
		return &model.Model[state]{Name: "named", Init: func(add func(state)) { add(state{"a"}) }}, nil
	}})
	if _, err := e.Check(t.Context(), registry.Job{}); err == nil || !strings.Contains(err.Error(), "Owner") {
		t.Errorf("got %v, want an error that names the field", err)
	}
	_, played := e.Play(registry.Job{}, schedule.Script{})
	if _, begun := e.Begin(nil, nil); played != nil || begun != nil {
		t.Errorf("got %v and %v, want no error", played, begun)
	}
}
