package main

import (
	"bytes"
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/testtier"
	"mc/model"
	"mc/report"
	"mc/run/assess"
	"mc/run/matrix"
	"mc/run/verdict"
)

var (
	suggestedReplay = regexp.MustCompile(`(?m)^(?:See the fix|Compare): mc (replay \S+ (?:--as|--set) (\S+).*)$`)
	searchEvidence  = regexp.MustCompile(`Under [^,:]+, (a search of up to \d+ states|an exhaustive search of \d+ states|a different \d+-step trace)[^.]*\.`)
)

func unwrapped(text []byte) string { return strings.Join(strings.Fields(string(text)), " ") }

// withoutFix lists the specs with a finite Kafka counterexample for which mc names no fix.
var withoutFix = []string{
	"kafka-16540-broken", "kafka-19996-broken", "kafka-4313-control", "kafka-8346-own-partition",
	"lost-alter-partition-not-retried", "lost-alter-partition-script",
	"follower-high-watermark-may-fall", "last-leader-returns-without-its-page-cache",
}

const otherBug = "trace still violates the property"

// unconfirmed lists the specs whose suggested replay is inconclusive, by the reason that it must state.
var unconfirmed = map[string][]string{
	otherBug: {
		"different-records-at-one-offset", "diverging-fetch-counted", "empty-replica-joins-isr-late-metadata",
		"isr-shrink-unconfirmed", "kafka-10101-broken", "kafka-13773-broken", "kafka-14139-broken-late-metadata",
		"kafka-15221-broken-late-metadata", "kafka-16234-broken", "kafka-18991-broken", "kafka-5758-broken", "kafka-6604-broken",
		"kafka-7128-with-alter-partition-broken-late-metadata", "kafka-725-broken", "kafka-7897-partial", "kafka-8346-broken",
		"leader-broker-epoch-not-checked-late-metadata", "leader-epochs-repair-divergence", "lesson-kip-497-eager-shrink",
		"min-isr-1-loses-only-copy", "unclean-election-enabled", "unclean-election-search",
	},
	// These scripts are longer than the traces that a short search reaches.
	"stopped before it reached traces as long as this one": {
		"isr-expansion-ignores-epoch-start", "kafka-10778-broken", "kafka-12996-broken", "kafka-14372-broken", "kafka-15665-broken",
		"kafka-16146-broken", "kafka-16452-broken", "kafka-2143-broken", "kafka-2960-broken", "kafka-851-broken",
		"kafka-9338-broken", "kafka-9539-broken", "late-metadata-update-in-3-5", "late-metadata-update-script", "lesson-kip-320",
		"lesson-kip-966-last-copy", "lesson-last-known-leader", "min-isr-raised", "min-isr-raised-during-a-stall",
		"offline-partition-unclean-election", "reelected-leader-script", "unclean-election-lowers-latest-offset",
	},
	// The spec's own faults waive another of its properties.
	"is waived after": {
		"elr-delayed-registration-search", "kafka-15241-broken",
	},
}

// whyNoFix says why the check of a spec must not suggest a replay, or returns "" if it must.
func whyNoFix(t *testing.T, name string) string {
	t.Helper()
	spec, err := shipped.Embedded(name)
	if err != nil {
		t.Fatal(err)
	}
	entry, err := shipped.Resolve(spec)
	if err != nil {
		t.Fatal(err)
	}
	if slices.Contains(withoutFix, name) {
		return "withoutFix lists the spec"
	} else if entry.Variants() == nil {
		return "the model has no protocol versions"
	}
	vocabulary, err := entry.Vocabulary(spec.Constants())
	if err != nil {
		t.Fatal(err)
	}
	for property, e := range spec.Expect {
		if p, _ := vocabulary.Property(property); e.Verdict == model.Violated && !p.Temporal {
			return ""
		}
	}
	return "only liveness properties are violated"
}

