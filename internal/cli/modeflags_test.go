package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/specs"
)

func suiteWithModes() suite.Suite {
	return suite.Suite{Models: registry.Models{registry.Of(*kafka.Template)}, Specs: suite.Specs{Files: specs.Files}}
}

// The error about the range shows that the command reads the flag, and does not only declare it.
func TestEveryCommandWithModeTakesSizes(t *testing.T) {
	testtier.Long(t)
	workspace(t, nil)
	env, visited := &environment{&cmdbase.Environment{Suite: suiteWithModes()}}, 0
	required := map[string]string{"shard init": " --run run", "explore": " --text"}
	for _, command := range env.parser(&commands{}, nil).Model.Leaves(true) {
		if !slices.ContainsFunc(command.Flags, func(f *kong.Flag) bool { return f.Name == "mode" }) {
			continue
		}
		visited++
		name := strings.TrimSpace(command.Parent.Path() + " " + command.Name)
		for _, p := range env.Modes().Parameters {
			var out strings.Builder
			line := name + required[name] + " --mode elr --" + p.Name + " 99"
			code := Main(suiteWithModes(), strings.Fields(line), &out, &out)
			if code != judge.Usage || !strings.Contains(out.String(), p.Name+" 99: the value must") {
				t.Errorf("mc %s: exit code %d\n%s", line, code, &out)
			}
		}
	}
	if visited < 10 {
		t.Errorf("only %d commands have --mode", visited)
	}
}
