package timing

import (
	"testing"

	"mc/internal/tla"
	"mc/model/profile"
)

// A step that an earlier release named Next may be any event.
func TestFormerNameHasNoSchedule(t *testing.T) {
	module, err := tla.Load("../../testdata/released/a67898eb/wrapped/Wrapped.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	sys := module.System()
	env := &profile.Environment{Events: sys.ActionsNamed("Next")}
	if Of(sys, env, []Event{{Rule: "Next"}}) != nil {
		t.Error("a step with a former name has a schedule, which omits its event")
	}
	if Of(sys, env, []Event{{Rule: env.Events[0]}}) == nil {
		t.Errorf("the step %s has no schedule", env.Events[0])
	}
}
