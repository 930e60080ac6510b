package cli

import (
	"errors"
	"io"
	"os"
	"runtime"
	"strings"
	"testing"

	"mc/internal/check/load"
	"mc/internal/check/suite"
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
	_, stderr := runLine(t, judge.Safety, "run show saved")
	if readText(t, "r.xml") != "mine" {
		t.Error("mc run show replaced a file that its command line does not name")
	}
	_, command, _ := strings.Cut(stderr, "run: mc ")
	command, _, _ = strings.Cut(command, "\n")
	copyRun()
	runLine(t, judge.Safety, command)
	wantText(t, readText(t, "r.xml"), "<testsuite")
}

func TestSavedRunGrantsNoPermission(t *testing.T) {
	env := newEnvironment(suite.Suite{}, nil, io.Discard, io.Discard)
	check, err := env.parseSavedCommand(&load.SavedRun{Dir: "saved", Args: strings.Fields("check Brace.tla --dir saved --allow-exec")})
	if err != nil {
		t.Fatal(err)
	}
	if check.request.Runtime.AllowExec {
		t.Error("the saved run may run commands")
	}
}
