package kafkaconfig

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite docs/reference/assess-files.md")

// pageText uses ~ for a backquote.
const pageText = `# Files that mc assess reads

~mc assess~ accepts any number of files that describe one cluster. The file name ~-~ means standard input. If your topics have different settings, mc assesses each group of topics with the same settings, and starts its report with one verdict for all groups.

| Input | What mc reads |
|---|---|
| Java properties file | Broker, topic and producer settings |
| Environment file, shell script | ~KAFKA_*~ and ~KAFKA_CFG_*~ variables, ~docker run~ and ~kafka-topics --create~ commands |
| Docker Compose file, Kubernetes workload manifest | Image tags, environment variables, ~--override~ options, ConfigMaps and ~kafka-topics --create~ commands |
| Strimzi, Confluent for Kubernetes | ~Kafka~, ~KafkaNodePool~ and ~KafkaTopic~ resources |
| Helm values, Ansible variables | Image tags, broker settings and the topics that the chart creates. If your values file omits a setting, mc cannot see the default that the chart would apply. |
| Terraform (~.tf~, ~.tfvars~) | Kafka and MSK resources, module arguments and variables. All files form one module. mc follows ~var~, ~local~ and ~for_each~, but does not evaluate conditions or most functions. |
| Amazon MSK | CloudFormation templates, and the JSON output of ~describe-cluster~ and ~describe-configuration-revision~ |
| ~kafka-topics --describe~ | Each topic's replication factor and settings, and its offline partitions. Confluent's observers do not count as replicas. |
| ~kafka-configs --describe~ | Topic, broker and cluster-wide settings; add ~--all~ to include static settings |
| ~kafka-features describe~ | The Kafka release (major and minor version), the metadata version, and whether eligible leader replicas (ELR) are enabled |

mc reads only the files that you pass. If one of them refers to a ~.env~ file or a mounted configuration file, pass that file too. mc reports an error if a file contains no Kafka settings. mc also reports an error for a value that it cannot parse, unless you override that setting on the command line.

mc reads a properties file as Java does. It refuses any configuration in which an invisible character, such as a no-break space, hides a setting from Kafka. In a properties file, a byte order mark before a setting and UTF-16 have that effect too. mc also refuses the output of a tool if its lines are wrapped.

In Bitnami's chart, a section ~broker~ or ~controller~ with a ~replicaCount~ defines nodes, and the controllers are also brokers unless ~controllerOnly~ is true.

In other Helm values and in Ansible inventories, the word "broker" or "controller" in the name of a section or a variable only suggests a role. An unsafe value there counts for both roles, because one node may have both. A safe value shows nothing about the nodes of the other role, and the safe value of a single host shows nothing about any other node.

mc reads ~--replication-factor~, ~--replica-assignment~ and ~--config~ in a ~kafka-topics --create~ command. If the command has an option that mc does not know and states no replication factor, the topic's factor is unknown.

In Terraform and YAML files, the name of a variable may have a prefix, as in ~site_min_insync_replicas~. mc reads such a variable as a broker setting and says so, unless the prefix names a topic or another product.

## Input that mc does not use

After reading a file, mc scans its text for anything else that resembles a relevant setting, a Kafka version, a controller mode or a platform. The scan ignores comments, and anything that agrees with a value that mc read elsewhere.

| Unused text | Result |
|---|---|
| A broker's ~default.replication.factor~, ~min.insync.replicas~ or ~unclean.leader.election.enable~ in an unknown spelling or syntax | mc names the lines and exits with code 2. To go on, give the setting on the command line. |
| A misspelled or abbreviated setting, a replaced definition, or a setting of another component | A warning below the verdict names the line. |
| A version, a controller mode or a platform | A warning below the verdict names the line. |

## Precedence

If a setting is defined in several places, the place that comes first in this list wins:

1. A command-line argument
2. The topic's configuration
3. A broker's dynamic configuration
4. The cluster-wide dynamic configuration
5. A node's static configuration, such as ~server.properties~
6. The default value

A setting counts only where Kafka reads it. mc names a line that Kafka ignores, such as ~eligible.leader.replicas.version~ or ~replication.factor~ in ~server.properties~, and ignores it too. If that line is less safe than the value that mc would assume, mc refuses the input; for ELR, it assesses both values. mc recognizes the file of a server by its name, or by a setting such as node.id or listeners. In any other file, mc also applies the settings of topics, producers and the ELR feature.

| Setting of a node | Setting of a topic | Dynamic | Value that applies in KRaft mode |
|---|---|---|---|
%s
~acks~ is a setting of producers. ELR is a feature of the cluster, so only an argument or the output of ~kafka-features~ states it. A nonempty ~Elr~ field in the output of ~kafka-topics~ also shows that ELR is enabled; an empty one shows nothing. Only brokers read the settings of [internal topics](#internal-topics). In ZooKeeper mode, brokers read every setting.

If the nodes that read a setting have different values, mc prints a warning and assesses the least safe value. A broker's replication factor does not count if ~auto.create.topics.enable~ is false. If the input shows only brokers or only controllers, mc assumes that the other nodes have the same values. If it relies on a value that is safer than Kafka's default, the assessment cannot pass, and exits with code 3 unless it finds a loss. Pass the other nodes' configuration too, or give the setting as an argument.

The ~Configs~ field of ~kafka-topics~ also lists the static values of the broker that answers. If its value of ~unclean.leader.election.enable~ may be a broker's and differs from the controller's, the setting is unknown. The output of ~kafka-configs --describe --all~ shows the origin.

After ELR is enabled, an edit of a node's file no longer changes ~min.insync.replicas~, and the files do not show whether such an edit was made. To be sure, also pass the output of ~kafka-configs.sh --describe --entity-type brokers --entity-default~.

If neither the arguments nor the files specify the Kafka release, mc infers it from ~metadata.version~ or ~inter.broker.protocol.version~. A cluster can run a new release with an older metadata or inter-broker protocol version. mc warns about such a cluster, and assesses it as if the protocol version had been upgraded too. The one exception is eligible leader replicas (ELR), which mc treats as disabled if the metadata version is older than 4.0.

## Controller mode

Kafka 2.8 to 3.9 support both controller modes. For these releases, the first rule that applies selects the mode:

1. ~--controller~ names the mode.
2. The files show the mode, for example through ~process.roles~ or ~zookeeper.connect~.
3. Amazon MSK uses ZooKeeper, unless the version ends in ~.kraft~.
4. Before Kafka 3.3, mc assumes ZooKeeper, because KRaft was not ready for production.
5. If unclean leader election is enabled before Kafka 3.9, mc assumes ZooKeeper, because KRaft ignores that setting.
6. Otherwise, mc assumes KRaft.

## Defaults

If your files omit a setting, mc uses the default from the table below. The replication factor is an exception. If your files contain no broker configuration and no replication factor, mc searches with 3 replicas, but the factor is unknown, so the assessment cannot pass. If your files declare a topic but show no brokers, a loss that only the default ~min.insync.replicas~ allows gives an unknown result. The default of ~acks~ applies only if you pass a file with ~producer~ in its name; otherwise mc assumes ~acks=all~.

If you pass no files, mc [assumes](assess.md#settings) ~replication.factor=3~, ~min.insync.replicas=2~ and ~acks=all~. For ~unclean.leader.election.enable~, mc uses the default of your Kafka release, whether or not you pass files.

| Setting | Kafka 0.10.2 | 0.11 to 2.8 | 3.0 and later |
|---|---|---|---|
%s
Platforms and images change these defaults:

| Platform | Replication factor | ~min.insync.replicas~ | Unclean election |
|---|---|---|---|
| Amazon MSK in three zones | 3 | 2 | true |
| Amazon MSK in two zones | 2 | 1 | true |
| Amazon MSK with tiered storage | by zones | by zones | false |
| Amazon MSK Express brokers | 3 | 2 | false |
| Confluent Cloud | 3 | 2 | false |
| Aiven | 3 | 1 | Kafka's default |
| Confluent for Kubernetes with 3 or more brokers (assumed) | 3 | 2 | Kafka's default |
| Confluent for Kubernetes with fewer brokers | 1 | 1 | Kafka's default |

mc takes a platform or a version only from a file's structure: a resource type, an image, a chart or module name, an ARN, an instance type, a version field, or the name of a setting or its section, as in ~msk_version~. A client's bootstrap address counts only if the files configure no brokers. Comments, descriptions, labels, tags, annotations and alert rules never count. No platform applies if the files deploy brokers themselves.

mc infers the number of MSK zones from the subnets or the number of brokers. If neither shows it, mc assumes three zones and prints a warning. mc also warns if it recognizes a platform whose defaults it does not know, or a product that does not run Apache Kafka, such as Redpanda or Azure Event Hubs.

## Internal topics

mc checks the settings of the brokers' own topics by rule, without a search, so ~--survive~ does not affect the result.

| Topic | Replication factor (default 3) | Minimum ISR size |
|---|---|---|
%s
One replica or a minimum ISR size of 1 counts as avoidable data loss. ~__consumer_offsets~ also inherits the brokers' setting for unclean leader election. The Bitnami and wurstmeister images start from Kafka's sample configuration, which gives the first two topics one replica. If mc cannot read one of these settings, the result is incomplete. These settings apply only when Kafka creates the topic. If the describe output of ~kafka-topics~ lists an internal topic, mc assesses its actual configuration instead.

## Other harmful settings

| Setting | Verdict |
|---|---|
| A minimum ISR size above the replication factor, before Kafka 3.7 | No acks=all write can succeed. Later releases lower the minimum to the replication factor. |
| A replication factor above the number of brokers in a Strimzi or MSK cluster | Kafka cannot create the topic. For a Compose file, which may show only some brokers, mc prints a warning. |
| Ephemeral storage in Strimzi, or ~persistence.enabled=false~ in a chart, also for controllers and ZooKeeper | Avoidable data loss |
| A log or metadata directory on ~emptyDir~ or ~tmpfs~, or in a temporary directory such as ~/tmp~ without a volume | Avoidable data loss |
| A Kafka or ZooKeeper container without a volume for its data, or a broker without ~log.dirs~ | A warning, because another file may add it |

## Vendor versions

mc accepts versions such as ~v3.9.1~, ~3.7.x~, ~2.8.2.tiered~, ~4.1-IV1~ and ~7.6.1-ccs~. mc treats a version from 5.x to 8.x as a Confluent Platform version, and converts it to a Kafka release with the table below. If you mean an Apache Kafka version in that range, add the prefix ~kafka-~, as in ~kafka-5.0~. To name a Confluent Platform version before 5.0, add the prefix ~cp-~, as in ~cp-4.1~. mc does not model fixes that a vendor has backported.

| Confluent Platform | Kafka |
|---|---|
%s| 7.x | 3.x |
| 8.x | 4.x |
`

