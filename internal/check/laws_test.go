package check

// These tests ask seeded questions in several ways that must agree.

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/traces"

	"github.com/google/go-cmp/cmp"
)

// lawQuestions returns a question that needs a further search for its violation, and then seeded ones with two replicas.
func lawQuestions(t *testing.T, first modes.Question, full int) []modes.Question {
	testtier.Long(t)
	r := rand.New(rand.NewPCG(181, uint64(len(t.Name()))))
	versions := []string{"legacy", "epoch", "elr", "kip-320", "0.11", "2.4", "2.8", "3.3", "3.6", "3.9", "4.1", "4.4"}
	questions := []modes.Question{first}
	for range testtier.Pick(2, full-1) {
		q := modes.Question{Values: map[string]int{"replicas": 2, "min-isr": 1 + r.IntN(2), "records": 1 + r.IntN(4)/3, "crashes": r.IntN(2), "power-failures": r.IntN(4) / 3}}
		if i := r.IntN(len(versions)); i < 3 {
			q.Mode = versions[i]
		} else {
			q.Release = versions[i]
		}
		questions = append(questions, q)
	}
	return questions
}

func twoReplicas(release string, minISR, records, crashes int) modes.Question {
	return modes.Question{Release: release, Values: map[string]int{"replicas": 2, "min-isr": minISR, "records": records, "crashes": crashes, "power-failures": 0}}
}

// lawChecker lets the checks of the laws share their further searches.
var lawChecker = &Checker{Suite: new(kafkaHost().Suite), History: noHistory{}}

func answerOf(t *testing.T, request load.Request) *report.Report {
	t.Helper()
	p := planOf(t, request, false)
	p.checker, p.requested.SkipControls = lawChecker, "the test is about the verdicts"
	return reportOf(t, p)
}

func flagsOf(q modes.Question) load.Request {
	return load.Request{Question: &q, Overrides: load.Overrides{Release: q.Release}}
}

func verdictsByName(r *report.Report) map[string]model.Verdict {
	verdicts := map[string]model.Verdict{}
	for _, p := range r.Outcome.Properties {
		verdicts[p.Name] = p.Verdict
	}
	return verdicts
}

func TestSpellingsAgree(t *testing.T) {
	for _, q := range lawQuestions(t, twoReplicas("2.8", 1, 1, 0), 200) {
		s := planOf(t, flagsOf(q), false).requested.Scenario
		written := fmt.Sprintf("name: orders\nmodel: kafka\nrelease: %q\nderive_bounds: true\nset:\n", q.Release)
		if q.Mode != "" {
			written = "name: orders\nmodel: kafka\nmode: " + q.Mode + "\nset:\n"
		}
		for _, p := range s.Catalog.Parameters {
			written += fmt.Sprintf("  %s: %d\n", p.Constant, q.Values[p.Name])
		}
		want := answerOf(t, flagsOf(q))
		for _, spec := range [][2]string{{"replication", s.Starter()}, {"payments", strings.Replace(s.Starter(), "replication", "payments", 1)}, {"orders", written}} {
			file := filepath.Join(t.TempDir(), spec[0]+".yaml")
			if err := os.WriteFile(file, []byte(spec[1]), 0o600); err != nil {
				t.Fatal(err)
			}
			got := answerOf(t, load.Request{Names: []string{file}})
			if diff := cmp.Diff(verdictsByName(want), verdictsByName(got)); diff != "" || got.Code != want.Code {
				t.Errorf("%v: the flags give code %d, but the spec %s gives %d (-flags +spec):\n%s", q, want.Code, spec[0], got.Code, diff)
			}
		}
	}
}

// The name and the settings of mc init's spec must select no layout, no theorem and no fallback from symmetry.
func TestNameOfASpecSelectsNothing(t *testing.T) {
	const (
		rules      = "set: {generation: kip-966, elr: on, replicas: 2%s}\n"
		asymmetric = "symmetry: on\nnever: {second-leads: leader = b2}\n"
	)
	type reading struct {
		Loads, HasScenario, HasTheorem, Symmetry bool
		Subject                                  string
	}
	read := func(name, body string) reading {
		file := filepath.Join(t.TempDir(), name+".yaml")
		if err := os.WriteFile(file, []byte("name: "+name+"\nmodel: kafka\n"+body), 0o600); err != nil {
			t.Fatal(err)
		}
		host := kafkaHost()
		host.Notify, host.AddHint = func(string) {}, func(err error) error { return err }
		target, err := load.New(host, load.Request{Names: []string{file}}).One(t.Context(), "check")
		if err != nil {
			return reading{}
		}
		s, subject := target.Scenario, strings.Replace(Labels(target, nil).Subject, name, "NAME", 1)
		return reading{true, s != nil, s != nil && s.Proof() != nil, target.Job.Options.Symmetry, subject}
	}
	searchSettings := fmt.Sprintf(rules, ", fetch_response_hw: after, next_leader: any")
	for body, hasScenario := range map[string]bool{
		"mode: elr\n":                             true,
		"mode: elr\n" + asymmetric:                true,
		"derive_bounds: true\nrelease: \"4.1\"\n": true,
		searchSettings:                            false,
		fmt.Sprintf(rules, ""):                    false,
		fmt.Sprintf(rules, "") + asymmetric:       false,
	} {
		want := read("orders", body)
		if diff := cmp.Diff(want, read("replication", body)); diff != "" || want.HasScenario != hasScenario {
			t.Errorf("%sis read as %+v (-orders +replication):\n%s", body, want, diff)
		}
	}
}

