package releases_test

import (
	"context"
	"encoding/json"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/releases"
	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/specs"
	"mc/traces"
)

var (
	bare    = registry.OfLanguage(*kafka.Template, script.Language())
	entry   = bare.WithFiles(specs.Files)
	shipped = program{suite.Suite{Models: registry.Models{bare}, Specs: suite.Specs{Files: specs.Files}}}
)

type program struct{ suite.Suite }

// run checks the exit code of a command line, and that its output matches the patterns if each line break is a space.
func (p program) run(t *testing.T, line string, want judge.Code, patterns ...string) string {
	t.Helper()
	t.Setenv("MC_CACHE", "off")
	var stdout, all strings.Builder
	if code := cli.Main(p.Suite, strings.Fields(line)[1:], io.MultiWriter(&stdout, &all), &all); code != want {
		t.Fatalf("%s: exit code %d, want %d\n%s", line, code, want, &all)
	}
	for _, pattern := range patterns {
		pattern, isAbsent := strings.CutPrefix(pattern, "!")
		if regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(all.String()), " ")) == isAbsent {
			t.Errorf("%s: a match of %q is %v\n%s", line, pattern, isAbsent, &all)
		}
	}
	return stdout.String()
}

func decode[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

// counterexample runs a plain search, which must end in a counterexample or be exhaustive.
func counterexample(t *testing.T, set map[string]string, properties ...string) *traces.File {
	t.Helper()
	options := explorer.Options{Check: properties, StopAtFirst: true, Symmetry: set["next_leader"] == "any"}
	out, err := entry.Check(t.Context(), registry.Job{Set: set, Options: options})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range out.Properties {
		if p.Trace != nil {
			return p.Trace
		}
	}
	if !out.Exhaustive {
		t.Fatalf("the search of %v is incomplete", set)
	}
	return nil
}

// dependents lists the constants that the model refuses without a fix.
var dependents = map[string][]string{
	"elr":                        {"recovery", "last_known_leader_must_be_alive", "fence_min_isr_change"},
	"unclean_restart_leaves_isr": {"clean_shutdown_detection"},
	"truncation":                 {"fence_fetch", "fence_epoch_requests", "register_epoch_on_election", "truncate_every_epoch_bump"},
}

// verifyFixes confirms with plain searches that every row passes with all fixes, and that some row fails without any one.
func verifyFixes(t *testing.T, s *document.Survey) {
	t.Helper()
	if !s.Sufficient || s.Stopped != "" {
		t.Fatalf("the survey is incomplete: %+v", s)
	}
	rows := slices.DeleteFunc(slices.Clone(s.Searches), func(row document.Search) bool { return row.ByDesign != "" })
	slices.SortFunc(rows, func(a, b document.Search) int { return int(a.States) - int(b.States) })
	for _, row := range rows {
		if counterexample(t, row.Set, row.Properties...) != nil {
			t.Errorf("%s fails with all fixes after %s", s.Release, row.Faults)
		}
	}
	for _, fix := range s.Fixes {
		fails := func(row document.Search) bool {
			set := maps.Clone(row.Set)
			for name := range fix.Set {
				maps.DeleteFunc(set, func(other, _ string) bool { return other == name || slices.Contains(dependents[name], other) })
			}
			return counterexample(t, set, row.Properties...) != nil
		}
		if !slices.ContainsFunc(rows, fails) {
			t.Errorf("%s passes without %v", s.Release, fix.Set)
		}
	}
}

func TestFixesOfSmallClusters(t *testing.T) {
	testtier.Long(t)
	d := decode[document.Comparison](t, shipped.run(t, "mc compare -q --json 3.5 4.3 --replicas 2 --records 1 --power-failures 1", judge.OK))
	if len(d.Releases) != 2 || len(d.Cells) != 2 || len(d.Releases[0].Fixes) <= len(d.Releases[1].Fixes) {
		t.Fatalf("got %+v", d)
	}
	for _, s := range d.Releases {
		verifyFixes(t, s)
	}
}

// A bug is found with the earlier fixes, but its diagnosis must describe the trace of the unpatched release.
func TestDiagnosisOfABugDescribesItsTrace(t *testing.T) {
	testtier.Long(t)
	rows, err := modes.Of(entry).SurveyRows(modes.Question{Release: "3.5", Values: map[string]int{"replicas": 2, "records": 1, "power-failures": 1}}, "")
	if err != nil {
		t.Fatal(err)
	}
	r, err := releases.Survey(t.Context(), releases.Request{Entry: entry, Job: registry.Job{Set: map[string]string{"generation": "3.5"}}, Rows: rows})
	if err != nil {
		t.Fatal(err)
	}
	patched := 0
	for _, bug := range r.Seen {
		d, f := bug.Violation.Diagnosis, bug.Violation.Trace
		if !bug.Reproduced || f.Closed == nil {
			continue
		}
		patched += min(len(bug.Search.Patch), 1)
		change := d.Version
		for _, k := range d.Keys {
			change += " " + k.Name + "=" + k.Value
		}
		rest := f.Closed.Check.Remaining
		if strings.TrimSpace(change) != f.Closed.Rules || d.Confirmed && rest != nil && rest.SameFaults {
			t.Errorf("the diagnosis is %+v, but the trace names the fix %+v", d, f.Closed)
		}
	}
	if patched == 0 {
		t.Error("no bug was found with an earlier fix")
	}
}

// An interrupt keeps the bugs found so far, and the result must not claim that their fixes suffice.
func TestInterruptedSurvey(t *testing.T) {
	testtier.Long(t)
	catalog, err := modes.Read(entry)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := catalog.SurveyRows(modes.Question{Release: "4.0", Values: map[string]int{"replicas": 2, "power-failures": 1}}, "")
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	q := releases.Request{Entry: entry, Job: registry.Job{Set: map[string]string{"generation": "4.0"}}, Rows: rows, Found: func(*releases.Bug) { interrupt() }}
	for _, bugs := range []int{1, 0} { // The second survey starts after the interrupt.
		r, err := releases.Survey(ctx, q)
		if err != nil || r.Sufficient || r.Stopped != "an interrupt" || len(r.Bugs) != bugs {
			t.Fatalf("got %+v, %v", r, err)
		}
		for _, search := range r.Searches {
			if search.Verdict != model.Inconclusive {
				t.Errorf("%v has the verdict %s", search.Row.Faults, search.Verdict)
			}
		}
	}
}

func TestFixedInReplaysTheTrace(t *testing.T) {
	testtier.Long(t)
	loneCommit := counterexample(t, map[string]string{"generation": "3.5", "replicas": "2", "power_failures": "1"}, "committed-somewhere")
	if got := releases.FixedIn(entry, loneCommit, map[string]string{"strict_min_isr_hw": "on"}); !slices.Equal(got, []string{"3.7.0"}) {
		t.Errorf("KAFKA-15583 is fixed in %v", got)
	}
	if got := releases.FixedIn(entry, loneCommit, map[string]string{"shrink_bumps_leader_epoch": "off"}); got != nil {
		t.Errorf("got %v, but 3.6 has this change and the same loss", got)
	}
	// Kafka 3.1 replaces one faulty behavior by another.
	shipped.run(t, "mc check -q --json kafka-14010-search-broken --release 2.8 --check pending-change-under-way", judge.Safety, `"fixed_in":\["3.2.1","3.3.0"\]`)
}

// AlterPartition replaces the ZooKeeper write of the trace, and ELR relies on it. It prevents no loss.
func TestRedesignIsNotABug(t *testing.T) {
	testtier.Long(t)
	line := "mc check -q --json --release 2.6 --check committed-on-leader"
	r := decode[result](t, withSearches(t, `{faults: {power-failures: 1}}`).run(t, line, judge.Safety))
	fixedIn := map[string][]string{}
	for _, c := range r.Causes {
		fixedIn[c.Ticket] = c.FixedIn
	}
	if _, isListed := fixedIn["KIP-497"]; isListed || !slices.Equal(fixedIn["KAFKA-15583"], []string{"3.7.0"}) || !slices.Equal(fixedIn["KIP-966"], []string{"4.1.0"}) {
		t.Errorf("the bugs are fixed in %v", fixedIn)
	}
}