func TestPage(t *testing.T) {
	const file, command = "../../../docs/reference/assess-files.md", "go test ./internal/forensics/kafkaconfig -run TestPage -update"
	var rows, defaults, internal, versions strings.Builder
	for _, s := range settingTable {
		if s.sources&nodeConfig != 0 && !Internal(s.name) {
			topicName, dynamic := "none", "no"
			if s.topicName != "" {
				topicName = "~" + s.topicName + "~"
			}
			if s.sources&clusterConfig != 0 {
				dynamic = "yes"
			}
			fmt.Fprintf(&rows, "| ~%s~ | %s | %s | %s |\n", s.nodeName, topicName, dynamic, cmp.Or(s.rule, "The broker's value applies."))
		}
	}
	for _, name := range []string{Factor, MinISR, Unclean, Acks} {
		fmt.Fprintf(&defaults, "| ~%s~ | %s | %s | %s |\n", name,
			parsed("0.10.2").Default(name), parsed("0.11").Default(name), parsed("3.0").Default(name))
	}
	for _, topic := range internalTopics {
		minISR := "the brokers' ~" + MinISR + "~"
		if topic.minISR != "" {
			minISR = "~" + topic.minISR + "~ (default 2)"
		}
		fmt.Fprintf(&internal, "| ~%s~ | ~%s~ | %s |\n", topic.name, topic.factor, minISR)
	}
	for _, version := range slices.Sorted(maps.Keys(confluentBranches)) {
		fmt.Fprintf(&versions, "| %s | %s |\n", version, confluentBranches[version])
	}
	want := strings.ReplaceAll(fmt.Sprintf("<!-- Generated by ~%s~. Do not edit. -->\n\n"+pageText, command, &rows, &defaults, &internal, &versions), "~", "`")
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(file); err != nil || string(got) != want {
		t.Errorf("%s is out of date (%v); run %s", file, err, command)
	}
}
