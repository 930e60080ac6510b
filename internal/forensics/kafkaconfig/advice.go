package kafkaconfig

// This file says how an operator changes a setting, so that the change takes effect in Kafka.

import (
	"fmt"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/base/lazyregexp"
)

// Step is one action of an operator.
type Step struct {
	Text    string
	Command string // empty if the action is not a command
}

// Target records where the settings of a group are defined. The zero value
// stands for topics that inherit the static configuration of the nodes.
type Target struct {
	settings map[string]definitions

	// brokerMinISR is the min.insync.replicas that topics inherit without ELR. It is
	// empty if the input does not show it. elrMinISR is the value that they inherit with ELR.
	brokerMinISR, elrMinISR Value
}

// definitions lists the places that define one setting.
type definitions struct {
	listed      []string // topics with their own value, according to one of Kafka's tools
	declared    []string // topics with their own value, according to a file that defines them
	inherited   bool     // some topic has no value of its own
	clusterWide bool     // the cluster has a dynamic value
	brokers     []string // the IDs of the brokers that have a dynamic value
}

const bootstrap = "--bootstrap-server HOST:PORT"

var (
	adviceAssignment = lazyregexp.New(`([a-z.]+)=(\w+)`)
	entityName       = lazyregexp.New(`^\w[\w.-]*$`)
)

// MinISRWithELR returns the min.insync.replicas that some topics get when ELR is enabled,
// and reports whether it is lower than their current value.
func (t Target) MinISRWithELR(current string) (Value, bool) {
	lower := t.elrMinISR.number() < Value{Text: current}.number()
	return t.elrMinISR, t.elrMinISR.Text != "" && t.settings[MinISR].inherited && lower
}

// LacksMinISRWithELR reports whether enabling ELR may lower min.insync.replicas, to the value of a controller that the input omits.
func (t Target) LacksMinISRWithELR() bool {
	return t.elrMinISR.Text == "" && t.brokerMinISR.number() > 1 && t.settings[MinISR].inherited
}

// Steps returns the actions that carry out each name=value in the advice, in order.
// forDefaults applies to the defaults of the cluster, and forTopics to the topics of the group.
func (t Target) Steps(d Deployment, forDefaults, forTopics string) (steps []Step) {
	defaults, own := assignments(forDefaults), assignments(forTopics)
	for _, s := range settingTable {
		value, places := own[s.name], t.settings[s.name]
		places.inherited = places.inherited || t.settings == nil
		if value != "" {
			steps = append(steps, places.topicSteps(&s, d, value)...)
		}
		if places.inherited {
			defaults[s.name] = safer(s.name, defaults[s.name], value)
		}
		switch value = defaults[s.name]; {
		case value == "":
		case s.sources == featureLevel:
			if defaults[MinISR] == "" {
				steps = append(steps, t.keepMinISR()...)
			}
			steps = append(steps, Step{"Enable ELR as a feature of the cluster:",
				fmt.Sprintf("kafka-features.sh %s upgrade --feature %s=%s", bootstrap, s.name, value)})
		case s.sources == producerConfig:
			steps = append(steps, Step{Text: fmt.Sprintf("Set %s=%s in the configuration of every producer.", s.name, value)})
		default:
			steps = append(steps, places.defaultSteps(&s, d, value)...)
		}
	}
	return steps
}

// assignments returns the safest value that the advice gives to each setting.
func assignments(advice string) map[string]string {
	values := map[string]string{}
	for _, m := range adviceAssignment.FindAllStringSubmatch(advice, -1) {
		name := canonical(m[1])
		values[name] = safer(name, values[name], m[2])
	}
	return values
}

// safer returns the safer of two values, either of which may be absent.
func safer(name, a, b string) string {
	if a == "" || b != "" && compareSafety(name, a, b) < 0 {
		return b
	}
	return a
}

// topicSteps changes a setting of the topics that have their own value.
func (places definitions) topicSteps(s *setting, d Deployment, value string) (steps []Step) {
	if len(places.declared) > 0 {
		steps = append(steps, Step{Text: fmt.Sprintf("Set %s=%s in the definition of %s.", s.topicName, value, english.Few(places.declared, 3))})
	}
	if len(places.listed) > 0 {
		steps = append(steps, listedTopicStep(s, d, value, places.listed))
	}
	return steps
}

