package starter_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// recoveryProject applies examples/unclean-recovery to the files of mc init --module.
func recoveryProject(t *testing.T) {
	t.Helper()
	example, err := filepath.Abs("../../../examples/unclean-recovery")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	mc(t, "init --module", judge.OK)
	if out, err := exec.Command("git", "apply", filepath.Join(example, "recovery.patch")).CombinedOutput(); err != nil {
		t.Fatalf("the patch does not fit the module: %v\n%s", err, out)
	}
	if err := os.CopyFS("specs", os.DirFS(filepath.Join(example, "specs"))); err != nil {
		t.Fatal(err)
	}
}

func TestRecoveryExampleApplies(t *testing.T) {
	testtier.Long(t)
	recoveryProject(t)
	mc(t, "check specs/recovery-after-crashes.yaml specs/recovery-figure-8.yaml specs/recovery-twice.yaml", judge.OK,
		"1 control as expected.* 1 control as expected.* 2 controls as expected")
	mc(t, "prove specs/kafka-balanced-recovery.yaml --set Replicas={b1,b2} --max-int 1 --max-length 1", judge.OK, "21 lemmas, 19 actions")
}

func TestGridRefutesARecoveryThatAsksAll(t *testing.T) {
	testtier.Long(t)
	recoveryProject(t)
	mc(t, "check -q specs/tla-safety.yaml --set RecoveryAsksAll=TRUE", judge.Safety, "MaxRecords=2")
}

func TestRecoveryPassesTheSuite(t *testing.T) {
	testtier.FullOnly(t)
	recoveryProject(t)
	mc(t, "check -q specs/tla-safety.yaml specs/tla-progress.yaml specs/kafka-with-power-failures.yaml specs/kafka-without-power-failures.yaml", judge.OK)
}

func TestRecoveryNeedsItsAssumptions(t *testing.T) {
	testtier.Long(t)
	recoveryProject(t)
	for _, set := range []string{"MinIsr=3 --set MaxPowerFailures=2 --set MaxCrashes=0", "ElrEnabled=FALSE"} {
		mc(t, "check specs/recovery-twice.yaml --set "+set, judge.Safety, "CommittedNeverLost")
	}
}

// TestRecoveryTheorem belongs to the area proof of .ci/full.
func TestRecoveryTheorem(t *testing.T) {
	testtier.FullOnly(t)
	recoveryProject(t)
	const prove = "prove -q specs/kafka-balanced-recovery.yaml --any Replicas,MinIsr"
	t.Run("holds", func(t *testing.T) {
		mc(t, prove+" --strict", judge.OK, "in each incident", "any number of brokers and any min ISR", "no bound on integers")
	})
	t.Run("controls", func(t *testing.T) {
		for set, failure := range map[string]string{
			"RecoveryByLength=TRUE": "UncleanRecovery does not preserve CandidatesKeep",
			"RecoveryAsksAll=TRUE":  "UncleanRecovery does not preserve CandidatesKeep",
			"RecoveryForgets=TRUE":  "UncleanRecovery does not preserve TracksASurvivor",
			"FewerThanMinIsr=2":     "does not preserve TracksASurvivor",
			"EndsBelowMinIsr=TRUE":  "NextIncident does not preserve",
		} {
			mc(t, prove+" --set "+set, judge.Safety, failure)
		}
	})
}
