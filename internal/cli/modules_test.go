package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// copyOf makes a copy of a directory the working directory.
func copyOf(t *testing.T, dir string) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		t.Fatal(err)
	}
	workspace(t, nil)
	if err := os.CopyFS(".", os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
}

// TestModuleResults checks modules whose first line has the right result.
func TestModuleResults(t *testing.T) {
	testtier.Long(t)
	cases, err := os.ReadDir("testdata/tla-cases")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		t.Run(c.Name(), func(t *testing.T) {
			copyOf(t, filepath.Join("testdata/tla-cases", c.Name()))
			want := regexp.MustCompile(`Right result: exit (\d+)(?:, (\d+ distinct))?`).FindStringSubmatch(readText(t, c.Name()+".tla"))
			code, _ := strconv.Atoi(want[1])
			out, _ := runLine(t, judge.Code(code), "check "+c.Name()+".tla -o trace.json")
			if wantText(t, out, want[2]); code != 0 {
				runLine(t, judge.OK, "replay trace.json")
			}
		})
	}
}

func TestLimitsCoverEvaluation(t *testing.T) {
	testtier.Long(t)
	copyOf(t, "testdata/limits")
	const constant = "---- MODULE Constant ----\nEXTENDS Integers\nASSUME {q \\in SUBSET (1..23) : TRUE} # {}\n====\n"
	const endless = "---- MODULE Endless ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 0\nNext == (SUBSET (1..30)) \\subseteq ((SUBSET Nat) \\cup (SUBSET Int)) /\\ x' = x\n====\n"
	for name, text := range map[string]string{"Constant.tla": constant, "Constant.cfg": "", "Endless.tla": endless, "Endless.cfg": "INIT Init NEXT Next"} {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for line, want := range map[string]string{
		"check SubsetValue.tla --memory 16MiB --workers 2":          "stopped by memory",
		"check SubsetValue.tla --memory 16MiB --search depth-first": "incomplete, stopped",
		"check ConstSet.tla --memory 16MiB --workers 2":             "stopped by memory",
		"check Double.tla --memory 16MiB --workers 2":               "stopped by memory",
		"check Double.tla --memory 16MiB --dir run":                 "stopped by memory",
		"check Constant.tla --memory 16MiB":                         "raise --memory",
		"simulate ConstSet.tla --memory 16MiB":                      "raise --memory",
	} {
		out, errors := runLine(t, judge.Inconclusive, line)
		wantText(t, out+errors, want)
	}
	runToTimeout(t, "check SlowAssume.tla", "before the constants and assumptions were evaluated", "raise --timeout")
	runToTimeout(t, "simulate SlowAssume.tla", "before the constants and assumptions were evaluated", "raise --timeout")
	runToTimeout(t, "check Endless.tla", "incomplete, stopped by timeout", "the counts omit 1 state found")
	runToTimeout(t, "simulate Endless.tla", "the next-state relation or a constraint did not finish", "raise --timeout")
	_, errors := runLine(t, judge.TooLarge, "check RecAct.tla")
	wantText(t, errors, "the recursion of A is more than 20000 calls deep")
}

func TestViolationInHugeState(t *testing.T) {
	testtier.Long(t)
	copyOf(t, "testdata/limits")
	out, _ := runLine(t, judge.Safety, "check Dag.tla -o trace.json")
	wantText(t, out, "FAILS (40 steps)", "too large to show")
	runLine(t, judge.OK, "replay trace.json")
}

func TestTabsThatChangeTheMeaning(t *testing.T) {
	copyOf(t, "testdata/limits")
	_, errors := runLine(t, judge.Fault, "check Relay.tla")
	if lines := regexp.MustCompile(`Relay.tla:(\d+):1: the meaning of this definition depends on the width of a tab`).FindAllStringSubmatch(errors, -1); len(lines) != 2 || lines[0][1] != "29" {
		t.Errorf("got %s", errors)
	}
}
