package prove

import (
	"context"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/report/document"
	"mc/internal/test/testtier"
	"mc/internal/tla"
)

const moduleDir = "../../../specs/tla"

type edit struct{ Old, New string }

// brokenLemmas names a lemma that some step no longer preserves if the rule is deleted.
var brokenLemmas = map[string]string{
	"epoch cache":                          "CacheDescribesLog",
	"divergence check":                     "EpochsStartAlike",
	"divergence check, epoch half":         "EpochsStartAlike",
	"KIP-320":                              "FollowerLeoOK",
	"maximal ISR":                          "CandidatesKeep",
	"min-ISR gate":                         "CandidatesKeep",
	"join: high watermark":                 "CandidatesKeep",
	"join: epoch start":                    "CandidatesKeep",
	"KIP-841":                              "", // The invariants do not need this rule.
	"KIP-903":                              "CandidatesKeep",
	"partition epoch":                      "RequestOK",
	"offset reset in BecomeLeader":         "FollowerLeoOK",
	"offset reset, also in BecomeFollower": "FollowerLeoOK",
	"unclean exclusion":                    "CandidatesKeep",
	"restart leaves ISR":                   "CandidatesKeep",

	"divergence check, offset half":              "EpochsStartAlike",
	"a new leader caches its epoch (KAFKA-7415)": "LeaderOwnsEpoch",
	"truncation trims the epoch cache":           "CacheDescribesLog",
	"a follower's HW is capped at its LEO":       "HwIsCommitted",
	"a pending shrink stays in the maximal ISR":  "IsrOK",
	"the ELR is cleared at min ISR":              "ControllerOK",
	"the min-ISR gate counts the confirmed ISR":  "CandidatesKeep",
	lastLeaderRule: "ControllerOK",

	// Only recovery needs these rules.
	"KIP-279":                        "",
	"an ELR member can be elected":   "",
	"a divergent follower truncates": "",
	"a follower can rejoin the ISR":  "",
}

// lastLeaderRule matters only if enough brokers crash to empty the ISR and the ELR.
const lastLeaderRule = "the last known leader must be unfenced (KAFKA-19522)"

func readText(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(moduleDir, name))
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// The indexes of the cases of the theorem.
const withoutPowerFailures, withPowerFailures = 0, 1

// kafkaProofs returns the specs that state the cases of the theorem.
func kafkaProofs(t *testing.T) (cases []*specfile.Spec) {
	t.Helper()
	for _, name := range []string{"kafka-without-power-failures", "kafka-with-power-failures"} {
		spec, err := specfile.Read(filepath.Join(moduleDir, name+".yaml"))
		if err != nil {
			t.Fatal(err)
		}
		cases = append(cases, spec)
	}
	return cases
}

