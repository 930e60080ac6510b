package cli

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"

	"mc/internal/cli/cmdbase"
	"mc/internal/cli/starter"
)

func TestModuleVersion(t *testing.T) {
	for want, m := range map[string]debug.Module{
		"v0.1.0":  {Version: "v0.1.0"},
		"v0.2.0":  {Version: "v0.0.0", Replace: &debug.Module{Version: "v0.2.0"}},
		"(devel)": {Version: "v0.0.0", Replace: &debug.Module{Path: "../mc"}},
	} {
		if got := cmdbase.ModuleVersion(m); got != want {
			t.Errorf("version %q, want %q", got, want)
		}
	}
}

func TestEngineBeside(t *testing.T) {
	dir := t.TempDir()
	engine := filepath.Join(dir, "mc.wasm")
	if err := os.WriteFile(engine, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"mc": engine, "mc.exe": engine, "mcheck": engine, "lock": ""} {
		if got := engineBeside(filepath.Join(dir, name), name == "mcheck"); got != want {
			t.Errorf("%s: engine %q, want %q", name, got, want)
		}
	}
}

func TestWorkflowPinsCommit(t *testing.T) {
	stamp := []debug.BuildSetting{{Key: "vcs", Value: "git"}, {Key: "vcs.revision", Value: "1234e5"}}
	for info, want := range map[*debug.BuildInfo]string{
		{Path: "mc/cmd/mc", Settings: stamp}:        "1234e5",
		{Path: "example.com/lock", Settings: stamp}: "main",
		{Path: "mc/cmd/mc"}:                         "main",
		nil:                                         "main",
	} {
		wantText(t, starter.Workflow("", starter.SpecDir, commitOfMC(info)).Text, `MC_REVISION: "`+want+`"`)
	}
}
