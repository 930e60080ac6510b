package starter_test

import (
	"os"
	"strings"
	"testing"

	"mc/internal/testtier"
	"mc/run/verdict"
)

func TestSuiteChecksFailover(t *testing.T) {
	testtier.Long(t)
	for rule, conjunct := range map[string]string{
		"no election while a broker is fenced":       `controller.leader \\in Up is false`,
		"an election waits for the whole ELR":        `controller.leader \\in Up is false`,
		"the high watermark waits for every replica": `hw\[r\] = Leo\(r\) is false`,
	} {
		t.Run(rule, func(t *testing.T) {
			project(t, rule)
			mc(t, "check -q specs/tla-grid-serving.yaml", verdict.Liveness, conjunct)
		})
	}
}

func TestInitAddsChecksToAnEarlierFolder(t *testing.T) {
	testtier.Long(t)
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../../../internal/testdata/released/ae62ed74/init")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	const grid, added = "specs/tla-grid-invariants.yaml", "specs/tla-grid-invariants-added.yaml"
	before := read(t, grid)
	if out := mc(t, "init --module", verdict.OK, `Wrote specs.tla-grid-serving.yaml`); strings.Count(out, "Wrote") != 4 || read(t, grid) != before {
		t.Errorf("want a module, its configuration and two specs beside the old files:\n%s", out)
	}
	if text := read(t, added); strings.Count(text, "  - {") != 1 || !strings.Contains(text, "MaxRecords: 2") {
		t.Errorf("want only the new row:\n%s", text)
	}
	mc(t, "check -q "+added, verdict.OK)
	mc(t, "init --module", verdict.Usage, "already exist")
}