func TestSpecWithTheRulesOfAModeGetsRoutineEvents(t *testing.T) {
	testtier.Long(t)
	const spec = "name: orders\nmodel: kafka\ncheck: [log-matching-below-hw]\n" +
		"set: {generation: kip-966, elr: off, skip_divergence_check: on, replicas: 2, records: 2,\n" +
		"  reapply_same_partition_epoch: off, reelection_resets_follower_state: on, hw_waits_for_caught_up: off}\n"
	file := filepath.Join(t.TempDir(), "orders.yaml")
	if err := os.WriteFile(file, []byte(spec), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := answerOf(t, load.Request{Names: []string{file}}).Code; got != judge.Safety {
		t.Errorf("the exit code is %d, want %d", got, judge.Safety)
	}
}

func TestSpecOfAReleaseGetsRoutineEvents(t *testing.T) {
	testtier.Long(t)
	const spec = "name: orders\nmodel: kafka\nrelease: \"3.3\"\ncheck: [log-matching-below-hw]\n" +
		"set: {replicas: 2, records: 2, process_crashes: 1, session_expirations: 2, session_recoveries: 0, max_leader_epoch: 7%s}\n"
	for excluding, want := range map[string]judge.Code{"": judge.Safety, ", planned_elections: 0": judge.OK} {
		file := filepath.Join(t.TempDir(), "orders.yaml")
		if err := os.WriteFile(file, fmt.Appendf(nil, spec, excluding), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := answerOf(t, load.Request{Names: []string{file}}).Code; got != want {
			t.Errorf("with %q, the exit code is %d, want %d", excluding, got, want)
		}
	}
}

func TestVerdictIsTheSameAlone(t *testing.T) {
	first := twoReplicas("3.3", 2, 2, 0)
	first.Values["power-failures"] = 1
	for _, q := range lawQuestions(t, first, 200) {
		for name, want := range verdictsByName(answerOf(t, flagsOf(q))) {
			alone := flagsOf(q)
			alone.Check = []string{name}
			if got := verdictsByName(answerOf(t, alone))[name]; got != want {
				t.Errorf("%v: %s is %s alone, but %s beside the others", q, name, got, want)
			}
		}
	}
}

func TestAnotherFaultKeepsEachViolation(t *testing.T) {
	for i, q := range lawQuestions(t, twoReplicas("3.3", 2, 2, 1), 200) {
		before, more := answerOf(t, flagsOf(q)), q
		if before.Outcome.Verdict != model.Violated {
			continue
		}
		more.Values = maps.Clone(q.Values)
		more.Values[[]string{"power-failures", "crashes"}[i%2]]++
		after := verdictsByName(answerOf(t, flagsOf(more)))
		for name, verdict := range verdictsByName(before) {
			if verdict == model.Violated && after[name] == model.Holds {
				t.Errorf("%v violates %s, which holds in %v", q, name, more)
			}
		}
	}
}

func TestPassingFixPassesTheCheck(t *testing.T) {
	first := modes.Question{Release: "4.4", Values: map[string]int{"records": 1, "crashes": 0}}
	counts := map[traces.FixVerdict]int{}
	for _, q := range lawQuestions(t, first, 200) {
		request := flagsOf(q)
		request.Check = []string{"committed-on-leader"}
		p := planOf(t, request, false)
		p.checker, p.requested.NoFixes = lawChecker, false
		failed := reportOf(t, p).Outcome.Properties[0]
		if failed.Diagnosis == nil || failed.Diagnosis.Version != "" {
			continue
		}
		counts[failed.Trace.Closed.Check.Verdict]++
		for _, k := range failed.Diagnosis.Keys {
			request.Set = append(request.Set, k.Name+"="+k.Value)
		}
		if failed.Trace.Closed.Check.Verdict == traces.FixPasses && answerOf(t, request).Code != judge.OK {
			t.Errorf("%v: the fix %v passes, but the check with it does not", q, request.Set)
		}
	}
	if t.Log(counts); counts[traces.FixFails] == 0 {
		t.Error("no fix has left a violation")
	}
}

// The loader gives a built-in spec no trials. A user's renamed copy gets them, and must have the same verdicts.
func TestBuiltinSpecsExcludeTheirTrials(t *testing.T) {
	testtier.Long(t)
	host := kafkaHost()
	host.Notify = func(string) {}
	var specs []*specfile.Spec
	for _, file := range host.Suite.Specs.Paths() {
		if spec, err := host.Suite.Specs.Parse(file); err == nil && spec.Model == "kafka" && spec.Script() == nil {
			specs = append(specs, spec)
		}
	}
	for _, spec := range testtier.Sample(specs, 4) {
		t.Run(spec.Name, func(t *testing.T) {
			target, err := load.New(host, load.Request{}).Spec(t.Context(), spec)
			if err != nil {
				t.Fatal(err)
			}
			target.Origin = load.FromFile
			q := lawChecker.newRequest(target)
			first, err := q.withOwnConstants(t.Context(), new(report.Outcome))
			if err != nil {
				t.Fatal(err)
			}
			open := slices.DeleteFunc(verdict.Of(q.facts(), first).Properties, func(p report.Property) bool { return spec.Expect[p.Name].HasTrace() })
			run := &trialRun{request: q, checker: lawChecker}
			if err := run.run(t.Context(), q.decidingTrials(), open); err != nil {
				t.Fatal(err)
			}
			for name, found := range run.found {
				if !q.facts().Excludes(found.Needs) {
					t.Errorf("a copy has a trace for %s with %v; set that bound in the spec", name, found.Needs)
				}
			}
		})
	}
}
