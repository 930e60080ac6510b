package kafkaconfig

// This file records where the settings of a cluster are defined, and who may change them.

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/forensics/procedure"
)

// Target records where the settings of a group are defined. The zero value
// stands for topics that inherit the static configuration of the nodes.
type Target struct {
	cluster *layout
	topics  []topicLayout // the broker defaults count as a topic without a name
}

// layout holds the facts about a cluster on which the steps of a change depend.
type layout struct {
	manager     *manager            // nil if an administrator manages the nodes
	clusterWide map[string]bool     // the settings that have a cluster-wide dynamic value
	brokersWith map[string][]string // the IDs of the brokers that have a dynamic value, by setting
	safest      map[string]string   // the safest value that any node has, by setting
	allTopics   []topicLayout
	offline     []offlinePartition

	metadataVersion string // in lower case; empty if the input does not show it
	defaultFactor   int    // 0 if the input does not show it
	defaultUnclean  bool

	// brokerMinISR is the min.insync.replicas that topics inherit without ELR. It is
	// empty if the input does not show it. elrMinISR is the value that they inherit with ELR.
	brokerMinISR, elrMinISR Value
}

// topicLayout says where a topic gets its settings from.
type topicLayout struct {
	name        string
	own         map[string]bool // the settings that the topic does not inherit
	replicas    int             // of the existing topic; 0 if the input does not show them
	minISR      int             // as configured, without the limit of the replicas
	isUnclean   bool            // the topic allows unclean election
	definition  string          // the place that declares the topic, if any
	isResource  bool            // an operator or Terraform applies that declaration to the existing topic
	mayBeAbsent bool
}

// A manager is an operator or a service that configures the nodes.
type manager struct {
	name          string
	resource      string // that holds the nodes' settings
	metadataField string // empty if the resource has none
	isDynamic     bool   // it applies an edit as the cluster-wide dynamic value
}

func (m *manager) askForIt() string {
	return "Change it as the documentation of " + m.name + " describes."
}

// offlinePartition is a line of kafka-topics without a leader.
type offlinePartition struct {
	topic, index        string
	isr, elr, lastKnown []string
	showsELR            bool // older tools omit the ELR
}

// outages classifies the offline partitions.
func (l *layout) outages(d Deployment) (all []procedure.Partition) {
	for _, o := range l.offline {
		p := procedure.Partition{Topic: o.topic, Index: o.index, Candidates: slices.Concat(o.isr, o.elr)}
		switch {
		case len(o.isr) > 0 || !o.showsELR:
		case len(o.elr)+len(o.lastKnown) == 0:
			p.Outage = procedure.NoCandidate
		case d.ELR == "0":
			p.Outage = procedure.ELRDisabled
		case len(o.elr) == 0:
			p.Candidates = o.lastKnown
		}
		all = append(all, p)
	}
	return all
}

func (t Target) inherits(name string) bool {
	return slices.ContainsFunc(t.topics, func(topic topicLayout) bool { return !topic.own[name] })
}

// MinISRUnder returns the least min.insync.replicas of the topics under a level of
// the ELR feature, and reports whether it differs from their current value.
func (t Target) MinISRUnder(elr, current string) (Value, bool) {
	if !t.inherits(MinISR) {
		return Value{}, false
	}
	v := t.cluster.brokerMinISR
	if elr == "1" {
		v = t.cluster.elrMinISR
	}
	someKeepTheirs := slices.ContainsFunc(t.topics, func(topic topicLayout) bool { return topic.own[MinISR] })
	order := compareSafety(MinISR, v.Text, current)
	return v, v.Text != "" && (order < 0 || order > 0 && !someKeepTheirs)
}

// LacksMinISRWithELR reports whether enabling ELR may lower min.insync.replicas, to the value of a controller that the input omits.
func (t Target) LacksMinISRWithELR() bool {
	return t.inherits(MinISR) && t.cluster.elrMinISR.Text == "" && t.cluster.brokerMinISR.number() > 1
}

