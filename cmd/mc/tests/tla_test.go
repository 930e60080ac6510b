package main

import (
	"os"
	"path/filepath"
	"testing"

	"mc/internal/test/testtier"
)

// TestModuleMatchesStarterSpecs checks that each starter spec and its TLA+ counterpart have
// the same bounds and expect the same verdicts. mc check verifies the expectations.
func TestModuleMatchesStarterSpecs(t *testing.T) {
	bounds := map[string]string{"records": "MaxRecords", "lag_timeouts": "MaxLagTimeouts", "session_expirations": "MaxFences",
		"session_recoveries": "MaxUnfences", "process_crashes": "MaxCrashes", "power_failures": "MaxPowerFailures", "min_insync_replicas": "MinIsr"}
	invariants := map[string]string{"committed-on-leader": "CommittedNeverLost", "hw-within-maximal-isr": "HwWithinIsr"}
	for _, name := range []string{"kip-101-data-loss", "kip-101-fixed", "kip-966-data-loss", "kip-966-fixed"} {
		starter, err := shipped.Embedded(name)
		if err != nil {
			t.Fatal(err)
		}
		module, err := shipped.Embedded("tla-" + name)
		if err != nil {
			t.Fatal(err)
		}
		entry, err := shipped.Resolve(module)
		if err != nil {
			t.Fatal(err)
		}
		constants, err := entry.Constants(nil)
		if err != nil {
			t.Fatal(err)
		}
		values := map[string]string{}
		for _, c := range constants {
			values[c.Name] = c.Default
		}
		for bound, value := range starter.Set {
			if constant, ok := bounds[bound]; ok && values[constant] != value {
				t.Errorf("%s has %s=%s, but the module has %s=%s", name, bound, value, constant, values[constant])
			}
		}
		for property, want := range starter.Expect {
			if got := module.Expect[invariants[property]]; got.Verdict != want.Verdict {
				t.Errorf("%s expects %s %s, but the module's spec expects %s", name, property, want, got)
			}
		}
	}
}

// The counts are those of TLC.
func TestModuleCounts(t *testing.T) {
	matchOutput(t, []string{"check", "tla-kip-101-data-loss"}, 0, `FAILS \(8 steps\) +CommittedNeverLost`)
	if testtier.Full() {
		matchOutput(t, []string{"check", "KafkaReplication"}, 0, `2,233,167 states generated, 396,551 distinct`)
		matchOutput(t, []string{"check", "tla-kip-101-fixed"}, 0, `388,415 states generated, 97,492 distinct`)
		matchOutput(t, []string{"check", "tla-kip-966-fixed"}, 0, `4,180,275 states generated, 774,083 distinct`)
	}
}

// TestBuiltInModule uses the module in a directory that has no copy of it.
func TestBuiltInModule(t *testing.T) {
	testtier.Long(t)
	dir := t.TempDir()
	trace, module := filepath.Join(dir, "trace.json"), filepath.Join(dir, "KafkaReplication.tla")
	matchOutput(t, []string{"check", "tla-power-failure-in-isr", "-o", trace}, 0, `module builtin:/tla/KafkaReplication.tla`)
	matchOutput(t, []string{"replay", trace}, 0, `Replay succeeded`)
	matchOutput(t, []string{"list", "specs", "--grep", "^tla-"}, 0, `tla-kip-966-fixed +KafkaReplication`)
	matchOutput(t, []string{"explain", "tla-kip-966-fixed"}, 0, `mc check tla-kip-966-fixed`)
	matchOutput(t, []string{"show", "--source", "KafkaReplication.cfg"}, 0, `SPECIFICATION Spec`)
	matchOutput(t, []string{"show", "--source", "KafkaReplication", "-o", module}, 0)
	got, _ := os.ReadFile(module)
	if want, err := shippedSpecs.Data("tla/KafkaReplication.tla"); err != nil || string(got) != string(want) {
		t.Errorf("the saved module differs from the built-in one (%v)", err)
	}
}
