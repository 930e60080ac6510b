package kafkaconfig

// This file has one row for each Kafka setting that an assessment uses. The readers accept a
// setting only from the row's sources, resolve.go takes it from the nodes that read it, and
// advice.go names the same sources and nodes.

import (
	"slices"
	"strings"
)

// source is a set of places that can define a setting.
type source int

const (
	nodeConfig     source = 1 << iota // the static configuration of a node
	clusterConfig                     // the cluster-wide dynamic configuration
	brokerConfig                      // the dynamic configuration of one broker
	topicConfig                       // the configuration or the assignment of a topic
	featureLevel                      // a feature of the cluster
	producerConfig                    // the configuration of a producer

	// described marks a value in the Configs field of kafka-topics, which also lists the answering broker's static values.
	described

	// anyConfig is the source of a setting that brokers and topics share.
	anyConfig = nodeConfig | clusterConfig | brokerConfig | topicConfig
)

// role is a set of the values of process.roles. In ZooKeeper mode, every node has both roles.
type role int

const (
	brokerRole role = 1 << iota
	controllerRole
	bothRoles = brokerRole | controllerRole
)

// parseRoles reads process.roles. An unreadable value, such as a variable, gives both roles.
func parseRoles(text string) role {
	switch strings.Join(words(text), ",") {
	case "broker":
		return brokerRole
	case "controller":
		return controllerRole
	}
	return bothRoles
}

func (r role) String() string {
	return map[role]string{brokerRole: "broker", controllerRole: "controller", bothRoles: "broker and controller"}[r]
}

// Deployment holds the facts that determine which node reads a setting.
type Deployment struct {
	Release Release
	KRaft   bool
	ELR     string // the level of the feature, or "" if it may be 0 or 1
}

// A setting says where Kafka takes a value from.
type setting struct {
	name      string // in a Group
	nodeName  string // in the configuration of a node or of the cluster
	topicName string // in the configuration of a topic
	sources   source

	// kraftReaders returns the roles that read the value in KRaft mode. If it is nil, or in
	// ZooKeeper mode, the brokers read the value.
	kraftReaders func(Deployment) role
	rule         string // explains kraftReaders
	elsewhere    string // tells a user who put the setting in the wrong place where it belongs
}

// settingTable is in the order in which an operator changes the settings.
// The comments name the classes of Kafka that read each setting.
var settingTable = []setting{
	{
		// ReplicationControlManager.createTopic and AutoTopicCreationManager. See also readBy.
		name: Factor, nodeName: defaultFactor, topicName: Factor, sources: nodeConfig | topicConfig,
		kraftReaders: func(Deployment) role { return bothRoles },
		rule: "A topic that an admin client creates without a replication factor gets the controller's value. " +
			"An automatically created topic gets the broker's value, or from Kafka 4.3 the controller's if the broker sets none.",
		elsewhere: "A node has default.replication.factor, and a topic gets its replication factor when it is created or reassigned.",
	},
	{
		// Partition.effectiveMinIsr. With ELR, ActivationRecordsGenerator and
		// ConfigurationControlManager.maybeGenerateElrSafetyRecords create the cluster-wide value.
		name: MinISR, nodeName: MinISR, topicName: MinISR, sources: anyConfig,
		kraftReaders: func(d Deployment) role {
			return map[string]role{"0": brokerRole, "1": controllerRole, "": bothRoles}[d.ELR]
		},
		rule: "Without ELR, the broker's value applies. Enabling ELR copies the controller's value to the cluster-wide configuration, " +
			"which overrides every node's file.",
	},
	{
		// ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic
		name: Unclean, nodeName: Unclean, topicName: Unclean, sources: anyConfig,
		kraftReaders: func(Deployment) role { return controllerRole },
		rule:         "In KRaft mode, the controller elects leaders, so its value applies.",
	},
	{
		// KafkaConfig.extractLogConfigMap
		name: Flush, nodeName: Flush, topicName: topicFlush, sources: anyConfig,
		elsewhere: "A broker has log.flush.interval.messages, and a topic has flush.messages.",
	},
	{
		// FeatureControlManager
		name: ELR, sources: featureLevel,
		elsewhere: "ELR is a feature of the cluster, which kafka-features.sh changes and describes.",
	},
	{
		// ProducerConfig
		name: Acks, sources: producerConfig,
		elsewhere: "Each producer has its own value.",
	},
	brokerSetting(Selector), // ReplicaManager.createReplicaSelector
	// A broker's coordinators define the internal topics when they create them.
	brokerSetting(offsetsFactor),
	brokerSetting(transactionFactor),
	brokerSetting(transactionMinISR),
	brokerSetting(shareFactor),
	brokerSetting(shareMinISR),
}

// brokerSetting returns the row of a setting that brokers read when they start.
func brokerSetting(name string) setting {
	return setting{name: name, nodeName: name, sources: nodeConfig, elsewhere: "It belongs in the configuration of the brokers."}
}

// settingNamed returns the row of a setting under any of its names, or nil.
func settingNamed(name string) *setting {
	name = canonical(name)
	if i := slices.IndexFunc(settingTable, func(s setting) bool { return s.name == name }); i >= 0 {
		return &settingTable[i]
	}
	return nil
}

// accepts reports whether Kafka reads the setting under a name from one of the sources.
func (s *setting) accepts(name string, from source) bool {
	if name != s.nodeName {
		from &^= nodeConfig | clusterConfig | brokerConfig
	}
	if name != s.topicName {
		from &^= topicConfig
	}
	return s.sources&from != 0
}

// sourcesIn returns the sources that have an effect in a deployment.
func (s *setting) sourcesIn(d Deployment) source {
	if s.name == MinISR && d.ELR == "1" { // The controller deletes and rejects the values of single brokers.
		return s.sources &^ brokerConfig
	}
	return s.sources
}

// readers returns the roles of the nodes whose value can apply.
func (s *setting) readers(d Deployment) role {
	if !d.KRaft || s.kraftReaders == nil {
		return brokerRole
	}
	return s.kraftReaders(d)
}

// requiredReaders returns the readers whose default applies if they omit the setting.
func (s *setting) requiredReaders(d Deployment) role {
	if s.name == Factor && d.KRaft && !d.Release.Before(4, 3) { // KAFKA-19655
		return controllerRole
	}
	return s.readers(d)
}

// readBy reports whether the value of a node can apply. autoCreates says that
// the node creates topics automatically.
func (s *setting) readBy(d Deployment, node entry, autoCreates bool) bool {
	readers := s.readers(d)
	if node.origin == 0 {
		readers = s.requiredReaders(d)
	}
	if s.name == Factor && d.KRaft && !autoCreates {
		readers = controllerRole
	}
	return readers&node.roles != 0
}

// copiedOnce reports whether the cluster may have copied the static value, so that an edit of a file has no effect.
func (s *setting) copiedOnce(d Deployment) bool { return s.name == MinISR && d.ELR != "0" }
