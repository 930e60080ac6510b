package check_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"mc/internal/check"
	"mc/internal/check/cache"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/specs"
)

var builtin = &suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files, Dir: "specs"}}

// request resolves a check of the Kafka model without a spec file.
func request(t *testing.T, set map[string]string, states uint64, properties ...string) load.Target {
	t.Helper()
	spec := specfile.New("kafka", specfile.Place{})
	maps.Copy(spec.Set, set)
	spec.Check, spec.Limits.States = properties, states
	entry, err := builtin.Resolve(spec)
	if err != nil {
		t.Fatal(err)
	}
	var assignments []string
	for name, value := range set {
		assignments = append(assignments, name+"="+value)
	}
	return load.Target{Spec: spec, Entry: entry, Job: suite.Job(spec, suite.Options(spec), "test"),
		Overrides: load.Overrides{Set: assignments}}
}

func run(t *testing.T, q load.Target) (*report.Report, judge.Code) {
	t.Helper()
	r, err := (&check.Checker{Suite: builtin, History: matrix.NewHistory(builtin, nil)}).Check(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	return r, r.Code
}

// The default bounds allow no crash, so only a widening finds the loss that KIP-101 fixed.
// TestWideningDecidesEveryOutput expects the same result from mc check.
func TestWideningWithoutTheCommandLine(t *testing.T) {
	testtier.Long(t)
	q := request(t, map[string]string{"generation": "hw-truncation", "replicas": "2"}, 8000, "committed-never-lost")
	if r, code := run(t, q); code != judge.OK || r.Widened != nil || len(r.Beyond) == 0 {
		t.Errorf("without widening: exit code %d, %d known violations", code, len(r.Beyond))
	}
	q.Widen = load.Always
	r, code := run(t, q)
	p := r.Outcome.Properties[0]
	if code != judge.Safety || r.Met() || r.Outcome.Verdict != model.Violated || p.Wider == nil {
		t.Fatalf("with widening: exit code %d, property %+v", code, p)
	}
	if len(p.Known) == 0 || !slices.Contains(p.Known[0].Refs, "KIP-101") {
		t.Errorf("the known bugs are %+v, want KIP-101", p.Known)
	}
}

// A follower that may stop fetching lags only after a fault, which these bounds exclude.
func TestWiderStallMeetsNoExpectation(t *testing.T) {
	testtier.Long(t)
	const property = "follower-catches-up"
	q := request(t, map[string]string{"replicas": "2", "min_insync_replicas": "1", "records": "1", "session_expirations": "0", "lag_timeouts": "0"}, 20_000, property)
	q.Spec.Expect = map[string]specfile.Expectation{property: {Verdict: model.Violated}}
	q.Job.Options.Fairness, q.Widen = "silent", load.Always
	if r, code := run(t, q); code != judge.Liveness || r.Met() || r.Outcome.Properties[0].Wider == nil {
		t.Errorf("exit code %d, property %+v", code, r.Outcome.Properties[0])
	}
}

// Without fetches, an unclean election leaves the record on the old leader. Only a further fault removes that copy.
func TestWiderPartKeepsTheExpectationOfItsGuarantee(t *testing.T) {
	testtier.Long(t)
	set := map[string]string{"generation": "hw-truncation", "replicas": "2", "min_insync_replicas": "1", "records": "1", "unclean_elections": "1"}
	q := request(t, set, 20_000, "committed-on-leader", "committed-somewhere")
	lost := specfile.Expectation{Verdict: model.Violated, AnyPart: true}
	q.Spec.Expect = map[string]specfile.Expectation{"committed-on-leader": lost, "committed-somewhere": lost}
	q.Job.Without, q.Widen = []string{"Fetch"}, load.Always
	if r, code := run(t, q); code != judge.OK || r.Outcome.Properties[1].Wider == nil {
		t.Errorf("exit code %d, property %+v", code, r.Outcome.Properties[1])
	}
}

// A script ignores the time limit, so the limit stops only its diagnosis.
func TestStoppedDiagnosisIsNotCached(t *testing.T) {
	testtier.Long(t)
	results, err := cache.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []struct {
		timeout     time.Duration
		fix, cached bool
	}{{time.Nanosecond, false, false}, {0, true, false}, {0, true, true}} {
		spec, err := builtin.Embedded("lesson-kip-320")
		if err != nil {
			t.Fatal(err)
		}
		target, err := load.Resolve(builtin, spec)
		if err != nil {
			t.Fatal(err)
		}
		target.Job.Options.Timeout = want.timeout
		c := check.Checker{Suite: builtin, History: matrix.NewHistory(builtin, nil), Searcher: suite.Searcher{Cache: results}}
		r, err := c.Check(t.Context(), target)
		if err != nil {
			t.Fatal(err)
		}
		fix := slices.ContainsFunc(r.Outcome.Properties, func(p report.Property) bool { return p.Diagnosis != nil })
		warned := slices.Contains(r.Warnings(), "the time limit stopped the search for a fix; raise the limit to complete it")
		if fix != want.fix || warned == fix || r.Cached != want.cached {
			t.Errorf("got fix %t, warning %t and cached %t; want %+v", fix, warned, r.Cached, want)
		}
	}
}
