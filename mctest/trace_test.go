package mctest

import (
	"cmp"
	"errors"
	"maps"
	"os"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/predicate"
	"mc/model/transition"
	"mc/traces"
)

// In the module Store, owner b loses the data when it recovers, unless Fixed or Guarded is set. An election has
// three outcomes, of which b alone meets the bug. A write may also set a flag that nothing reads.
const storeModule = `---- MODULE Store ----
EXTENDS Integers
CONSTANTS Fixed, Guarded, MaxWrites, MaxData
VARIABLES data, writes, owner, flag, recovered
vars == <<data, writes, owner, flag, recovered>>
Init == data = 0 /\ writes = 0 /\ owner = "none" /\ flag = FALSE /\ recovered = FALSE
Write == /\ writes < MaxWrites /\ data < MaxData /\ data' = data + 1 /\ writes' = writes + 1
         /\ flag' \in {flag, TRUE} /\ UNCHANGED <<owner, recovered>>
Elect == owner = "none" /\ writes = 2 /\ owner' \in {"a", "b", "c"} /\ UNCHANGED <<data, writes, flag, recovered>>
Recover == /\ owner # "none" /\ ~recovered /\ ~Guarded /\ recovered' = TRUE
           /\ data' = (IF owner = "b" /\ ~Fixed THEN 0 ELSE data) /\ UNCHANGED <<writes, owner, flag>>
Next == Write \/ Elect \/ Recover
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Kept == data = writes
Refilled == <>[](data = writes)
====
`

type store struct {
	Data  int
	Owner string
	Flag  bool
}

// storeCode is an implementation of Store. Its zero value is correct for Fixed, and follows the trace's choices.
type storeCode struct {
	store
	hasBug, hasGuard, isEager bool
	winner                    string
}

func (c *storeCode) apply(step Step) error {
	switch step.Action {
	case "init":
		c.store = store{Owner: "none"}
	case "Write":
		c.Data++
		c.Flag = c.isEager || Arg[bool](step, "flag'")
	case "Elect":
		c.Owner = cmp.Or(c.winner, Arg[string](step, "owner'"))
	case "Recover":
		if c.hasGuard {
			return errors.New("refused")
		}
		if c.hasBug && c.Owner == "b" {
			c.Data = 0
		}
	}
	return nil
}

func (c *storeCode) implementation() implementation {
	return implementationOf(c.apply, func() store { return c.store })
}

type settings = map[string]string

func loadStore(t *testing.T, o tla.Options) *transition.System {
	t.Helper()
	config := "SPECIFICATION Spec CONSTANTS Fixed = FALSE Guarded = FALSE MaxWrites = 2 MaxData = 2 CHECK_DEADLOCK FALSE"
	if err := errors.Join(os.WriteFile("Store.tla", []byte(storeModule), 0o666), os.WriteFile("Store.cfg", []byte(config), 0o666)); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load("Store.tla", o)
	if err != nil {
		t.Fatal(err)
	}
	return spec.System()
}

// saveTrace writes the trace of a property of sys to a file.
func saveTrace(t *testing.T, sys *transition.System, property, file string) {
	t.Helper()
	c := &checking{m: sys, o: optionsOf(nil)}
	r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Check: []string{sys.Parts(property)[0].Name}, Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	var f *traces.File
	if f, err = c.trace(r, c.resultOf(r, property)); f == nil {
		t.Fatalf("%s has no trace: %v", property, err)
	}
	if err := put(file, f, "json"); err != nil {
		t.Fatal(err)
	}
}

// traceOutcome returns the report, the error or the log of the test of a trace.
func traceOutcome(t *testing.T, sys *transition.System, impl implementation, file string, given ...Option) string {
	tt := &traceTest{driver: newDriver(t, optionsOf(given)), name: file}
	report, err := tt.run(sys, impl)
	if err != nil {
		return "error: " + err.Error()
	} else if report != "" {
		return report
	}
	return "ok: " + tt.success()
}

func wantText(t *testing.T, name, got string, want ...string) {
	t.Helper()
	for i, text := range want {
		if i == 0 && !strings.HasPrefix(got, text) || !strings.Contains(got, text) {
			t.Errorf("%s: want %q in:\n%s", name, text, got)
		}
	}
}

