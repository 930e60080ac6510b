package kafkaconfig

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// outcome returns the summary and the warnings for pairs of a file name and its text, or the error.
func outcome(release string, pairs ...string) string {
	r := Request{Release: release, Newest: "4.3"}
	for i := 0; i < len(pairs); i += 2 {
		r.Files = append(r.Files, File{pairs[i], []byte(pairs[i+1])})
	}
	c, err := Read(r)
	if err != nil {
		return "error: " + err.Error()
	}
	return fmt.Sprint(summary(c), c.Warnings)
}

// fold wraps lines at a width, either anywhere or after a space.
func fold(text string, width int, atSpaces bool) string {
	var folded strings.Builder
	for line := range strings.Lines(text) {
		for len(line) > width+1 {
			end := width
			if i := strings.LastIndexAny(line[:width], " \t"); atSpaces && i > 0 {
				end = i + 1
			}
			folded.WriteString(line[:end] + "\n")
			line = line[end:]
		}
		folded.WriteString(line)
	}
	return folded.String()
}

func TestWrappedOutput(t *testing.T) {
	const topic = "Topic: NAME\tTopicId: Zm9vYmFyMTIzNDU2Nzg5MA\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: cleanup.policy=compact,delete," +
		"segment.bytes=1073741824,min.insync.replicas=2,flush.messages=10,retention.ms=604800000,unclean.leader.election.enable=true\n"
	const partitions = "\tTopic: NAME\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: \n" +
		"\tTopic: NAME\tPartition: 1\tLeader: 1\tReplicas: 101,102,103\tIsr: 101\tAdding Replicas: 103\tRemoving Replicas: \n"
	const configs = "Dynamic configs for topic NAME are:\n" +
		"  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}\n"
	features, err := os.ReadFile("testdata/kafka-features-describe.txt")
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{string(features)}
	for _, name := range []string{"payments", strings.Repeat("long-name.", 8)} {
		for _, text := range []string{topic + partitions, topic, configs} {
			texts = append(texts, strings.ReplaceAll(text, "NAME", name))
		}
	}
	for _, text := range texts {
		want := outcome("", "f", text)
		if strings.HasPrefix(want, "error") {
			t.Fatal(want)
		}
		for width := 60; width <= 250; width++ {
			for _, wrapped := range []string{fold(text, width, false), fold(strings.ReplaceAll(text, "\t", "    "), width, true)} {
				if got := outcome("", "f", wrapped); got != want && !strings.Contains(got, "line wrapping") {
					t.Fatalf("at width %d, got %s\nwant %s\nfor\n%s", width, got, want, wrapped)
				}
			}
		}
	}
}

