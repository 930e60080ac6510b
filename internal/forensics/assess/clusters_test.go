package assess_test

import (
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/forensics/assess"
	"mc/internal/test/testtier"
	invariants "mc/invariants/kafka"
	"mc/model/kafka/script"
)

var readShipped = sync.OnceValues(func() (*assess.Know, error) {
	return assess.Read(&suite.Suite{Models: registry.Models{registry.OfLanguage(*invariants.Template, script.Language())},
		Specs: suite.Specs{Files: os.DirFS("../../../specs")}})
})

func shippedRisks(t *testing.T) *assess.Know {
	t.Helper()
	k, err := readShipped()
	if err != nil {
		t.Fatal(err)
	}
	return k
}

// onlyFaults parses a complete list of faults. Empty text selects the default faults.
func onlyFaults(t *testing.T, text string) assess.Survive {
	t.Helper()
	if text != "" {
		text += ", nothing else"
	}
	faults, err := shippedRisks(t).Survives(text)
	if err != nil {
		t.Fatal(err)
	}
	return faults
}

// assessCluster assesses "RELEASE name=value ..." and replays every counterexample.
func assessCluster(t *testing.T, cluster string, o assess.Options) *assess.Answer {
	t.Helper()
	k, words := shippedRisks(t), strings.Fields(cluster)
	var given []assess.Given
	for _, word := range words[1:] {
		name, value, _ := strings.Cut(word, "=")
		given = append(given, assess.Given{Name: name, Value: value})
	}
	setup, err := k.Setup(words[0], given)
	if err != nil {
		t.Fatal(err)
	}
	a, err := assess.Run(t.Context(), k, setup, o)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range slices.Concat(a.Found, a.Beyond) {
		if !f.Loss {
			continue
		}
		if r, err := k.Entry.Replay(f.Trace()); err != nil || !r.Broken {
			t.Errorf("%s: the counterexample does not replay: %v", f.Harm, err)
		}
	}
	return a
}

func losses(all []assess.Finding) (names []string) {
	for _, f := range all {
		if f.Loss {
			names = append(names, f.Harm)
		}
	}
	return names
}

