package refinement

import (
	"fmt"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	invariants "mc/invariants/kafka"
	"mc/model"
)

// cluster has the settings that a grid keeps fixed. Every search has one record and no unfences.
type cluster struct {
	minIsr, fences, lagTimeouts int
	restartWithinSession        bool
}

var clusters = map[string]cluster{
	"fenced restarts": {minIsr: 2, fences: 3},
	"quick restarts":  {minIsr: 2, fences: 1, lagTimeouts: 1, restartWithinSession: true},
	"min ISR 1":       {minIsr: 1, fences: 2},
	"min ISR 3":       {minIsr: 3, fences: 1, restartWithinSession: true},
}

// cell is one configuration of both models.
type cell struct {
	cluster
	version
	brokers, crashes, powerFailures int
}

// grid returns each version with each combination of up to two crashes and two power failures.
func (c cluster) grid(maxBrokers int) (cells []cell) {
	for _, v := range versions {
		for brokers := 1; brokers <= maxBrokers; brokers++ {
			for n := range 9 {
				cells = append(cells, cell{c, v, brokers, n / 3, n % 3})
			}
		}
	}
	return cells
}

// maxGridStates is more than any search of a grid needs.
const maxGridStates = 20_000_000

func (c cell) moduleLoses(t *testing.T) bool {
	o := tla.Options{Config: configPath, Check: []string{"CommittedNeverLost"}, Set: map[string]string{
		"EpochTruncation": boolean(c.epochTruncation), "ElrEnabled": boolean(c.elr), "RestartWithinSession": boolean(c.restartWithinSession),
		"Replicas": []string{"{b1}", "{b1, b2}", "{b1, b2, b3}"}[c.brokers-1], "MinIsr": fmt.Sprint(c.minIsr),
		"MaxRecords": "1", "MaxLagTimeouts": fmt.Sprint(c.lagTimeouts), "MaxFences": fmt.Sprint(c.fences), "MaxUnfences": "0",
		"MaxCrashes": fmt.Sprint(c.crashes), "MaxPowerFailures": fmt.Sprint(c.powerFailures)}}
	return violated(t, "the module", search(t, modulePath, o, maxGridStates))
}

func (c cell) goModelLoses(t *testing.T) bool {
	p := covered(t, c.version, fmt.Sprintf("restart_before_fence=%t replicas=%d min_insync_replicas=%d records=1 lag_timeouts=%d "+
		"session_expirations=%d session_recoveries=0 process_crashes=%d power_failures=%d planned_elections=0 partial_loss=on max_leader_epoch=7",
		c.restartWithinSession, c.brokers, c.minIsr, c.lagTimeouts, c.fences, c.crashes, c.powerFailures))
	m := p.Model()
	m.Properties = invariants.Properties(p, func(string) bool { return true })
	// These two properties are the conjuncts of CommittedNeverLost.
	result, err := explorer.Check(t.Context(), m, explorer.Options{Check: []string{"committed-somewhere", "committed-on-leader"},
		Symmetry: m.Canonical != nil, StopAtFirst: true, MaxStates: maxGridStates})
	if err != nil {
		t.Fatal(err)
	}
	return violated(t, "the Go model", result)
}

// violated reports whether a search found a violation. It fails the test if the search has no verdict.
func violated[S comparable](t *testing.T, name string, result *explorer.Result[S]) bool {
	t.Helper()
	t.Logf("%s: %s in %d states", name, result.Verdict, result.States.Distinct)
	if result.FirstViolated == "" && !result.Complete {
		t.Fatalf("the search of %s did not finish", name)
	}
	return result.Verdict == model.Violated
}

// TestSameVerdicts checks CommittedNeverLost on the module and on the Go model. With both
// fixes, a loss must also lie outside the limits that the invariant's comment states.
func TestSameVerdicts(t *testing.T) {
	testtier.Long(t)
	for name, settings := range clusters {
		if name != "fenced restarts" && !testtier.Full() {
			continue
		}
		for _, c := range settings.grid(testtier.Pick(2, 3)) {
			t.Run(fmt.Sprintf("%s,%v,brokers=%d,crashes=%d,power=%d", name, c.version, c.brokers, c.crashes, c.powerFailures), func(t *testing.T) {
				loses := c.moduleLoses(t)
				if goModel := c.goModelLoses(t); loses != goModel {
					t.Errorf("a committed record can be lost: %t in the module, %t in the Go model", loses, goModel)
				}
				safe := c.epochTruncation && (c.powerFailures == 0 || c.elr && c.crashes+c.powerFailures < min(c.minIsr, c.brokers))
				if safe && loses {
					t.Error("the module loses a record within the limits of CommittedNeverLost")
				}
			})
		}
	}
}
