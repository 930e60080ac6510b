package compare_test

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func TestMainCheckNeedsTheDivergenceCheck(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const small = " --mode epoch --replicas 2 --min-isr 1 --crashes 0"
	mc(t, "check --strict"+small, judge.OK, `3 of 3 guarantees hold`)
	mc(t, "check --set skip_divergence_check=on"+small, judge.Safety, `FAILS \(\d+ steps\) +Replicas never disagree`)
	mc(t, "check --set skip_divergence_check=on --records 1 --strict"+small, judge.OK, `With one record, logs cannot diverge`)
	mc(t, "init"+small, judge.OK)
	mc(t, "check specs --strict", judge.OK, `control without-divergence-check: the check fails as required`)
	mc(t, "check specs --set skip_divergence_check=on", judge.Safety, `Changed: skip_divergence_check=on`)
}

func TestDefaultPropertiesWarnAboutOneRecord(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const spec = "{name: one, model: kafka, generation: kip-101, set: {replicas: 2, process_crashes: 1}}"
	if err := os.WriteFile("one.yaml", []byte(spec), 0o600); err != nil {
		t.Fatal(err)
	}
	mc(t, "check one.yaml --strict", judge.Inconclusive, `With one record, logs cannot diverge`)
	mc(t, "check one.yaml --json", judge.OK, `With one record, logs cannot diverge`)
	// This widening reaches its limit before it has searched two records.
	mc(t, "check one.yaml --check log-matching-below-hw --widen --max-states 2000", judge.OK, `With one record, logs cannot diverge`)
}

func TestOneRecordIsNoPass(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const epoch = "check --mode epoch --replicas 2 "
	const tooLarge = `(?s)incomplete.*only a search with 1 record passed.*2 records.*--crashes 1 --records 1`
	// One record needs 1,679 states, and two records need 6,016.
	mc(t, epoch+"--max-states 3000 --strict", judge.Inconclusive, tooLarge)
	mc(t, epoch+"--max-states 3000 --json", judge.Inconclusive, `"records":2`, `"kind":"small-bounds"`)
	mc(t, epoch+"--max-states 3000 --report junit=junit.xml", judge.Inconclusive, tooLarge)
	if junit, err := os.ReadFile("junit.xml"); !strings.Contains(string(junit), "only a search with 1 record") {
		t.Errorf("the CI report lacks the omission (%v):\n%s", err, junit)
	}
	mc(t, epoch+"--max-states 2000 --never hw(b)>leo(b)", judge.Inconclusive, `2 records`) // This predicate needs 2,290.
	mc(t, epoch+"--max-states 300 --check log-matching-below-hw", judge.Inconclusive, `2 records`)
	mc(t, epoch+"--records 1 --check log-matching-below-hw --strict", judge.Unmet, `vacuous +Replicas never disagree`)
	mc(t, epoch+"--max-states 3000 --records 2", judge.Inconclusive, `2 records`)
	mc(t, epoch+"--max-depth 4 --never leo(b)=2", judge.Safety, `2 records`)
	mc(t, epoch+"--max-states 3000 --never leo(b)=2", judge.Safety, `2 records`)
	mc(t, epoch+"--max-states 30000", judge.OK, `3 of 3 guarantees hold`, `2 records`)
	mc(t, epoch+"--max-states 30000 --set fetch_records=2", judge.OK, `2 records`)
	mc(t, "compare epoch --replicas 2 --max-states 4000", judge.Inconclusive, `Checked: .*2 records`, `1 crash +incomplete \[1\]`, `\[1\] Only a search with 1 record passed`)
}

func TestResumedRunReachesTwoRecords(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const epoch = "check --mode epoch --replicas 2 --dir run "
	mc(t, epoch+"--max-depth 5", judge.Inconclusive)
	mc(t, epoch+"--resume", judge.OK, `3 of 3 guarantees hold`)
	mc(t, epoch+"--max-depth 5", judge.Inconclusive)
	mc(t, epoch+"--resume --max-states 3000", judge.Inconclusive, `2 records`)
	mc(t, epoch+"--resume", judge.OK, `2 records`)
	mc(t, epoch+"--max-depth 5 --records 2", judge.Inconclusive)
	mc(t, epoch+"--resume --records 2 -v", judge.OK, `3 of 3 guarantees hold`, ` 6,016 distinct`)
	mc(t, epoch+"--max-states 30000", judge.OK, `2 records`)
	mc(t, "run show run", judge.Usage)
}

