package main

import (
	"os"
	"runtime/debug"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"mc/cmd/mc/internal/scripttest"
	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/test/testtier"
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
		"mcheck":        func() { cli.RunProcess(suite.Suite{Models: models(), Specs: shippedSpecs, IsRecorded: true}) },
		"mc-announcing": announcingMain,
		"mc-stopping":   stoppingMain,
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
		Cmds:                scripttest.Commands,
		Condition:           scripttest.Condition,
		Setup: func(env *testscript.Env) error {
			env.Setenv("MC_CACHE", "off")
			env.Setenv("GOMAXPROCS", childProcs)
			env.Setenv("GOGC", "400") // Most commands then exit before their first collection.
			return nil
		},
	})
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
