package releases_test

import (
	"bytes"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/specs"
	"mc/traces/render"
)

type result struct {
	Causes     []report.Cause
	Release    *document.Survey
	Properties []struct{ Name, Verdict string }
}

// editedSpecs are the built-in specs with another catalog.
type editedSpecs struct{ catalog []byte }

func (e editedSpecs) Open(name string) (fs.File, error) {
	if name == modes.File {
		return fstest.MapFS{name: {Data: e.catalog}}.Open(name)
	}
	return specs.Files.Open(name)
}

// withSearches returns a program whose surveys have only some small searches.
func withSearches(t *testing.T, searches ...string) program {
	t.Helper()
	catalog, err := shipped.Specs.Data(modes.File)
	if err != nil {
		t.Fatal(err)
	}
	p, list := shipped, "  searches: ["+strings.Join(searches, ", ")+"]\n"
	p.Specs.Files = editedSpecs{regexp.MustCompile(`  searches:\n(    .*\n)+`).ReplaceAll(catalog, []byte(list))}
	return p
}

const (
	lagging     = `{set: {session_expirations: "1"}}`
	fastRestart = `{faults: {power-failures: 1}, set: {restart_before_fence: "on", session_expirations: "1", lag_timeouts: "0"}}`
	bothFaults  = `{faults: {crashes: 1, power-failures: 1}}`
	checkLosses = "mc check --release 3.9 --check committed-on-leader"
)

// verifyTraces confirms that each saved trace has the protocol of the unpatched release, and violates its property there.
func verifyTraces(t *testing.T, r result) {
	t.Helper()
	release, _ := shipped.Models.Under(entry, r.Release.Release, nil)
	want, _ := registry.Protocol(entry, release.Set)
	for _, c := range r.Causes {
		data, err := os.ReadFile(c.File)
		if err != nil {
			t.Fatal(err)
		}
		f, err := render.Read(bytes.NewReader(data))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := registry.Protocol(entry, f.Constants); err != nil || !maps.Equal(got, want) {
			t.Errorf("%s has the protocol %v, %v", c.File, got, err)
		}
		if replay, err := entry.Compare(f, entry, f.Constants, [2]string{}); err != nil || !replay.Broken[0] {
			t.Errorf("%s does not replay: %v", c.File, err)
		}
		fixed := maps.Clone(f.Constants)
		for _, k := range c.Keys {
			fixed[k.Name] = k.Value
		}
		// If the same steps also reach another bug of the release, the trace rightly names no fix.
		alone, err := entry.Compare(f, entry, fixed, [2]string{})
		namesItsFix := f.Closed != nil && f.Closed.Ref == c.Ticket
		needsAnotherFix := f.Closed == nil && err == nil && alone.Broken[1]
		if (c.Kind == "fixed-bug") != (c.FixedIn != nil) || !namesItsFix && !needsAnotherFix {
			t.Errorf("the cause is %+v, and its trace names the fix %+v", c, f.Closed)
		}
	}
}

func TestCheckListsBugs(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc := withSearches(t, lagging, fastRestart, bothFaults)
	text := mc.run(t, checkLosses+" --cache cache", judge.Safety, `Kafka 3.9.0: 2 bugs`, `no ELR`, `2 combinations of at most 1 crash, 1 power failure, 2 expired sessions`,
		`no release data loss A metadata update.* 4\.0\.0 data loss KAFKA-18106`, `Even with every fix, 1 crash \+ 1 power failure can cause data loss, so mc seeks no bugs there`, `!Counterexample`)
	requireShort(t, text, 2)
	mc.run(t, checkLosses+" --cache cache -v", judge.Safety, `returns only by restarting`,
		`with restart_before_fence=on\. Fixed in 4\.0\.0\.`, `no violation of committed-on-leader`, `By design`)
	save := regexp.MustCompile(`Save the traces: (.*)`).FindStringSubmatch(text)[1]
	r := decode[result](t, mc.run(t, save+" --json --report junit=bugs.xml", judge.Safety, `"cached":true`, `"widening"`))
	if len(r.Causes) != 2 {
		t.Fatalf("with a cache, the causes are %+v", r.Causes)
	}
	if junit, err := os.ReadFile("bugs.xml"); err != nil || !regexp.MustCompile(`bug: A metadata update.*bug: KAFKA-18106`).Match(junit) {
		t.Errorf("the report does not name both bugs: %v\n%s", err, junit)
	}
	verifyTraces(t, r)
	verifyFixes(t, r.Release)
	mc.run(t, r.Causes[1].Command, judge.Safety, `Only this trace is fixed by KAFKA-18106`, `Remaining violation: .* planned_elections=`)
	mc.run(t, "mc show traces/kafka.json", judge.OK)
}

