package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/report/judge"
)

func TestCheckDirectoryChecksEveryConfiguration(t *testing.T) {
	const holds = "INIT Init\nNEXT Next\n"
	files := map[string]string{
		"d/s.yaml":     "name: named\nmodel: a/Brace.tla\nconfig: ./a/../a/Named.cfg\nexpect: {Inv: violated}\n",
		"d/a/Base.tla": baseModule, "d/a/Brace.tla": braceModule, "d/a/Named.cfg": braceConfig, "d/a/Brace.cfg": holds,
		"d/a/setup.cfg": "[metadata]\n", "d/notes/setup.cfg": "# The NEXT release\nINIT = no\n",
	}
	workspace(t, files)
	stdout, _ := runLine(t, judge.OK, "check d")
	wantText(t, stdout, "a/Brace", "2 specs, all as expected")

	add := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	add("d/a/Other.cfg", holds)
	_, stderr := runLine(t, judge.Inconclusive, "check d --report junit=r.xml")
	wantText(t, stderr, "Other.cfg was not checked")
	wantText(t, readText(t, "r.xml"), `errors="1"`)

	add("d/a/Brace_small.cfg", braceConfig)
	stdout, _ = runLine(t, judge.Safety, "check d -v")
	_, command, _ := strings.Cut(strings.ReplaceAll(filepath.ToSlash(stdout), "'", ""), "mc check d/a/Brace.tla --config d/a/Brace_small.cfg")
	if command == "" {
		t.Errorf("no command for the configuration in:\n%s", stdout)
	}
	runLine(t, judge.Safety, "check d -o traces/")
	runLine(t, judge.OK, "replay traces/a-Brace_small.json")
	runLine(t, judge.Safety, "check d/a") // without any YAML spec
}

func TestTheOnlyModuleTakesEveryConfiguration(t *testing.T) {
	workspace(t, map[string]string{"Brace.tla": strings.Replace(braceModule, "EXTENDS Base", "VARIABLE s", 1), "Live.cfg": braceConfig})
	stdout, _ := runLine(t, judge.Safety, "check .")
	wantText(t, stdout, "Live.cfg")
}