func TestTrace(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	ask := func(p tla.Predicate, set settings) *transition.System {
		return loadStore(t, tla.Options{Predicates: []tla.Predicate{p}, Set: set})
	}
	saveTrace(t, loadStore(t, tla.Options{Check: []string{"Kept"}}), "Kept", "loss")
	saveTrace(t, loadStore(t, tla.Options{Check: []string{"Refilled"}}), "Refilled", "liveness")
	saveTrace(t, ask(tla.Predicate{Name: "p", Text: "data < writes"}, nil), "p", "never")
	saveTrace(t, ask(tla.Predicate{Name: "p", Text: "data = 1 /\\ writes = 3"}, settings{"MaxWrites": "3"}), "p", "refill")
	saveTrace(t, ask(tla.Predicate{Name: "p", Goal: true, Text: `recovered /\ owner # "c"`}, settings{"Fixed": "TRUE"}), "p", "goal")
	saveTrace(t, ask(tla.Predicate{Name: "p", Goal: true, Text: `recovered /\ owner = "b" /\ data = 2`}, settings{"Fixed": "TRUE"}), "p", "kept")

	fixed, guarded := settings{"Fixed": "TRUE"}, settings{"Guarded": "TRUE"}
	with := func(name, value string) settings {
		set := maps.Clone(fixed)
		set[name] = value
		return set
	}
	const passes, fails, invalid = "ok: ", "the code differs from the module Store in step 4", "error: "
	for name, c := range map[string]struct {
		file    string
		set     settings
		code    storeCode
		options []Option
		want    []string
	}{
		"correct code":              {"loss", fixed, storeCode{}, nil, []string{passes, "4 steps"}},
		"the bug":                   {"loss", fixed, storeCode{hasBug: true}, nil, []string{fails, "4  Recover", "does what the counterexample does", "mc show loss"}},
		"a guard":                   {"loss", guarded, storeCode{hasBug: true, hasGuard: true}, nil, []string{passes, "disables step 4"}},
		"a missing guard":           {"loss", guarded, storeCode{hasBug: true}, nil, []string{fails, "Recover   <- disabled"}},
		"a harmless choice":         {"loss", fixed, storeCode{isEager: true}, nil, []string{passes}},
		"that choice and the bug":   {"loss", fixed, storeCode{isEager: true, hasBug: true}, nil, []string{fails}},
		"a choice avoids the bug":   {"loss", fixed, storeCode{winner: "a", hasBug: true}, nil, []string{invalid, "left the trace in step 3"}},
		"a model with the bug":      {"loss", nil, storeCode{hasBug: true}, nil, []string{invalid, "also violates Kept"}},
		"an expected bug":           {"loss", nil, storeCode{hasBug: true}, []Option{Expect("Kept", model.Violated)}, []string{passes}},
		"a missing expected bug":    {"loss", nil, storeCode{}, []Option{Expect("Kept", model.Violated)}, []string{fails}},
		"Expect with the fix":       {"loss", fixed, storeCode{}, []Option{Expect("Kept", model.Violated)}, []string{invalid, "does not violate"}},
		"a small bound":             {"loss", with("MaxWrites", "1"), storeCode{}, nil, []string{passes, "MaxWrites = 2 (not 1)"}},
		"a small bound is no fix":   {"loss", settings{"MaxWrites": "1"}, storeCode{}, nil, []string{invalid, "also violates", "only a bound"}},
		"the fix meets a bound":     {"refill", fixed, storeCode{}, nil, []string{invalid, "step 5, Write, is disabled only because MaxData = 2"}},
		"that bound is raised":      {"refill", with("MaxData", "3"), storeCode{}, nil, []string{passes}},
		"a predicate":               {"never", fixed, storeCode{hasBug: true}, nil, []string{fails}},
		"an unfixed predicate":      {"never", nil, storeCode{hasBug: true}, nil, []string{invalid, "also violates p"}},
		"liveness":                  {"liveness", fixed, storeCode{}, nil, []string{passes}},
		"liveness and the bug":      {"liveness", fixed, storeCode{hasBug: true}, nil, []string{fails}},
		"unfixed liveness":          {"liveness", nil, storeCode{hasBug: true}, nil, []string{invalid, "also violates"}},
		"another way to the goal":   {"goal", fixed, storeCode{winner: "b"}, nil, []string{passes}},
		"a choice misses the goal":  {"goal", fixed, storeCode{winner: "c"}, nil, []string{invalid, "no longer reaches its goal"}},
		"a disabled goal":           {"goal", guarded, storeCode{hasGuard: true}, nil, []string{invalid, "miss the trace's goal"}},
		"the model misses the goal": {"kept", nil, storeCode{hasBug: true}, nil, []string{invalid, "does not reach p"}},
		"a goal in other states":    {"goal", nil, storeCode{hasBug: true, winner: "b"}, nil, []string{passes}},
		"walks":                     {"refill", settings{"Fixed": "TRUE", "MaxWrites": "5", "MaxData": "5"}, storeCode{}, []Option{Walks(2, 9, 1)}, []string{passes, "2 random walks with 4 steps"}},
		"walks without room":        {"loss", fixed, storeCode{}, []Option{Walks(2, 9, 1)}, []string{invalid, "no random walk takes a step"}},
		"refusals":                  {"loss", fixed, storeCode{}, []Option{Refusals()}, []string{invalid, "remove Refusals"}},
		"no file":                   {"", fixed, storeCode{}, nil, []string{invalid, "mc list traces"}},
		"no trace":                  {"Store.cfg", fixed, storeCode{}, nil, []string{invalid}},
	} {
		wantText(t, name, traceOutcome(t, loadStore(t, tla.Options{Set: c.set}), c.code.implementation(), c.file, c.options...), c.want...)
	}

	sys, code := loadStore(t, tla.Options{Set: fixed}), storeCode{hasBug: true}
	blind := implementationOf(code.apply, func() struct{ Owner string } { return struct{ Owner string }{code.Owner} })
	wantText(t, "read hides the fix", traceOutcome(t, sys, blind, "loss"), invalid, "the fix shows in data")

	unprimed := implementationOf(func(step Step) error {
		Arg[string](step, "owner")
		return code.apply(step)
	}, func() store { return code.store })
	wantText(t, "a variable without its prime", traceOutcome(t, sys, unprimed, "loss"), invalid, `write "owner'"`)

	// Without the trace's own model, only the steps of the fix are pinned.
	if err := os.Remove("Store.tla"); err != nil {
		t.Fatal(err)
	}
	wantText(t, "no own model", traceOutcome(t, sys, new(storeCode).implementation(), "loss"), passes)
	wantText(t, "no own model, and the bug", traceOutcome(t, sys, code.implementation(), "loss"), fails)
	code.winner = "a"
	wantText(t, "no own model, and a choice", traceOutcome(t, sys, code.implementation(), "loss"), invalid, "left the trace in step 3")
}