// TestSuggestedReplayShowsTheFix runs the command that each built-in counterexample suggests.
func TestSuggestedReplayShowsTheFix(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	names := []string{"kip-101-data-loss", "kip-279", "kafka-14139-broken", "jepsen-2013-broken", "kafka-1148-broken", "unclean-election-with-kip-279"}
	if testtier.Full() {
		names = nil
		for _, file := range shippedSpecs.Paths() {
			for _, e := range embeddedSpec(t, file).Expect {
				if name := strings.TrimSuffix(path.Base(file), ".yaml"); e.Verdict == model.Violated && !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
		}
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			checked := successfulOutput(t, "check", "-q", name)
			command := suggestedReplay.FindSubmatch(checked)
			if why := whyNoFix(t, name); why != "" && command != nil {
				t.Fatalf("the check suggests mc %s, although %s", command[1], why)
			} else if why != "" {
				return
			} else if command == nil {
				t.Fatalf("the check suggests no replay:\n%s", checked)
			}
			var stdout, stderr bytes.Buffer
			code := mc(shellWords(string(command[1])+" --strict"), &stdout, &stderr)
			replay, fix := unwrapped(stdout.Bytes()), regexp.QuoteMeta(string(command[2]))
			wantCode, want := verdict.OK, `^The same steps violate \S+ under [^,]+, but not under (version )?`+fix+
				`|^[^,]+ loses committed .*\. With the same faults, (version )?`+fix+`[^,]* keeps (it|them)\.`
			for reason, specs := range unconfirmed {
				if slices.Contains(specs, name) {
					wantCode, want = verdict.Inconclusive, fix+`.* is inconclusive.*`+reason
				}
			}
			if code != wantCode || !regexp.MustCompile(want).MatchString(replay) {
				t.Errorf("mc %s --strict: exit code %d, want %d and %s:\n%s%s", command[1], code, wantCode, want, &stdout, &stderr)
			}
			// A replay that meets a waiver does not search.
			if strings.Contains(replay, "(skipped)") && !strings.Contains(want, "waived") || strings.Contains(replay, otherBug) {
				if evidence := searchEvidence.FindString(unwrapped(checked)); evidence == "" || evidence != searchEvidence.FindString(replay) {
					t.Errorf("the check and the replay state different evidence:\n%s\n%s", checked, &stdout)
				}
			}
		})
	}
}

// A ticket is no fix if the change removes or undoes it, or if the spec already includes it.
func TestCheckCreditsOnlyTicketsThatTheFixAdds(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	for name, want := range map[string]string{
		"kafka-14372-search-broken":             "Fixed by KAFKA-14372: ",
		"empty-replica-joins-isr-late-metadata": "KAFKA-4485 removes this counterexample: ",
		"strict-min-isr-alone":                  "Under version kip-966, the same steps",
	} {
		resultText(t, "mc check -q "+name, verdict.OK, `\n`+want)
	}
}

func TestLaggingReadReplicaIsNoLoss(t *testing.T) {
	if text := unwrapped(successfulOutput(t, "check", "-q", "kafka-14372-broken")); strings.Contains(text, "The loss") {
		t.Errorf("mc reports a loss:\n%s", text)
	}
}

// The model of a script allows any number of lag timeouts, so it has infinitely many partition epochs.
func TestSearchAfterAScriptEnds(t *testing.T) {
	replay := successfulOutput(t, "replay", "-v", "--strict", "kafka-1148-broken", "--set", "fail_produce_on_leader_change=on")
	command := regexp.MustCompile(`mc check .*`).Find(replay)
	if command == nil {
		t.Fatalf("the replay suggests no search:\n%s", replay)
	}
	resultText(t, string(command), verdict.OK, `exhaustive search`)
}

