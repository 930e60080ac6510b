package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime/debug"
	"strconv"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"mc/internal/testtier"
)

// childProcs is GOMAXPROCS for child processes. It is fixed because the default
// number of workers affects the output and the memory use of mc.
const childProcs = "2"

func TestMain(m *testing.M) {
	if _, said := os.LookupEnv("MC_CACHE"); !said {
		os.Setenv("MC_CACHE", "off") // what is tested is run
	}
	os.Setenv("GOMAXPROCS", childProcs)
	testscript.Main(rareCollections{m}, map[string]func(){
		"mc-announcing": announcingMain,
		"mc": func() {
			code := mc(os.Args[1:], os.Stdout, os.Stderr)
			keepPeak()
			os.Exit(int(code))
		},
	})
}

// rareCollections runs the tests with fewer garbage collections. Each command in the
// quick tier leaves much garbage and little live data. Child processes are not affected.
type rareCollections struct{ *testing.M }

func (m rareCollections) Run() int {
	if !testtier.Full() {
		debug.SetGCPercent(800)
	}
	return m.M.Run()
}

// TestScripts runs the stories in testdata: what a user types, and what comes
// back.
func TestScripts(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata",
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
		ContinueOnError:     true,
		Cmds:                map[string]func(*testscript.TestScript, bool, []string){"exits": exits},
		Condition:           condition,
		Setup: func(env *testscript.Env) error {
			env.Setenv("MC_CACHE", "off")
			env.Setenv("GOMAXPROCS", childProcs)
			env.Setenv("GOGC", "400") // Most commands then exit before their first collection.
			return nil
		},
	})
}

// condition is what a line of a story may depend on: [thorough] is for the
// full test tier; [zero] for a
// device that never ends, [full] for one that is always full.
func condition(name string) (bool, error) {
	switch name {
	case "thorough":
		return testtier.Full(), nil
	case "zero", "full":
		_, err := os.Stat("/dev/" + name)
		return err == nil, nil
	}
	return false, fmt.Errorf("there is no condition %q", name)
}

// exits runs a command that must end with an exact code, as in
// "exits 12 mc check x.yaml". No failure may show a stack.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE COMMAND ARGS...")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	got := 0
	var failed *exec.ExitError
	if err := ts.Exec(args[1], args[2:]...); errors.As(err, &failed) {
		got = failed.ExitCode()
	} else {
		ts.Check(err)
	}
	if got != want {
		ts.Fatalf("exit code %d, want %d", got, want)
	}
}

// peakFile is the variable with the name of the file that a child writes its
// peak to.
const peakFile = "MC_TEST_PEAK"

// keepPeak writes what the system says of this process to the file that its
// parent waits for.
func keepPeak() {
	if file := os.Getenv(peakFile); file != "" {
		if status, err := os.ReadFile("/proc/self/status"); err == nil {
			_ = os.WriteFile(file, status, 0o666) // its parent sees what is missing
		}
	}
}
