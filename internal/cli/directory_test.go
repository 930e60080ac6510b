package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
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

// Small is violated after two steps, and the last state is a deadlock.
const stairsModule = `---- MODULE Stairs ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Up == n < 3 /\ n' = n + 1
Next == Up
TypeOK == n \in 0..3
Small == n < 2
Stays == [][n' = n]_n
====
`

func TestOnlySearchesAndWholeProofsReplaceAConfiguration(t *testing.T) {
	testtier.Long(t)
	const (
		failing    = "INVARIANT TypeOK Small\nCHECK_DEADLOCK FALSE"
		passing    = "INVARIANT TypeOK\nCHECK_DEADLOCK FALSE"
		script     = "steps: [{do: Up}]\n"
		proof      = "prove: {inductive: [TypeOK]}\n"
		onlyTypeOK = "check: [TypeOK]\n"
	)
	for _, c := range []struct {
		config, keys string
		code         judge.Code
		results      int
	}{
		{failing, script, judge.Safety, 2},
		{failing, script + onlyTypeOK, judge.Safety, 2},
		{failing, "goal: n = 1\n", judge.Safety, 2},
		{failing, "never: n = 9\n" + onlyTypeOK, judge.Safety, 2},
		{failing, "check: none\n", judge.Safety, 2},
		{failing, proof + onlyTypeOK, judge.Safety, 2},
		{"INVARIANT TypeOK\nCHECK_DEADLOCK TRUE", proof, judge.Deadlock, 2},
		{"INVARIANT TypeOK", proof, judge.OK, 1},
		{passing + "\nPROPERTY Stays", proof, judge.Liveness, 2},
		{passing, script, judge.OK, 2},
		{passing, proof, judge.OK, 1},
		{passing, proof + onlyTypeOK, judge.OK, 1},
		{failing, onlyTypeOK, judge.OK, 1},
		{failing, "expect: {Small: violated}\ncheck: [Small]\n", judge.OK, 1},
	} {
		t.Run(c.keys, func(t *testing.T) {
			workspace(t, map[string]string{"d/Stairs.tla": stairsModule, "d/Stairs.cfg": "INIT Init\nNEXT Next\n" + c.config,
				"d/s.yaml": "name: stairs\nmodel: Stairs.tla\n" + c.keys})
			stdout, _ := runLine(t, c.code, "check -q d --json -o traces/")
			if got := strings.Count(stdout, "\n"); got != c.results {
				t.Errorf("got %d results, want %d:\n%s", got, c.results, stdout)
			}
		})
	}
}

func TestConfigurationOfAScriptHasItsModuleAndLibrary(t *testing.T) {
	workspace(t, map[string]string{
		"lib/Stairs.tla": stairsModule, "d/Top.tla": "---- MODULE Top ----\nEXTENDS Stairs\n====\n",
		"d/models/Low.cfg": "INIT Init\nNEXT Next\nINVARIANT Small\n",
		"d/s.yaml":         "name: s\nmodel: Top.tla\nconfig: models/Low.cfg\nlibrary: [../lib]\nsteps: [{do: Up}]\n",
	})
	stdout, _ := runLine(t, judge.Safety, "check -q d -v")
	wantText(t, strings.ReplaceAll(filepath.ToSlash(stdout), "'", ""), "mc check d/Top.tla --config d/models/Low.cfg --library lib")
}

func TestSuiteNamesAConfigurationThatItDoesNotSearch(t *testing.T) {
	workspace(t, map[string]string{
		"Stairs.tla": stairsModule, "Stairs.cfg": "INIT Init\nNEXT Next\nINVARIANT Small\n",
		"d/s.yaml": "name: s\nmodel: ../Stairs.tla\nsteps: [{do: Up}]\n",
	})
	const warning = "no spec searches the properties of Stairs.cfg"
	stdout, _ := runLine(t, judge.OK, "check -q d --json")
	wantText(t, stdout, warning)
	if stdout, _ = runLine(t, judge.Safety, "check -q d Stairs.tla --json"); strings.Contains(stdout, warning) {
		t.Errorf("mc warns of a configuration that it searches:\n%s", stdout)
	}
}

func TestProofInASuiteNamesTheDefaultCheckOfDeadlock(t *testing.T) {
	workspace(t, map[string]string{
		"d/Stairs.tla": stairsModule, "d/Stairs.cfg": "INIT Init\nNEXT Next\nINVARIANT TypeOK\n",
		"d/p.yaml": "name: p\nmodel: Stairs.tla\nprove: {inductive: [TypeOK]}\n",
		"d/s.yaml": "name: s\nmodel: Stairs.tla\nsteps: [{do: Up}]\n",
	})
	stdout, _ := runLine(t, judge.OK, "check -q d")
	wantText(t, flat(stdout), "2 specs", "not checked here: deadlock")
}

func TestProveRepeatsNoProofForItsConfiguration(t *testing.T) {
	workspace(t, map[string]string{
		"d/Stairs.tla": stairsModule, "d/Stairs.cfg": "INIT Init\nNEXT Next\nINVARIANT TypeOK\nCHECK_DEADLOCK TRUE\n",
		"d/s.yaml": "name: s\nmodel: Stairs.tla\nprove: {inductive: [TypeOK]}\n",
	})
	for _, flags := range []string{"", " --invariant TypeOK"} {
		if stdout, _ := runLine(t, judge.OK, "prove -q d --json"+flags); strings.Count(stdout, "\n") != 1 {
			t.Errorf("with %q, want one result:\n%s", flags, stdout)
		}
	}
}
