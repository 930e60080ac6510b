package check

import (
	"context"
	"testing"

	"mc/explorer"
	"mc/internal/testtier"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
	"mc/run/internal/load"
	"mc/run/internal/modes"
	"mc/run/registry"
	"mc/run/suite"
	"mc/run/verdict"
	"mc/specs"
)

func TestInterruptAfterTheFallback(t *testing.T) {
	testtier.Long(t)
	host := load.Host{Suite: suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}}}
	for _, c := range []struct {
		overrides load.Overrides
		replicas  int
		stands    bool // the fallback's counterexample remains, whenever the second search notices the interrupt
	}{
		{load.Overrides{Check: []string{"committed-on-leader"}}, 3, false}, // This search is too large to finish first.
		{load.Overrides{Set: []string{"power_failures=1"}}, 2, true},
	} {
		question := &modes.Question{Mode: "epoch", Values: map[string]int{"replicas": c.replicas}}
		target, err := load.New(host, load.Request{Question: question, Overrides: c.overrides}).One(t.Context(), "check")
		if err != nil {
			t.Fatal(err)
		}
		checker, q := &Checker{Suite: &host.Suite}, Request{Target: target}.Undiagnosed()
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		plan := checker.Plan(q)
		plan.RunRequired(t.Context())
		result := plan.Run(ended)
		if result.Err != nil || result.Code == verdict.OK || (result.Code == verdict.Safety) != c.stands || !c.stands && !result.Report.Outcome.Cut.By(explorer.Interrupted) {
			t.Errorf("%+v: got code %d, error %v and %+v", c.overrides, result.Code, result.Err, result.Report.Outcome.Cut)
		}
	}
}
