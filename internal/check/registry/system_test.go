package registry

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/model"
	"mc/model/predicate"
	"mc/model/schedule"
	"mc/model/transition"
)

// counterEntry is a model whose state type is built at run time. Byte 100 counts to 3,
// and the first bytes hold the history of predicates. Action Fail calls fail at 2.
func counterEntry(fail func(*transition.Steps)) *Entry {
	layout := reflect.ArrayOf(101, reflect.TypeFor[uint8]())
	var build func() *transition.System
	build = func() *transition.System {
		sys := transition.NewSystem(layout)
		sys.Name, sys.NewWorker = "counter", build
		sys.Init = func(add func(transition.Ptr)) { add(sys.New()) }
		sys.Rules = []transition.Rule{
			{Name: "Fail", Expand: func(s transition.Ptr, out *transition.Steps) {
				if sys.Bytes(s)[100] == 2 {
					fail(out)
				}
			}},
			{Name: "Add", Expand: func(s transition.Ptr, out *transition.Steps) {
				if sys.Bytes(s)[100] < 3 {
					sys.Bytes(out.Step())[100]++
				}
			}},
		}
		return sys
	}
	language := schedule.PlainSystem()
	language.Ask = func(sys *transition.System, v model.Values) (*predicate.Vocabulary, error) {
		words, err := predicate.FieldsSystem(sys, v)
		words.Memory = func(s predicate.State) *predicate.Memory { return (*predicate.Memory)(s) }
		return words, err
	}
	template := transition.Template{Name: "counter", Layout: layout, New: func(model.Values) (*transition.System, error) { return build(), nil }}
	return newEntry(template, language).Asking([]predicate.Question{{Name: "rises", Text: "once state(100) = 1 later state(100) = 3"}})
}

func TestRunTimeStateType(t *testing.T) {
	e, options := counterEntry(func(*transition.Steps) {}), explorer.Options{Workers: 2}
	out, err := e.Check(t.Context(), Job{Options: options, Minimize: true})
	if err != nil {
		t.Fatal(err)
	}
	trace := out.Properties[0].Trace
	if trace == nil || len(trace.Steps) != 3 {
		t.Fatalf("got %+v, want a counterexample of 3 steps", out.Properties[0])
	}
	if r, err := e.Replay(trace); err != nil || !r.Broken {
		t.Errorf("Replay: got %+v, %v, want a violation", r, err)
	}
	session, err := e.Begin(nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := session.Take(0); err != nil {
		t.Fatal(err)
	}
	search, err := session.Seek([]string{"rises"})
	if err != nil {
		t.Fatal(err)
	}
	if way, err := search(t.Context(), options); err != nil || way.Property != "rises" || !slices.Equal(way.Names, []string{"Add", "Add"}) {
		t.Errorf("Seek: got %+v, %v, want a violation after two more steps", way, err)
	}
}

func TestFaultsUnderHistoryPredicate(t *testing.T) {
	play := func(e *Entry, last string) error {
		var sc schedule.Script
		for _, action := range []string{"Add", "Add", last} {
			sc.Steps = append(sc.Steps, schedule.Step{Command: schedule.Line("do " + action)})
		}
		out, err := e.Play(Job{}, sc)
		if err == nil && out.Script.Actions != 3 {
			t.Errorf("the script took %d actions, want 3", out.Script.Actions)
		}
		return err
	}
	overflows := counterEntry(func(out *transition.Steps) { out.Overflow("the queue is full") })
	if err := play(overflows, "Add"); err != nil {
		t.Errorf("an overflow in another action fails the script: %v", err)
	}
	for want, e := range map[string]*Entry{
		"the queue is full": overflows,
		"panic: broken (mc/internal/check/registry.TestFaults": counterEntry(func(*transition.Steps) { panic("broken") }),
	} {
		_, checked := e.Check(t.Context(), Job{})
		for _, err := range []error{checked, play(e, "Fail")} {
			fault, ok := errors.AsType[*explorer.ModelError](err)
			if !ok || strings.Count(fault.Detail, "action Fail") != 1 || !strings.Contains(fault.Detail, want) {
				t.Errorf("got %v, want a ModelError that names action Fail once and contains %q", err, want)
			}
		}
	}
}