func reportOf(t *testing.T, a *assess.Answer) string {
	t.Helper()
	var text strings.Builder
	if err := shippedRisks(t).Text(&text, a, false, 0); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

// expectPhrases checks a report for phrases separated by ";". A leading "!" forbids the phrase.
func expectPhrases(t *testing.T, report, phrases string) {
	t.Helper()
	for phrase := range strings.SplitSeq(phrases, "; ") {
		text, forbidden := strings.CutPrefix(phrase, "!")
		if strings.Contains(strings.Join(strings.Fields(report), " "), text) == forbidden {
			t.Errorf("expected %q:\n%s", phrase, report)
		}
	}
}

const withELR = " eligible.leader.replicas.version=1"

// The small state limit stops the sweep, so the scenarios alone must find these causes.
func TestKnownScenarios(t *testing.T) {
	testtier.Long(t)
	const unclean = " unclean.leader.election.enable=true"
	for i, c := range []struct{ cluster, faults, phrases string }{
		{"3.9 replication.factor=2 min.insync.replicas=1" + unclean, "2 session expiries, 1 returning session",
			"1. Unclean leader election loses; Set unclean.leader.election.enable=false"},
		{"3.4", "1 power failure, 3 session expiries", "last ISR member; KIP-966; Partition offline; Fixed in 4.0 with eligible"},
		{"0.10.2", "2 session expiries, 1 lag timeout", "(KIP-101; Fixed in 0.11; Unclean leader; !KAFKA-13141; !KAFKA-13207; !KAFKA-13790"},
		{"4.3 min.insync.replicas=1" + withELR, "1 power failure, 3 fences", "1. With min.insync.replicas=1; Set min.insync.replicas=2; offline during the change; !in another way"},
		{"4.3 replication.factor=2" + withELR, "2 controlled shutdowns, 1 min ISR change, nothing else", "keeps an offline partition offline; change) (found by mc"},
		{"3.9 controller=zookeeper", "1 lag timeout, 1 election, 1 power failure", "!joining ISR member; !KAFKA-18106"},
		{"3.7 controller=kraft" + unclean, "3 fences, 1 returning session", "!Unclean leader election loses"},
		{"4.3" + withELR, "1 min ISR change, 2 fences, 1 lag timeout", "stale replica become leader (found by mc, no upstream ticket); !KAFKA-16540"},
		{"4.3 min.insync.replicas=3" + unclean + withELR, "", "1. Unclean leader election loses"},
		{"3.7 controller=zookeeper" + unclean, "3 fences, 1 returning session", "Unclean leader election loses"},
		{"3.7", "3 fences, 1 returning session, 1 admin unclean election", "An admin-requested unclean election"},
		{"4.0 eligible.leader.replicas.version=0", "3 fences, 1 replaced disk", "disk was replaced becomes leader; Set eligible.leader.replicas.version=1"},
		{"4.4" + withELR, "3 controlled shutdowns, 1 replaced disk, nothing else", "1. A broker with several log directories; KAFKA-21954"},
		{"4.4 eligible.leader.replicas.version=0", "3 controlled shutdowns, 1 replaced disk, nothing else", "disk was replaced becomes leader; !restarts without one"},
		{"3.9 min.insync.replicas=1", "", "Set min.insync.replicas=2; !offline during the change; !keeps an offline; the same faults can cause a different kind of data loss"},
		{"3.9 replication.factor=1 min.insync.replicas=1", "", "no redundancy; Set replication.factor=3"},
		{"3.9 replication.factor=5 min.insync.replicas=3" + unclean, "", "Unclean leader election loses; last ISR member; re-elected leader"},
		{"3.9 controller=zookeeper", "", "last ISR member; loses its log while the request to add it to the ISR"},
		{"3.9 acks=1" + unclean, "", "1. A leader change loses; Set acks=all; Unclean leader election loses"},
		{"3.9 flush.messages=1", "", "!Settings to change; A delayed Fetch response"},
		{"3.7", "1 disk failure, 1 election", "creates an empty replica"},
		{"2.8.0", "", "caught up although their logs have diverged; fetcher thread still truncates its log; stalls after the leader removes a slow follower; gets an error although"},
		{"2.1.1 flush.messages=1", "", "a log recovery bug left its leader epoch cache incomplete"},
		{"2.0", "", "lacks committed records joins the ISR right after a leader change; last ISR member"},
		{"4.3" + withELR, "2 power failures, 3 fences", "1. Acknowledged records are lost when the number of power failures reaches min.insync.replicas"},
		{"4.0", "", "1. A power failure on the last ISR member; Assumed: eligible.leader.replicas.version=0"},
		{"4.3", "", "one more risk: A power failure on the last"},
	} {
		t.Run(c.cluster, func(t *testing.T) {
			if i >= 3 {
				testtier.FullOnly(t)
			}
			expectPhrases(t, reportOf(t, assessCluster(t, c.cluster, assess.Options{Survive: onlyFaults(t, c.faults), States: 100})),
				c.phrases+"; !no single known cause")
		})
	}
}

// A loss is a limitation of the protocol only if mc has tested the recommended settings against it.
func TestUncheckedRemedyIsNoLimitation(t *testing.T) {
	testtier.Long(t)
	const cluster = "4.4 replication.factor=2 min.insync.replicas=1 eligible.leader.replicas.version=0"
	const phrases = "1 risk that a setting may prevent; Losses that a setting may prevent 2. A broker whose disk; !Limitations; !protocol limitation"
	o := assess.Options{Survive: onlyFaults(t, "1 replaced disk, 1 controlled shutdown"), States: 20}
	expectPhrases(t, reportOf(t, assessCluster(t, cluster, o)), phrases+"; mc did not check whether min.insync.replicas=2")
	o.Brief = true
	expectPhrases(t, reportOf(t, assessCluster(t, cluster, o)), phrases)
}

// A report without a loss must still point out unsafe settings.
func TestNotesOnSettings(t *testing.T) {
	testtier.Long(t)
	for cluster, phrases := range map[string]string{
		"min.insync.replicas=2":               "listed below. Assumed: This verdict is for replication.factor=3. release=4.3; !only one copy; !An unclean; wrote 1 record or 2 records",
		"min.insync.replicas=3":               "see the warning; writes fail while one broker is down",
		"min.insync.replicas=1":               "but see the warning; only one copy",
		"unclean.leader.election.enable=true": "but see the warning; An unclean leader election",
		"replication.factor=2":                "see the warning; One more replica avoids this outage",
	} {
		a := assessCluster(t, "4.3"+withELR+" "+cluster, assess.Options{Survive: onlyFaults(t, "1 session expiry"), Brief: true})
		expectPhrases(t, reportOf(t, a), "no data loss found under the faults listed below; "+phrases)
	}
}

func TestDefaultAssessments(t *testing.T) {
	testtier.Long(t)
	for cluster, phrases := range map[string]string{
		"3.9":           "no avoidable data loss found with these settings; !Settings to change; every combination of up to 2 faults",
		"4.3" + withELR: "no avoidable data loss found with these settings; no loss with fewer than 2 faults; Raising min.insync.replicas; every eligible leader replica crashed; every combination of up to 2 faults",
	} {
		report := reportOf(t, assessCluster(t, cluster, assess.Options{}))
		expectPhrases(t, report, phrases+"; !INCOMPLETE")
		if lines := strings.Count(report, "\n") - strings.Count(report, "Evidence:") - strings.Count(report, "Assumed:"); lines > 47 { // the command adds two
			t.Errorf("%d lines:\n%s", lines, report)
		}
	}
}

// Without scenarios, the sweep must search past a bug to the loss that needs more faults.
func TestBugDoesNotHideAvoidableLoss(t *testing.T) {
	testtier.Long(t)
	k := *shippedRisks(t)
	k.Harms = slices.Clone(k.Harms)
	for i := range k.Harms {
		if k.Harms[i].Scenarios = nil; k.Harms[i].Bug {
			k.Harms[i].Remedies = nil
		}
	}
	setup, err := k.Setup("3.9", []assess.Given{{Name: "replication.factor", Value: "2"}})
	if err != nil {
		t.Fatal(err)
	}
	a, err := assess.Run(t.Context(), &k, setup, assess.Options{Survive: onlyFaults(t, "1 power failure, 2 fences")})
	if err != nil {
		t.Fatal(err)
	}
	if want := []string{"last-replica-loses-its-tail", "back-before-it-was-fenced"}; !slices.Equal(losses(a.Found), want) {
		t.Errorf("got %v, want %v", losses(a.Found), want)
	}
}

func TestLimitsAreNoAllClear(t *testing.T) {
	testtier.Long(t)
	for cluster, o := range map[string]assess.Options{
		"3.9": {Timeout: time.Nanosecond},
		"3.8": {States: 50, Survive: onlyFaults(t, "1 kill")},
		"3.9 replication.factor=1 min.insync.replicas=1": {Survive: onlyFaults(t, "5 clean stops")}, // needs 10 leader epochs
	} {
		a := assessCluster(t, cluster, o)
		if report := reportOf(t, a); a.Verdict != assess.Incomplete || len(a.Unchecked) == 0 || !strings.HasPrefix(report, "INCOMPLETE") {
			t.Errorf("%s: verdict %s:\n%s", cluster, a.Verdict, report)
		}
	}
}

func TestCompareUsesAllFaults(t *testing.T) {
	testtier.Long(t)
	u, err := assess.Compare(t.Context(), shippedRisks(t), "3.5", "3.6", nil,
		assess.Options{Survive: onlyFaults(t, "2 lag timeouts, 1 election"), States: 100})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(u.Leaves, func(c assess.Change) bool { return c.Harm == "expansion-forgotten" }) || len(u.Opens) > 0 {
		t.Errorf("unchanged: %+v, introduced: %+v", u.Leaves, u.Opens)
	}
}
