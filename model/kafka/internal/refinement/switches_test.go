package refinement

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
)

// bugSpecs has the switch that each spec of an unfixed Kafka bug turns on.
var bugSpecs = map[string]string{"tla-stale-offsets": "KeepsStaleOffsets", "tla-forgotten-expansion": "ForgetsExpansion"}

func TestBugLosesARecord(t *testing.T) {
	testtier.Long(t)
	for name, bug := range bugSpecs {
		module, o := shippedCheck(t, name)
		with := verdictsOf(t, module, o)["CommittedNeverLost"]
		delete(o.Set, bug)
		if without := verdictsOf(t, module, o)["CommittedNeverLost"]; with != model.Violated || without != model.Holds {
			t.Errorf("%s gives %s with %s, and %s without it", name, with, bug, without)
		}
	}
}

func TestBugCounterexamplesOfTLC(t *testing.T) {
	for name := range bugSpecs {
		output, err := runTLC(t, name)
		if !strings.Contains(output, "Invariant CommittedNeverLost is violated") || strings.Count(output, "\nState ") != 12 {
			t.Errorf("%s: TLC did not report a counterexample with 12 states (%v):\n%s", name, err, output)
		}
	}
}

func TestPreferredElectionIsAStep(t *testing.T) {
	r := newRecorder(t, version{true, true}, manyFaults+" planned_elections=3")
	r.sample(1, 30, 1)
	if !strings.Contains(strings.Join(r.actions, " "), "Elect") {
		t.Error("the sample has no preferred election")
	}
	if mismatch := r.firstMismatch(t); mismatch != "" {
		t.Error(mismatch)
	}
}

// TestNewNamesAreLocal loads a user's module that defines every name added since the last release.
func TestNewNamesAreLocal(t *testing.T) {
	testtier.Long(t)
	released := readText(t, filepath.Join(moduleDir, "../released/caf6cdcf/tla/KafkaReplication.tla"))
	var definitions string
	for _, m := range regexp.MustCompile(`(?m)^(?:LOCAL )?(\w+)(?:\(.*?\))? *==`).FindAllStringSubmatch(readText(t, modulePath), -1) {
		if !regexp.MustCompile(`(?m)^` + m[1] + `\b`).MatchString(released) {
			definitions += m[1] + " == TRUE\n"
		}
	}
	if definitions == "" {
		t.Fatal("found no new definitions")
	}
	declarations := regexp.MustCompile(`(?ms)^(CONSTANTS|VARIABLES)$.*?\n\n`).FindAllString(released, -1)
	for _, imports := range []string{"EXTENDS", strings.Join(declarations, "") + "INSTANCE"} {
		path := filepath.Join(t.TempDir(), "Own.tla")
		writeText(t, path, "---- MODULE Own ----\n"+imports+" KafkaReplication\n"+definitions+"====\n")
		o := tla.Options{Config: configPath, Library: []string{moduleDir}, Set: map[string]string{"MaxFences": "1", "MaxPowerFailures": "0"}}
		if verdicts := verdictsOf(t, path, o); verdicts["CommittedNeverLost"] != model.Holds {
			t.Errorf("the user's definitions change the verdicts to %v", verdicts)
		}
	}
}
