package releases_test

import (
	"cmp"
	"slices"
	"testing"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/releases"
	"mc/internal/forensics/assess"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/model"
)

func TestSweepOfReleases(t *testing.T) {
	testtier.FullOnly(t)
	const expansion, offsets, minIsr = "reapply_same_partition_epoch", "reelection_resets_follower_state", "fence_min_isr_change"
	for release, want := range map[string][]string{
		"2.1":   {"KAFKA-15583", "KAFKA-9338", "KIP-966", offsets},
		"2.1.1": {"KAFKA-15583", "KAFKA-9338", "KIP-966", offsets}, // KIP-497 also stops the counterexample of KAFKA-9338.
		"2.6":   {"KAFKA-15583", "KIP-966", offsets},
		"2.8":   {"KAFKA-13141", "KAFKA-13207", "KAFKA-14704", "KAFKA-15583", "KAFKA-18991", "KIP-903", "KIP-966", offsets},
		"3.3":   {"KAFKA-14704", "KAFKA-15583", "KAFKA-18106", "KAFKA-18991", "KIP-903", "KIP-966", expansion, offsets},
		"3.5":   {"KAFKA-15221", "KAFKA-15583", "KAFKA-18106", "KAFKA-18991", "KIP-966", expansion, offsets},
		"3.6":   {"KAFKA-15221", "KAFKA-15583", "KAFKA-18106", "KAFKA-18991", "KIP-966", expansion, offsets},
		"3.9":   {"KAFKA-18106", "KAFKA-18991", "KIP-966", expansion, offsets},
		"4.0":   {"KAFKA-18991", "KIP-966", expansion, offsets},
		"4.3":   {minIsr, expansion, offsets},
		"4.4":   {minIsr, expansion, offsets},
	} {
		t.Run(release, func(t *testing.T) {
			if got := verifiedBugs(t, release); !slices.Equal(got, want) {
				t.Errorf("the bugs are %v, want %v", got, want)
			}
		})
	}
	// Like those of 2.1 and 2.6, the leaders of these releases write the ISR to ZooKeeper.
	// KIP-497 is only a prerequisite of the fix of their loss.
	for _, release := range []string{"0.10.2", "1.1"} {
		t.Run(release, func(t *testing.T) {
			got := verifiedBugs(t, release)
			if !slices.Contains(got, "KAFKA-15583") || !slices.Contains(got, "KIP-966") || slices.Contains(got, "KIP-497") {
				t.Errorf("the bugs are %v, want KAFKA-15583 and KIP-966 without KIP-497", got)
			}
		})
	}
}

// verifiedBugs confirms the fixes and the traces of a release, and returns the sorted names of its bugs.
func verifiedBugs(t *testing.T, release string) (names []string) {
	t.Chdir(t.TempDir())
	r := decode[result](t, shipped.run(t, "mc check -q --json -o traces/ --release "+release, judge.Safety, `"name":"acked-all-never-lost"`))
	verifyFixes(t, r.Release)
	verifyTraces(t, r)
	verifyOtherCommands(t, release, r.Causes)
	for _, c := range r.Causes {
		names = append(names, cmp.Or(c.Ticket, c.Keys[0].Name))
	}
	return slices.Sorted(slices.Values(names))
}

// A later fix stops the counterexample of KAFKA-18106, and the limit prevents a complete search without its own fix.
func TestFoundBugStaysAtALimit(t *testing.T) {
	testtier.FullOnly(t)
	r := decode[result](t, shipped.run(t, "mc check -q --json --release 3.3 --check committed-on-leader --max-states 160000", judge.Safety))
	if !slices.ContainsFunc(r.Causes, func(c report.Cause) bool { return c.Ticket == "KAFKA-18106" }) {
		t.Errorf("the bugs lack KAFKA-18106: %+v", r.Release.Fixes)
	}
}

// verifyOtherCommands compares the fixed releases of each bug with those of mc assess, and with the history that mc explain and mc matrix print.
func verifyOtherCommands(t *testing.T, release string, causes []report.Cause) {
	entry, _ := shipped.Models.Find("kafka")
	assessed := decode[struct{ Found []assess.Finding }](t, shipped.run(t, "mc assess -q --json --fail-on none --release "+release, judge.OK))
	for _, c := range causes {
		if c.Ticket == "" {
			continue
		}
		for _, f := range assessed.Found {
			if slices.Contains(f.Refs, c.Ticket) && f.Closed != nil && f.Closed.Releases != nil && !slices.Equal(f.Closed.Releases, c.FixedIn) {
				t.Errorf("%s is fixed in %v, but mc assess says %v", c.Ticket, c.FixedIn, f.Closed.Releases)
			}
		}
		bug := entry.Profile(nil).History.Bug([]string{c.Ticket}, func(name, _ string) bool { return name == c.Keys[0].Name })
		if bug == nil || !bug.Affects(release) || slices.ContainsFunc(c.FixedIn, bug.Affects) {
			t.Errorf("%s is fixed in %v, but its history is %+v", c.Ticket, c.FixedIn, bug)
		}
	}
}

func TestSweepWithTwoRecords(t *testing.T) {
	testtier.FullOnly(t)
	catalog, err := modes.Read(entry)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := catalog.SurveyRows(modes.Question{Release: "4.4", Values: map[string]int{"records": 2}}, "")
	if err != nil {
		t.Fatal(err)
	}
	release, _ := shipped.Models.Under(entry, "4.4", nil)
	r, err := releases.Survey(t.Context(), releases.Request{Entry: entry, Job: registry.Job{Set: release.Set}, Rows: rows})
	if err != nil || len(r.Bugs) != 3 {
		t.Fatalf("got %+v, %v", r, err)
	}
	for _, s := range r.Searches {
		t.Log(s.Row.Faults, s.Row.Set, s.Verdict, s.States)
		if s.Verdict != model.Holds && !s.Row.FailsByDesign() {
			t.Errorf("%v %v: %s", s.Row.Faults, s.Row.Set, s.Verdict)
		}
	}
}
