package checkcmd

// This file adapts mc check to a Go test that runs it.

import (
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/gotest"
	"mc/internal/report/judge"
)

// RunInTest runs a command line of mc check, and writes its output to test.
func RunInTest(s suite.Suite, args []string, test *gotest.Run) judge.Code {
	return cmdbase.Main(s, args, test, test, func(env *cmdbase.Environment) error {
		var grammar struct {
			Check Command `cmd:""`
		}
		parsed, err := env.NewParser(&grammar).Parse(args)
		if err != nil {
			return err
		}
		if err := env.Protect(&grammar.Check); err != nil {
			return err
		}
		return parsed.Run()
	})
}

func (c *Command) adaptToTest(test *gotest.Run) {
	c.Asked.AcceptsOwnBounds = true
	c.NoCache = true
	if !test.HasInvariants() {
		return
	}
	c.Asked.Check = test.Invariants
	c.Asked.Select = func(specs []*specfile.Spec) ([]*specfile.Spec, error) {
		for _, s := range specs {
			if s.Model != test.Model {
				return nil, s.Complain("model", "Go invariants apply only to the model %s; check this spec without them", test.Model)
			}
			s.Controls = nil // They belong to the spec's own properties, which the test checks separately.
		}
		return specs, nil
	}
}