func TestKnownLossesAreOmissions(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	text := mc(t, "check --mode legacy --replicas 2 --set planned_elections=0 --strict", judge.Inconclusive, `3 of 3 guarantees hold; legacy mode is still unsafe`)
	mc(t, "mc check "+after(text, "  mc check "), judge.Safety, `Kafka 0.10.2`)
	mc(t, "check --mode legacy --replicas 2 --set planned_elections=0 --json", judge.OK, `"kind":"small-bounds".*still unsafe`)
	mc(t, "check --release 3.5 --replicas 1 --strict", judge.Inconclusive, `late-metadata-update`, `reelected-leader-stale-offsets`)
	mc(t, "check --release 3.5 --replicas 1 --strict --never hw(b)>leo(b)", judge.OK)
	mc(t, "init --release 2.0 --replicas 1", judge.OK)
	mc(t, "check specs --strict", judge.Inconclusive, `other bounds have known violations`)

	var d document.Comparison
	if err := json.Unmarshal([]byte(mc(t, "compare -q --json 0.11 legacy elr --replicas 1 --crashes 0", judge.OK)), &d); err != nil {
		t.Fatal(err)
	}
	for i, want := range []int{3, 3, 0} {
		if got := d.Cells[i].Omissions; len(got) != want {
			t.Errorf("cell %d has the omissions %v, want %d", i, got, want)
		}
	}
}

func TestRestartInStepsKeepsTheVerdict(t *testing.T) {
	testtier.Long(t)
	mc(t, "check --mode elr --replicas 2 --power-failures 1 --set restart=in-steps", judge.OK, `running and registered`)
}

func TestOwnPropertiesUseTheSameFormat(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc(t, "init --mode epoch --replicas 2", judge.OK)
	for _, subject := range []string{"check --mode epoch --replicas 2 ", "check specs "} {
		for flags, want := range map[string]struct {
			code    judge.Code
			pattern string
		}{
			"--never hw(b)>leo(b)":                               {judge.OK, `holds +never: hw`},
			"--never leader=b2":                                  {judge.Safety, `FAILS \(1 step\) +never: leader=b2`},
			"--never leo(b2)>leo(b1)":                            {judge.Safety, `FAILS \(\d+ steps\)`}, // Symmetry would swap the brokers.
			"--never leader_epoch=3":                             {judge.Safety, `FAILS \(\d+ steps\)`}, // State reduction would renumber the epoch.
			"--goal hw(b)=2":                                     {judge.OK, `reached \(\d+ steps\) +goal: hw`},
			"--goal hw(b)=3":                                     {judge.Unmet, `1 of 1 goal unreachable`},
			"--check log-epochs-monotone":                        {judge.OK, `holds +log-epochs-monotone`},
			"--set next_leader=in-order":                         {judge.OK, `Changed: next_leader=in-order`},
			"--set power_failures=1 --check committed-on-leader": {judge.Safety, `1 of 1 invariant violated`},
		} {
			mc(t, subject+flags, want.code, `^(replication in )?epoch mode.*\nChecked: `, want.pattern)
		}
		mc(t, subject+"--never leader=b2 --symmetry on", judge.Usage, `may refer to a specific participant`)
	}
	mc(t, "check specs --mode elr --set power_failures=1 --crashes 0", judge.OK, `log end offset \*`, `Not checked: .* \d+ known violations`)
	mc(t, "check specs --mode elr --power-failures 1 --crashes 0 --expect every-hw-within-running-isr=holds", judge.OK)
	mc(t, "matrix specs/replication.yaml --columns kip-966", judge.OK)
	mc(t, "check specs --mode elr --power-failures 1 --check every-hw-within-isr", judge.Safety, `Check every-hw-within-running-isr instead`)

	spec, err := os.ReadFile("specs/replication.yaml")
	if err == nil {
		err = os.WriteFile("specs/replication.yaml", append(spec, "never:\n  second-leads: leader = b2\n"...), 0o666)
	}
	if err != nil {
		t.Fatal(err)
	}
	mc(t, "check specs", judge.Safety, `holds +Committed offsets`, `FAILS \(1 step\) +second-leads`)
}

func TestCitedProofsPass(t *testing.T) {
	testtier.Long(t)
	mc(t, "check --mode epoch --replicas 5 --max-states 100", judge.Inconclusive, `stopped early`)
	for _, line := range []string{"check --mode epoch --replicas 2 --set lag_timeouts=0", "check --mode elr --replicas 2 --power-failures 2", "check --mode legacy --replicas 1",
		"check --mode epoch --replicas 2", "check --mode epoch --max-states 10", // The guard would cost more than these.
		"check --mode elr --replicas 5 --min-isr 3 --crashes 1 --power-failures 2 --max-states 10"} {
		var out strings.Builder
		if execute(line, &out); strings.Contains(out.String(), "Proved") {
			t.Errorf("%s cites a proof:\n%s", line, &out)
		}
	}
	commands := map[string]bool{}
	for _, flags := range []string{"epoch --crashes 1", "elr --crashes 2", "elr --power-failures 1"} {
		var out strings.Builder
		execute("compare -q -v --replicas 2 --records 1 "+flags, &out)
		commands["prove "+after(out.String(), "  mc prove ")] = true
	}
	if len(commands) != 3 || commands["prove "] {
		t.Fatalf("the results cite %v", commands)
	}
	for command := range commands {
		t.Run(command, func(t *testing.T) {
			testtier.FullOnly(t)
			mc(t, command+" -q --strict", judge.OK)
		})
	}
}

