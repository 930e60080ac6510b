package compare_test

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"mc/internal/comparejson"
	"mc/internal/testtier"
	"mc/run/verdict"
)

func TestMainCheckNeedsTheDivergenceCheck(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const small = " --mode epoch --replicas 2 --min-isr 1 --crashes 0"
	mc(t, "check --strict"+small, verdict.OK, `3 of 3 guarantees hold`)
	mc(t, "check --set skip_divergence_check=on"+small, verdict.Safety, `FAILS \(\d+ steps\) +Replicas never disagree`)
	mc(t, "check --set skip_divergence_check=on --records 1 --strict"+small, verdict.OK, `With one record, logs cannot diverge`)
	mc(t, "init"+small, verdict.OK)
	mc(t, "check specs --strict", verdict.OK, `control without-divergence-check: the check fails as required`)
	mc(t, "check specs --set skip_divergence_check=on", verdict.Safety, `Changed: skip_divergence_check=on`)
}

func TestFallbackToOneRecord(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const epoch = "check --mode epoch --replicas 2 "
	const tooLarge = `(?s)1 record.*logs cannot diverge.*too large.*add --records 2`
	// One record needs 1,679 states, and two records need 6,016.
	mc(t, epoch+"--max-states 3000 --strict", verdict.OK, `2 of 2 guarantees hold`, tooLarge)
	mc(t, epoch+"--max-states 3000 --json", verdict.OK, `"records":1`, `logs cannot diverge`)
	mc(t, epoch+"--max-states 3000 --report junit=junit.xml", verdict.OK, tooLarge)
	mc(t, epoch+"--max-states 3000 --records 2", verdict.Inconclusive, `2 records`)
	mc(t, epoch+"--max-depth 4 --never leo(b)=2", verdict.Safety, `2 records`)
	mc(t, epoch+"--max-states 3000 --never leo(b)=2", verdict.Safety, `2 records`)
	mc(t, epoch+"--max-states 30000", verdict.OK, `3 of 3 guarantees hold`, `2 records`)
	mc(t, epoch+"--max-states 30000 --set fetch_records=2", verdict.OK, `2 records`)
	mc(t, "compare epoch --replicas 2 --max-states 4000", verdict.OK, `Bounds: .*2 records`, `1 crash +not checked \[1\]`, `\[1\] With one record`)
}

func TestResumedRunReachesTwoRecords(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const epoch = "check --mode epoch --replicas 2 --dir run "
	mc(t, epoch+"--max-depth 5", verdict.Inconclusive)
	mc(t, epoch+"--resume", verdict.OK, `3 of 3 guarantees hold`)
	mc(t, epoch+"--max-depth 5", verdict.Inconclusive)
	mc(t, epoch+"--resume --max-states 3000", verdict.OK, `1 record`, `add --records 2`)
	mc(t, epoch+"--max-depth 5 --records 2", verdict.Inconclusive)
	mc(t, epoch+"--resume --records 2", verdict.OK, `3 of 3 guarantees hold`, `all 6016 states`)
	mc(t, epoch+"--max-states 30000", verdict.OK, `2 records`)
	mc(t, "run show run", verdict.Usage)
}

func TestKnownLossesAreOmissions(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	text := mc(t, "check --mode legacy --replicas 2 --strict", verdict.Inconclusive, `holds \[1\] +Committed`)
	mc(t, "mc check "+after(text, "  mc check "), verdict.Safety, `Kafka 0.10.2`)
	mc(t, "check --mode legacy --replicas 2 --json", verdict.OK, `"kind":"small-bounds".*still unsafe`)
	mc(t, "check --release 3.5 --replicas 1 --strict", verdict.Inconclusive, `late-metadata-update`, `reelected-leader-stale-offsets`)
	mc(t, "check --release 3.5 --replicas 1 --strict --never hw(b)>leo(b)", verdict.OK)
	mc(t, "init --release 2.0 --replicas 1", verdict.OK)
	mc(t, "check specs --strict", verdict.Inconclusive, `other bounds have known violations`)

	var d comparejson.Document
	if err := json.Unmarshal([]byte(mc(t, "compare -q --json 0.11 legacy elr --replicas 1 --crashes 0", verdict.OK)), &d); err != nil {
		t.Fatal(err)
	}
	for i, want := range []int{3, 3, 0} {
		if got := d.Cells[i].Omissions; len(got) != want {
			t.Errorf("cell %d has the omissions %v, want %d", i, got, want)
		}
	}
}

