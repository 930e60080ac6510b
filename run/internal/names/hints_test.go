package names_test

import (
	"fmt"
	"testing"

	"mc/internal/testtier"
)

func TestGuaranteesOfModule(t *testing.T) {
	testtier.Long(t)
	for name, definition := range map[string]string{
		"Committed offsets are never lost": "CommittedNeverLost",
		"HW never exceeds any ISR LEO":     "HwWithinIsr",
	} {
		mc(t, 12, "check", "tla-kip-101-data-loss", "--check", name)
		mc(t, 0, "check", "tla-kip-101-data-loss", "--check", name, "--expect", definition+"=violated")
		mc(t, 0, "check", writeSpec(t, fmt.Sprintf(`name: own
model: builtin:/tla/KafkaReplication.tla
set: {ElrEnabled: "FALSE", RestartLeavesIsr: "FALSE", MaxPowerFailures: 0, Replicas: "{b1, b2}", MaxCrashes: 1, RestartWithinSession: "TRUE"}
check: [%s]
expect: {%[1]s: holds}
controls: {c: {set: {EpochTruncation: "FALSE"}, violates: %[1]s}}`, name)))
	}
}
