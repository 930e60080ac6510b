package main

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"mc/internal/check/suite"
	"mc/internal/forensics/assess"
	"mc/internal/test/testtier"
	"mc/model/profile/wording"
)

func knowledge(t *testing.T) *assess.Know {
	t.Helper()
	know, err := assess.Read(&suite.Suite{Models: models(), Specs: shippedSpecs})
	if err != nil {
		t.Fatal(err)
	}
	return know
}

// given are settings as the command line has them.
func given(words string) (all []assess.Given) {
	for _, word := range strings.Fields(words) {
		name, value, _ := strings.Cut(word, "=")
		all = append(all, assess.Given{Name: name, Value: value})
	}
	return all
}

// cluster is a configuration that people run, with what can happen to it: harms in
// their order, and behind a bar those that need more faults.
type cluster struct {
	name, release, settings, survive string
	harms                            string
}

// clusters are ten of them. The harms that every release has since it hears of ISR changes
// twice are in all: expansion-forgotten, and reelected-leader-keeps-beliefs.
var clusters = []cluster{
	{"B1", "3.9", "min.insync.replicas=2 acks=all unclean.leader.election.enable=false", "",
		"last-replica-loses-its-tail, back-before-it-was-fenced, expansion-forgotten, reelected-leader-keeps-beliefs, " +
			"stale-fetch-response, read-then-gone, far-behind-and-in-sync, offline, refused"},
	{"B2", "4.1", "eligible.leader.replicas.version=1", "",
		"unclean-shutdowns-empty-the-elr, expansion-forgotten, reelected-leader-keeps-beliefs, read-then-gone, " +
			"far-behind-and-in-sync, offline, refused | more-power-failures-than-elr-carries, min-isr-raised, min-isr-outage"},
	{"B3", "4.1", "eligible.leader.replicas.version=0", "",
		"last-replica-loses-its-tail, expansion-forgotten, reelected-leader-keeps-beliefs, read-then-gone, " +
			"far-behind-and-in-sync, offline, refused"},
	{"B4", "4.3", "eligible.leader.replicas.version=1", "2 power failures",
		"more-power-failures-than-elr-carries, unclean-shutdowns-empty-the-elr, expansion-forgotten, " +
			"reelected-leader-keeps-beliefs, read-then-gone, far-behind-and-in-sync, offline, refused | min-isr-raised, min-isr-outage"},
	{"B5", "3.9", "min.insync.replicas=1", "",
		"min-isr-of-one, back-before-it-was-fenced, expansion-forgotten, " +
			"reelected-leader-keeps-beliefs, stale-fetch-response, read-then-gone, far-behind-and-in-sync, offline"},
	{"B6", "3.9", "unclean.leader.election.enable=true", "no power failure",
		"unclean-election, read-then-gone, expansion-forgotten, reelected-leader-keeps-beliefs, stale-fetch-response, " +
			"far-behind-and-in-sync, offline, refused"},
	{"B7", "3.9", "log.flush.interval.messages=1", "2 power failures",
		"expansion-forgotten, reelected-leader-keeps-beliefs, stale-fetch-response, far-behind-and-in-sync, offline, refused"},
	{"B8", "2.8.0", "acks=all", "no power failure",
		"two-leaders-commit-different-records, cut-by-a-fetcher-that-has-left, reelected-leader-keeps-beliefs, " +
			"refused-after-it-was-written, far-behind-and-in-sync, high-watermark-stands-after-a-shrink, offline, refused"},
	{"B9", "4.1", "acks=1 eligible.leader.replicas.version=1", "rolling restart",
		"leader-acknowledged-alone, unclean-shutdowns-empty-the-elr, expansion-forgotten, reelected-leader-keeps-beliefs, " +
			"read-then-gone, far-behind-and-in-sync, offline, written-but-not-shown | more-power-failures-than-elr-carries, " +
			"min-isr-raised, min-isr-outage"},
	{"B10", "4.3", "min.insync.replicas=3 eligible.leader.replicas.version=1", "rolling restart and 2 power failures",
		"unclean-shutdowns-empty-the-elr, reelected-leader-keeps-beliefs, refused, read-then-gone, far-behind-and-in-sync, offline | min-isr-outage"},
}

