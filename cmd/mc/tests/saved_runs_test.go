package main

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"mc/cmd/mc/internal/scripttest"
	"mc/internal/test/testtier"
)

// runWithFixtures runs a script next to a copy of the released fixtures.
func runWithFixtures(t *testing.T, script, programs string) {
	testscript.Run(t, testscript.Params{
		Files:               []string{filepath.Join("testdata", "saved-runs", script)},
		RequireExplicitExec: true,
		Cmds:                scripttest.Commands,
		Setup: func(env *testscript.Env) error {
			env.Setenv("MC_CACHE", "off")
			env.Setenv("GOMAXPROCS", childProcs)
			env.Setenv("BIN", programs)
			return os.CopyFS(env.WorkDir, os.DirFS("../../../internal/testdata/released"))
		},
	})
}

func TestReleasedRunDirectories(t *testing.T) {
	testtier.Long(t)
	runWithFixtures(t, "released.txt", "")
}

// sourceEdit replaces the first occurrence of a text in a source file.
type sourceEdit struct{ file, old, new string }

// TestRebuiltProgram reads what this build saves with two really rebuilt programs.
func TestRebuiltProgram(t *testing.T) {
	testtier.FullOnly(t)
	bin := t.TempDir()
	buildEdited(t, filepath.Join(bin, "harmless.exe"),
		sourceEdit{"internal/cli/cmdbase/environment.go", "func Version() string {", "func Version() string { return \"v9.9.9\" }\nfunc _() string {"},
		sourceEdit{"explorer/errors.go", `"another process is using `, `"a reworded process is using `},
		sourceEdit{"model/kafka/actionparams.go", "Doc: doc,", `Doc: "Reworded. " + doc,`},
		sourceEdit{"model/kafka/internal/protocol/state.go", "type State struct {", "type State struct {\nUnused [64]uint8"})
	buildEdited(t, filepath.Join(bin, "changed.exe"),
		sourceEdit{"model/kafka/internal/protocol/search_bounds.go", "return s.Used.Records >= p.bounds.Records", "return true"})
	for _, script := range []string{"rebuilt-trace.txt", "rebuilt-certificate.txt", "rebuilt-runs.txt"} {
		runWithFixtures(t, script, bin)
	}
}

func buildEdited(t *testing.T, program string, edits ...sourceEdit) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	replace := map[string]string{}
	for _, e := range edits {
		path, err := filepath.Abs(filepath.Join("../../..", e.file))
		must(err)
		text, err := os.ReadFile(path)
		must(err)
		if !bytes.Contains(text, []byte(e.old)) {
			t.Fatalf("%s no longer contains %q; update this edit", e.file, e.old)
		}
		replace[path] = filepath.Join(t.TempDir(), "edited.go")
		must(os.WriteFile(replace[path], []byte(strings.Replace(string(text), e.old, e.new, 1)), 0o600))
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	must(err)
	must(os.WriteFile(program+".json", overlay, 0o600))
	if out, err := exec.Command("go", "build", "-overlay", program+".json", "-o", program, "mc/cmd/mc").CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
}