func TestSearchesWithOneRecordAreCounted(t *testing.T) {
	testtier.Long(t)
	mc := withSearches(t, lagging, `{sizes: {records: 2}, set: {session_expirations: "0", lag_timeouts: "0"}}`)
	mc.run(t, "mc compare -q 4.3", judge.OK, `Faults: 2 combinations`, `Not checked: log agreement in 1 combination,`)
}

func TestBugThatFollowsAFixHasARow(t *testing.T) {
	testtier.Long(t)
	mc := withSearches(t, `{faults: {power-failures: 1}}`, `{set: {min_isr_changes: "1"}}`)
	mc.run(t, checkLosses, judge.Safety, `a guarantee, and 1 more after other fixes`,
		`4\.1\.0 \(ELR\) .* no release data loss Appears after other fixes: Raising min.insync.replicas`)
}

func TestCompareListsFixes(t *testing.T) {
	testtier.Long(t)
	mc := withSearches(t, lagging, fastRestart)
	requireShort(t, mc.run(t, "mc compare -q 3.9 4.3", judge.OK, `^Kafka 3.9.0 needs \d fixes; Kafka 4.3.0 needs 1 fix \(exit 0\)`, `needs needs A metadata update`,
		`needs - KAFKA-18106`, `\[4.3\] ELR enabled`, `!FAILS`, `Not checked: log agreement, `), 3)
	requireShort(t, mc.run(t, "mc compare -q 3.9 4.3 --max-states 5000", judge.Inconclusive, `needs \? KAFKA-18106`, `incomplete, stopped by max-states 5000`), 1)
}

func TestStoppedComparisonIsShort(t *testing.T) {
	testtier.Long(t)
	requireShort(t, shipped.run(t, "mc compare -q 3.9 4.3 --max-states 5000", judge.Inconclusive,
		`needs \? KAFKA-18106`, `Not checked: 16 of 16 searches \(unfinished\), other faults`, `!Even with every fix`), 0)
}

func TestComparisonNamesASubstitutedRelease(t *testing.T) {
	testtier.Long(t)
	const limited = "mc compare -q --json --max-states 1 --crashes 0 --release "
	shipped.run(t, limited+"9.9", judge.Inconclusive, `"warnings":\["9.9: newer than any release that mc knows, so mc treats it as`)
	shipped.run(t, "mc compare -q --max-states 1 --crashes 0 --release 9.9", judge.Inconclusive, `9.9: newer than any release that mc knows`)
	shipped.run(t, limited+"3.9", judge.Inconclusive, `!so mc treats it as`)
}

// requireShort fails if a result has more than 12 lines beside its rows.
func requireShort(t *testing.T, text string, rows int) {
	t.Helper()
	if n := strings.Count(text, "\n"); n > 12+rows {
		t.Errorf("the result has %d lines for %d rows:\n%s", n, rows, text)
	}
}