func TestRestartInStepsKeepsTheVerdict(t *testing.T) {
	mc(t, "check --mode elr --replicas 2 --power-failures 1 --set restart=in-steps", verdict.OK, `once it has registered`)
}

func TestOwnPropertiesUseTheSameFormat(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc(t, "init --mode epoch --replicas 2", verdict.OK)
	for _, subject := range []string{"check --mode epoch --replicas 2 ", "check specs "} {
		for flags, want := range map[string]struct {
			code    verdict.Code
			pattern string
		}{
			"--never hw(b)>leo(b)":                               {verdict.OK, `holds +never: hw`},
			"--never leader=b2":                                  {verdict.Safety, `FAILS \(1 step\) +never: leader=b2`},
			"--never leo(b2)>leo(b1)":                            {verdict.Safety, `FAILS \(\d+ steps\)`}, // Symmetry would swap the brokers.
			"--never leader_epoch=3":                             {verdict.Safety, `FAILS \(\d+ steps\)`}, // State reduction would renumber the epoch.
			"--goal hw(b)=2":                                     {verdict.OK, `reachable \(\d+ steps\) +goal: hw`},
			"--goal hw(b)=3":                                     {verdict.Unmet, `1 of 1 check failed`},
			"--check log-epochs-monotone":                        {verdict.OK, `holds +log-epochs-monotone`},
			"--set next_leader=in-order":                         {verdict.OK, `Changed: next_leader=in-order`},
			"--set power_failures=1 --check committed-on-leader": {verdict.Safety, `1 of 1 guarantee violated`},
		} {
			mc(t, subject+flags, want.code, `^epoch mode.*\nMode: `, want.pattern)
		}
		mc(t, subject+"--never leader=b2 --symmetry on", verdict.Usage, `may refer to a specific participant`)
	}
	mc(t, "check specs --mode elr --set power_failures=1 --crashes 0", verdict.OK, `log end offset \*`, `exclude \d+ known violations`)
	mc(t, "check specs --mode elr --power-failures 1 --crashes 0 --expect every-hw-within-running-isr=holds", verdict.OK)
	mc(t, "matrix specs/replication.yaml --columns kip-966", verdict.OK)
	mc(t, "check specs --mode elr --power-failures 1 --check every-hw-within-isr", verdict.Safety, `Check every-hw-within-running-isr instead`)

	spec, err := os.ReadFile("specs/replication.yaml")
	if err == nil {
		err = os.WriteFile("specs/replication.yaml", append(spec, "never:\n  second-leads: leader = b2\n"...), 0o666)
	}
	if err != nil {
		t.Fatal(err)
	}
	mc(t, "check specs", verdict.Safety, `holds +Committed offsets`, `FAILS \(1 step\) +second-leads`)
}

func TestCitedProofsPass(t *testing.T) {
	testtier.Long(t)
	mc(t, "check --mode epoch --replicas 5 --max-states 100", verdict.Inconclusive, `(?s)stopped early.*mc prove .*--any Replicas`)
	for _, line := range []string{"check --mode epoch --replicas 2 --set lag_timeouts=0", "check --mode elr --replicas 2 --power-failures 2", "check --mode legacy --replicas 1",
		"check --mode elr --replicas 5 --min-isr 3 --crashes 1 --power-failures 2 --max-states 10"} {
		var out strings.Builder
		if execute(line, &out); strings.Contains(out.String(), "Proved") {
			t.Errorf("%s cites a proof:\n%s", line, &out)
		}
	}
	commands := map[string]bool{}
	for _, flags := range []string{"--mode epoch --replicas 2", "--mode elr --replicas 2 --crashes 2 --max-states 10", "--mode elr --power-failures 1 --max-states 10",
		"--mode elr --replicas 5 --min-isr 3 --crashes 1 --power-failures 1 --max-states 10"} {
		var out strings.Builder
		execute("check "+flags, &out)
		commands["prove "+after(out.String(), "  mc prove ")] = true
	}
	if len(commands) != 3 || commands["prove "] {
		t.Fatalf("the results cite %v", commands)
	}
	for command := range commands {
		t.Run(command, func(t *testing.T) {
			testtier.FullOnly(t)
			mc(t, command+" -q --strict", verdict.OK)
		})
	}
}