// kafkaRequest returns a case of the theorem about an edited copy of the module.
func kafkaRequest(t *testing.T, index int, edits []edit, set map[string]string) Request {
	t.Helper()
	spec, dir := kafkaProofs(t)[index], t.TempDir()
	for _, name := range []string{"KafkaReplication.tla", "KafkaInductive.tla", "KafkaInductive.cfg"} {
		text := readText(t, name)
		for _, e := range edits {
			if name == "KafkaReplication.tla" && !strings.Contains(text, e.Old) {
				t.Fatalf("the module lacks %q", e.Old)
			} else if name == "KafkaReplication.tla" {
				text = strings.Replace(text, e.Old, e.New, 1)
			}
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec.Model = filepath.Join(dir, "KafkaInductive.tla")
	maps.Copy(spec.Set, set)
	module, err := tla.Load(spec.Model, tla.Options{Set: spec.Set, Check: spec.Check})
	if err != nil {
		t.Fatal(err)
	}
	return Request{Spec: spec, Module: module, Inductive: spec.Proof.Inductive, Parameters: spec.Proof.Parameters, Caveat: spec.Proof.Caveat}
}

// proveKafka checks the case with power failures within a bound.
func proveKafka(t *testing.T, edits []edit, set map[string]string, bound int) *Report {
	t.Helper()
	q := kafkaRequest(t, withPowerFailures, edits, set)
	q.MaxInt, q.MaxLength, q.ExplicitBounds = bound, bound, true
	r, err := Run(context.Background(), q)
	if err != nil {
		t.Fatal(err)
	}
	if r.Stopped != "" {
		t.Fatalf("the proof stopped: %s", r.Stopped)
	}
	return r
}

// wantBroken requires a step that breaks the lemma, and that the step becomes a trace.
func wantBroken(t *testing.T, r *Report, lemma string) {
	t.Helper()
	i := slices.IndexFunc(r.Failures, func(f document.Failure) bool {
		return f.Formula == lemma && f.Obligation == document.Consecution && f.Error == ""
	})
	if i < 0 {
		var failures []string
		for _, f := range r.Failures {
			failures = append(failures, headline(f))
		}
		t.Fatalf("every step preserves %s; the failures are %q", lemma, failures)
	}
	if f, err := r.Trace(i); err != nil || f.Property.Name != lemma || len(f.Steps) != 1 {
		t.Errorf("the failure is not a trace with one step that violates %s: %v", lemma, err)
	}
}

// TestDeletedRuleBreaksALemma shows that the proof depends on each safety rule of the module.
// .ci/run checks the proof of the intact module.
func TestDeletedRuleBreaksALemma(t *testing.T) {
	testtier.Long(t)
	var deletions []struct {
		Rule, CaughtBy string
		Edits          []edit
	}
	if err := json.Unmarshal([]byte(readText(t, "testdata/deletions.json")), &deletions); err != nil || len(deletions) != len(brokenLemmas) {
		t.Fatalf("read %d deletions, want one for each of the %d entries of brokenLemmas: %v", len(deletions), len(brokenLemmas), err)
	}
	for _, d := range deletions {
		t.Run(d.Rule, func(t *testing.T) {
			lemma, listed := brokenLemmas[d.Rule]
			switch {
			case !listed, lemma == "" && d.CaughtBy == "proof":
				t.Fatal("name a lemma in brokenLemmas")
			case d.Rule != "join: high watermark":
				testtier.FullOnly(t)
			}
			var set map[string]string
			if d.Rule == lastLeaderRule {
				set = map[string]string{"MaxCrashes": "Unlimited", "MaxPowerFailures": "0"}
			}
			if r := proveKafka(t, d.Edits, set, 2); lemma != "" {
				wantBroken(t, r, lemma)
				wantOpen(t, r)
			} else if !r.proved() {
				t.Errorf("got %s without the rule, want a proof", r.Verdict)
			}
		})
	}
}

// TestBugBreaksALemma turns on each unfixed Kafka bug. The header of KafkaInductive names the lemmas.
func TestBugBreaksALemma(t *testing.T) {
	testtier.FullOnly(t)
	for bug, lemma := range map[string]string{"KeepsStaleOffsets": "FollowerLeoOK", "ForgetsExpansion": "IsrOK"} {
		r := proveKafka(t, nil, map[string]string{bug + "[KafkaReplication]": "TRUE"}, 2)
		wantBroken(t, r, lemma)
		wantOpen(t, r)
		if slices.ContainsFunc(r.Failures, func(f document.Failure) bool { return f.Formula == "TypeOK" }) {
			t.Errorf("%s breaks TypeOK", bug)
		}
	}
}

// TestTheoremNeedsItsConditions turns off each fix, and exceeds the fault condition.
// The lessons on KIP-101 and KIP-966 name these lemmas.
func TestTheoremNeedsItsConditions(t *testing.T) {
	testtier.FullOnly(t)
	for lemma, set := range map[string]map[string]string{
		"EpochsStartAlike": {"EpochTruncation": "FALSE"},
		"NoLastResort":     {"ElrEnabled": "FALSE"},
		"CandidatesKeep":   {"ElrEnabled": "FALSE", "ElectLastLeader": "FALSE"},
	} {
		wantBroken(t, proveKafka(t, nil, set, 2), lemma)
	}
	r := proveKafka(t, nil, map[string]string{"MaxCrashes": "1"}, 1)
	if len(r.Failures) == 0 || r.Failures[0].Formula != "NoLastResort" || r.Failures[0].Obligation != document.Initiation {
		t.Errorf("one crash and one power failure give %s with the failures %v, want NoLastResort to be false initially", r.Verdict, r.Failures)
	}
	wantOpen(t, r)
}

// TestKafkaEpochBound checks that the theorem covers the counterexample of tla-kip-966-data-loss.
func TestKafkaEpochBound(t *testing.T) {
	const lastPartitionEpoch = 4
	for _, c := range kafkaProofs(t) {
		if c.Proof.MaxInt < lastPartitionEpoch {
			t.Errorf("%s bounds the integers at %d, want at least %d", c.Name, c.Proof.MaxInt, lastPartitionEpoch)
		}
	}
}

func TestTheoremIsStated(t *testing.T) {
	r := proveKafka(t, nil, map[string]string{"Replicas": "{b1}"}, 1)
	for _, verbose := range []bool{false, true} {
		var out strings.Builder
		var style Style
		style.Verbose = verbose
		if err := r.Text(&out, style); err != nil {
			t.Fatal(err)
		}
		const want = "lose no committed record, for the brokers {b1}, min ISR 2 and the bounds below. " +
			"This theorem is about the module KafkaReplication, without the known bugs of Kafka releases."
		if text := strings.Join(strings.Fields(out.String()), " "); !strings.Contains(text, want) || strings.Contains(text, "Constants:") != verbose {
			t.Errorf("with Verbose = %v, got:\n%s", verbose, &out)
		}
	}
}