// TestTraceWithHiddenChoice checks that a step whose guard read does not show still reports a possible bug.
func TestTraceWithHiddenChoice(t *testing.T) {
	t.Chdir(t.TempDir())
	loadStore(t, tla.Options{})
	onlyB := strings.Replace(storeModule, `Recover == /\ owner # "none"`, `Recover == /\ owner = "b"`, 1)
	if err := os.WriteFile("Store.tla", []byte(onlyB), 0o666); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load("Store.tla", tla.Options{Predicates: []tla.Predicate{{Name: "p", Goal: true, Text: "recovered"}}})
	if err != nil {
		t.Fatal(err)
	}
	saveTrace(t, spec.System(), "p", "goal")
	var code storeCode // It keeps the data that this model deletes.
	impl := implementationOf(code.apply, func() struct{ Data int } { return struct{ Data int }{code.Data} })
	wantText(t, "a hidden owner", traceOutcome(t, spec.System(), impl, "goal"),
		"error: ", "disagrees with the model in step 4, Recover", "has a bug in this step", "compare more variables")
}

func TestTraceOfGoModel(t *testing.T) {
	t.Chdir(t.TempDir())
	saveTrace(t, buildAdder(t, nil), "small", "overflow")
	upTo := func(limit int) implementation {
		var s sum
		return implementationOf(func(step Step) error {
			if s.Value = min(s.Value+1, limit); step.Action == "init" {
				s.Value = 0
			}
			return nil
		}, func() sum { return s })
	}
	guarded := buildAdder(t, settings{"guarded": "on"})
	wantText(t, "a guard", traceOutcome(t, guarded, upTo(2), "overflow"), "ok: ", "disables step 3")
	wantText(t, "no guard", traceOutcome(t, guarded, upTo(9), "overflow"), "the code differs from the model adder in step 3")
	wantText(t, "a small bound", traceOutcome(t, buildAdder(t, settings{"last": "2"}), upTo(9), "overflow"), "error: ", "set last=5")
	wantText(t, "another model", traceOutcome(t, loadStore(t, tla.Options{}), upTo(9), "overflow"), "error: ", "of the model adder")
}

