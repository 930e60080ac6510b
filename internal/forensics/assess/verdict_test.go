package assess_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"mc/internal/forensics/assess"
	"mc/internal/test/testtier"
)

// assessInputs plays the known scenarios on each setup. The small state limit stops the sweep.
func assessInputs(t *testing.T, in assess.Inputs, faults string) (answers []*assess.Answer) {
	t.Helper()
	setups, err := shippedRisks(t).Setups(in)
	if err != nil {
		t.Fatal(err)
	}
	for _, setup := range setups {
		a, err := assess.Run(t.Context(), shippedRisks(t), setup, assess.Options{Survive: onlyFaults(t, faults), States: 100})
		if err != nil {
			t.Fatal(err)
		}
		a.Expired = false
		answers = append(answers, a)
	}
	return answers
}

func fixture(t *testing.T, name string) assess.Inputs {
	t.Helper()
	data, err := os.ReadFile("../kafkaconfig/testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return assess.Inputs{Files: []assess.File{{Name: name, Data: data}}}
}

func TestFirstLine(t *testing.T) {
	testtier.Long(t)
	const avoidable, few = "these settings allow AVOIDABLE DATA LOSS.", "2 session expiries, 1 lag timeout"
	for _, c := range []struct {
		in                     assess.Inputs
		faults, first, phrases string
	}{
		{fixture(t, "msk-zookeeper.tf"), few + ", 1 power failure", "Kafka 3.5.1: " + avoidable,
			"controller=zookeeper; Set unclean.leader.election.enable=false (risk 1).; 1. Unclean leader election loses"},
		{fixture(t, "helm-mentions-msk.yaml"), "1 power failure, 1 fence",
			"Kafka 4.3 (assumed): these settings allow AVOIDABLE DATA LOSS with the default replication.factor=1.",
			"replication.factor=1; the chart runs one broker; !Amazon MSK default"},
		{fixture(t, "prefixed-names.tfvars"), few, "Kafka 3.9.1: " + avoidable, "replication.factor=2; unclean.leader.election.enable=true"},
		{inputsOf("", "", "node.id=1 process.roles=broker,controller default.replication.factor=3 min.insync.replicas=2 offsets.topic.replication.factor=1"),
			"1 election", "Kafka 4.3 (assumed): " + avoidable, "__consumer_offsets has one replica (f:5); !recommended"},
		{inputsOf("3.6", "replication.factor=1 min.insync.replicas=2", ""), "1 election",
			"Kafka 3.6: no acks=all write can succeed with these settings.", "NOT_ENOUGH_REPLICAS"},
		{inputsOf("3.7", "replication.factor=1 min.insync.replicas=2", ""), "1 power failure, 1 fence", "Kafka 3.7: " + avoidable, "Kafka then uses 1"},
		{inputsOf("2.8", "min.insync.replicas=1", ""), "2 lag timeouts, 2 fences, 1 power failure", "Kafka 2.8: " + avoidable, "Set min.insync.replicas=2"},
		{inputsOf("2.4", "min.insync.replicas=1", ""), "2 lag timeouts, 1 fence, 1 power failure", "Kafka 2.4: " + avoidable, "Set min.insync.replicas=2 (risk 1)"},
		{inputsOf("3.6", "controller=zookeeper replication.factor=5", ""), "1 power failure, 1 fence, 1 lag timeout, 1 clean stop",
			"Kafka 3.6: no avoidable data loss found with these settings.", "replication.factor=5"},
		{inputsOf("3.9", "", ""), "1 power failure, 2 fences, 1 lag timeout, 1 election", "Kafka 3.9: no avoidable data loss found with these settings.",
			"Data can still be lost through; !Settings to change; Evidence: seen on Kafka's Java classes; reported upstream; !cannot lose"},
		{inputsOf("3.9", "", "node.id=1 default.replication.factor=3 min.insync.replicas=2 unclean.leader.election=true"), "3 elections",
			"Kafka 3.9: no avoidable data loss found, but see the warning below.", "unclean.leader.election=true (f:4); Evidence: seen on a real cluster"},
	} {
		report := reportOf(t, assessInputs(t, c.in, c.faults)[0])
		if first, _, _ := strings.Cut(report, "\n"); first != c.first {
			t.Errorf("got %q, want %q", first, c.first)
		}
		expectPhrases(t, report, c.phrases)
	}
}

func TestVerdictNamesDecidingDefaults(t *testing.T) {
	testtier.Long(t)
	const broker, loss = "broker.id=1 log.dirs=/data ", "2 lag timeouts, 2 fences, 1 power failure"
	for _, c := range []struct{ release, settings, faults, phrases string }{
		{"3.4", "min.insync.replicas=2", "1 election", "succeed on a topic with the default replication.factor=1."},
		{"3.4", "min.insync.replicas=2 default.replication.factor=1", "1 election", "succeed with these settings."},
		{"3.9", "min.insync.replicas=2", loss, "LOSS with the default replication.factor=1."},
		{"3.9", "default.replication.factor=1", loss, "DATA LOSS."},
		{"3.9", "offsets.topic.replication.factor=1", loss, "DATA LOSS."},
		{"2.8", "default.replication.factor=3", loss, "LOSS with the default min.insync.replicas=1."},
		{"2.8", "default.replication.factor=3 min.insync.replicas=1", loss, "DATA LOSS."},
		{"3.9", "default.replication.factor=3", "1 election", "This verdict is for min.insync.replicas=1."},
		{"3.9", "default.replication.factor=3 min.insync.replicas=2", "1 election", "!Assumed:"},
	} {
		expectPhrases(t, reportOf(t, assessInputs(t, inputsOf(c.release, "", broker+c.settings), c.faults)[0]), c.phrases)
	}
}

// The first line must cover a harmful topic that is not listed first.
func TestSummaryOfTopics(t *testing.T) {
	testtier.Long(t)
	in := assess.Inputs{Release: "3.6", Files: []assess.File{{Name: "f", Data: []byte(
		"Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2\n" +
			"Topic: b PartitionCount: 1 ReplicationFactor: 2 Configs: min.insync.replicas=3\n")}}}
	var text strings.Builder
	if err := shippedRisks(t).SummaryText(&text, assessInputs(t, in, "1 election"), false, 0); err != nil {
		t.Fatal(err)
	}
	expectPhrases(t, text.String(), "no acks=all write can succeed in 1 of 2; 2. b: no acks=all write can succeed")
}

// TestVerdictFollowsRecommendations compares the verdict under the default faults with the
// durability advice of Kafka's documentation.
func TestVerdictFollowsRecommendations(t *testing.T) {
	testtier.FullOnly(t)
	for _, cluster := range []string{"0.10.2", "1.1.1", "2.4", "2.8.2", "3.3 controller=kraft", "3.6 controller=zookeeper", "3.8", "3.9.1", "4.3" + withELR} {
		release, arguments, _ := strings.Cut(cluster, " ")
		for _, c := range []struct {
			factor, minISR int
			unclean        bool
			acks           string
		}{{3, 2, false, "all"}, {2, 2, false, "all"}, {5, 3, false, "all"}, {1, 1, false, "all"}, {2, 1, false, "all"}, {3, 1, false, "all"},
			{5, 1, false, "all"}, {3, 2, true, "all"}, {4, 2, true, "all"}, {3, 2, false, "1"}} {
			settings := fmt.Sprintf("%s replication.factor=%d min.insync.replicas=%d unclean.leader.election.enable=%t acks=%s",
				arguments, c.factor, c.minISR, c.unclean, c.acks)
			want := c.minISR == 1 || c.acks == "1" || c.unclean && arguments != "controller=kraft"
			t.Run(release+settings, func(t *testing.T) {
				a := assessInputs(t, inputsOf(release, settings, ""), "")[0]
				if release < "3" && c.factor == 5 && c.minISR == 1 { // The loss needs four lag timeouts.
					expectPhrases(t, reportOf(t, a), "but see the warning; only one copy")
				} else if (a.Verdict == assess.AvoidableLoss) != want {
					t.Errorf("the verdict is %s with %v", a.Verdict, losses(a.Found))
				}
			})
		}
	}
}

func TestSitesAreRefused(t *testing.T) {
	for _, fault := range []string{"1 datacenter failure", "loss of a data center", "2 racks", "an availability-zone outage"} {
		if _, err := shippedRisks(t).Survives(fault); err == nil || !strings.Contains(err.Error(), "does not model sites") {
			t.Errorf("%s: %v", fault, err)
		}
	}
}

func TestRollingRestarts(t *testing.T) {
	for text, want := range map[string]int{"rolling restart": 3, "a rolling restart": 3, "1 rolling restart": 3, "2 rolling restarts": 6, "2 restarts": 2} {
		if got := onlyFaults(t, text)["controlled_shutdowns"]; got != want {
			t.Errorf("%s: got %d controlled shutdowns, want %d", text, got, want)
		}
	}
}
