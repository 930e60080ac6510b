package assess_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"mc/explorer"
	"mc/internal/check/registry"
	"mc/internal/forensics/assess"
	"mc/internal/test/testtier"
	"mc/model/kafka"
)

// TestAgreesWithCheck compares assessments with one exhaustive search of all the faults.
// The constants of that search are built here, without the assessment's help.
func TestAgreesWithCheck(t *testing.T) {
	testtier.Long(t)
	k := shippedRisks(t)
	releases := []string{"0.10.2", "0.11", "1.1.1", "2.0", "2.1.1", "2.6", "2.7", "2.8.0", "2.8.2", "3.0", "3.2", "3.3.2", "3.4",
		"3.5.1", "3.6", "3.7", "3.9", "3.9.1", "4.0", "4.1", "4.3"}
	kinds := []string{"session_expirations", "session_expirations", "session_expirations", "power_failures", "power_failures", "lag_timeouts", "lag_timeouts", "planned_elections",
		"session_recoveries", "process_crashes", "controlled_shutdowns", "disk_replacements", "admin_unclean_elections"}
	for seed := range testtier.Pick(4, 200) {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		release := releases[r.IntN(len(releases))]
		modes := kafka.Controllers(release)
		mode, replicas := modes[r.IntN(len(modes))], []int{2, 2, 1, 2, 2, 2, 3, 3, 3, 3}[seed%10]
		minISR, unclean, elr := 1+r.IntN(replicas), r.IntN(2) == 0, r.IntN(2)
		faults := assess.Survive{}
		for range []int{1: 2, 2: 3, 3: 2}[replicas] {
			faults[kinds[r.IntN(len(kinds))]]++
		}
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			meant, err := k.Entry.Variants().Resolve(release)
			if err != nil {
				t.Fatal(err)
			}
			set := map[string]string{"generation": meant.Name, "controller": mode, "replicas": strconv.Itoa(replicas),
				"min_insync_replicas": strconv.Itoa(minISR), "track_acks": "with-hw", "records": "2", "max_leader_epoch": "7"}
			maps.Copy(set, meant.Set)
			for _, kind := range kinds {
				set[kind] = strconv.Itoa(faults[kind])
			}
			cluster := fmt.Sprintf("%s controller=%s replication.factor=%d min.insync.replicas=%d unclean.leader.election.enable=%t",
				release, mode, replicas, minISR, unclean)
			if unclean {
				set["unclean_elections"] = "15"
			}
			if release >= "2.7" {
				set["restart_before_fence"] = "on"
			}
			if release >= "4.0" {
				cluster += " eligible.leader.replicas.version=" + strconv.Itoa(elr)
				if elr == 0 {
					set["elr"] = "off"
				} else if release == "4.0" {
					set["generation"] = "4.0-elr"
				}
			}
			out, err := k.Entry.Check(t.Context(), registry.Job{Set: set,
				Options: explorer.Options{Check: []string{"acked-all-never-lost"}, MaxStates: 20_000_000}})
			if err != nil {
				t.Fatal(err)
			}
			want := out.Properties[0].Trace != nil
			if !want && !out.Exhaustive {
				t.Fatalf("%v: the reference search is incomplete", set)
			}
			a := assessCluster(t, cluster, assess.Options{Survive: faults})
			got := slices.ContainsFunc(a.Found, func(f assess.Finding) bool { return f.Impact == "acknowledged record lost" })
			t.Logf("%s %v: loss=%t %s", cluster, faults, want, losses(a.Found))
			if got != want || a.Expired {
				t.Errorf("got loss=%t, want %t; limit: %q", got, want, a.Limit)
			}
		})
	}
}