// countingModel counts up to last in a state of type S.
func countingModel[S comparable](last int, stateOf func(count int) S) *transition.System {
	return transition.Of(&model.Model[S]{
		Name: "counter",
		Init: func(add func(S)) { add(stateOf(0)) },
		Rules: []model.Rule[S]{{Name: "Add", Expand: func(s *S, out *model.Steps[S]) {
			for count := range last {
				if *s == stateOf(count) {
					*out.Step() = stateOf(count + 1)
				}
			}
		}}},
	})
}

func TestTraceNeedsItsPredicateAndStateType(t *testing.T) {
	t.Chdir(t.TempDir())
	type current struct{ Value uint8 }
	type former struct{ Value, Half uint8 }
	currentOf := func(count int) current { return current{uint8(count)} }
	record := func(sys *transition.System, condition, file string) {
		words, _ := predicate.FieldsSystem(sys, nil) // It never fails.
		asking, err := predicate.AnswerSystem(sys, words, []predicate.Question{{Name: "p", Text: condition}})
		if err != nil {
			t.Fatal(err)
		}
		saveTrace(t, asking, "p", file)
	}
	record(countingModel(3, currentOf), "value = 3", "three")
	withHalf := countingModel(3, func(count int) former { return former{uint8(count), uint8(count / 2)} })
	record(withHalf, "value = 3", "former type")
	record(withHalf, "value = 3 and half = 1", "former term")

	var s sum
	unguarded := implementationOf(func(step Step) error {
		if s.Value++; step.Action == "init" {
			s.Value = 0
		}
		return nil
	}, func() sum { return s })
	unfixed, fixed := countingModel(3, currentOf), countingModel(2, currentOf)
	wantText(t, "no fix", traceOutcome(t, unfixed, unguarded, "three"), "error: ", "also violates p")
	wantText(t, "a fix", traceOutcome(t, fixed, unguarded, "three"), "the code differs from the model counter in step 3")
	wantText(t, "a former type", traceOutcome(t, fixed, unguarded, "former type"), "error: ", "after step 2 does not fit")
	wantText(t, "a former term", traceOutcome(t, unfixed, unguarded, "former term"), "error: ", "cannot evaluate p")
}

// TestTraceWithHarmlessChoice checks that a choice of the implementation does not count as the effect of the fix.
func TestTraceWithHarmlessChoice(t *testing.T) {
	t.Chdir(t.TempDir())
	type state struct{ Steps, Noise, Lost uint8 }
	build := func(lost uint8) *transition.System {
		next := [][]state{{{Steps: 1}, {Steps: 1, Noise: 1}}, {{Steps: 2}}, {{Steps: 3, Lost: lost}}, nil}
		return transition.Of(&model.Model[state]{
			Name: "noisy",
			Init: func(add func(state)) { add(state{}) },
			Rules: []model.Rule[state]{{Name: "Next", Expand: func(s *state, out *model.Steps[state]) {
				for _, after := range next[s.Steps] {
					*out.Step() = after
				}
			}}},
			Properties: []model.Property[state]{model.Invariant("kept", "Nothing is lost.", func(s *state) error {
				if s.Lost > 0 {
					return os.ErrNotExist
				}
				return nil
			})},
		})
	}
	saveTrace(t, build(1), "kept", "loss")
	type view struct{ Noise uint8 }
	for _, choice := range []uint8{0, 1} {
		var noise []uint8 // for this step and the later ones
		blind := implementationOf(func(step Step) error {
			if step.Action == "init" {
				noise = []uint8{0, choice, 0, 0}
			} else {
				noise = noise[1:]
			}
			return nil
		}, func() view { return view{noise[0]} })
		wantText(t, "read hides the fix", traceOutcome(t, build(0), blind, "loss"), "error: ", "the fix shows in Lost")
	}
}

// TestTraceWithUnknownArgument checks that a disabled step is never sent with another argument.
func TestTraceWithUnknownArgument(t *testing.T) {
	t.Chdir(t.TempDir())
	build := func(last int) *transition.System {
		values := model.Range(0, last)
		return transition.Of(&model.Model[uint8]{
			Name: "setter",
			Init: func(add func(uint8)) { add(0) },
			Rules: []model.Rule[uint8]{{Name: "Set", Params: []model.Param{{Name: "v", Values: values}}, Expand: func(_ *uint8, out *model.Steps[uint8]) {
				for _, v := range values {
					*out.Step(v) = v
				}
			}}},
			Properties: []model.Property[uint8]{model.Invariant("small", "The value is at most 2.", func(s *uint8) error {
				if *s > 2 {
					return os.ErrInvalid
				}
				return nil
			})},
		})
	}
	saveTrace(t, build(3), "small", "overflow")
	var s sum
	unguarded := implementationOf(func(step Step) error {
		if s.Value = 0; step.Action == "Set" {
			s.Value = Arg[int](step, "v")
		}
		return nil
	}, func() sum { return s })
	wantText(t, "fewer values", traceOutcome(t, build(2), unguarded, "overflow"), "error: ", "the parameter v lacks the value 3")
}

