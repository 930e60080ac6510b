package cli

import (
	"errors"
	"io"
	"os"
	"runtime"
	"strings"
	"testing"

	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/report/judge"
)

func TestRunShowWritesNoSavedReport(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("a kept run stays locked until the process ends, so the test could not remove it")
	}
	workspace(t, map[string]string{"Brace.tla": braceModule, "Base.tla": baseModule, "Brace.cfg": braceConfig})
	// A finished run stays in its directory only if its result cannot be printed.
	reader, closed := io.Pipe()
	reader.Close()
	Main(suite.Suite{}, strings.Fields("check Brace.tla --dir locked --report junit=r.xml"), closed, io.Discard)
	if err := os.WriteFile("r.xml", []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	copyRun := func() {
		if err := errors.Join(os.RemoveAll("saved"), os.CopyFS("saved", os.DirFS("locked"))); err != nil {
			t.Fatal(err)
		}
	}
	copyRun()
	runLine(t, judge.Safety, "run show saved")
	if readText(t, "r.xml") != "mine" {
		t.Error("mc run show replaced a file that its command line does not name")
	}
	copyRun()
	runLine(t, judge.Safety, "check Brace.tla --dir saved --report junit=r.xml --resume")
	wantText(t, readText(t, "r.xml"), "<testsuite")
}

func TestSavedRunGrantsNoPermission(t *testing.T) {
	env := cmdbase.NewEnvironment(suite.Suite{}, nil, io.Discard, io.Discard)
	workspace(t, map[string]string{"Brace.tla": braceModule, "Base.tla": baseModule, "Brace.cfg": braceConfig})
	runLine(t, judge.Inconclusive, "check Brace.tla --dir saved --allow-exec --max-depth 1")
	saved, err := env.ReadRun("saved")
	if err != nil {
		t.Fatal(err)
	}
	if saved.Restore().Runtime.AllowExec {
		t.Error("the saved run may run commands")
	}
}
