package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/test/testtier"
)

// costs matches the times and sizes that differ between two runs.
var costs = regexp.MustCompile(`[0-9.]+ ?(µs|ms|s|[KMG]iB)\b| --workers=\d+| --memory=\w+`)

// sameForAnyWorkers runs a command with 1, 2 and 16 workers, and compares what it prints and writes to OUT. It returns the output.
func sameForAnyWorkers(t *testing.T, args ...string) string {
	t.Helper()
	out := filepath.Join(t.TempDir(), "out") + "/"
	var want map[string]string
	for _, workers := range []int{1, 2, 16} {
		var stdout, stderr bytes.Buffer
		line := []string{}
		for _, arg := range args {
			line = append(line, strings.ReplaceAll(arg, "OUT", out))
		}
		code := mc(append(line, "-q", "--cache=off", fmt.Sprint("--workers=", workers)), &stdout, &stderr)
		got := map[string]string{"output": costs.ReplaceAllString(fmt.Sprint(&stdout, &stderr, code), "")}
		files, _ := fs.Glob(os.DirFS(out), "*") // The pattern is valid.
		for _, name := range files {
			got[name] = costs.ReplaceAllString(contents(out+name), "")
		}
		if err := os.RemoveAll(out); err != nil {
			t.Fatal(err)
		}
		if want == nil {
			want = got
		} else if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%q with %d workers:\n%s", args, workers, diff)
		}
	}
	return want["output"]
}

// counterSuite writes a grid whose second point is slow and fails, and whose third point fails at once.
// The other specs are a grid and a search of the same module, and a search that prints.
func counterSuite(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string]string{
		"Counter.tla": "---- MODULE Counter ----\nEXTENDS Naturals\nCONSTANTS Max, Bad\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n" +
			"Next == (x' = (x + 1) % Max /\\ y' = y) \\/ (y' = (y + 1) % Max /\\ x' = x)\nSafe == x + y # Bad\n====\n",
		"Counter.cfg": "INIT Init\nNEXT Next\nINVARIANT Safe\nCONSTANTS Max = 3 Bad = 9999\n",
		"Loud.tla": "---- MODULE Loud ----\nEXTENDS Naturals, TLC\nVARIABLE x\nInit == x = 0\n" +
			"Next == PrintT(<<\"at\", x>>) /\\ x' = (x + 1) % 2\nSafe == x < 2\n====\n",
		"Loud.cfg": "INIT Init\nNEXT Next\nINVARIANT Safe\n",
		"a.yaml":   "name: a\nmodel: Counter.tla\ngrid:\n- {Max: 4}\n- {Max: 100, Bad: 60}\n- {Max: 5, Bad: 1}\n",
		"b.yaml":   "name: b\nmodel: Counter.tla\ngrid:\n- {Max: [5, 6]}\n",
		"c.yaml":   "name: c\nmodel: Counter.tla\nset: {Bad: 2}\n",
		"d.yaml":   "name: d\nmodel: Loud.tla\n",
		"e.yaml":   "name: e\nmodel: two-phase-commit\nvariant: fickle\nset: {managers: 2}\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestASuiteKeepsItsOrderWithAnyWorkers(t *testing.T) {
	testtier.Long(t)
	dir := counterSuite(t)
	for _, limit := range []string{"--memory=4GiB", "--timeout=1h"} {
		out := sameForAnyWorkers(t, "check", dir, "-o", "OUT", limit)
		if strings.Count(out, "skipped, because a has a counterexample") != 2 || !strings.Contains(out, "Bad=60") || strings.Count(out, `<<"at", 1>>`) != 1 {
			t.Errorf("%s:\n%s", limit, out)
		}
	}
}

// With 16 workers, each search has less memory than the second point needs.
func TestAShareOfMemoryChangesNoResult(t *testing.T) {
	testtier.Long(t)
	dir := counterSuite(t)
	spec := filepath.Join(dir, "large.yaml")
	if err := os.WriteFile(spec, []byte("name: large\nmodel: Counter.tla\ngrid:\n- {Max: [4, 1500, 5]}\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if out := sameForAnyWorkers(t, "check", spec, "--memory=256MiB"); !strings.Contains(out, "also at 3 grid points (exit 0)") {
		t.Error(out)
	}
}

func TestATableIsTheSameWithAnyWorkers(t *testing.T) {
	testtier.Long(t)
	sameForAnyWorkers(t, "compare", "--records=1", "--replicas=2")
	sameForAnyWorkers(t, "compare", "--records=1", "--replicas=2", "legacy", "epoch", "-o", "OUT")
}

func TestAReleaseIsTheSameWithAnyWorkers(t *testing.T) {
	testtier.Long(t)
	twoBugs := []string{"--release=4.3", "--set=reapply_same_partition_epoch=off", "--check=every-hw-within-isr"}
	question := testtier.Pick(twoBugs, []string{"--release=3.9"})
	sameForAnyWorkers(t, append([]string{"check", "-o", "OUT"}, question...)...)
}
