package kafkaconfig

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func readOne(name, text string) (*Cluster, error) {
	return Read(Request{Newest: "4.3", Files: []File{{name, []byte(text)}}})
}

func TestChartThatMentionsMSK(t *testing.T) {
	expect(t, "helm-mentions-msk.yaml", "[] 1? 1? false all?; the chart runs one broker, helm-mentions-msk.yaml:4; mentions Amazon MSK; !Amazon MSK default")
}

// results prints a cluster without its warnings.
func results(c *Cluster) string {
	text := fmt.Sprint(c.Release)
	for _, g := range c.Groups {
		text += fmt.Sprint(g.Topics, g.Settings, g.Unknown, g.Target.topics, g.Target.cluster.manager)
	}
	return text
}

// TestFreeTextChangesNothing puts every mention of a platform, and several versions,
// into each kind of free text. The result may only gain warnings.
func TestFreeTextChangesNothing(t *testing.T) {
	const (
		values    = "kafka:\n  uncleanLeaderElectionEnable: false\n"
		topic     = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nspec: {topicName: a}\n"
		terraform = "resource \"kafka_topic\" \"a\" {\n  name = \"a\"\n}\n"
		script    = "export KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=false\n"
	)
	mentions := []string{"MSK", "aws_msk_cluster", "AWS::MSK::Cluster", "arn:aws:kafka:eu-west-1:1:cluster/a", "kafka.m5.large",
		"apache/kafka:2.8.1", "KAFKA_VERSION=2.8.1", "inter.broker.protocol.version=2.8", "2.8.1", "3.7.x"}
	for _, p := range platforms {
		mentions = append(mentions, p.marks...)
	}
	for _, c := range []struct{ name, base, addition string }{
		{"values.yaml", values, "# %s\n"},
		{"values.yaml", values, "  description: '%s'\n"},
		{"values.yaml", values, "  podAnnotations: {kafkaVersion: '%[1]s', type: '%[1]s'}\n"},
		{"values.yaml", values, "commonLabels: {kafka-version: '%[1]s', chart: '%[1]s'}\n"},
		{"values.yaml", values, "alerts:\n  - {expr: '%[1]s', kafka_version: '%[1]s'}\n"},
		{"values.yaml", values, "prometheusRule:\n  groups: [{name: kafka_version, value: '%s'}]\n"},
		{"values.yaml", values, "NOTES.txt: |\n  %s\n"},
		{"values.yaml", values, "owner: 'the team that left %s'\n"},
		{"topic.yaml", topic, "metadata:\n  annotations: {origin: '%s'}\n"},
		{"topic.yaml", topic, "---\napiVersion: v1\nkind: ConfigMap\ndata:\n  alerts.yml: |\n    %s\n"},
		{"main.tf", terraform, "variable \"a\" {\n  description = \"%s\"\n}\n"},
		{"main.tf", terraform, "resource \"aws_cloudwatch_metric_alarm\" \"%[1]s\" {\n  alarm_name = \"%[1]s\"\n}\n"},
		{"main.tf", terraform, "module \"%[1]s\" {\n  source = \"./network\"\n  tags = { KafkaVersion = \"%[1]s\" }\n}\n"},
		{"run.sh", script, "echo \"We used to docker run %s here\"\n"},
		{"run.sh", script, "true # %s\n"},
		{"topic.properties", "retention.ms=1\nunclean.leader.election.enable=false\n", "client.id=%s\n"},
	} {
		want, err := readOne(c.name, c.base)
		if err != nil {
			t.Fatal(err)
		}
		for _, mention := range mentions {
			text := c.base + fmt.Sprintf(c.addition, mention)
			got, err := readOne(c.name, text)
			if err != nil {
				t.Errorf("%v in:\n%s", err, text)
			} else if results(got) != results(want) || strings.Contains(fmt.Sprint(got.Warnings), "The input is for") {
				t.Errorf("got %s %v, want %s for:\n%s", summary(got), got.Warnings, summary(want), text)
			}
		}
	}
}

