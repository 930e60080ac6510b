package main

import (
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// Kafka 3.5 includes KIP-903. Its implementation introduced KAFKA-15221.
func TestFixIsMissingFromTheRelease(t *testing.T) {
	testtier.Long(t)
	out := matchOutput(t, strings.Fields("check kafka-14139-broken --set generation=3.5 --set max_leader_epoch=2"), 12,
		`^Fixed by KAFKA-15221: `)
	if strings.Contains(out, "KIP-903") || strings.Contains(out, "fsync") {
		t.Errorf("the output names an unrelated fix:\n%s", out)
	}
}

// The scenario of another bug also tests a version with KIP-903, but that bug is not the cause.
func TestFixOfAWholeVersionKeepsItsTicket(t *testing.T) {
	testtier.Long(t)
	out := matchOutput(t, strings.Fields("check kafka-14139-broken --check committed-on-leader"), 12, `^Fixed by KIP-903: `)
	if strings.Contains(out, "KAFKA-14372") {
		t.Errorf("the output names an unrelated bug:\n%s", out)
	}
}

func TestMatrixNamesTheRightCause(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct{ spec, column, want, wrong string }{
		{"kafka-10432-broken", "2.8", "KAFKA-13141", "KAFKA-18106"},
		{"kafka-10778-search-broken", "2.8", "KAFKA-13141", "KAFKA-18106"},
		{"kafka-15665-search-broken", "4.3", `(?s)4\.3,\s+Kafka\s+deliberately.*KAFKA-19975`, "the scenario sets"},
		{"kafka-2729-progress-idle-follower-broken", "0.11", `(?s)not\s+the\s+only\s+cause.*leader_misses_isr_updates=off`, "identify"},
	} {
		if out := matchOutput(t, []string{"matrix", c.spec, "--no-cache", "--columns", c.column}, 0, c.want); strings.Contains(out, c.wrong) {
			t.Errorf("%s in %s: the output contains %q:\n%s", c.spec, c.column, c.wrong, out)
		}
	}
}

// In Kafka 0.11, the spec's trace survives KIP-279. Disabling unclean elections would only hide the bug,
// and the same faults still cause the violation with fence_fetch=on.
func TestCheckNamesTheFixThatAReleaseNeeds(t *testing.T) {
	testtier.Long(t)
	matchOutput(t, strings.Fields("check kafka-6361-broken --release 0.11"), 12, `^Fixed by KIP-595: `,
		`^See the fix: .*\.json --set truncation=on-fetch$`)
	matchOutput(t, strings.Fields("check kafka-6361-broken --release 0.11 --set fence_fetch=on"), 12, `FAILS`)
}

func TestMatrixNamesTheFixesOfCheck(t *testing.T) {
	testtier.Long(t)
	matchOutput(t, strings.Fields("matrix two-power-failures --columns 4.3"), 0, `fsync_each_write=on`)
	// The counterexample of the second row survives the fix of KAFKA-7415.
	matchOutput(t, strings.Fields("check kafka-7415-broken --release 2.0 --check remote-prefix-matches"), 12,
		`no\srun\swithin\sthese\sbounds`, `--set truncation=on-fetch$`)
	out := matchOutput(t, strings.Fields("matrix kafka-7415-broken --no-cache --columns 2.0"), 0, `register_epoch_on_election=on`, `violated in 10 steps \[`)
	if strings.Contains(out, "reelection_resets_follower_state") {
		t.Errorf("the matrix blames another bug:\n%s", out)
	}
}

// Every release up to 3.3 violates this property. A mixture with the rules of 3.5 passes even without KIP-320.
func TestMatrixPrefersTheFixesOfANearVersion(t *testing.T) {
	testtier.Long(t)
	out := matchOutput(t, strings.Fields("matrix kafka-6880-broken --columns 2.0 --causes"), 0, `fence_fetch=on`)
	if strings.Contains(out, "KIP-595") {
		t.Errorf("the matrix credits a later design:\n%s", out)
	}
}

// No table records this cell, and a proposal of mc also stops its counterexample.
func TestMatrixNamesOneFix(t *testing.T) {
	testtier.Long(t)
	for _, flag := range []string{"", "--causes"} {
		out := matchOutput(t, strings.Fields("matrix kip-101-data-loss --no-cache --columns kip-903 -v "+flag), 0, `this\s+fix\s+is\s+strict_min_isr_hw=on\.`)
		if isConfirmed := !strings.Contains(out, "checked only"); isConfirmed != (flag != "") || strings.Contains(out, "reapply_same_partition_epoch") {
			t.Errorf("with %q, the matrix names another fix or misstates its evidence:\n%s", flag, out)
		}
	}
}

// These versions have a second bug, which the version of the row's spec has fixed. No result is recorded for this limit.
func TestMatrixPrefersTheProtocolOfTheRow(t *testing.T) {
	for cell, want := range map[string]string{
		"kafka-9539-search-broken --columns kip-101":   `stop_replica_without_epoch=off and fence_fetch=on`,
		"kafka-6361-progress-broken --columns kip-279": `fence_epoch_requests=on`,
	} {
		out := matchOutput(t, strings.Fields("matrix -v --causes --max-states 1999999 "+cell), 0)
		for _, change := range strings.Split(want, " and ") {
			if !strings.Contains(out, change) {
				t.Errorf("the fix of %s lacks %s:\n%s", cell, change, out)
			}
		}
	}
}

// A halt fails the audit of a reduction a few states before that search would find a stall.
func TestFailedAuditLeavesOneCounterexample(t *testing.T) {
	args := append(strings.Fields("check --release 0.10.2 --replicas 2 --min-isr 1 --records 1 --power-failures 1 --workers 1 --no-cache"),
		"--eventually-always", "log(leader) contains committed")
	first := matchOutput(t, args, 13)
	for range 5 {
		if again := matchOutput(t, args, 13); again != first {
			t.Fatalf("got\n%s\nand then\n%s", first, again)
		}
	}
}

// The diagnosis names other fixes for these cells, but the recorded ones still work.
func TestStrictMatrixRetestsRecordedFixes(t *testing.T) {
	testtier.Long(t)
	matchOutput(t, strings.Fields("matrix -v --no-cache --causes --strict kafka-15665-search-broken --columns 4.3"), 0, "completes_with_lagging_replica=off")
	matchOutput(t, strings.Fields("matrix -v --no-cache --causes --strict kafka-14010-progress-broken --columns 2.8"), 0)
}

// Only a planned election shows this loss, and a violated liveness property must not hide it.
func TestStallHidesNoLossAfterRoutineEvent(t *testing.T) {
	testtier.Long(t)
	matchOutput(t, strings.Fields("check --release 4.1 --replicas 2 --min-isr 2 --crashes 0 --power-failures 0 "+
		"--set skip_divergence_check=on --fairness silent --check follower-catches-up,committed-on-leader"), 12, "planned_elections=1")
}
