package specs_test

import (
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// A replay under KIP-497 skips a shrink in ZooKeeper, although AlterPartition can make the same change.
func TestSkippedShrinkIsNoFix(t *testing.T) {
	testtier.Long(t)
	for _, faults := range []string{
		"--release 1.1 --min-isr 1 --power-failures 1",
		"--release 2.4 --min-isr 1 --crashes 0 --set unclean_elections=1",
	} {
		out, f := counterexample(t, "--replicas 2 --records 1 --check committed-on-leader "+faults)
		if f.Closed == nil || strings.Contains(f.Closed.Rules, "isr_update") {
			t.Errorf("%s: want a fix without KIP-497:\n%s", faults, out)
		}
	}
	// Here KIP-497 is only a prerequisite of the fix that passes the search with the same faults.
	out, f := counterexample(t, "--replicas 2 --records 1 --check committed-on-leader --release 2.0 --min-isr 2 --power-failures 1")
	if f.Closed == nil || f.Closed.Ref != "KIP-966" || !strings.Contains(out, "See the fix") {
		t.Errorf("want KIP-966:\n%s", out)
	}
}

func TestChangedModeNamesTheNextMode(t *testing.T) {
	testtier.Long(t)
	out, _ := counterexample(t, "--mode legacy --records 1 --crashes 0 --set lag_timeouts=0")
	if !strings.Contains(out, "Fixed by KIP-101") {
		t.Errorf("want the fix of the unchanged mode:\n%s", out)
	}
}