// In Kafka 2.8, the scenario of KAFKA-1211 loses a record because of another bug.
func TestCommandsNameTheSameFix(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	var stdout, stderr bytes.Buffer
	if code := mc(strings.Fields("check -q --json kafka-1211-broken --release 2.8 --check committed-on-leader"), &stdout, &stderr); code != verdict.Safety {
		t.Fatalf("exit code %d\n%s", code, &stderr)
	}
	var result struct {
		Properties []struct {
			Known     []report.Known
			Diagnosis report.Diagnosis
		}
		Trace struct{ Closed struct{ Rules, Ref string } }
	}
	if err := json.Unmarshal(stdout.Bytes(), &result); err != nil {
		t.Fatal(err)
	}
	p, want := result.Properties[0], []report.Key{{Name: "diverge_skips_state_update", Value: "on"}}
	if len(p.Known) != 1 || !slices.Equal(p.Known[0].Keys, want) || !slices.Equal(p.Diagnosis.Keys, want) || !p.Diagnosis.Exhaustive ||
		result.Trace.Closed.Rules != "diverge_skips_state_update=on" || result.Trace.Closed.Ref != "KAFKA-13141" {
		t.Errorf("mc check: %+v", result)
	}

	// Without the recorded tables, the matrix has to diagnose the cell.
	spec, err := shipped.Embedded("kafka-1211-broken")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := shipped.Resolve(spec); err != nil {
		t.Fatal(err)
	}
	spec.Name = "unrecorded"
	row, err := matrix.RowOf(shipped, spec, "committed-on-leader")
	if err != nil {
		t.Fatal(err)
	}
	rows := []matrix.Row{row}
	table, err := matrix.Fill(t.Context(), rows, []matrix.Column{{Name: "2.8"}}, matrix.Options{Attribution: matrix.NewAttribution(shipped, rows)})
	if err != nil {
		t.Fatal(err)
	}
	if closed := table.Rows[0].Cells[0].Closed; closed == nil || len(closed.Keys) != 1 || closed.Keys[0].Key != want[0].Name {
		t.Errorf("mc matrix: %+v", closed)
	}

	// The first risk that mc assess finds has the same bug, and so has the check that it suggests.
	var answer struct{ Found []assess.Finding }
	if err := json.Unmarshal(successfulOutput(t, "assess", "-q", "--json", "--release", "2.8", "--survive", "2 elections, nothing else"), &answer); err != nil {
		t.Fatal(err)
	}
	if len(answer.Found) == 0 || !slices.Equal(answer.Found[0].Refs, p.Known[0].Refs) || !slices.Contains(p.Known[0].Specs, answer.Found[0].Spec) {
		t.Fatalf("mc assess found %+v, and mc check %+v", answer.Found, p.Known)
	}
	command := answer.Found[0].Command
	stdout.Reset()
	result.Properties = nil
	if code := mc(append(shellWords(command)[1:], "-q", "--json"), &stdout, &stderr); code != verdict.Safety {
		t.Fatalf("%s: exit code %d\n%s", command, code, &stderr)
	}
	if err := json.Unmarshal(stdout.Bytes(), &result); err != nil || !slices.Equal(result.Properties[0].Diagnosis.Keys, want) {
		t.Errorf("%s: %+v, %v", command, result.Properties, err)
	}
}

// TestFirstScreenListsCauses runs the two main comparisons, and the command of each cause.
func TestFirstScreenListsCauses(t *testing.T) {
	testtier.FullOnly(t)
	for command, patterns := range map[string][]string{
		"mc check -q --model kafka --set generation=hw-truncation": {`truncates to its stale high watermark`, `\nBugs that later versions fix:\n\* KIP-101: `},
		"mc check -q --release 4.1":                                {`\nFixes included .*KIP-101`, `KIP-966`, `\nBugs found by mc`, `\nSettings:\n`},
	} {
		text := resultText(t, command, verdict.Safety, patterns...)
		if lines, traces := strings.Count(text, "\n"), strings.Count(text, "\nCounterexample "); lines > 80 || traces != 1 {
			t.Errorf("%s: %d lines and %d counterexamples:\n%s", command, lines, traces, text)
		}
		for _, cause := range regexp.MustCompile(`(?m)^    mc (check .*)$`).FindAllStringSubmatch(text, -1) {
			var stdout bytes.Buffer
			if code := mc(shellWords(cause[1]), &stdout, &bytes.Buffer{}); code != verdict.Safety || !strings.Contains(stdout.String(), "\nCounterexample ") {
				t.Errorf("mc %s: exit code %d\n%s", cause[1], code, &stdout)
			}
		}
	}
}
