package compare_test

// These tests cover the first guarantee, which has two invariants.

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

const (
	neverLost = "Committed offsets are never lost"

	smallCluster = " --mode elr --replicas 2 --min-isr 1 --crashes 0 --records 1"

	// These arguments vary the starter spec of smallCluster.
	nothingLost   = " specs/replication.yaml"
	bothPartsFail = nothingLost + " --set power_failures=1"
	lastCopyLost  = bothPartsFail + " --set recovery=none" // No broker leads afterward.
)

// editStarter writes a starter spec without the given text, and replaces its controls by ending.
func editStarter(t *testing.T, flags, without, ending string) {
	t.Helper()
	t.Chdir(t.TempDir())
	mc(t, "init"+flags, judge.OK)
	const file = "specs/replication.yaml"
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	text, _, _ := strings.Cut(strings.Replace(string(data), without, "", 1), "controls:")
	if err := os.WriteFile(file, []byte(text+ending), 0o666); err != nil {
		t.Fatal(err)
	}
}

// writeLastCopySpec writes a spec that expects a violation of the guarantee, of which only the second part fails.
func writeLastCopySpec(t *testing.T) {
	t.Helper()
	const spec = `name: last-copy
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 1, recovery: none}
check: [committed offsets are never lost]
expect: {committed offsets are never lost: violated}
`
	if err := os.WriteFile("last-copy.yaml", []byte(spec), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestGuaranteeCountsOnce(t *testing.T) {
	testtier.Long(t)
	editStarter(t, smallCluster, "", "")
	for _, c := range []struct {
		command string
		code    judge.Code
		answer  string
	}{
		{"simulate --mode legacy --seed 1 --workers 1", judge.Safety, `of 3 guarantees violated`},
		{"simulate --mode elr --walks 50 --seed 1", judge.OK, `no violation seen`},
		{"simulate --seed 1" + lastCopyLost, judge.Safety, `1 of 2 guarantees violated`},
		{"check -v" + nothingLost, judge.OK, `2 of 2 guarantees hold`},
		{"check -v" + lastCopyLost, judge.Safety, `1 of 2 guarantees violated`},
		{"check --expect CommittedNeverLost=holds" + nothingLost, judge.OK, `2 of 2 guarantees hold`},
		{"check kip-101-data-loss --check CommittedNeverLost", judge.Safety, `1 of 1 guarantee violated`},
	} {
		if text := mc(t, c.command, c.code, c.answer); strings.Count(text, neverLost) != 1 {
			t.Errorf("%s: want one row for the guarantee:\n%s", c.command, text)
		}
	}
	mc(t, "check specs kip-101-data-loss", judge.OK, `replication +2 of 2 guarantees hold`)
}

func TestMatrixHasOneRowForTheGuarantee(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	writeLastCopySpec(t)
	const command = "matrix last-copy.yaml -q --no-cache --columns kip-966" // The column turns recovery on.
	mc(t, command, judge.OK, `\nlast-copy +violated in 8 steps`, `property: committed offsets never lost`)

	var table matrix.Table
	if err := json.Unmarshal([]byte(mc(t, command+" --json", judge.OK)), &table); err != nil || len(table.Rows) != 2 {
		t.Fatalf("got %d rows, want one for each part; error: %v", len(table.Rows), err)
	}
	table.Rows[0].Cells[0] = matrix.Cell{Verdict: matrix.Holds}
	var text strings.Builder
	if err := table.Text(&text, report.Style{}); err != nil || !strings.Contains(text.String(), "last-copy  violated in 4 steps") {
		t.Errorf("want the second part's violation; error: %v\n%s", err, &text)
	}
}

func TestOnePartHasItsOwnName(t *testing.T) {
	testtier.Long(t)
	editStarter(t, smallCluster, "", "")
	for _, command := range []string{"check", "simulate --walks 2000 --seed 1"} {
		for _, part := range []string{"committed-on-leader", "committed-somewhere"} {
			for flags, code := range map[string]judge.Code{nothingLost: judge.OK, bothPartsFail: judge.Safety} {
				if text := mc(t, command+flags+" --check "+part, code, part); strings.Contains(text, neverLost) {
					t.Errorf("%s of %s prints the whole guarantee:\n%s", command, part, text)
				}
			}
		}
	}
}

func TestExpectedViolationOfEitherPart(t *testing.T) {
	testtier.Long(t)
	editStarter(t, smallCluster, "", "")
	const expect = " --expect CommittedNeverLost=violated"
	for _, selection := range []string{"", " --check CommittedNeverLost", " --check committed-on-leader"} {
		mc(t, "check"+lastCopyLost+selection+expect, judge.OK, `violated, as expected`, neverLost, `\(committed-somewhere\)`)
		mc(t, "check"+nothingLost+selection+expect, judge.Unmet, neverLost+`, expected FAILS`)
	}
	mc(t, "check --check CommittedNeverLost"+bothPartsFail+expect, judge.OK, `\(committed-on-leader\)`)
	mc(t, "check --max-states 2"+lastCopyLost+expect, judge.Inconclusive)
	mc(t, "check"+lastCopyLost+expect+":2", judge.Unmet)
	mc(t, "check"+lastCopyLost+expect+" --expect committed-somewhere=holds", judge.Safety)
	mc(t, "check"+lastCopyLost+" --expect CommittedNeverLost=holds", judge.Safety)
	mc(t, "check"+lastCopyLost+" --expect committed-on-leader=violated", judge.Safety, `holds +committed-on-leader, expected FAILS`)

	writeLastCopySpec(t)
	mc(t, "check last-copy.yaml", judge.OK, `1 of 1 guarantee violated, as expected`)
	mc(t, "simulate last-copy.yaml --seed 1", judge.OK, `violated, as expected`, `\(committed-somewhere\)`)
}

func TestControlViolatesBothParts(t *testing.T) {
	testtier.Long(t)
	editStarter(t, " --mode elr --replicas 2 --power-failures 1 --records 1", "", `controls:
  both: {set: {elr: off}, violates: [committed-on-leader, committed-somewhere]}
  either: {set: {min_insync_replicas: 1, recovery: none}, violates: CommittedNeverLost}
`)
	mc(t, "check specs", judge.OK, `control both: the check fails as required`, `control either: the check fails as required`)
}

func TestStarterWithOnePart(t *testing.T) {
	testtier.Long(t)
	editStarter(t, smallCluster, "  - committed-somewhere\n", "")
	const safe = "check specs --set recovery=none"
	mc(t, "check specs --strict", judge.OK, `holds +committed-on-leader`, `Not checked: committed-somewhere`)
	mc(t, safe+" --strict", judge.OK)
	mc(t, safe+" --set power_failures=1", judge.Safety, `Counterexample \(committed-somewhere\)`)
	mc(t, safe+" --set power_failures=1 --check committed-on-leader", judge.OK)
}
