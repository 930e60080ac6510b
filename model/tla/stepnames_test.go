package tla

import (
	"strings"
	"testing"

	"mc/internal/core"
	"mc/model/tla/internal/flattest"
)

// After UNCHANGED of every variable, each true action is still a step of its own.
func TestActionAfterTheLastAssignmentNamesItsStep(t *testing.T) {
	const module = `VARIABLE x
Init == x = 1
Never == x = 5 /\ x' = 0
Any == \E v \in 0..0 : x' \in 0..2
At(v) == x = v /\ x' < 3
Next == Never \/ (UNCHANGED x /\ `
	for choice, want := range map[string]string{
		`Any`:                   "Any",
		`(At(7) \/ Any)`:        "Any",
		`\E v \in 0..2 : At(v)`: "At",
		`\E v \in 0..x : At(v)`: "At",
		`(At(7) \/ At(x))`:      "At",
		`(At(1) \/ Any)`:        "At Any",
		`(Any \/ At(1))`:        "Any At",
	} {
		spec := loadSlip(t, module+choice+")", "INIT Init NEXT Next")
		for _, sys := range []*core.System{spec.System(), spec.System().Labelled()} {
			var states []core.State
			var names []string
			stepper := sys.NewStepper(core.Exact)
			err := stepper.Initial(func(st *core.Step) { states = append(states, sys.State(st.State)) })
			for i := 0; err == nil && i < len(states); i++ {
				err = stepper.Successors(states[i].Ptr(), func(st *core.Step) { names = append(names, sys.Rules[st.Action.Rule].Name) })
			}
			if err != nil || strings.Join(names, " ") != want {
				t.Errorf("%s: the steps are %v (%v), want %s", choice, names, err, want)
			}
		}
		if _, err := flattest.Audit(spec.System(), 10); err != nil {
			t.Errorf("%s: %v", choice, err)
		}
	}
}