func TestTextAroundOutput(t *testing.T) {
	const summary = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2"
	const output = summary + "\n\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1\n"
	const configs = "Dynamic configs for topic a are:\n  retention.ms=5 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=5}\n"
	const rules = "Dynamic configs for broker 1 are:\n  sasl.kerberos.principal.to.local.rules=RULE:[2:$1](a)s/.*/b/,\n" +
		"DEFAULT sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:sasl.kerberos.principal.to.local.rules=RULE:[2:$1](a)s/.*/b/,\nDEFAULT}\n"
	for text, want := range map[string]string{
		output + rules: "[a] 3 2",
		output + strings.ReplaceAll(rules, ",\n", ",\n\n"):                                                                                   "[a] 3 2",
		"me@host:~$ kafka-topics.sh --describe | grep Configs:\n=== Topic Configs: ===\n" + output:                                           "[a] 3 2",
		summary + "\n\nstaging:\n" + output:                                                                                                  "[a] 3 2",
		"Feature: kraft.version\tSupportedMinVersion: 0\tSupportedMaxVersion: 1\tFinalizedVersionLevel: 1\tEpoch: 13\nall topics\n" + output: "[a] 3 2",
		output + "orders:\n" + configs:                                                                                                       "[a] 3 2",
		summary + "\n\nBroker 1:\n" + configs:                                                                                                "[a] 3 2",
		summary + "\n\nproduction\n":                                                                                                         "[a] 3 2",
		"orders\n" + summary + "\npayments\n" + summary:                                                                                      "[a] 3 2",
		"replication.factor=3\nmin.insync.replicas=2\neligible.leader.replicas.version=1\n":                                                  "[f] 3 2",
		"replication.factor=3\nmin.insync.replicas=2\nmetadata.version=3.6-IV2\n":                                                            "3.6",
		summary + "\n\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1\tAdding Replicas: \tRemoving Replicas: \ndone\n":           "[a] 3 2",
		summary + "\nDone\n":                                 "[a] 3 2",
		summary + "\ncluster: prod\n":                        "[a] 3 2",
		summary + "\nCLUSTER B\n":                            "[a] 3 2",
		summary + "\nDone!\n":                                "[a] 3 2",
		summary + "\nChecking topic: b\n":                    "[a] 3 2",
		output + "Adding Replicas: 3\tRemoving Replicas: \n": "f:3: this line is not in the tool's format",
		"node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2 # für alle\n":           "Kafka reads the comment as part of the value",
		output + "\na\n" + configs + "b\nDynamic configs for broker 1 are:\nDone\n":             "[a] 3 2",
		configs + "  transaction.state.log.replic\n":                                            "f:3: this line is not in the tool's format",
		output + rules + "  min.insync.replicas=1\n0 sensitive=false synonyms={}\n":             "f:7: this line is not in the tool's format",
		"broker.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\f\n":                  "[] 3 2",
		"Defaulted container kafka\n" + output + "[me@host ~]$ exit\nlogout\n":                  "[a] 3 2",
		"```\n" + output + "```\nThanks\n":                                                      "[a] 3 2",
		output + "\nCopied on Monday\n":                                                         "[a] 3 2",
		summary + "\nbash-5.1$\n":                                                               "[a] 3 2",
		summary + ",unclean.leader.\n":                                                          "f:1: the list of settings is cut off",
		summary + ",segment.bytes=9,unclean\n":                                                  "f:1: the list of settings is cut off",
		summary + ",metric.reporters=a.B,unclean.lea\n":                                         "f:1: the list of settings is cut off",
		summary + ",metric.reporters=a.B,com.c.D\n":                                             "[a] 3 2",
		output + "Configs for brokers '1' are sasl.enabled.mechanisms=plain,gssapi\n":           "[a] 3 2",
		output + "SLF4J: Class path contains multiple SLF4J bindings.\n":                        "[a] 3 2",
		output + "Picked up JAVA_TOOL_OPTIONS: -Xmx1g\n":                                        "[a] 3 2",
		output + "\nTopic configs:\n=== configs for topic a ===\n":                              "[a] 3 2",
		"# " + summary + "\nbroker.id=1\ndefault.replication.factor=2\nmin.insync.replicas=1\n": "[] 2 1",
		summary + ",flush.messages=1\n\n0\n":                                                    "f:3: this line is not in the tool's format",
	} {
		if got := outcome("", "f", text); !strings.Contains(got, want) {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func TestInvisibleCharacters(t *testing.T) {
	const node, hidden = "node.id=1\ndefault.replication.factor=3\n", "an invisible character"
	for _, c := range []string{"\u00a0", "\u200b", "\ufeff", "\u2060", "\u00ad", "\xa0", "\x1b[0m"} {
		for _, form := range []string{"@min.insync.replicas=2", "@ min.insync.replicas=2", "min.insync.replicas@=2", "min.insync.replicas@2",
			"min.in@sync.replicas = 2", "min.insync.replicas=@2", "min.insync.replicas=2@"} {
			line := strings.ReplaceAll(form, "@", c)
			if got := outcome("", "f", node+line); !strings.Contains(got, "f:3: "+hidden) {
				t.Errorf("%q: got %s", line, got)
			}
		}
	}
	for _, test := range []struct{ name, text, want string }{
		{"f", "\ufeffmin.insync.replicas=2\n" + node, "f:1: " + hidden},
		{"f", "\ufeff# min.insync.replicas=1\n" + node + "min.insync.replicas=2", "[] 3 2"},
		{"f", "# caf\xe9\n\u00a0num.io.threads=8\n" + node + "min.insync.replicas=2", "[] 3 2"},
		{"f", string(encodings["UTF-16"](node)), "save the file as UTF-8"},
		{"f.yaml", "extraConfig: |\n  \u00a0min.insync.replicas=2\n", "f.yaml:2: " + hidden},
		{"f.env", "KAFKA_MIN_INSYNC_REPLICAS\u200b=2\n", "f.env:1: " + hidden},
		{"f.yaml", "note: 'Attention\u00a0: min.insync.replicas=2'\nextraConfig: |\n  min.insync.replicas=2\n", "[] 1? 2"},
		{"f.env", "KAFKA_MIN_INSYNC_REPLICAS=2 # two\u00a0copies\n", "[] 1? 2"},
	} {
		if got := outcome("", test.name, test.text); !strings.Contains(got, test.want) {
			t.Errorf("%q: got %s, want %s", test.text, got, test.want)
		}
	}
}

func TestSyntaxOfEachFormat(t *testing.T) {
	const topic = "resource \"kafka_topic\" \"a\" {\n  replication_factor = 3\n  config = { \"min.insync.replicas\" = 2 }\n}\n"
	for _, test := range []struct{ name, text, want string }{
		{"stdin", "KAFKA_LOG_DIRS=D:\\kafka\\data\\\nKAFKA_MIN_INSYNC_REPLICAS=2\n", "[] 1? 2"},
		{"a.sh", "kafka-topics.sh --create --topic a --replication-factor 3\\\n  --config min.insync.replicas=2\n", "[a] 3 2"},
		{"a.yml", "services:\n  a:\n    image: a\n    command: |\n      kafka-topics --create --topic a --replication-factor 3\\\n        --partitions 1\n", "[a] 3 1?"},
		{"a.tf", "locals {\n  a = { # teams\n    for k, v in var.teams : k => v\n  }\n}\n" + topic, "[a] 3 2"},
		{"a.tf", "# caf\xe9\n" + topic, "[a] 3 2"},
		{"a.tf", "resource \"aws_msk_configuration\" \"a\" {\n  server_properties = <<E\nnum.io.threads=8\n%{ if var.a }\nmin.insync.replicas=3\n%{ endif }\nE\n}", "error: a.tf:5: cannot read"},
	} {
		if got := outcome("", test.name, test.text); !strings.Contains(got, test.want) {
			t.Errorf("%q: got %s, want %s", test.text, got, test.want)
		}
	}
}

func TestPlacesOfSettings(t *testing.T) {
	const broker, controller = "node.id=1\nprocess.roles=broker\n", "node.id=2\nprocess.roles=controller\n"
	const safe = "default.replication.factor=3\nmin.insync.replicas=2\n"
	const describedTopic = "All configs for topic a are:\n" +
		"unclean.leader.election.enable=false sensitive=false synonyms={DEFAULT_CONFIG:unclean.leader.election.enable=false}\n"
	for _, test := range []struct {
		files []string
		want  string
	}{
		{[]string{"b", broker + safe}, "does not show the controller's unclean.leader.election.enable and default.replication.factor"},
		{[]string{"b", broker + safe + "acks=1"}, "error: b:5: Kafka ignores acks here"},
		{[]string{"b", broker + "replication.factor=3"}, "[] 1? 1?"},
		{[]string{"v.yaml", "extraConfig: |\n  default.replication.factor=2\n  replication.factor=3\n"}, "[] 2 1?"},
		{[]string{"k.yaml", "kind: Kafka\nspec: {kafka: {config: {" + ELR + ": 1}}}"}, "Kafka ignores " + ELR + " at k.yaml:2"},
		{[]string{"k.env", "KAFKA_NODE_ID=1\nKAFKA_ELIGIBLE_LEADER_REPLICAS_VERSION=1"}, "Kafka ignores " + ELR + " at k.env:2"},
		{[]string{"b", broker + safe, "c", controller + safe + Unclean + "=true", "t", describedTopic}, "[a] 3? 2 true"},
		{[]string{"b", broker, "c", controller + safe, "t.sh", "kafka-topics.sh --create --topic a --config flush.messages=1"}, "[] 1? 1? false? all? [a] 3 1?"},
	} {
		if got := outcome("3.9", test.files...); !strings.Contains(got, test.want) {
			t.Errorf("%q: got %s, want %s", test.files, got, test.want)
		}
	}
}

func TestStepsForOverrides(t *testing.T) {
	for args, want := range map[string]string{
		"topic-describe.txt @3.9":            "--bootstrap-server HOST:PORT --alter --entity-type topics --entity-name click-stream --add-config min.insync.replicas=2",
		"topic-describe.txt @2.4":            "kafka-configs.sh --zookeeper HOST:PORT --alter",
		"create.sh @3.9":                     "Set min.insync.replicas=2 in the definition of orders (create.sh:",
		"broker.properties dynamic.txt @3.9": "--entity-type brokers --entity-name 1 --delete-config min.insync.replicas",
	} {
		c, err := Read(request(t, args))
		if err != nil {
			t.Fatal(err)
		}
		steps := Steps(Deployment{Release: parsed(c.Release.Text), ELR: "0"}, Advice{Target: c.Groups[0].Target, Topics: MinISR + "=2"})
		if !strings.Contains(fmt.Sprint(steps), want) {
			t.Errorf("%s: got %v, want %s", args, steps, want)
		}
	}
}

func TestMessagesAfterToolOutput(t *testing.T) {
	const topic = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
	for _, message := range []string{`pod "client" deleted`, "Connection to kafka1 closed.", `Defaulted container "kafka" out of: kafka, init`} {
		if got := outcome("", "f", topic+message); !strings.Contains(got, "[a] 3 2") {
			t.Errorf("%q: got %s", message, got)
		}
	}
}

func TestSettingAfterTerraformDirective(t *testing.T) {
	const start, end = "resource \"aws_msk_configuration\" \"a\" {\n  server_properties = <<E\n", "default.replication.factor=2\nmin.insync.replicas=1\nE\n}"
	for _, directive := range []string{
		"%{ if var.a ~}\nnum.io.threads=8\n%{ endif ~}\n",
		"%{ if var.a }\nnum.io.threads=8\n%{ endif }\n",
		"%{~ if var.a }\nnum.io.threads=8\n%{~ endif }\n",
		"%{ for k, v in var.a ~}\n${k}=${v}\n%{ endfor ~}\n",
		"num.io.threads=${max(\nvar.a,\n8)}\n",
	} {
		c, err := Read(Request{Newest: "4.3", Files: []File{{"a.tf", []byte(start + directive + end)}}})
		if err != nil {
			t.Errorf("%q: %v", directive, err)
		} else if got := c.Groups[0].Settings[Factor]; got.Text != "2" || got.From != "a.tf:6" {
			t.Errorf("%q: got %+v", directive, got)
		}
	}
}

func TestSettingsOfNestedText(t *testing.T) {
	const start, end = "resource \"aws_msk_configuration\" \"a\" {\n  server_properties = <<E\ndefault.replication.factor=3\n", "E\n}"
	const configMap = "apiVersion: v1\nkind: ConfigMap\ndata:\n  server.properties: |\n    node.id=1\n    default.replication.factor=3\n"
	for _, test := range []struct{ name, text, want string }{
		{"a.tf", start + "min.insync.replicas=2\n%{~ if var.a }\nnum.io.threads=8\n%{~ endif }\n" + end, "[] 3 2"},
		{"a.tf", start + "%{ if var.a ~}\noffsets.topic.replication.factor=1\n%{ endif ~}\n" + end, "(a.tf:5), so it did not check"},
		{"a.tf", start + "%{ if var.a }offsets.topic.replication.factor=1%{ endif }\n" + end, "(a.tf:4), so it did not check"},
		{"a.tf", "module \"a\" {\n source = \"./topic\"\n name = \"b\"\n replication_factor = 2\n config = { \"flush.messages\" = 1 }\n}", "[b] 2 1"},
		{"a.tf", "module \"a\" {\n source = \"./topic\"\n name = \"a\"\n replication_factor = 3\n}\n" +
			"module \"b\" {\n source = \"./topic\"\n name = \"b\"\n replication_factor = 3\n min_isr = 2\n}", "[a] 3 1?"},
		{"a.tf", "module \"a\" {\n source = \"./topics\"\n all = {\n b = { replication_factor = 1 }\n c = { replication_factor = 3 }\n }\n}", "[] 1 1"},
		{"a.properties", "broker.id=1\ninter.broker.protocol.version=3.6\nzookeeper.connect=z\nshare.coordinator.state.topic.replication.factor=${a}\n", "[] 1? 1?"},
		{"a.yaml", "topic:\n  config:\n    num.partitions: 3\n    replication.factor: 1\n    flush.messages: 1\n", "[] 1 1"},
		{"a.tf", "module \"a\" {\n source = \"./topics\"\n name = \"team\"\n replication_factor = 3\n min_insync_replicas = 2\n topics = { b = { partitions = 1 } }\n}", "[b] 3 2"},
		{"a.tf", "module \"a\" {\n source = \"./cluster-with-topics\"\n name = \"prod\"\n default_replication_factor = 3\n min_insync_replicas = 2\n}", "[] 3 2"},
		{"a.tf", "module \"a\" {\n source = \"./cluster-with-topics\"\n name = \"prod\"\n p = {\n \"offsets.topic.replication.factor\" = 1\n \"min.insync.replicas\" = 2\n }\n}", "[] 1? 2"},
		{"a.tf", "module \"a\" {\n source = \"./topic\"\n name = \"a\"\n replication_factor = 1\n config = {\n \"log.retention.ms\" = 1\n }\n}", "[a] 1 1?"},
		{"a.yaml", configMap + "  topic.properties: |\n    num.partitions=6\n    replication.factor=1\n", "[] 1 1"},
		{"a.env", "export KAFKA_MIN_INSYNC_REPLICAS=\\\n2\nexport KAFKA_DEFAULT_REPLICATION_FACTOR=3\n", "[] 3 2"},
		{"a.yaml", configMap + "  topic.properties: |\n    default.replication.factor=3\n    replication.factor=1\n", "[] 1 1"},
		{"a.tfvars", "topic_config = {\n \"replication.factor\" = 2\n}\n", "[] 2 1"},
		{"a.yaml", configMap + "  topic.properties: |\n    replication.factor=1\n", "[topic.properties] 1 1"},
	} {
		c, err := Read(Request{Newest: "4.3", Files: []File{{test.name, []byte(test.text)}}})
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(summary(c), c.Warnings, c.Problems)
			if unknown := c.Groups[0].Unknown; slices.Contains(unknown, offsetsFactor) != strings.Contains(test.want, "did not check") {
				t.Errorf("%q: the unknown settings are %v", test.text, unknown)
			}
		}
		if !strings.Contains(got, test.want) || strings.Contains(got, "ignores") {
			t.Errorf("%q: got %s, want %s", test.text, got, test.want)
		}
	}
}

func TestOverridesOfAnInternalTopicDoNotShowItsFactor(t *testing.T) {
	c, err := Read(Request{Newest: "4.3", Files: []File{
		{"a.properties", []byte("node.id=1\noffsets.topic.replication.factor=1\n")},
		{"a.txt", []byte("Dynamic configs for topic __consumer_offsets are:\n  min.insync.replicas=2 sensitive=false synonyms={}\n")},
	}})
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(c.Problems); !strings.Contains(got, "__consumer_offsets has one replica") {
		t.Errorf("got the problems %s", got)
	}
	c, err = Read(Request{Newest: "4.3", Files: []File{
		{"a.properties", []byte("node.id=1\nmin.insync.replicas=1\n")},
		{"a.txt", []byte("Dynamic configs for topic __consumer_offsets are:\n  min.insync.replicas=2 sensitive=false synonyms={}\n")},
	}})
	if err != nil || len(c.Problems) > 0 {
		t.Errorf("with the topic's own min ISR, got %v and %v", c, err)
	}
}

func TestOverrideOfAnInternalTopicIsChangedOnThatTopic(t *testing.T) {
	for _, topic := range []string{"__consumer_offsets", "__transaction_state"} {
		c, err := Read(Request{Newest: "4.3", Files: []File{
			{"a.properties", []byte("node.id=1\nmin.insync.replicas=2\n")},
			{"a.txt", []byte("Dynamic configs for topic " + topic + " are:\n  min.insync.replicas=1 sensitive=false synonyms={}\n")},
		}})
		if err != nil || len(c.Problems) != 1 {
			t.Fatalf("%s: got %v and %v", topic, c, err)
		}
		p := c.Problems[0]
		steps := Steps(Deployment{}, Advice{Target: c.Groups[0].Target.OfTopic(p.Topic), Topics: p.Change})
		if want := "--entity-name " + topic + " --add-config min.insync.replicas=2"; !strings.HasSuffix(steps[len(steps)-1].Command, want) {
			t.Errorf("got the steps %v, want a command that ends with %q", steps, want)
		}
	}
}

func TestFileThatIdentifiesNoServer(t *testing.T) {
	const server = "node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\n"
	for _, test := range []struct{ text, setting, want string }{
		{"acks=1\nnum.partitions=3\n", Acks, "1"},
		{"acks=1\nbootstrap.servers=a:9092\nauto.create.topics.enable=false\n", Acks, "1"},
		{"acks=1\nnum.partitions=3\nreplication.factor=3\n", Acks, "1"},
		{"replication.factor=1\nlog.retention.hours=3\n", Factor, "1"},
		{"replication.factor=1\neligible.leader.replicas.version=1\n", Factor, "1"},
		{"replication.factor=1\ndefault.replication.factor=3\n", Factor, "1"},
		{"acks=1\ndefault.replication.factor=3\n", Acks, "1"},
		{"min.insync.replicas=2\neligible.leader.replicas.version=0\n", ELR, "0"},
		{"replication.factor=1\nlisteners=PLAINTEXT://:9092\ndefault.replication.factor=3\n", Factor, "3"},
		{"replication.factor=1\noffsets.topic.replication.factor=3\n", Factor, "1"},
		{"replication.factor=1\n" + server, Factor, "3"},
	} {
		c, err := Read(Request{Newest: "4.3", Files: []File{{"server.properties", []byte(server)}, {"a.properties", []byte(test.text)}}})
		if err != nil || c.Groups[0].Settings[test.setting].Text != test.want {
			t.Errorf("%q: got %v and %v, want %s=%s", test.text, c, err, test.setting, test.want)
		}
	}
	for text, want := range map[string]string{
		"replication.factor=3\nmin.insync.replicas=1\nmetadata.version=3.6-IV2\n":          "[topic.properties] 3 1",
		"replication.factor=3\nmin.insync.replicas=2\ninter.broker.protocol.version=2.8\n": "2.8",
		"replication.factor=3\nmin.insync.replicas=2\nnum.partitions=6\n":                  "[] 3 2",
	} {
		if got := outcome("", "topic.properties", text); !strings.Contains(got, want) {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func TestFilesThatAreNoTopics(t *testing.T) {
	for _, file := range []File{
		{"version.properties", []byte("metadata.version=4.1-IV1\n")},
		{"c.yaml", []byte("kind: ConfigMap\ndata:\n  topic-producer.properties: |\n    acks=all\n")},
		{"topics.properties", []byte("metadata.version=4.1-IV1\n")},
		{"b.yaml", []byte("kind: ConfigMap\ndata:\n  kafka.properties: |\n    min.insync.replicas=2\n    replication.factor=3\n")},
		{"a.yaml", []byte("kind: ConfigMap\ndata:\n  server.properties: |\n    min.insync.replicas=2\n    retention.ms=5\n")},
	} {
		c, err := Read(Request{Newest: "4.3", Files: []File{{"server.properties", []byte("node.id=1\n")}, file}})
		if err != nil || len(c.Groups) != 1 || len(c.Groups[0].Topics) > 0 {
			t.Errorf("%s: got %v and %v, want no topic", file.Name, c, err)
		}
	}
}

func TestVersionInTheTopicFileOfAConfigMap(t *testing.T) {
	const text = "kind: ConfigMap\ndata:\n  topic.properties: |\n    metadata.version=3.6-IV2\n    replication.factor=2\n"
	if got := outcome("", "a.yaml", text); !strings.HasPrefix(got, "3.6") {
		t.Errorf("got %s, want Kafka 3.6", got)
	}
}

func TestBrokersDecideWhereZooKeeperIsAssumed(t *testing.T) {
	const pool = "broker:\n  replicaCount: 3\n  config: |\n    default.replication.factor=3\n    unclean.leader.election.enable=true\n"
	c, err := Read(Request{Newest: "4.3", Release: "3.2", Files: []File{{"values.yaml", []byte(pool)}}})
	if err != nil || c.Groups[0].Unknown != nil || c.Groups[0].Settings[Unclean].Text != "true" {
		t.Errorf("got %v and %v, want the brokers' settings without a doubt", c, err)
	}
}

func TestPoolOfControllersShowsKRaft(t *testing.T) {
	const pool = "controller:\n  replicaCount: 3\n  controllerOnly: true\n  config: |\n    unclean.leader.election.enable=true\n"
	c, err := Read(Request{Newest: "4.3", Release: "3.2", Files: []File{{"values.yaml", []byte(pool)}}})
	if err != nil || c.Groups[0].Settings[Controller].Text != KRaft {
		t.Errorf("got %v and %v, want KRaft", c, err)
	}
	c, err = Read(Request{Newest: "4.3", Release: "3.6", Files: []File{{"values.yaml", []byte(pool + "zookeeper:\n  enabled: true\n")}}})
	if err != nil || c.Groups[0].Settings[Controller].Text != ZooKeeper {
		t.Errorf("beside an ensemble, got %v and %v, want ZooKeeper", c, err)
	}
}