// TestClusters checks which risks the known scenarios find, and their order.
func TestClusters(t *testing.T) {
	testtier.FullOnly(t)
	know := knowledge(t)
	for _, c := range clusters {
		t.Run(c.name, func(t *testing.T) {
			answer := assessed(t, know, c, assess.Options{States: 100, Timeout: 24 * time.Hour, Brief: true})
			if diff := cmp.Diff(c.harms, ranked(answer)); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	}
}

func assessed(t *testing.T, know *assess.Know, c cluster, o assess.Options) *assess.Answer {
	t.Helper()
	setup, err := know.Setup(c.release, given(c.settings))
	if err != nil {
		t.Fatal(err)
	}
	if o.Survive, err = know.Survives(c.survive); err != nil {
		t.Fatal(err)
	}
	answer, err := assess.Run(context.Background(), know, setup, o)
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

// ranked are the harms of an answer as clusters has them.
func ranked(a *assess.Answer) string {
	list := func(all []assess.Finding) string {
		var words []string
		for _, f := range all {
			words = append(words, f.Harm)
		}
		return strings.Join(words, ", ")
	}
	text := list(a.Found)
	if len(a.Beyond) > 0 {
		text += " | " + list(a.Beyond)
	}
	return text
}

// TestAssessCommands: the command behind each harm shows it, in at most as many steps.
func TestAssessCommands(t *testing.T) {
	testtier.FullOnly(t)
	for _, flags := range []string{"--release 3.9", "--release 4.1 acks=1 --survive '2 fences, nothing else'"} {
		out, err := exec.Command("sh", "-c", "mc assess -q --json --brief --fail-on none --timeout 24h "+flags).Output()
		if err != nil {
			t.Fatal(err)
		}
		var a assess.Answer
		if err := json.Unmarshal(out, &a); err != nil {
			t.Fatal(err)
		}
		if len(a.Found) == 0 {
			t.Errorf("%s: nothing was found", flags)
		}
		for _, f := range a.Found {
			if f.Command == "" {
				t.Errorf("%s: %s has no command", flags, f.Harm)
				continue
			}
			text, _ := exec.Command("sh", "-c", f.Command+" -q").CombinedOutput()
			steps := f.Length
			if m := regexp.MustCompile(`(?:FAILS|reached) \((\d+) step`).FindSubmatch(text); m != nil {
				steps, _ = strconv.Atoi(string(m[1]))
			}
			if steps >= f.Length {
				t.Errorf("%s: %s finds no trace of at most %d steps:\n%s", flags, f.Command, f.Length-1, text)
			}
		}
	}
}

// TestSettings: what settings come to in the model, and mistakes.
func TestSettings(t *testing.T) {
	know := knowledge(t)
	for words, want := range map[string]string{
		"3.9 acks=-1 min.insync.replicas=1":       "min_insync_replicas=1",
		"3.9 flush.messages=1":                    "fsync_each_write=on",
		"3.9 default.replication.factor=5":        "replicas=5",
		"4.0 eligible.leader.replicas.version=1":  "generation=4.0-elr",
		"4.0 eligible.leader.replicas.version=0":  "generation=4.0",
		"4.1 eligible.leader.replicas.version=0":  "elr=off",
		"4.4":                                     "generation=4.3",
		"2.8.1":                                   "kafka_version=2.8.1",
		"3.9 unclean.leader.election.enable=true": "unclean_elections=1",
		"3.9 acks=2":                              "acks=2: it takes -1 or 1 or all",
		"3.9 acks=0":                              "acks=0: no record is acknowledged",
		"3.9 eligible.leader.replicas.version=1":  "3.9 has no eligible.leader.replicas.version",
		"3.9 min.insync.replica=2":                `did you mean "min.insync.replicas"?`,
		"3.9 min.insync.replicas=two":             "it takes a number",
		"3.9 min.insync.replicas=4":               "min_insync_replicas=3",
		"3.9 acks=1 acks=all":                     "contradicts",
		"kip-32":                                  "release kip-32: ",
		"3.9 flush.messages=1 log.flush.interval.messages=10000": "contradicts",
	} {
		release, settings, _ := strings.Cut(words, " ")
		setup, err := know.Setup(release, given(settings))
		switch name, value, _ := strings.Cut(want, "="); {
		case err != nil && strings.Contains(err.Error(), want):
		case err != nil:
			t.Errorf("%s: %v, want %s", words, err, want)
		case setup.Set[name] != value:
			t.Errorf("%s: %s=%s, want %s", words, name, setup.Set[name], want)
		}
	}
	setup, err := know.Setup("3.9", append(given("replica.lag.time.max.ms=30000"), assess.Given{Name: "log.dirs", Value: "/d", Place: "f:1"}))
	if err != nil || len(setup.Idle) != 1 || !slices.Equal(setup.Unknown, []string{"log.dirs"}) {
		t.Errorf("%+v, %v: what decides nothing is to be said, and what a file has besides", setup, err)
	}
}

// TestSurvives: events in words.
func TestSurvives(t *testing.T) {
	know := knowledge(t)
	usual, _ := know.Survives("")
	for words, want := range map[string]string{
		"":                                   "",
		"2 power failures, 1 session expiry": "power_failures=2 session_expirations=1",
		"Two Power Failures and no kill":     "power_failures=2 process_crashes=0",
		"a rolling restart":                  "controlled_shutdowns=3",
		"no power failure":                   "power_failures=0",
		"1 kill, nothing else":               "process_crashes=1 power_failures=0 session_expirations=0 session_recoveries=0 planned_elections=0 controlled_shutdowns=0 lag_timeouts=0",
	} {
		wanted := assess.Survive{}
		for budget, n := range usual {
			wanted[budget] = n
		}
		for word := range strings.FieldsSeq(want) {
			budget, n, _ := strings.Cut(word, "=")
			wanted[budget], _ = strconv.Atoi(n)
		}
		got, err := know.Survives(words)
		if diff := cmp.Diff(wanted, got); diff != "" || err != nil {
			t.Errorf("%q: %v, -want +got:\n%s", words, err, diff)
		}
	}
	for words, want := range map[string]string{
		"2 power outages":  `"power outages"`,
		"99 kills":         "at most 7",
		"1 session expiri": "did you mean",
	} {
		if _, err := know.Survives(words); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", words, err, want)
		}
	}
}

// TestAssessPage keeps the tables of docs/reference/assess.md the same as what mc assess takes.
// Run it with -update to write them.
func TestAssessPage(t *testing.T) {
	know := knowledge(t)
	var b strings.Builder
	b.WriteString("<!-- Generated by `go test ./cmd/mc/tests -run TestAssessPage -update`. Do not edit. -->\n\n")
	b.WriteString("# Inputs of mc assess\n\n`mc assess` checks a Kafka configuration for risks of data loss and unavailability. " +
		"See [Operations](../operations.md#assess-a-configuration) for usage.\n")
	b.WriteString("\n## Settings\n\nThe table gives the values that mc assumes if you pass no configuration file. " +
		"For Kafka 0.10.2, mc assumes `unclean.leader.election.enable=true`, the default in that release. " +
		"If you pass a file, mc uses [Kafka's defaults](assess-files.md#defaults) for the settings that the file omits.\n\n" +
		"| Setting | Value that mc assumes if omitted | Accepted values |\n|---|---|---|\n")
	for _, s := range know.Settings {
		values := "a number"
		if s.Sets == "" {
			values = "`" + strings.Join(slices.Sorted(maps.Keys(s.Values)), "`, `") + "`"
		}
		if s.Either != nil {
			s.Usual = "None: mc assesses your configuration with both values, if your Kafka release has this setting."
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", strings.Join(s.Names, "`, `"), usually(s.Usual), values)
	}
	b.WriteString("\nmc also checks the settings of [internal topics](assess-files.md#internal-topics).\n")
	b.WriteString("\n## Ignored settings\n\n| Setting | Why mc ignores it |\n|---|---|\n")
	for _, s := range know.Idle {
		fmt.Fprintf(&b, "| `%s` | %s |\n", strings.Join(s.Names, "`, `"), markProseCode(s.Why))
	}
	b.WriteString("\n## Faults\n\nThe `--survive` flag tells mc which faults to simulate, and how many of each. " +
		"Each row describes one kind of fault; you can use any of its names with the flag.\n\n" +
		"| Fault | Other names | Default maximum number in one trace |\n|---|---|---|\n")
	for _, e := range know.Events {
		names := slices.Clone(e.Also)
		if e.All != "" {
			names = append(names, e.All)
		}
		for i, name := range names {
			names[i] = "`" + name + "`"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %d |\n", e.Name, strings.Join(names, ", "), e.Usual)
	}
	b.WriteString("\n## Risks\n\nmc searches for each of these risks. " +
		"The last column shows what mc checks to detect the risk: a named [property](properties.md), or a condition on the cluster's state. " +
		"For bugs, the table says where mc reproduced the problem: on a real `cluster`, on Kafka's Java `classes`, or only in the `model`.\n\n" +
		"| Risk | Impact | Reproduced on | Property or predicate checked |\n|---|---|---|---|\n")
	for _, h := range know.Harms {
		impact := h.Impact
		if v, err := know.Entry.Vocabulary(nil); err == nil && impact == "" {
			p, _ := v.Property(h.Property)
			impact = p.Impact
		}
		found := "`" + h.Property + "`"
		if h.Goal != "" {
			found = "`" + h.Goal + "`"
		}
		fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", h.Title, wording.Stored("kafka").Impact(impact), h.Evidence, found)
	}
	generated(t, "../../../docs/reference/assess.md", b.String())
}

// usually is a usual value as a table has it.
func usually(usual string) string {
	if usual == "" {
		return "unset"
	}
	return usual
}