func TestStoppedReleaseKeepsItsForm(t *testing.T) {
	testtier.Long(t)
	requireShort(t, shipped.run(t, "mc check -q --release 3.9 --max-states 100", judge.Inconclusive,
		`^Kafka 3.9.0: incomplete, stopped by max-states 100; no bug found so far \(exit 3\) Checked: `, `Faults: 8 combinations`,
		`Not checked: all 8 combinations \(unfinished\), other faults`, `!remote-leo-sound`), 0)
	// The cause of the exit code stays, and so does the release that replaces an unknown one.
	requireShort(t, shipped.run(t, "mc check -q --release 9.1 --max-states 5000", judge.Safety, `FAILS .* isr-within-maximal`, `so mc treats it as`), 1)
}

func TestListedFixesPassWithTheirPrerequisites(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const compare = "mc compare -q --release 2.7 --replicas 2 --cache cache"
	shipped.run(t, compare, judge.OK, `needs KIP-966`)
	shipped.run(t, compare+" -v", judge.OK, `With these fixes and their prerequisites, a complete search`)
	survey := decode[document.Comparison](t, shipped.run(t, compare+" --json", judge.OK)).Releases[0]

	check := "mc check -q --release 2.7 --replicas 2 --records 1 --power-failures 1"
	add := func(set map[string]string) {
		for name, value := range set {
			check += " --set " + name + "=" + value
		}
	}
	for _, fix := range survey.Fixes {
		add(fix.Set)
	}
	shipped.run(t, check, judge.Safety)
	add(survey.Prerequisites)
	shipped.run(t, check, judge.OK)
}

func TestReplacedSettingIsNamed(t *testing.T) {
	testtier.Long(t)
	const check = "mc check -q --release 2.6 --check committed-on-leader --set isr_update=zk-cas"
	mc := withSearches(t, `{faults: {power-failures: 1}, set: {session_expirations: "2"}}`)
	mc.run(t, check, judge.Safety, `warning: The fixes need isr_update=alter-partition, so these searches do not use your setting isr_update=zk-cas\.`)
}

func TestIncompleteListOfFixesDoesNotPass(t *testing.T) {
	testtier.Long(t)
	const compare = "mc compare -q 3.5 --replicas 2 --records 1 --power-failures 1 --max-states 5000"
	mc := withSearches(t, `{faults: {power-failures: 1}, set: {session_expirations: "4", session_recoveries: "4", lag_timeouts: "3"}}`)
	mc.run(t, compare, judge.Inconclusive, `incomplete, stopped by max-states`, `FAILS`)
	mc.run(t, compare+" --strict", judge.Inconclusive)
}

func TestLimitsGiveNoAllClear(t *testing.T) {
	testtier.Long(t)
	mc := withSearches(t, lagging, fastRestart)
	mc.run(t, checkLosses+" --max-states 5000", judge.Safety, `1 bug violates a guarantee; incomplete`, `Not checked: .*unfinished`)
	mc.run(t, checkLosses+" --max-states 5000 -v", judge.Safety, `may hide further bugs`)
	for _, limit := range []string{"--max-states 10", "--timeout 1ns"} {
		mc.run(t, checkLosses+" "+limit, judge.Inconclusive, `incomplete, stopped by .*; no bug found so far`, `all 2 combinations \(unfinished\)`)
		mc.run(t, "mc compare --json 3.9 "+limit, judge.Inconclusive, `"complete":false`, `"sufficient":false`)
	}
}

func TestSkippedSearchesAreAnOmission(t *testing.T) {
	testtier.Long(t)
	const check = "mc check -q --release 4.4 --check log-matching-below-hw --max-states 500000"
	mc := withSearches(t, lagging, `{sizes: {records: 2}, set: {session_expirations: "0", lag_timeouts: "0"}}`)
	// The limit, which keeps the widening short, leaves the check incomplete. The skipped searches are scope.
	mc.run(t, check, judge.Inconclusive, `wider bounds stopped at a limit; searched with only some of the faults`)
	mc.run(t, check+" --json", judge.Inconclusive, `"kind":"small-bounds","scope":"chosen"`)
}

