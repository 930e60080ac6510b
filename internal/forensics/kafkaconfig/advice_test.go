package kafkaconfig

import (
	"fmt"
	"strings"
	"testing"
)

// TestStepsThatApply looks for phrases in order. A leading "!" forbids the phrase anywhere.
func TestStepsThatApply(t *testing.T) {
	const (
		strimzi = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec: {kafka: {metadataVersion: 3.9-IV0, config: {min.insync.replicas: 1}}}\n"
		topic   = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=1\n"
		offline = topic + "\tTopic: a\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: \t"
		raise   = MinISR + "=2"
		off     = Unclean + "=false"
		grow    = Factor + "=3 with " + raise
		single  = "Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=2\n"
		unclean = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: " + Unclean + "=true\n"
	)
	for _, test := range []struct{ name, text, elr, advice, phrases string }{
		{"k.yaml", strimzi, "1", raise, "no partition is offline; Reassign; spec.kafka.config of the Kafka resource (k.yaml:2); !.sh; !Restart; !metadata"},
		{"k.yaml", strimzi, "0", ELR + "=1", "spec.kafka.metadataVersion; irreversible; Enable the feature; !.sh"},
		{"k.yaml", "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec: {replicas: 1}", "1", raise, "spec.configOverrides.server; overrides the edit; !.sh"},
		{"k.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {topicName: a, replicas: 3, config: {min.insync.replicas: 1}}", "1", raise,
			"definition of a (k.yaml:3); !.sh; !Reassign"},
		{"m.tf", "resource \"aws_msk_configuration\" \"a\" {\n server_properties = \"min.insync.replicas=1\"\n}", "0", raise, "Amazon MSK (m.tf:1); !.sh; !controller"},
		{"t.sh", "kafka-topics.sh --create --topic a --replication-factor 3 --config min.insync.replicas=1", "0", raise, "Reassign; definition of a; --entity-name a"},
		{"t", topic, "1", raise, "--unavailable-partitions; --entity-name a; !Reassign; !metadata"},
		{"t", topic, "1", "acks=all", "every producer; !Wait"},
		{"t", topic, "0", ELR + "=1", "If the cluster's metadata version; irreversible; " + ELR},
		{"t", offline + "Elr: 2\tLastKnownElr: 1", "1", raise, "start broker 2; --add-config; !unclean"},
		{"t", offline + "Elr: \tLastKnownElr: 1", "1", raise, "start broker 1; !unclean"},
		{"t", offline + "Elr: N/A\tLastKnownElr: N/A", "", raise, "start all replicas; !unclean"},
		{"t", offline + "Elr: \tLastKnownElr: ", "1", raise, "Start all replicas; --execute --additional; unclean --topic a --partition 0; Wait; --add-config"},
		{"t", offline + "Elr: \tLastKnownElr: 1", "0", raise, "KAFKA-21982; " + ELR + "=1; Start all replicas; preferred; Wait; --add-config"},
		{"t", offline + "Elr: \tLastKnownElr: 1", "0", ELR + "=1", ELR + "=1; preferred; in sync; " + MinISR + "=N; !Enable ELR as a feature"},
		{"s.properties", "node.id=1\n", "0", transactionMinISR + "=2", "Reassign the partitions of __transaction_state; Restart; --entity-name __transaction_state"},
		{"t", single, "1", grow, "in sync; --list; a --add-config " + MinISR + "=1; --execute; --verify; a --add-config " + raise + "; !=N"},
		{"t", strings.Replace(single, "=2", "=1", 1), "1", grow, "--list; --execute; !" + MinISR + "=1; !=N"},
		{"t", single, "1", MinISR + "=3", "at least 4 replicas; a --add-config " + MinISR + "=3"},
		{"s.properties", "node.id=1\n", "0", raise, MinISR + "=N; --execute; TOPIC --add-config " + raise + "; Restart"},
		{"k.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {topicName: a, replicas: 1, config: {min.insync.replicas: 2}}", "1", grow,
			MinISR + "=1 in the definition of a; Reassign; " + raise + " in the definition of a"},
		{"t", single, "1", offsetsFactor + "=3", "interrupts the acks=all writes to a,"},
		{"t", unclean, "1", off + " " + raise, "a --add-config " + off + "; Wait; !before you start"},
		{"t", unclean, "1", raise, "a --add-config " + off + "; Wait"},
		{"t", strings.Replace(unclean, "Factor: 3", "Factor: 1", 1), "1", grow, "a --add-config " + off + "; Wait"},
		{"t", unclean, "1", "acks=all", "!" + Unclean},
		{"t", topic + "\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 4,1,2,3\tIsr: 1,2,3\tAdding Replicas: 4\tRemoving Replicas: 1,2,3", "1", raise, "--list; Reassign; " + raise},
		{"s.properties", "node.id=1\n" + MinISR + "=3", "0", grow, "--verify; " + defaultFactor + "=3 and " + raise},
		{"k.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {topicName: a, replicas: 2, config: {min.insync.replicas: 1}}", "1", raise,
			Factor + "=3 in the definition of a; Reassign; " + raise},
		{"s.properties", "node.id=1\n" + Unclean + "=true", "0", off, "--entity-default --add-config " + off + "; every controller; !Restart; !Wait"},
		{"k.yaml", strimzi, "1", off, off + " for its topic before you start; Wait; " + off + " in spec.kafka.config"},
	} {
		target := readPairs(t, "4.1", test.name, test.text).Groups[0].Target
		all := fmt.Sprint(Steps(Deployment{parsed("4.1"), true, test.elr}, Advice{Target: target, Topics: test.advice}))
		rest := all
		for phrase := range strings.SplitSeq(test.phrases, "; ") {
			found := false
			if forbidden, isForbidden := strings.CutPrefix(phrase, "!"); isForbidden {
				found = !strings.Contains(all, forbidden)
			} else {
				_, rest, found = strings.Cut(rest, phrase)
			}
			if !found {
				t.Errorf("%q: expected %q in %s", test.text, phrase, all)
			}
		}
	}
}