// defaultSteps changes the value that topics inherit.
func (places definitions) defaultSteps(s *setting, d Deployment, value string) (steps []Step) {
	if !places.clusterWide && len(places.brokers) == 0 && !s.copiedOnce(d) {
		nodes := s.readers(d)
		if s.name == MinISR && d.KRaft { // Enabling ELR later would apply the controller's value.
			nodes = bothRoles
		}
		return append(steps, Step{Text: fmt.Sprintf("Set %s=%s in the configuration of every %s, and restart those nodes.", s.nodeName, value, nodes)})
	}
	why := "The dynamic configuration overrides the nodes' files."
	if s.copiedOnce(d) {
		why = "With ELR, an edit of a node's file does not change " + s.nodeName + "."
	}
	steps = append(steps, Step{why + " Set the cluster-wide value:", clusterCommand(s.nodeName, value)})
	for _, id := range places.brokers {
		steps = append(steps, Step{"Remove the value that overrides it on one broker:",
			alterCommand(bootstrap, "brokers", "--entity-name "+placeholder(id, "ID"), "--delete-config "+s.nodeName)})
	}
	return steps
}

// listedTopicStep changes the setting of existing topics.
func listedTopicStep(s *setting, d Deployment, value string, topics []string) Step {
	subject, name := english.Few(topics, 3), "TOPIC"
	if len(topics) == 1 {
		name = placeholder(topics[0], name)
	} else {
		subject = "each of the topics " + subject
	}
	if s.name == Factor {
		return Step{Text: fmt.Sprintf("Assign %s replicas to each partition of %s with kafka-reassign-partitions.sh.", value, subject)}
	}
	server := bootstrap
	if d.Release.Before(2, 5) {
		server = "--zookeeper HOST:PORT"
	}
	return Step{fmt.Sprintf("Change the configuration of %s:", subject),
		alterCommand(server, "topics", "--entity-name "+name, "--add-config "+s.topicName+"="+value)}
}

// keepMinISR prevents the enabling of ELR from lowering the min.insync.replicas that topics inherit.
func (t Target) keepMinISR() []Step {
	const why = "Enabling ELR replaces the brokers' min.insync.replicas with the controller's, unless the cluster has its own value."
	switch {
	case t.brokerMinISR.Text == "":
		return []Step{{why + " First set that value, with the brokers' value as N:", clusterCommand(MinISR, "N")}}
	case t.brokerMinISR.number() > max(1, t.elrMinISR.number()):
		return []Step{{why + " First set that value:", clusterCommand(MinISR, t.brokerMinISR.Text)}}
	}
	return nil
}

func clusterCommand(name, value string) string {
	return alterCommand(bootstrap, "brokers", "--entity-default", "--add-config "+name+"="+value)
}

func alterCommand(server, kind, entity, change string) string {
	return fmt.Sprintf("kafka-configs.sh %s --alter --entity-type %s %s %s", server, kind, entity, change)
}

// placeholder returns a name from the input if a shell reads it as one plain word.
func placeholder(name, otherwise string) string {
	if entityName.MatchString(name) {
		return name
	}
	return otherwise
}

// TargetOf returns the target of the settings that an existing topic overrides.
func TargetOf(topic string) Target {
	own := definitions{listed: []string{topic}}
	return Target{settings: map[string]definitions{MinISR: own, Unclean: own}}
}

// newTarget returns the target of a group that has no topics yet.
func (r *reader) newTarget() Target {
	t := Target{settings: map[string]definitions{}}
	for _, s := range settingTable {
		has := func(node *scope, from source) bool {
			return slices.ContainsFunc(node.values[s.name], func(e entry) bool { return e.origin == from })
		}
		places := definitions{clusterWide: has(r.shared, clusterConfig)}
		for _, node := range r.nodes.list {
			if has(node, brokerConfig) && s.sourcesIn(r.deployment)&brokerConfig != 0 {
				places.brokers = collect.AppendNew(places.brokers, node.id())
			}
		}
		t.settings[s.name] = places
	}
	t.brokerMinISR, t.elrMinISR = r.brokerMinISR, r.elrMinISR
	return t
}

// add records where a topic gets its settings from.
func (t Target) add(topic *scope, hasOwn func(*setting) bool) {
	for _, s := range settingTable {
		places := t.settings[s.name]
		switch {
		case topic.listed() && s.name == Factor, topic.listed() && hasOwn(&s):
			places.listed = append(places.listed, topic.name)
		case hasOwn(&s):
			places.declared = append(places.declared, topic.name)
		default:
			places.inherited = true
		}
		t.settings[s.name] = places
	}
}
