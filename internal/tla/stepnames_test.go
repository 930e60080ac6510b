package tla

import (
	"fmt"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla/compilertest"
	"mc/model/transition"
)

// After UNCHANGED of every variable, a choice is one action, and its evaluation stops at the first true alternative.
func TestChoiceAfterTheLastAssignmentIsOneAction(t *testing.T) {
	testtier.Long(t)
	const module = `VARIABLES x, y
vars == <<x, y>>
Keep(v) == UNCHANGED v
KeepSecond(a, b) == UNCHANGED b
KeepResult(f(_)) == UNCHANGED f(1)
Second(a, b) == b
KeepNested(a, b) == UNCHANGED Second(a, b)
All(i) == vars
Init == x = 1 /\ y = 1
Never == x = 5 /\ x' = 0 /\ y' = 0
Any == \E v \in 0..0 : x' \in 1..1
At(v) == x = v /\ x' = v
Undefined == <<TRUE>>[x' + 1]
Old == At(7) \/ Any
Wrapped == (UNCHANGED x /\ (At(7) \/ Any \/ Undefined)) \/ At(9)
Next == Never \/ `
	for relation, want := range map[string]string{
		`(UNCHANGED vars /\ Any)`:                                      "Any",
		`(UNCHANGED vars /\ At(1))`:                                    "At",
		`(UNCHANGED vars /\ Old)`:                                      "Old",
		`(UNCHANGED vars /\ (At(7) \/ Any))`:                           "Next",
		`(UNCHANGED vars /\ (At(1) \/ Any))`:                           "Next",
		`(UNCHANGED vars /\ (At(7) \/ At(8)))`:                         "",
		`(UNCHANGED vars /\ \E v \in 0..2 : At(v))`:                    "Next",
		`(UNCHANGED vars /\ \E v \in 0..x : At(v))`:                    "Next",
		`(UNCHANGED vars /\ (Any \/ Undefined))`:                       "Next",
		`(KeepResult(All) /\ (Any \/ Undefined))`:                      "Next",
		`(UNCHANGED (IF TRUE THEN vars ELSE x) /\ (Any \/ Undefined))`: "Next",
		`(KeepSecond(x, y) /\ (At(1) \/ Any))`:                         "At Any",
		`(KeepNested(x, y) /\ (At(1) \/ Any))`:                         "At Any",
		`(KeepNested(x, vars) /\ (Any \/ Undefined))`:                  "Next",
		`(UNCHANGED (IF FALSE THEN x ELSE y) /\ (At(1) \/ Any))`:       "At Any",
		`(Keep(vars) /\ (Any \/ Undefined))`:                           "Next",
		`(x' = x /\ y' = y /\ (Any \/ Undefined))`:                     "Next",
		`(UNCHANGED y /\ Wrapped)`:                                     "Wrapped",
		`(UNCHANGED y /\ x > 0 /\ (At(1) \/ Any))`:                     "At Any",
		`(y' = y /\ (At(1) \/ Any) /\ UNCHANGED vars)`:                 "At Any",
	} {
		spec := loadSlip(t, module+relation, "INIT Init NEXT Next")
		for _, sys := range []*transition.System{spec.System(), spec.System().Labelled()} {
			if names, err := firstStepNames(sys); err != nil || names != want {
				t.Errorf("%s: the steps are %v (%v), want %s", relation, names, err, want)
			}
		}
		if _, err := compilertest.Audit(spec.System(), 10); err != nil {
			t.Errorf("%s: %v", relation, err)
		}
	}
}

// The evaluator reduces a constant condition, so every variable has a value before the choice.
func TestChoiceAfterUnchangedOfAConstantConditionIsOneAction(t *testing.T) {
	const module = `VARIABLES x, y
N == 1
Init == x = 1 /\ y = 1
Never == x = 5 /\ x' = 0 /\ y' = 0
At(v) == x = v /\ x' = v
Next == Never \/ (UNCHANGED (%s) /\ (At(1) \/ At(2)))`
	for _, operand := range []string{`IF N = 1 THEN <<x, y>> ELSE y`, `CASE N = 2 -> y [] OTHER -> <<x, y>>`} {
		sys := loadSlip(t, fmt.Sprintf(module, operand), "INIT Init NEXT Next").System()
		if names, err := firstStepNames(sys); err != nil || names != "Next" {
			t.Errorf("%s: the steps are %q (%v), want Next", operand, names, err)
		}
	}
}

func TestUpdateBesideAChoice(t *testing.T) {
	testtier.Long(t)
	const module = `VARIABLES x, h
Init == x = 1 /\ h = 0
Up == x' = x + 1
Down == x' = x - 1
To(v) == x' = v
Either(v) == To(v) \/ Down
Old == Up \/ Down
Any == \E v \in 2..3 : To(v)
Note == h' = x'
Even == h' = 0 /\ x' % 2 = 0
Odd == h' = 1 /\ x' % 2 = 1
Set(v, e) == v' = e
Tracked == Old /\ Note
Next == `
	for relation, want := range map[string]string{
		`Old /\ Note`:                           "Up Down",
		`Old /\ (Even \/ Odd)`:                  "Up Down",
		`Old /\ h' = x' /\ x' > 0`:              "Up",
		`Any /\ Note`:                           "To To",
		`\E v \in 2..2 : Either(v) /\ Note`:     "To Down",
		`h' \in 0..1 /\ Old`:                    "Up Down Up Down",
		`Set(h, 0) /\ Old`:                      "Up Down",
		`Tracked /\ h' > 0`:                     "Up",
		`Up /\ Note`:                            "Next",
		`x' = 2 /\ h' = 0 /\ (Up \/ Down)`:      "Next",
		`Set(x, 2) /\ Set(h, 0) /\ Old`:         "Old",
		`x' \in 0..2 /\ h' = 0 /\ (Up \/ Down)`: "Next Next",
		`(Any /\ Note) \/ (Old /\ UNCHANGED h)`: "To To Up Down",
	} {
		spec := loadSlip(t, module+relation, "INIT Init NEXT Next")
		for _, sys := range []*transition.System{spec.System(), spec.System().Labelled()} {
			if names, err := firstStepNames(sys); err != nil || names != want {
				t.Errorf("%s: the steps are %v (%v), want %s", relation, names, err, want)
			}
		}
		if _, err := compilertest.Audit(spec.System(), 10); err != nil {
			t.Errorf("%s: %v", relation, err)
		}
	}

	sys := loadSlip(t, module+`(Any /\ Note) \/ (Old /\ UNCHANGED h)`, "INIT Init NEXT Next").System()
	if !sys.HadActions([]string{"Down", "Next", "Up"}) || !sys.HadActions([]string{"Next"}) || sys.HadActions([]string{"Next", "Up"}) {
		t.Errorf("the former names are %v", sys.Source.FormerNames())
	}
}

// firstStepNames returns the actions of the steps from the initial states.
func firstStepNames(sys *transition.System) (string, error) {
	var states []transition.State
	var names []string
	stepper := sys.NewStepper(transition.Exact)
	err := stepper.Initial(func(st *transition.Step) { states = append(states, sys.State(st.State)) })
	for i := 0; err == nil && i < len(states); i++ {
		err = stepper.Successors(states[i].Ptr(), func(st *transition.Step) { names = append(names, sys.Rules[st.Action.Rule].Name) })
	}
	return strings.Join(names, " "), err
}