// The commands of a large table reproduce its failures, and a check never passes by a citation.
func TestCommandsOfALargeTable(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const size = " --replicas 4 --min-isr 3 --power-failures 1"
	var d document.Comparison
	if err := json.Unmarshal([]byte(mc(t, "compare epoch elr -q --json"+size, judge.OK)), &d); err != nil {
		t.Fatal(err)
	}
	if fails, holds := d.Cells[0].Guarantees[2], d.Cells[1].Guarantees[2]; fails.Evidence != "restricted-search" ||
		fails.Bounds["session_recoveries"] != 2 || holds.Verdict != "holds" || holds.Evidence != "cited-theorem" {
		t.Errorf("the cells have %+v and %+v", fails, holds)
	}
	text := mc(t, d.Cells[0].Command+" -o t.json", judge.Safety, `3 of 3 guarantees violated`, `may not be the shortest`)
	text = mc(t, after(text, "See the fix: ")+" --strict", judge.OK)
	mc(t, "compare "+after(text, "mc compare "), judge.OK, `proved: mc cites .* has not searched this size`)
	mc(t, d.Cells[1].Command+" --max-states 1000", judge.Inconclusive)
	mc(t, "compare elr --max-states 1000"+size, judge.Inconclusive, `smaller search of the model is incomplete`)
}

func TestPassNamesFaultsThatFail(t *testing.T) {
	testtier.Long(t)
	for _, flags := range []string{"epoch --replicas 1", "epoch --replicas 2", "elr --replicas 1", "elr --replicas 2", "elr --min-isr 3"} {
		text := mc(t, "check -q --records 1 --crashes 0 --mode "+flags, judge.OK)
		mc(t, after(text, "Other faults lose a record: "), judge.Safety, `FAILS .*Committed offsets`)
	}
}

// A failure is an omission only if the user has set the bound that excludes it.
func TestReturningBrokersQualifyASpec(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc(t, "init --mode legacy --crashes 0", judge.OK)
	mc(t, "check specs --check log-matching-below-hw --strict --set session_recoveries=0 --set planned_elections=0 --set controlled_shutdowns=0", judge.Inconclusive, `set session_recoveries=1`)
	mc(t, "check specs --check log-matching-below-hw", judge.Safety)
}

func TestReturningBrokersInARelease(t *testing.T) {
	testtier.Long(t)
	const release = "check --release 3.9 --replicas 2 --min-isr 1 --crashes 0 --check committed-on-leader"
	mc(t, release, judge.Safety, `found\sthis\sfailure\s+with\s+session_recoveries=1`)
	mc(t, release+" --set session_recoveries=0", judge.OK, `session_recoveries=1`)
}

// Without recovery, the controller elects no leader after the only copy of a record is lost.
func TestLossWithoutLeader(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const faults = " --replicas 2 --min-isr 1 --power-failures 1 --records 1"
	const elr, fails = "check --mode elr" + faults, `FAILS \(\d+ steps\) +Committed offsets are never lost\n`
	mc(t, "init --mode elr --replicas 2 --min-isr 1 --crashes 0 --records 1", judge.OK)
	for _, command := range []string{
		elr + " --set recovery=none",
		elr + " --set recovery=none --check CommittedNeverLost",
		elr + " --set recovery=none --dir run",
		"check --release 3.9 --set elr=on --set unclean_restart_leaves_isr=on --set session_recoveries=0" + faults,
		"check specs --set recovery=none --set power_failures=1",
	} {
		mc(t, command, judge.Safety, `1 of [12] guarantees? violated`, fails, `Counterexample \(committed-somewhere\)`)
	}
	mc(t, elr, judge.Safety, fails, `Counterexample \(committed-on-leader\)`)
	mc(t, elr+" --check CommittedNeverLost", judge.Safety, fails, `Counterexample \(committed-on-leader\)`)
	mc(t, elr+" --set recovery=none --check committed-on-leader --strict", judge.OK, `Not checked: committed-somewhere`)
	mc(t, elr+" --set recovery=none --check committed-on-leader,K01b", judge.Safety, `holds +committed-on-leader`, `FAILS .* committed-somewhere`)
}

func TestExplicitDefaultKeepsTheVerdict(t *testing.T) {
	testtier.Long(t)
	const legacy = "check --mode legacy --crashes 0 --check log-matching-below-hw --set "
	mc(t, legacy+"min.insync.replicas=2", judge.Safety, `session_recoveries=1`)
}

func TestExpectedPassUsesTheCoarseModel(t *testing.T) {
	testtier.Long(t)
	text := mc(t, "check -q --mode elr --json", judge.OK, `coarse state reduction`, `"Respond":`)
	if strings.Contains(text, "never possible") {
		t.Errorf("the result calls a merged action impossible:\n%s", text)
	}
}