func TestStructureIdentifiesEveryPlatform(t *testing.T) {
	resource := func(kind, body string) string {
		return fmt.Sprintf("resource %q \"a\" {\n%s\n}\nresource \"kafka_topic\" \"b\" {\n}\n", kind, body)
	}
	image := func(name string) string { return "services:\n  a:\n    image: " + name + "\n" }
	var covered []string
	for _, c := range []struct{ platform, text string }{
		{"Amazon MSK", resource("aws_msk_cluster", "")},
		{"Amazon MSK", "module \"a\" {\n  source = \"terraform-aws-modules/msk-kafka-cluster/aws\"\n}\n"},
		{"Amazon MSK", "Resources:\n  A:\n    Type: AWS::MSK::Cluster\n"},
		{"Amazon MSK", "apiVersion: kafka.aws.upbound.io/v1beta1\nkind: Cluster\n"},
		{"Amazon MSK", `{"ClusterInfo": {"ClusterArn": "arn:aws:kafka:eu-west-1:1:cluster/a"}}`},
		{"Amazon MSK", "msk_version = \"3.6.0\"\n"},
		{"Amazon MSK", "msk:\n  kafkaVersion: 3.6.0\n"},
		{"Amazon MSK", "bootstrap.servers=b-1.a.c2.kafka.eu-west-1.amazonaws.com:9098\nacks=all\n"},
		{"Amazon MSK Serverless", resource("aws_msk_serverless_cluster", "")},
		{"Confluent Cloud", "provider \"kafka\" {\n  bootstrap_servers = [\"a.confluent.cloud:9092\"]\n}\n" + resource("null_resource", "")},
		{"Aiven", "apiVersion: aiven.io/v1alpha1\nkind: KafkaTopic\n"},
		{"Google Cloud Managed Service for Apache Kafka", resource("google_managed_kafka_cluster", "")},
		{"Azure HDInsight", resource("azurerm_hdinsight_kafka_cluster", "")},
		{"Cloudera", "bootstrap.servers=a.cloudera.site:9093\nacks=all\n"},
		{"DigitalOcean", resource("digitalocean_database_cluster", `engine = "kafka"`)},
		{"Heroku", resource("heroku_addon", `plan = "heroku-kafka:standard-0"`)},
		{"IBM Event Streams", resource("ibm_event_streams_topic", "")},
		{"Instaclustr", resource("instaclustr_kafka_cluster_v3", "")},
		{"Yandex Cloud", resource("yandex_mdb_kafka_cluster", "")},
		{"Alibaba Cloud", resource("alicloud_alikafka_instance", "")},
		{"Azure Event Hubs", resource("azurerm_eventhub_namespace", "")},
		{"Redpanda", image("docker.redpanda.com/redpandadata/redpanda:v24.1.1")},
		{"Redpanda", resource("helm_release", `chart = "redpanda"`)},
		{"WarpStream", image("public.ecr.aws/warpstream-labs/warpstream_agent:latest")},
		{"AutoMQ", image("automqinc/automq:1.5.0")},

		{"", resource("digitalocean_database_cluster", `engine = "pg"`)},
		{"", resource("aws_mskconnect_connector", "")},
		{"", "module \"a\" {\n  source = \"./msk-alarms\"\n}\n" + resource("null_resource", "")},
		{"", "msk:\n  enabled: false\n  kafkaVersion: 3.6.0\nkafka:\n  minInsyncReplicas: 1\n"},
		{"", "kafka:\n  minInsyncReplicas: 1\nshop:\n  bootstrapServers: a.confluent.cloud:9092\n"},
	} {
		covered = append(covered, c.platform)
		cluster, err := readOne("stdin", c.text)
		got := fmt.Sprint(cluster, err)
		for _, p := range platforms {
			applied := containsAny(got, []string{p.name + " default", "is for " + p.name + " (", "is for " + p.name + " and"})
			if applied != (p.name == c.platform) {
				t.Errorf("%s applied: %t, in %s for:\n%s", p.name, applied, got, c.text)
			}
		}
	}
	for _, p := range platforms {
		if !slices.Contains(covered, p.name) {
			t.Errorf("no case identifies %s", p.name)
		}
	}
	for _, s := range signatures {
		if !slices.Contains(covered, s.platform) {
			t.Errorf("a signature names the unknown platform %s", s.platform)
		}
	}
}

func TestChartVersionIsNotKafkaVersion(t *testing.T) {
	c, err := readOne("main.tf", "resource \"helm_release\" \"kafka\" {\n  chart = \"kafka\"\n  version = \"2.8.1\"\n"+
		"  values = [yamlencode({ minInsyncReplicas = 2 })]\n}\n")
	if err != nil || !c.Release.Assumed {
		t.Errorf("got %v, %v; want an assumed release", c, err)
	}
}