// OfTopic returns the target of the settings that one existing topic of the same cluster overrides.
func (t Target) OfTopic(name string) Target {
	minISR := 0
	if i := slices.IndexFunc(t.cluster.allTopics, func(topic topicLayout) bool { return topic.name == name }); i >= 0 {
		minISR = t.cluster.allTopics[i].minISR
	}
	return Target{t.cluster, []topicLayout{{name: name, own: map[string]bool{MinISR: true, Unclean: true}, minISR: minISR}}}
}

// completeLayout adds the facts that depend on all inputs.
func (r *reader) completeLayout(inherited map[string]entry) {
	l := r.layout
	l.clusterWide, l.brokersWith, l.safest = map[string]bool{}, map[string][]string{}, map[string]string{}
	for _, s := range settingTable {
		has := func(node *scope, from source) bool {
			return slices.ContainsFunc(node.values[s.name], func(e entry) bool { return e.origin == from })
		}
		l.clusterWide[s.name] = has(r.shared, clusterConfig)
		for _, node := range append([]*scope{r.shared}, r.nodes.list...) {
			for _, e := range node.values[s.name] {
				l.safest[s.name] = safer(s.name, l.safest[s.name], e.Text)
			}
		}
		for _, node := range r.nodes.list {
			if has(node, brokerConfig) && s.sourcesIn(r.deployment)&brokerConfig != 0 {
				l.brokersWith[s.name] = collect.AppendNew(l.brokersWith[s.name], node.id())
			}
		}
	}
	if version := r.brokerValue(metadataVersion); version.Text != "" {
		l.metadataVersion = cmp.Or(r.used[usage{metadataVersion, version.From}], version.Text) // The entry omits the suffix -IV0.
	}
	if factor := inherited[Factor]; factor.unseen == 0 {
		l.defaultFactor = Value{Text: cmp.Or(r.overridden[Factor], factor.Text)}.number()
	}
	l.defaultUnclean = inherited[Unclean].Text == "true"
	if r.platform != nil {
		l.manager = &manager{name: r.platform.name, resource: "the cluster's configuration in " + r.platform.name + " (" + r.platformPlace + ")"}
	}
}

// addToTarget records the settings of a topic, and where it gets them from.
func (r *reader) addToTarget(t *Target, topic *scope, settings map[string]Value) {
	value := func(name string) Value {
		return cmp.Or(settings[name], Value{Text: strings.ToLower(r.overridden[name])})
	}
	one := topicLayout{name: topic.name, own: map[string]bool{}, definition: cmp.Or(topic.definition, topic.file),
		isResource: topic.isResource, mayBeAbsent: !topic.listed(), minISR: value(MinISR).number(), isUnclean: value(Unclean).Text == "true"}
	for _, s := range settingTable {
		one.own[s.name] = len(r.ownValues(topic, &s)) > 0 || topic.listed() && s.name == Factor
	}
	if topic.file != "" { // The name is that of the file.
		one.name = "TOPIC"
	}
	// A script does not show the replicas of a topic that existed before it ran.
	if len(topic.values[Factor]) > 0 && (topic.listed() || topic.isResource) {
		one.replicas = value(Factor).number()
	}
	t.topics, r.layout.allTopics = append(t.topics, one), append(r.layout.allTopics, one)
}

// noteOperator records the operator that a Kubernetes resource belongs to, if it manages Kafka's nodes.
func (r *reader) noteOperator(apiVersion string, kind *node) {
	isCluster := kind.text == "Kafka" || kind.text == "KafkaCluster"
	if r.layout.manager != nil && !isCluster {
		return
	}
	resource := "the Kafka resource"
	if isCluster {
		resource = "the " + kind.text + " resource (" + kind.place() + ")"
	}
	switch group, _, _ := strings.Cut(apiVersion, "/"); {
	case group == "kafka.strimzi.io" && (isCluster || kind.text == "KafkaNodePool" || kind.text == "KafkaTopic"):
		r.layout.manager = &manager{"Strimzi", "spec.kafka.config of " + resource, "spec.kafka.metadataVersion of " + resource, true}
	case group == "platform.confluent.io" && (isCluster || kind.text == "KRaftController"):
		r.layout.manager = &manager{name: "Confluent for Kubernetes", resource: "spec.configOverrides.server of " + resource + " and of any KRaftController resource"}
	case isCluster:
		r.layout.manager = &manager{name: "your operator", resource: resource}
	}
}
