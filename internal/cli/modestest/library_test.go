package modestest

// This file runs a cell through the Go API instead of a command.

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	simulator "mc/explorer/simulate"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/mctest"
	"mc/model"
)

// searchOptions returns the options that correspond to flags of mc check.
func searchOptions(args string) (o explorer.Options) {
	set := flag.NewFlagSet("", flag.PanicOnError)
	set.BoolVar(&o.Continue, "continue", false, "")
	set.IntVar(&o.MaxDepth, "max-depth", 0, "")
	set.Uint64Var(&o.MaxStates, "max-states", 0, "")
	_ = set.Parse(strings.Fields(args)) // An error panics.
	return o
}

// runLibrary follows the example of package tla.
func runLibrary(s *session, flags string) result {
	spec, err := tla.Load(s.module, tla.Options{})
	if err != nil {
		return s.readLibraryError(err)
	}
	o := searchOptions(flags)
	o.Check, o.Symmetry = spec.Checks(), spec.Symmetry() != ""
	r, err := explorer.CheckSystem(context.Background(), spec.System(), o)
	if err != nil {
		return s.readLibraryError(err)
	}
	var violated []string
	for _, p := range r.Properties {
		if fmt.Fprintln(&s.log, p.Name, p.Verdict, p.Witness); p.Verdict == model.Violated {
			violated = append(violated, p.Name)
		}
	}
	if (r.Verdict == model.Violated) != (violated != nil) {
		return result{outcome: unexpected}
	}
	return s.readViolations(violated, r.Verdict != model.Holds && (r.Cut.Reasons != nil || s.Has("exit")))
}

func runLibraryWalks(s *session, flags string) result {
	spec, err := tla.Load(s.module, tla.Options{})
	if err != nil {
		return s.readLibraryError(err)
	}
	r, err := simulator.WalkSystem(context.Background(), spec.System(),
		simulator.Options{Seed: 1, Walks: 8, Depth: 30, Check: spec.Checks(), KeepGoing: searchOptions(flags).Continue})
	if err != nil {
		return s.readLibraryError(err)
	}
	var violated []string
	for _, p := range r.Properties {
		if fmt.Fprintln(&s.log, p.Name, p.Found, p.Witness); p.Found {
			violated = append(violated, p.Name)
		}
	}
	return s.readViolations(violated, r.Inconclusive != "" || s.Has("exit"))
}

func (s *session) readLibraryError(err error) result {
	o := output{stderr: err.Error()}
	if e, ok := errors.AsType[*tla.Error](err); ok {
		o.code = judge.Code(e.ExitCode())
	}
	return s.readError(s.record(o))
}

// readViolations classifies a result that has no exit code. A name may be that of a part of a PROPERTY.
func (s *session) readViolations(names []string, stopped bool) result {
	switch names = slices.DeleteFunc(names, func(name string) bool { return name == decoy }); {
	case len(names) == 0 && stopped:
		return result{outcome: incomplete}
	case len(names) == 0:
		return result{outcome: passed}
	case len(names) == 1 && strings.Fields(names[0])[0] == s.failure.property:
		return result{outcome: reported}
	}
	return result{outcome: unexpected}
}

// childFlags names the environment variable that passes the flags of a cell to TestChild.
const childFlags = "MC_MODES_CHILD_FLAGS"

// TestChild is a user's test of the module in the working directory.
func TestChild(t *testing.T) {
	flags, isChild := os.LookupEnv(childFlags)
	if !isChild {
		t.Skip("TestTable runs this test in another process, because it is meant to fail")
	}
	spec, err := tla.Load("M.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	mctest.CheckTLA(t, spec, mctest.With(searchOptions(flags)))
}

var violatedSubtest = regexp.MustCompile(`=== RUN +TestChild/(\S+)\s+\S+ violated`)

func runGoTest(s *session, flags string) result {
	program, err := os.Executable()
	if err != nil {
		panic(err)
	}
	cmd := exec.Command(program, "-test.run=^TestChild$", "-test.v")
	cmd.Dir, cmd.Env = filepath.Dir(s.module), append(os.Environ(), childFlags+"= "+flags)
	out, err := cmd.CombinedOutput()
	text := s.record(output{stdout: string(out)}).stdout
	var violated []string
	for _, match := range violatedSubtest.FindAllStringSubmatch(text, -1) {
		violated = append(violated, match[1])
	}
	undecided := strings.Contains(text, "not decided")
	switch failed := err != nil; {
	case failed && s.failure.property == "" && s.failure.isIn(text):
		return result{outcome: reported}
	case failed != (violated != nil || undecided):
		return result{outcome: unexpected}
	}
	return s.readViolations(violated, undecided || s.Has("exit") && strings.Contains(text, "holds within bounds"))
}
