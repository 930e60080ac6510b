package cli

// This file adapts mc check to a Go test that runs it.

import (
	"mc/internal/check/specfile"
	"mc/internal/cli/gotest"
)

func (c *checkCommand) adaptToTest(test *gotest.Run) {
	c.asked.AcceptsOwnBounds = true
	c.NoCache = true
	if !test.HasInvariants() {
		return
	}
	c.asked.Check = test.Invariants
	c.asked.Select = func(specs []*specfile.Spec) ([]*specfile.Spec, error) {
		for _, s := range specs {
			if s.Model != test.Model {
				return nil, s.Complain("model", "Go invariants apply only to the model %s; check this spec without them", test.Model)
			}
			s.Controls = nil // They belong to the spec's own properties, which the test checks separately.
		}
		return specs, nil
	}
}
