package procedure

// This file writes the command lines of Kafka's tools.

import (
	"fmt"

	"mc/internal/base/lazyregexp"
)

// Tools describes how an operator reaches a cluster. The zero value stands for a current release with Kafka's own tools.
type Tools struct {
	// Managed says that an operator or a service manages the nodes. It may revert a command, so the steps have none.
	Managed  bool
	LacksELR bool // the release has no eligible leader replicas

	// Before reports whether the release is older than major.minor. It may be nil.
	Before func(major, minor int) bool
}

const (
	bootstrap      = "--bootstrap-server HOST:PORT"
	assignmentFile = `Write the assignment to FILE, as in {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2,3]}]}.`
	elrLevel       = "eligible.leader.replicas.version=1"
)

var entityName = lazyregexp.New(`^\w[\w.-]*$`)

// placeholder returns a name from the input if a shell reads it as one plain word.
func placeholder(name, otherwise string) string {
	if entityName.MatchString(name) {
		return name
	}
	return otherwise
}

func (t Tools) isBefore(major, minor int) bool { return t.Before != nil && t.Before(major, minor) }

// server returns the address option of a tool that needed ZooKeeper before a release.
func (t Tools) server(major, minor int) string {
	if t.isBefore(major, minor) {
		return "--zookeeper HOST:PORT"
	}
	return bootstrap
}

func (t Tools) describeTopics(filter string) string {
	return fmt.Sprintf("kafka-topics.sh %s --describe %s", t.server(2, 2), filter)
}

func (t Tools) reassign(action string) string {
	return fmt.Sprintf("kafka-reassign-partitions.sh %s --reassignment-json-file FILE %s", t.server(2, 6), action)
}

// SetForTopic returns the command that gives a topic its own NAME=VALUE. An empty topic gives a placeholder.
func (t Tools) SetForTopic(topic, setting string) string {
	return alter(t.server(2, 5), "topics --entity-name "+placeholder(topic, "TOPIC"), "--add-config "+setting)
}

// SetForCluster returns the command that sets a cluster-wide NAME=VALUE.
func SetForCluster(setting string) string {
	return alter(bootstrap, "brokers --entity-default", "--add-config "+setting)
}

// DeleteForBroker returns the command that removes a dynamic setting of one broker.
func DeleteForBroker(id, name string) string {
	return alter(bootstrap, "brokers --entity-name "+placeholder(id, "ID"), "--delete-config "+name)
}

func alter(server, entity, change string) string {
	return fmt.Sprintf("kafka-configs.sh %s --alter --entity-type %s %s", server, entity, change)
}

func upgradeFeature(level string) string {
	return fmt.Sprintf("kafka-features.sh %s upgrade --feature %s", bootstrap, level)
}

func elect(kind, topic, partition string) string {
	return fmt.Sprintf("kafka-leader-election.sh %s --election-type %s --topic %s --partition %s",
		bootstrap, kind, placeholder(topic, "TOPIC"), placeholder(partition, "N"))
}

// OrEditResource returns a sentence for a step that changes a topic of a managed cluster, or "".
func (t Tools) OrEditResource() string {
	if t.Managed {
		return " If a resource defines the topic, edit that resource."
	}
	return ""
}

// WhyLower explains a step that sets min.insync.replicas to a topic's number of replicas.
const WhyLower = "Kafka already limits the value to the number of replicas, but counts new replicas before they are in sync. " +
	"If some partitions of the topic have more replicas, they have less protection until a later step raises the value."

// LowerMinISR returns that step for the topics whose layout is unknown.
func (t Tools) LowerMinISR() Step {
	text := "Look at each topic that you are about to reassign. If its smallest partition has N replicas and its min.insync.replicas is higher, " +
		"note the topic, and set the value to N. " + WhyLower
	if t.Before == nil {
		text += " Skip this step before Kafka 3.7."
	}
	return Step{text + t.OrEditResource(), t.SetForTopic("", "min.insync.replicas=N")}
}

// EnableELR returns the step that enables the feature.
func EnableELR() Step {
	return Step{"Enable ELR as a feature of the cluster:", upgradeFeature(elrLevel)}
}

// KeepMinISR returns the step that prevents the enabling of ELR from lowering min.insync.replicas.
// brokers is the brokers' current value, or "" if it is unknown.
func KeepMinISR(brokers string) Step {
	const why = "Enabling ELR replaces the brokers' min.insync.replicas with the controller's, unless the cluster has its own value."
	if brokers == "" {
		return Step{why + " Set that value, with the brokers' value as N:", SetForCluster("min.insync.replicas=N")}
	}
	return Step{why + " Set that value:", SetForCluster("min.insync.replicas=" + brokers)}
}