func TestViolationWithoutAFix(t *testing.T) {
	testtier.Long(t)
	mc := withSearches(t, `{set: {replicas: "2", min_insync_replicas: "1", unclean_elections: "1"}}`)
	mc.run(t, "mc check --release 4.3 --check committed-on-leader", judge.Safety, `the known fixes do not suffice`, `mc found no fix for a violation after`)
}

func TestFlagsThatSelectASurvey(t *testing.T) {
	testtier.Long(t)
	for flags, want := range map[string]bool{
		"--release 3.9": true, "3.9.1": true, "--set release=3.9": true, "--release 4.3 --set elr=off --strict": true,
		"--release 3.9 --set controller=zookeeper": true, "--release 0.10.2 --minimize": true,
		"--release 3.9 --model kafka": false, "--release kip-320": false, "--release 3.9 --widen": false, "--release 3.9 --max-depth 9": false,
		"--release 3.9 --set replicas=4": false, "--release 3.9 --set unclean_elections=1": false, "--release 3.9 --without Fence": false,
		"--release 3.9 --check leader-in-isr": false, "--release 3.9 --never hw(b)>leo(b)": false, "--release 3.9 --crashes 2": false,
	} {
		r := decode[result](t, shipped.run(t, "mc check -q --json --max-states 2 "+flags, judge.Inconclusive))
		if got := r.Release != nil; got != want {
			t.Errorf("%s: survey is %v, want %v", flags, got, want)
		}
	}
}

func TestWideningNamesOtherSettings(t *testing.T) {
	testtier.Long(t)
	shipped.run(t, "mc check -q -v --release 4.3 --check committed-on-leader,committed-somewhere --widen --max-states 300000", judge.Safety,
		`power failure[^.]*, with [^.]*min_insync_replicas=1`, `!kafka-16540`)
}

func TestWarningConcernsAllSearches(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const check = checkLosses + " --max-states 100 --set unclean_restart_leaves_isr=on"
	withSearches(t, lagging).run(t, check, judge.Inconclusive, `meant for use with`)
	withSearches(t, lagging, fastRestart).run(t, check, judge.Inconclusive, `!meant for use with`)
	withSearches(t, fastRestart).run(t, check+" --max-depth 9", judge.Inconclusive, `meant for use with`)
}

func TestSurveyFindsDivergingLogs(t *testing.T) {
	testtier.Long(t)
	shipped.run(t, "mc check -q --release 3.9 --check log-matching-below-hw --max-states 1000000", judge.Safety, `no release divergence`, `only log-matching-below-hw`)
}

func TestOneRecordShowsNoLogAgreement(t *testing.T) {
	testtier.Long(t)
	mc := withSearches(t, lagging)
	const vacuous = `vacuous Replicas never disagree`
	mc.run(t, checkLosses+",log-matching-below-hw -v", judge.Safety, vacuous, `for up to: 1 expired session`)
	mc.run(t, checkLosses, judge.Safety, `Faults: 1 expired session, 1 lag timeout`, `!for up to`)
	const oneRecord = "mc check --release 3.9 --check log-matching-below-hw --set replicas=2 --set session_expirations=1 --strict"
	mc.run(t, oneRecord, judge.Unmet, vacuous)
	mc.run(t, oneRecord+" --expect log-matching-below-hw=holds", judge.Unmet, vacuous)
	mc.run(t, oneRecord+" --expect log-matching-below-hw=vacuous", judge.OK, vacuous)
	mc.run(t, "mc check kip-101-data-loss --set records=1 --check log-matching-below-hw", judge.Unmet, vacuous)
	mc.run(t, oneRecord+" --set retries=1", judge.Inconclusive, `1 of 1 guarantee holds; other bounds have known violations`)
	mc.run(t, oneRecord+" --set records=2", judge.Inconclusive, `1 of 1 guarantee holds; other bounds have known violations`)
}

func TestRefusedConfigurationIsNoKnownViolation(t *testing.T) {
	testtier.Long(t)
	shipped.run(t, "mc check --release 4.3 --replicas 2 --records 1 --crashes 0 --strict", judge.Inconclusive, `known violations`, `!16540`)
}
