package kafkaconfig

import (
	"fmt"
	"strings"
	"testing"
)

// readPairs reads files that are given as names and texts.
func readPairs(t fataler, release string, pairs ...string) *Cluster {
	r := Request{Release: release, Newest: "4.3"}
	for i := 0; i < len(pairs); i += 2 {
		r.Files = append(r.Files, File{pairs[i], []byte(pairs[i+1])})
	}
	c, err := Read(r)
	if err != nil {
		t.Fatalf("%q: %v", pairs, err)
	}
	return c
}

// TestOriginsOfValues checks the least safe group: its factor, min ISR, unclean election and ELR, and its unknown settings.
func TestOriginsOfValues(t *testing.T) {
	const (
		safe          = "{default.replication.factor: 3, min.insync.replicas: 2}\n"
		ofBrokers     = "kafka_broker_custom_properties: " + safe
		ofControllers = "kafka_controller_custom_properties: " + safe
		settings      = "default.replication.factor=3\nmin.insync.replicas=2\n"
		broker        = "node.id=1\nprocess.roles=broker\n" + settings
		controller    = "node.id=2\nprocess.roles=controller\n" + settings
		summary       = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2"
		partition     = summary + "\n\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1\t"
		create        = "kafka-topics.sh --bootstrap-server $B --create --topic a "
		clean         = Unclean + "=false"
		unclean       = Unclean + "=true"
	)
	for _, test := range []struct {
		release string
		files   []string
		want    string
	}{
		{"4.1", []string{"h.yml", ofBrokers}, "3 2 false  [min.insync.replicas replication.factor]"},
		{"4.1", []string{"h.yml", ofBrokers + "kafka_controller_custom_properties: {num.io.threads: 8}"}, "3 2 false  [min.insync.replicas replication.factor]"},
		{"4.1", []string{"h.yml", ofBrokers + "kafka_controller_custom_properties: " + safe}, "3 2 false  []"},
		{"3.9", []string{"h.yml", "kafka_controller_custom_properties: " + safe}, "3 2 false  [min.insync.replicas replication.factor]"},
		{"3.6", []string{"h.yml", ofBrokers + "zookeeper: {hosts: {z1: }}"}, "3 2 false  []"},
		{"3.9", []string{"h.yml", "kafka_broker_min_insync_replicas: 2\nkafka_broker_default_replication_factor: 3\n"}, "3 2 false  [replication.factor]"},
		{"4.1", []string{"v.yaml", "controller:\n  overrideConfiguration: " + safe}, "3 2 false  []"},
		{"4.1", []string{"v.yaml", "overrideConfiguration: " + safe + "broker: {replicaCount: 3}"}, "3 2 false  []"},
		{"4.1", []string{"v.yaml", "overrideConfiguration: " + safe + "externalAccess: {broker: {port: 1}}"}, "3 2 false  []"},
		{"3.9", []string{"v.yaml", "controller:\n  overrideConfiguration: " + safe + "broker: {replicaCount: 3}"}, "1 1 false  []"},
		{"3.9", []string{"v.yaml", "controller:\n  overrideConfiguration: " + safe + "broker: {config: {num.io.threads: 8}}"}, "3 2 false  []"},
		{"3.9", []string{"v.yaml", "controller:\n  overrideConfiguration: " + safe + "mqttBroker: {replicaCount: 1}"}, "3 2 false  []"},
		{"3.9", []string{"v.yaml", "config: " + safe + "brokerConfig: {" + Unclean + ": true}\ningressController: {replicaCount: 2}"}, "3 2 true  []"},
		{"3.9", []string{"h.yml", "kafka_config: " + safe + "kafka_broker_config: {" + Unclean + ": true}\nkafka_controller_config: " + safe}, "3 2 true  []"},
		{"4.1", []string{"h.yml", "kafka_broker_config: " + safe + "kafka_controller_config: {num.io.threads: 8}"}, "3 2 false  [min.insync.replicas replication.factor]"},
		{"3.9", []string{"h.yml", ofControllers + "kafka_broker:\n hosts:\n  b1:\n   " + ofBrokers + "  b2:\n"}, "3 2 false  [min.insync.replicas replication.factor]"},
		{"3.9", []string{"h.yml", ofControllers + ofBrokers + "kafka_broker: {children: {a: {hosts: {b1: {c: {min.insync.replicas: 1}}}}}}"}, "3 1 false  []"},
		{"3.9", []string{"h.yml", "c: " + safe + "kafka_controller: {hosts: {a: }}\nkafka_broker: {vars: {c: {" + Unclean + ": true}}}"}, "3 2 true  []"},
		{"3.9", []string{"v.yaml", "kafka:\n config: " + safe + "ingress-nginx: {controller: {replicaCount: 2}}"}, "3 2 false  []"},
		{"3.9", []string{"v.yaml", "broker:\n replicaCount: 3\n config: " + safe + "controller: {enabled: false, replicaCount: 3}"}, "3 2 false  [replication.factor]"},
		{"3.9", []string{"v.yaml", "image: bitnami/kafka:3.9.0\nbroker: {replicaCount: 3}\ncontroller: {replicaCount: 3, controllerOnly: true}",
			"w.yaml", "broker:\n config: " + safe + "controller:\n config: " + safe}, "3 2 false  []"},
		{"3.9", []string{"h.yml", ofControllers + ofBrokers + "kafka_broker: {hosts: {b1: , b2: }}"}, "3 2 false  []"},

		{"3.9", []string{"b", broker + clean, "c", controller + unclean, "t", summary + "," + clean}, "3 2 false  [" + Unclean + "]"},
		{"3.9", []string{"b", broker + unclean, "c", controller, "t", summary + "," + unclean}, "3 2 false  [" + Unclean + "]"},
		{"3.9", []string{"b", broker, "c", controller + unclean, "t", summary + "," + clean}, "3 2 false  []"},
		{"3.9", []string{"b", broker + clean, "c", controller + unclean, "t", summary + "," + clean,
			"o", "All configs for topic a are:\n" + clean + " sensitive=false synonyms={STATIC_BROKER_CONFIG:" + clean + "}"}, "3 2 true  []"},
		{"3.9", []string{"t", summary + "," + unclean}, "3 2 true  []"},

		{"4.1", []string{"t", partition + "Elr: 2\tLastKnownElr: "}, "3 2 false 1 []"},
		{"4.1", []string{"t", partition + "Elr: \tLastKnownElr: 1"}, "3 2 false  []"},
		{"4.1", []string{"t", partition + "Elr: N/A\tLastKnownElr: N/A"}, "3 2 false  []"},
		{"4.1", []string{"t", partition + "Elr: 2\tLastKnownElr: ", "f", "Feature: " + ELR + "\tFinalizedVersionLevel: 0"}, "3 2 false 0 []"},
		{"3.9", []string{"t", partition + "Offline: \tObservers: 3"}, "2 2 false  []"},
		{"3.9", []string{"t", summary + "\nme@host:~$ kafka-topics.sh \\\n  --bootstrap-server a:9092 \\\n  --describe\n" + summary}, "3 2 false  []"},
		{"3.9", []string{"t", summary + "\nbin/kafka-topics.sh \\\n> --describe\n" + summary}, "3 2 false  []"},

		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + "--replica-assignment 1,2,3"}, "1 2 false  []"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + "--replica-assignment '1:2:3,2:3'"}, "2 2 false  []"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + "--replica-placement p.json"}, "3 2 false  [replication.factor]"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + "--partitions 3 --if-not-exists && curl --silent a"}, "3 2 false  []"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", "kafka-topics.sh --create --top a --replication-factor 1"}, "1 2 false  []"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + `--replica-assignment "1 : 2 : 3, 2:3"`}, "2 2 false  []"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + "2>/dev/null $OPTS"}, "3 2 false  [min.insync.replicas replication.factor]"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + `--if-not-exists "$@"`}, "3 2 false  [min.insync.replicas replication.factor]"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + `--replication-factor 3 --config "$C"`}, "3 2 false  [min.insync.replicas]"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + `--config min.insync.replicas="1" --config retention.ms=$(( $D * 2 ))`}, "3 1 false  []"},
		{"3.9", []string{"b", broker, "c", controller, "t.sh", create + "--partitions $N > $LOG"}, "3 2 false  []"},
		{"3.9", []string{"topic.properties", "min.insync.replicas=2"}, "3 2 false  [replication.factor]"},
	} {
		g := readPairs(t, test.release, test.files...).Groups[0]
		got := fmt.Sprintf("%s %s %s %s %v", g.Settings[Factor].Text, g.Settings[MinISR].Text, g.Settings[Unclean].Text, g.Settings[ELR].Text, g.Unknown)
		if got != test.want {
			t.Errorf("%q: got %s, want %s", test.files, got, test.want)
		}
	}
}

func TestMessagesAboutInputs(t *testing.T) {
	const protocol = "node.id=1\ninter.broker.protocol.version=3.4\n"
	for _, test := range []struct{ release, name, text, want string }{
		{"", "c.yml", "services:\n  a:\n\timage: apache/kafka\n", "line 3 is indented with a tab"},
		{"", "c.yml", "```yaml\nservices:\n  a:\n    image: apache/kafka\n```\n", "Markdown code fence"},
		{"3.9", "s.properties", protocol, "are inactive"},
	} {
		if got := outcome(test.release, test.name, test.text); !strings.Contains(got, test.want) {
			t.Errorf("%q: got %s, want %s", test.text, got, test.want)
		}
	}
	if got := outcome("4.1", "s.properties", protocol); strings.Contains(got, "are inactive") {
		t.Errorf("Kafka 4 has no protocol version, but got %s", got)
	}
	c := readPairs(t, "3.9", "s.properties", "node.id=1\ntransaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\n")
	if len(c.Problems) != 2 {
		t.Errorf("got %v, want a problem for the factor and one for min ISR", c.Problems)
	}
}
