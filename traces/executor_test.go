package traces

import (
	"errors"
	"regexp"
	"testing"

	"mc/model"
	"mc/model/transition"
)

type count struct{ N uint8 }

// counterModel counts to 3, which violates its invariant. Each rule first calls hook.
func counterModel(hook func(rule string, s *count, out *model.Steps[count]) (disabled bool)) *model.Model[count] {
	return &model.Model[count]{
		Name: "counter",
		Init: func(add func(count)) { add(count{}) },
		Rules: []model.Rule[count]{
			{Name: "Idle", Expand: func(s *count, out *model.Steps[count]) { hook("Idle", s, out) }},
			{Name: "Add", Expand: func(s *count, out *model.Steps[count]) {
				if !hook("Add", s, out) && s.N < 3 {
					out.Step().N++
				}
			}},
		},
		Properties: []model.Property[count]{model.Invariant("small", "N is below 3.", func(s *count) error {
			if s.N == 3 {
				return errors.New("the counter is 3")
			}
			return nil
		})},
	}
}

func noHook(string, *count, *model.Steps[count]) bool { return false }

// checkOperations runs every operation on the counter's trace with m. Each must return
// a model error that matches want, or succeed if want is empty.
func checkOperations(t *testing.T, m *transition.System, want string) {
	t.Helper()
	typed := &model.Path[count]{}
	for n := range uint8(3) {
		typed.Steps = append(typed.Steps, model.Transition[count]{Action: model.Action{Rule: 1}, After: count{n + 1}})
	}
	sound, path, meta := transition.Of(counterModel(noHook)), transition.PathOf(typed), Meta{Property: "small", Verdict: model.Violated}
	f, err := RecordSystem(sound, path, meta)
	if err != nil {
		t.Fatal(err)
	}
	errs := map[string]error{}
	_, errs["Record"] = RecordSystem(m, path, meta)
	_, errs["RecordLasso"] = RecordLassoSystem(m, &transition.Lasso{Path: *path, Loop: 3}, meta)
	_, errs["Replay"] = ReplaySystem(m, f)
	_, errs["Compare, first model"] = CompareSystem(m, f, sound, [2]string{})
	_, errs["Compare, second model"] = CompareSystem(sound, f, m, [2]string{})
	_, errs["Minimize"] = MinimizeSystem(m, "small", path, MinimizeOptions{})
	_, errs["MarkAside"] = MarkUnneededSystem(m, f)
	for name, err := range errs {
		if want == "" && err == nil {
			continue
		}
		if want == "" || !errors.As(err, new(*transition.Error)) || !regexp.MustCompile(want).MatchString(err.Error()) {
			t.Errorf("%s: error %v, want %q", name, err, want)
		}
	}
}

func TestPanicNamesRuleStateAndLine(t *testing.T) {
	m := counterModel(func(rule string, s *count, _ *model.Steps[count]) bool {
		if rule == "Add" && s.N == 2 {
			panic("boom")
		}
		return false
	})
	checkOperations(t, transition.Of(m), `action Add in state \{N:2\}: panic: boom .*line \d+`)
}

func TestPanicOutsideRules(t *testing.T) {
	m := counterModel(noHook)
	m.Properties[0].State = func(s *count) error {
		if s.N == 3 {
			panic("boom")
		}
		return nil
	}
	checkOperations(t, transition.Of(m), `small in state \{N:3\}: panic: boom`)
}

func TestOverflowFailsOnlyTheStepThatNeedsIt(t *testing.T) {
	for culprit, want := range map[string]string{"Idle": "", "Add": "action Add: the encoding is too small: full"} {
		m := counterModel(func(rule string, s *count, out *model.Steps[count]) bool {
			full := rule == culprit && s.N == 1
			if full {
				out.Overflow("full")
			}
			return full
		})
		checkOperations(t, transition.Of(m), want)
	}
}

func TestOperationsUseWorkerContext(t *testing.T) {
	shared := transition.Of(counterModel(func(string, *count, *model.Steps[count]) bool { panic("shared rules were used") }))
	shared.NewWorker = func() *transition.System { return transition.Of(counterModel(noHook)) }
	checkOperations(t, shared, "")
}
