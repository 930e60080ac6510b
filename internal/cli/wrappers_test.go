package cli

import (
	"os"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// enterTank makes the working directory a copy of a module with two wrappers, and of a trace that an earlier release saved.
func enterTank(t *testing.T) {
	files := map[string]string{}
	for _, name := range []string{"Tank.tla", "Tank.cfg", "906da774b.json"} {
		files[name] = readText(t, "testdata/wrappers/"+name)
	}
	workspace(t, files)
}

func TestUpdateKeepsTheNamesOfActions(t *testing.T) {
	enterTank(t)
	out, _ := runLine(t, judge.Safety, "check -q Tank.tla --workers 1")
	wantText(t, out, "1  Fill(2)", "2  Drain", "3  Ring")
	out, _ = runLine(t, judge.OK, "check -q Tank.tla --without Drain --no-deadlock")
	wantText(t, flat(out), "Fall") // The update has an alternative that is never possible.
	runLine(t, judge.OK, "check -q Tank.tla --without Old --no-deadlock")
}

func TestStoredTraceHasTheNameOfTheWrapper(t *testing.T) {
	enterTank(t)
	wantText(t, readText(t, "906da774b.json"), `"Old"`)
	out, _ := runLine(t, judge.OK, "replay 906da774b.json")
	wantText(t, out, "Reproduced")
}

func TestProofNamesTheActionBesideAnUpdate(t *testing.T) {
	testtier.Long(t)
	enterTank(t)
	const lemmas = "Typed == level \\in 0..2 /\\ peak \\in 0..2 /\\ alarm \\in BOOLEAN\n" +
		"Below == Typed /\\ level <= peak\nLevel == Typed /\\ level = peak\n===="
	if err := os.WriteFile("Tank.tla", []byte(strings.Replace(readText(t, "Tank.tla"), "\n====", "\n"+lemmas, 1)), 0o666); err != nil {
		t.Fatal(err)
	}
	runLine(t, judge.OK, "prove -q Tank.tla --invariant Below --check Below")
	out, _ := runLine(t, judge.Safety, "prove -q Tank.tla --invariant Level --check Level")
	wantText(t, out, "Drain")
}

func TestFailedProofSavesItsFirstFailure(t *testing.T) {
	testtier.Long(t)
	enterTank(t)
	const prove = `prove -q Tank.tla --invariant level\in{0} --invariant peak\in{0} --invariant alarm\in{FALSE} --check none -o traces/`
	for _, c := range []struct {
		flags string
		files int
	}{{" --full", 3}, {"", 2}} { // The last file is the counterexample of the search.
		runLine(t, judge.Safety, prove+c.flags)
		if files, _ := os.ReadDir("traces"); len(files) != c.files {
			t.Errorf("%q saves %v, want %d files", c.flags, files, c.files)
		}
	}
}