func TestStepsLowerNoDefault(t *testing.T) {
	const broker = "node.id=1\nprocess.roles=broker\ndefault.replication.factor=5\n"
	for _, test := range []struct {
		release      string
		files        []string
		advice, want string
	}{
		{"3.6", []string{"b", broker}, MinISR + "=2", "Set default.replication.factor=5 and min.insync.replicas=2 in"},
		{"3.9", []string{"b", broker + MinISR + "=3", "t.sh", "kafka-topics.sh --create --topic a --replication-factor 1"},
			Factor + "=3 " + MinISR + "=2", "Set min.insync.replicas=2 for the topic a"},
	} {
		target := readPairs(t, test.release, test.files...).Groups[0].Target
		steps := fmt.Sprint(Steps(Deployment{parsed(test.release), true, "0"}, Advice{Target: target, Topics: test.advice}))
		if !strings.Contains(steps, test.want) || strings.Contains(steps, "Set min.insync.replicas=2 in the configuration") {
			t.Errorf("%q: got %s, want %s", test.files, steps, test.want)
		}
	}
}

// An old release has no cluster-wide value for unclean election, and does not limit min ISR to the replicas.
func TestStepsOfAnOldRelease(t *testing.T) {
	target := readPairs(t, "1.0", "b", "broker.id=1\n"+Unclean+"=true").Groups[0].Target
	steps := Steps(Deployment{parsed("1.0"), false, "0"}, Advice{Target: target, Topics: Unclean + "=false " + MinISR + "=2"})
	if !strings.HasSuffix(steps[0].Command, "--entity-name TOPIC --add-config "+Unclean+"=false") {
		t.Errorf("the first step is %v", steps[0])
	}
	for _, phrase := range []string{"--entity-default", "--list", "=N"} {
		if strings.Contains(fmt.Sprint(steps), phrase) {
			t.Errorf("found %q in %v", phrase, steps)
		}
	}
}
