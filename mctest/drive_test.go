package mctest

import (
	"errors"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/tla"
	"mc/model/transition"
	"mc/traces"
)

// In the module Bag, Take may remove any item. Audit is enabled only after Take has left the least item.
const bagModule = `---- MODULE Bag ----
EXTENDS Integers
VARIABLES items, last_taken
Init == items \in {{}, {1}} /\ last_taken = 0
Put(item) == item \notin items /\ items' = items \cup {item} /\ last_taken' = 0
Take == items # {} /\ \E i \in items : items' = items \ {i} /\ last_taken' = i
Audit == (\E i \in items : i < last_taken) /\ last_taken' = 0 /\ UNCHANGED items
Next == Take \/ Audit \/ \E item \in 1..3 : Put(item)
Small == last_taken < 3
====
`

type bag struct {
	Items     map[int]bool
	LastTaken int
}

func loadBag(t *testing.T, config string) *tla.Spec {
	t.Helper()
	t.Chdir(t.TempDir())
	if err := errors.Join(os.WriteFile("Bag.tla", []byte(bagModule), 0o666), os.WriteFile("Bag.cfg", []byte("INIT Init NEXT Next "+config), 0o666)); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load("Bag.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

// applyTo returns the apply function of a bag. choose picks the item to take, and fault runs after each step.
func applyTo(b *bag, choose func([]int) int, fault func(Step) error) func(Step) error {
	return func(step Step) error {
		b.LastTaken = 0
		switch step.Action {
		case "init":
			b.Items = Arg[map[int]bool](step, "items")
		case "Put":
			b.Items[Arg[int](step, "item")] = true
		case "Take":
			b.LastTaken = choose(slices.DeleteFunc([]int{1, 2, 3}, func(i int) bool { return !b.Items[i] }))
			delete(b.Items, b.LastTaken)
		}
		if fault != nil {
			return fault(step)
		}
		return nil
	}
}

// outcomeOf returns the report of a failure, or the error of an incomplete test.
func outcomeOf(t *testing.T, sys *transition.System, impl implementation, given ...Option) string {
	d := newDriver(t, optionsOf(given))
	failed, err := d.search(sys, impl)
	if failed != nil {
		return d.describe(failed)
	} else if err != nil {
		return err.Error()
	}
	return "passed"
}

func TestDriveAcceptsEveryAllowedChoice(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, config := range []string{"", "VIEW items"} {
		for _, choose := range []func([]int) int{slices.Max[[]int], func(items []int) int { return items[random.IntN(len(items))] }} {
			var b bag
			DriveTLA(t, loadBag(t, config), applyTo(&b, choose, nil), func() bag { return b })
			DriveTLA(t, loadBag(t, config), applyTo(&b, choose, nil), func() bag { return b }, Walks(20, 10, 1))
		}
	}
	var b bag // This one chooses outcomes outside the constraint.
	DriveTLA(t, loadBag(t, "CONSTRAINT Small"), applyTo(&b, slices.Max, nil), func() bag { return b })
}

// TestDriveFindsFaultInEveryReachedState breaks one action in one state at a time.
func TestDriveFindsFaultInEveryReachedState(t *testing.T) {
	testtier.Long(t)
	spec := loadBag(t, "")
	type site struct {
		items     [4]bool
		lastTaken int
		action    string
		item      int
	}
	sites := map[site]bool{}
	run := func(broken site) string {
		var b bag
		correct := applyTo(&b, slices.Max, nil)
		return outcomeOf(t, spec.System(), implementationOf(func(step Step) error {
			at := site{[4]bool{false, b.Items[1], b.Items[2], b.Items[3]}, b.LastTaken, step.Action, 0}
			if step.Action == "Put" {
				at.item = Arg[int](step, "item")
			}
			err := correct(step)
			if step.Action != "init" {
				sites[at] = true
			}
			if at == broken {
				b.LastTaken = 9
			}
			return err
		}, func() bag { return b }))
	}
	// Eight states have 12 Puts and 7 Takes. Seven more follow a Take, with 16 Puts, 4 Takes and 4 Audits.
	if got := run(site{}); got != "passed" || len(sites) != 43 {
		t.Fatalf("%s after %d pairs of a state and an action, want 43", got, len(sites))
	}
	for broken := range sites {
		if got := run(broken); !strings.Contains(got, "does not follow") {
			t.Errorf("%+v: %s", broken, got)
		}
	}
}

func TestDriveReports(t *testing.T) {
	spec := loadBag(t, "")
	var b bag
	whole := func(choose func([]int) int, fault func(Step) error) implementation {
		return implementationOf(applyTo(&b, choose, fault), func() bag { return b })
	}
	takes := 0
	for name, c := range map[string]struct {
		impl    implementation
		options []Option
		want    []string
	}{
		"wrong outcome": {whole(func([]int) int { return 1 }, nil), nil, []string{"after 2 steps", "2  Take\n", "LastTaken: 1", "mc replay"}},
		"error":         {whole(slices.Max, func(Step) error { return errors.New("no disk") }), nil, []string{"after 0 steps", "no disk"}},
		"panic":         {whole(func(items []int) int { return items[1] }, nil), nil, []string{"after 1 step:", "panicked", "index out of range"}},
		"hidden state": {whole(slices.Max, func(step Step) error {
			if takes = map[string]int{"Put": takes, "Audit": takes, "Take": takes + 1}[step.Action]; takes == 2 {
				b.Items[7] = true
			}
			return nil
		}), nil, []string{"after 3 steps", "7: true"}},
		"unreached action": {whole(slices.Min, nil), nil, []string{"the action Audit was never tested"}},
		"limit":            {whole(slices.Max, nil), []Option{With(explorer.Options{MaxStates: 3})}, []string{"incomplete", "after 3 states"}},
		"no walks":         {whole(slices.Max, nil), []Option{Walks(0, 5, 1)}, []string{"nothing was tested"}},
		"no argument":      {whole(slices.Max, func(step Step) error { Arg[int](step, "x"); return nil }), nil, []string{`init has no argument "x"`}},
		"no fields":        {implementationOf(applyTo(&b, slices.Max, nil), func() struct{} { return struct{}{} }), nil, []string{"at least one"}},
		"misspelled": {implementationOf(applyTo(&b, slices.Max, nil), func() (v struct{ Item int }) { return v }), nil,
			[]string{"the field Item", "items, last_taken"}},
	} {
		got := outcomeOf(t, spec.System(), c.impl, c.options...)
		for _, want := range c.want {
			if !strings.Contains(got, want) && (name != "limit" || !testing.Short()) {
				t.Errorf("%s: want %q in:\n%s", name, want, got)
			}
		}
	}
}

func TestDriveSavesReplayableBehavior(t *testing.T) {
	spec := loadBag(t, "")
	var b bag
	outcomeOf(t, spec.System(), implementationOf(applyTo(&b, func([]int) int { return 1 }, nil), func() bag { return b }))
	text, err := os.ReadFile(saved(home(t), "behavior"))
	if err != nil {
		t.Fatal(err)
	}
	f, err := traces.Parse(text)
	if err == nil {
		_, err = traces.ReplaySystem(spec.System(), f)
	}
	if err != nil || len(f.Steps) != 2 {
		t.Fatalf("%v: %s", err, text)
	}
}

type coin struct{ Tossed, Heads bool }

// coinModel lets Toss have either outcome. Only heads enables Cash.
func coinModel() *model.Model[coin] {
	return &model.Model[coin]{Name: "coin", Init: func(add func(coin)) { add(coin{}) }, Rules: []model.Rule[coin]{
		{Name: "Toss", Params: []model.Param{{Name: "force"}}, Expand: func(s *coin, out *model.Steps[coin]) {
			if !s.Tossed {
				*out.Step(5) = coin{true, false}
				*out.Step(5) = coin{true, true}
			}
		}},
		{Name: "Cash", Expand: func(s *coin, out *model.Steps[coin]) {
			if s.Heads {
				*out.Step() = coin{}
			}
		}},
	}}
}

func TestDriveGoModel(t *testing.T) {
	var c coin
	apply := func(step Step) error {
		tossed := step.Action == "Toss" && Arg[uint8](step, "force") == 5 && Arg[int](step, "force") == 5
		c = coin{tossed, tossed}
		return nil
	}
	Drive(t, coinModel(), apply, func() coin { return c })

	type tossed struct{ Tossed bool }
	got := outcomeOf(t, transition.Of(coinModel()), implementationOf(apply, func() tossed { return tossed{c.Tossed} }))
	if !strings.Contains(got, "Cash was not tested after init, Toss") || !strings.Contains(got, "compare more variables") {
		t.Errorf("with a hidden outcome: %s", got)
	}
}

type latch struct {
	At    int8
	Armed bool
}

// latchModel reaches the armed state through Toss, which may also not arm it, and through Lift and Arm.
func latchModel() *model.Model[latch] {
	rule := func(name string, from int8, to ...latch) model.Rule[latch] {
		return model.Rule[latch]{Name: name, Expand: func(s *latch, out *model.Steps[latch]) {
			for _, next := range to {
				if s.At == from {
					*out.Step() = next
				}
			}
		}}
	}
	return &model.Model[latch]{Name: "latch", Init: func(add func(latch)) { add(latch{}) }, Rules: []model.Rule[latch]{
		rule("Toss", 0, latch{1, false}, latch{1, true}), rule("Lift", 0, latch{At: 2}), rule("Arm", 2, latch{1, true}),
		rule("Fire", 1, latch{At: 3}), rule("Repair", 9, latch{}),
	}}
}

func TestDriveRepeatsStepsFromUncertainStates(t *testing.T) {
	type place struct{ At int8 }
	for broken, want := range map[bool]string{false: "passed", true: "3  Fire\n"} {
		t.Chdir(t.TempDir())
		var l latch
		got := outcomeOf(t, transition.Of(latchModel()), implementationOf(func(step Step) error {
			if broken && l.Armed && step.Action == "Fire" {
				return errors.New("jammed")
			}
			l = map[string]latch{"Toss": {1, false}, "Lift": {At: 2}, "Arm": {1, true}, "Fire": {At: 3}}[step.Action]
			return nil
		}, func() place { return place{l.At} }))
		if !strings.Contains(got, want) {
			t.Errorf("want %q in: %s", want, got)
		}
	}
}

func TestDriveNamesUntestedActions(t *testing.T) {
	for _, given := range [][]Option{nil, {Walks(50, 5, 1)}} {
		var l latch
		d := newDriver(t, optionsOf(given))
		failed, err := d.search(transition.Of(latchModel()), implementationOf(func(step Step) error {
			l = map[string]latch{"Toss": {1, false}, "Lift": {At: 2}, "Arm": {1, true}, "Fire": {At: 3}}[step.Action]
			return nil
		}, func() latch { return l }))
		if got := d.untested(); failed != nil || err != nil || got != "No test takes 1 action of the model: Repair." {
			t.Errorf("%v, %v: %s", failed, err, got)
		}
	}
}

func TestDriveSeparatesArgumentsWithOneName(t *testing.T) {
	t.Chdir(t.TempDir())
	m := &model.Model[latch]{Name: "latch", Init: func(add func(latch)) { add(latch{}) }, Rules: []model.Rule[latch]{{
		Name: "Move", Params: []model.Param{{Name: "to", Show: func(uint8) string { return "away" }}},
		Expand: func(_ *latch, out *model.Steps[latch]) {
			*out.Step(1) = latch{At: 1}
			*out.Step(2) = latch{At: 2}
		},
	}}}
	for most, want := range map[uint8]string{2: "passed", 1: "after 1 step:"} {
		var l latch
		got := outcomeOf(t, transition.Of(m), implementationOf(func(step Step) error {
			if l = (latch{}); step.Action == "Move" {
				l.At = int8(min(most, Arg[uint8](step, "to")))
			}
			return nil
		}, func() latch { return l }))
		if !strings.Contains(got, want) {
			t.Errorf("want %q in: %s", want, got)
		}
	}
}

func TestDriveRefusesWhatItCannotTest(t *testing.T) {
	impl := implementationOf(func(Step) error { return nil }, func() coin { return coin{} })
	if got := outcomeOf(t, transition.Of(coinModel()), impl, Expect("Fair", model.Violated)); !strings.Contains(got, "checks no properties") {
		t.Errorf("with Expect: %s", got)
	}
	m := coinModel()
	m.Rules[1].Name = "init"
	if got := outcomeOf(t, transition.Of(m), impl); !strings.Contains(got, "rename the action") {
		t.Errorf("with an action named init: %s", got)
	}
}

func TestDecode(t *testing.T) {
	type pair struct {
		Key   string
		Value int8
	}
	for text, want := range map[string]any{
		`TRUE`: true, `-3`: -3, `"a\"b"`: `a"b`, `k1`: "k1", `NULL`: (*int)(nil), `4`: new(4),
		`<<1, 2>>`: []uint8{1, 2}, `<<7>>`: map[int]int{1: 7}, `<<k, 2>>`: pair{"k", 2}, `<<>>`: map[string]bool{},
		`{a, b}`: map[string]struct{}{"a": {}, "b": {}}, `{[key |-> "x", value |-> 1, more |-> 2]}`: map[pair]bool{{"x", 1}: true},
		`(a :> <<1>> @@ b :> <<>>)`: map[string][1]int{"a": {1}, "b": {}}, `<<1, [a |-> "s"], FALSE>>`: []any{1, map[string]any{"a": "s"}, false},
	} {
		got := reflect.New(reflect.TypeOf(want)).Elem()
		if err := decode(text, got); err != nil || !cmp.Equal(got.Interface(), want) {
			t.Errorf("%s: got %v, error %v", text, got, err)
		}
	}
	for text, target := range map[string]any{
		`300`: int8(0), `-1`: uint(0), `1`: "", `TRUE`: "", `k1`: 0, `{1}`: []int{}, `<<1, 2>>`: [1]int{},
		`[other |-> 1]`: pair{}, `<<k>>`: pair{}, `{<<1>>}`: map[any]bool{}, `[a |-> 1]`: struct{ a int }{1},
		`([key |-> "x", more |-> 1] :> 1 @@ [key |-> "x", more |-> 2] :> 2)`: map[pair]int{},
	} {
		if err := decode(text, reflect.New(reflect.TypeOf(target)).Elem()); err == nil {
			t.Errorf("%s fits %T", text, target)
		}
	}
}

// TestDriveTestsEachWayIntoUncertainStates has two actions with the same outcomes, which read cannot tell apart.
func TestDriveTestsEachWayIntoUncertainStates(t *testing.T) {
	type place struct{ At int8 }
	m := latchModel()
	m.Rules = []model.Rule[latch]{m.Rules[0], m.Rules[0], m.Rules[3]}
	m.Rules[1].Name = "Flip"
	for _, broken := range []bool{false, true} {
		var l latch
		d := newDriver(t, optionsOf(nil))
		failed, err := d.search(transition.Of(m), implementationOf(func(step Step) error {
			if broken && l.Armed && step.Action == "Fire" {
				return errors.New("jammed")
			}
			l = map[string]latch{"Toss": {1, false}, "Flip": {1, true}, "Fire": {At: 3}}[step.Action]
			return nil
		}, func() place { return place{l.At} }))
		if err != nil || broken != (failed != nil) || broken && !slices.Equal(failed.labels, []string{"Flip", "Fire"}) {
			t.Errorf("broken = %t: failure %v, error %v", broken, failed, err)
		}
		if note := d.unidentified(); !broken && !strings.Contains(note, "reached 2 more states") {
			t.Errorf("the note is %q", note)
		}
	}
}

func TestDriveSeparatesArgumentsByName(t *testing.T) {
	t.Chdir(t.TempDir())
	const module = `---- MODULE Sides ----
VARIABLE x
Init == x = 0
Next == (\E left \in {1} : x' = 1) \/ (\E right \in {1} : x' = 2)
====`
	if err := errors.Join(os.WriteFile("Sides.tla", []byte(module), 0o666), os.WriteFile("Sides.cfg", []byte("INIT Init NEXT Next"), 0o666)); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load("Sides.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		left, right int
		want        string
	}{{1, 2, "passed"}, {1, 1, "after 1 step:"}, {2, 2, "after 1 step:"}} {
		var s struct{ X int }
		got := outcomeOf(t, spec.System(), implementationOf(func(step Step) error {
			s.X = map[string]int{"left": c.left, "right": c.right}[step.arguments[0].Name]
			return nil
		}, func() struct{ X int } { return s }))
		if !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestDriveCountsUntakenTransitions(t *testing.T) {
	t.Chdir(t.TempDir())
	const module = `---- MODULE Guarded ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Put == x < 2 /\ x' = x + 1
Get == x > 0 /\ x' = x - 1
Guard == x < 9 /\ (Put \/ Get)
Separate == Put \/ Get
Joined == Guard
====`
	for next, want := range map[string]string{"Joined": "1 of the model's 4 transitions, such as an outcome of Guard", "Separate": ""} {
		if err := errors.Join(os.WriteFile("Guarded.tla", []byte(module), 0o666), os.WriteFile("Guarded.cfg", []byte("INIT Init NEXT "+next), 0o666)); err != nil {
			t.Fatal(err)
		}
		spec, err := tla.Load("Guarded.tla", tla.Options{})
		if err != nil {
			t.Fatal(err)
		}
		var s struct{ X int }
		d := newDriver(t, optionsOf(nil))
		failed, err := d.search(spec.System(), implementationOf(func(step Step) error {
			s.X = map[string]int{"Put": s.X + 1, "Get": s.X - 1, "Guard": s.X%2 + 1}[step.Action]
			return nil
		}, func() struct{ X int } { return s }))
		if failed != nil || err != nil {
			t.Fatal(next, failed, err)
		}
		if note := d.untaken(); !strings.Contains(note, want) || (note == "") != (want == "") {
			t.Errorf("%s: the note is %q", next, note)
		}
	}
}
