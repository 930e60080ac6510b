package compare_test

import (
	"fmt"
	"os"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

const (
	checkBalanced = "check -q --no-cache --mode elr --records 1 --set recovery=balanced"
	clearEarly    = " --set keep_last_known_elr=off"
)

// Balanced recovery loses a committed record if and only if min ISR replicas can lose power.
func TestBalancedRecoveryForEveryMinIsr(t *testing.T) {
	testtier.Long(t)
	for replicas, maxFaults := range map[int]int{1: 3, 2: 3, 3: testtier.Pick(1, 3)} {
		for minIsr := 1; minIsr <= replicas; minIsr++ {
			for power := 1; power <= min(minIsr, maxFaults); power++ {
				want := judge.OK
				if power == minIsr {
					want = judge.Safety
				}
				mc(t, fmt.Sprintf("%s --replicas %d --min-isr %d --crashes %d --power-failures %d", checkBalanced, replicas, minIsr, maxFaults-power, power), want)
			}
		}
	}
}

func TestSecondRecoveryNeedsTheLastKnownElr(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const faults = " --replicas 2 --crashes 2 --power-failures 1"
	mc(t, checkBalanced+faults+clearEarly+" --full", judge.Safety, `keep_last_known_elr=off`, `from\s+the\s+last\s+known\s+ELR`)
	mc(t, checkBalanced+faults+" --dir run --max-depth 6", judge.Inconclusive)
	mc(t, checkBalanced+faults+" --dir run --resume", judge.OK)

	// A replay with recovery=balanced takes the other constants from the trace.
	mc(t, "check -q --mode elr --records 1 -o p.json"+faults, judge.Safety)
	mc(t, "show p.json --format json", judge.OK, `"keep_last_known_elr":"on"`)
}

func TestPlannedElectionKeepsTheLastKnownElr(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const spec = `name: election
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 3, recovery: balanced}
check: [acked-all-never-lost]
steps: [produce: {values: a}, settle, kill: b3, fence: b3, restart: b3, elect: b2,
  crash: {broker: b1, keeps: 0}, crash: {broker: b2, keeps: 0}, fence: b1, fence: b2, restart: b1, restart: b2, settle]
`
	if err := os.WriteFile("election.yaml", []byte(spec), 0o666); err != nil {
		t.Fatal(err)
	}
	mc(t, "check -q election.yaml", judge.Safety)
	mc(t, "check -q election.yaml --set keep_last_known_elr=on", judge.OK)
}
