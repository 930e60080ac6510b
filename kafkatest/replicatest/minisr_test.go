package replicatest_test

import (
	"testing"

	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

func TestMinISRChanges(t *testing.T) {
	testtier.Long(t)
	config := sized(rlog.Design{})
	config.MinISRChanges = 2
	passes(t, config, "up to 2 changes of min ISR")

	for _, bug := range []rlog.Bug{rlog.KeepsVersionForMinISR, rlog.KeepsELRForMinISR, rlog.AppliesMinISRLast} {
		t.Run(string(bug), func(t *testing.T) {
			config := small(rlog.Design{Bug: bug})
			config.MinISRChanges = 1
			fails(t, config, "min-isr to=", "the built-in schedule min-isr-")
		})
	}
}

func TestMinISRChangesOnlyOnRequest(t *testing.T) {
	testtier.Long(t)
	config := on(func(*wrapper, replicatest.SetMinISR) { panic("a change of min ISR") }).config()
	passes(t, config)
	config.MinISRChanges = 1
	fails(t, config, "the controller panics", "MC_STEPS='min-isr 1; min-isr to=2'")
}

func TestMinISRChangeMustBePublished(t *testing.T) {
	config := on(func(*wrapper, replicatest.SetMinISR) {}).config()
	config.MinISRChanges, config.Skip = 1, []string{"commits-without-lagging"}
	fails(t, config, "no change of min ISR has changed the metadata")
}

func TestMinISRChangeExcludesPowerFailure(t *testing.T) {
	config := small(rlog.Design{})
	config.MinISRChanges = 1
	for steps, omitted := range map[string]string{
		"min-isr to=1; power-failure b2 keeps=0":   "power-failure b2 keeps=0",
		"power-failure b2 keeps=0; min-isr to=1":   "min-isr to=1",
		"min-isr to=3; min-isr to=1; min-isr to=2": "min-isr to=3; min-isr to=2",
	} {
		t.Setenv("MC_STEPS", steps)
		passes(t, config, "Not possible: "+omitted+"\n")
	}
}