// TestTraceWithGoalOfStep checks a model that ends in the trace's last state, but misses the goal on its way there.
func TestTraceWithGoalOfStep(t *testing.T) {
	t.Chdir(t.TempDir())
	const module = `---- MODULE Peak ----
EXTENDS Integers
CONSTANT High
VARIABLES value, steps
Init == value = 0 /\ steps = 0
Next == steps < 2 /\ steps' = steps + 1 /\ value' = IF steps = 1 THEN 0 ELSE IF High THEN 2 ELSE 1
====
`
	const config = "INIT Init NEXT Next CONSTANT High = TRUE CHECK_DEADLOCK FALSE"
	if err := errors.Join(os.WriteFile("Peak.tla", []byte(module), 0o666), os.WriteFile("Peak.cfg", []byte(config), 0o666)); err != nil {
		t.Fatal(err)
	}
	load := func(o tla.Options) *transition.System {
		spec, err := tla.Load("Peak.tla", o)
		if err != nil {
			t.Fatal(err)
		}
		return spec.System()
	}
	saveTrace(t, load(tla.Options{Predicates: []tla.Predicate{{Name: "p", Goal: true, Text: "value' = value - 2"}}}), "p", "goal")
	var s sum
	low := implementationOf(func(step Step) error {
		if s.Value = 1 - s.Value; step.Action == "init" {
			s.Value = 0
		}
		return nil
	}, func() sum { return s })
	wantText(t, "a low peak", traceOutcome(t, load(tla.Options{Set: settings{"High": "FALSE"}}), low, "goal"), "error: ", "does not reach p")
}

func TestPrimedArgumentsVary(t *testing.T) {
	t.Chdir(t.TempDir())
	var code storeCode
	winners := map[string]bool{}
	impl := implementationOf(code.apply, func() store {
		winners[code.Owner] = true
		return code.store
	})
	got := outcomeOf(t, loadStore(t, tla.Options{Set: settings{"Fixed": "TRUE"}}), impl, Walks(30, 5, 1))
	if got != "passed" || len(winners) != 4 {
		t.Errorf("%s with the owners %v, want all", got, winners)
	}
}

// The fix guards Withdraw, so the code refuses the trace's step. Its bug shows once a deposit enables that action.
func TestWalksTakeTheActionThatAFixGuards(t *testing.T) {
	t.Chdir(t.TempDir())
	const module = `---- MODULE Account ----
EXTENDS Integers
CONSTANT Fixed
VARIABLE balance
Init == balance = 0
Withdraw == (Fixed => balance >= 1) /\ balance' = balance - 1
Deposit == balance < 4 /\ balance' = balance + 2
Next == Withdraw \/ Deposit
NoOverdraft == balance >= 0
====`
	const config = "INIT Init NEXT Next INVARIANT NoOverdraft CONSTANT Fixed = FALSE"
	if err := errors.Join(os.WriteFile("Account.tla", []byte(module), 0o666), os.WriteFile("Account.cfg", []byte(config), 0o666)); err != nil {
		t.Fatal(err)
	}
	load := func(fixed string) *transition.System {
		spec, err := tla.Load("Account.tla", tla.Options{Set: settings{"Fixed": fixed}})
		if err != nil {
			t.Fatal(err)
		}
		return spec.System()
	}
	saveTrace(t, load("FALSE"), "NoOverdraft", "overdraft")

	type account struct{ Balance int }
	for amount, isCorrect := range map[int]bool{1: true, 2: false} {
		var code account
		apply := func(step Step) error {
			switch {
			case step.Action == "init":
				code.Balance = 0
			case step.Action == "Deposit":
				code.Balance += 2
			case code.Balance < 1:
				return errors.New("no funds")
			default:
				code.Balance -= amount
			}
			return nil
		}
		got := traceOutcome(t, load("TRUE"), implementationOf(apply, func() account { return code }), "overdraft", Walks(10, 10, 1))
		if strings.HasPrefix(got, "ok: ") != isCorrect || strings.HasPrefix(got, "error: ") {
			t.Errorf("a withdrawal of %d gives:\n%s", amount, got)
		}
	}
}
