package kafkaconfig

// This file finds what a change of a setting needs, so that it takes effect and harms no partition.
// Package procedure puts the steps in order.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/base/lazyregexp"
	"mc/internal/forensics/procedure"
)

var adviceAssignment = lazyregexp.New(`([a-z.]+)=(\w+)`)

// Advice holds recommended settings as NAME=VALUE.
type Advice struct {
	Target   Target
	Topics   string // for the topics of the target
	Defaults string // for the defaults of the cluster
}

// planner collects the changes of one cluster.
type planner struct {
	procedure.Plan
	*layout
	deployment Deployment
	defaults   map[string]string            // the new default of each setting
	own        map[string]map[string]string // the new value of each setting, by topic
	topics     map[string]topicLayout       // that get a new value
	short      map[string]topicLayout       // that need more replicas
}

// Steps returns one procedure that carries out all advice for a cluster.
func Steps(d Deployment, advice ...Advice) []procedure.Step {
	p := newPlan(d, advice)
	if p.StartsBrokers() {
		p = newPlan(d, slices.Concat(advice, p.againstUncleanElection()))
	}
	return p.Steps()
}

func newPlan(d Deployment, advice []Advice) *planner {
	p := &planner{layout: &layout{}, deployment: d, defaults: map[string]string{}, own: map[string]map[string]string{},
		topics: map[string]topicLayout{}, short: map[string]topicLayout{}}
	for _, a := range advice {
		p.layout = cmp.Or(a.Target.cluster, p.layout)
		p.addAdvice(a)
	}
	p.Tools = procedure.Tools{Managed: p.manager != nil, LacksELR: d.Release.Before(4, 0), Before: d.Release.Before}
	p.Offline = p.outages(d)
	p.MayElectUnclean = p.defaults[Unclean] != "" && !p.isPrecaution(settingNamed(Unclean))
	p.planReplicas()
	p.planLowering()
	p.planMetadataUpgrade()
	p.changeFiles()
	for _, s := range settingTable {
		p.changeTopics(&s)
		p.changeCluster(&s)
	}
	return p
}

// againstUncleanElection turns that setting off wherever the input shows it. The faults of an assessment may not reveal
// its risk, and a topic with one replica gets that risk only from its new replicas.
func (p *planner) againstUncleanElection() (advice []Advice) {
	const off = Unclean + "=false"
	if p.deployment.KRaft && p.deployment.Release.Before(3, 9) { // KAFKA-12670
		return nil
	}
	for _, t := range p.allTopics {
		if t.isUnclean {
			advice = append(advice, Advice{Target: Target{p.layout, []topicLayout{t}}, Topics: off})
		}
	}
	if p.defaultUnclean {
		advice = append(advice, Advice{Defaults: off})
	}
	return advice
}

// addAdvice assigns each recommended value to the topics that override it, and to the defaults.
func (p *planner) addAdvice(a Advice) {
	for name, value := range assignments(a.Defaults) {
		p.defaults[name] = safer(name, p.defaults[name], value)
	}
	for name, value := range assignments(a.Topics) {
		isInherited := len(a.Target.topics) == 0
		lowersDefault := safer(name, value, p.safest[name]) != value // The other topics must keep their value.
		for _, t := range a.Target.topics {
			if t.own[name] || lowersDefault && t.name != "" {
				p.setForTopic(t, name, value)
			} else {
				isInherited = true
			}
		}
		if isInherited {
			p.defaults[name] = safer(name, p.defaults[name], value)
		}
	}
}

func (p *planner) setForTopic(t topicLayout, name, value string) {
	if p.own[name] == nil {
		p.own[name] = map[string]string{}
	}
	p.own[name][t.name], p.topics[t.name] = safer(name, p.own[name][t.name], value), t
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

func (p *planner) planMetadataUpgrade() {
	if p.defaults[ELR] == "" {
		return
	}
	switch {
	case p.metadataVersion == "":
		p.MetadataUpgrade = procedure.MayBeNeeded
	case parsed(p.metadataVersion).Before(4, 0), strings.HasPrefix(p.metadataVersion, "4.0-iv0"):
		p.MetadataUpgrade = procedure.Needed
	}
	if p.manager != nil {
		p.MetadataField = p.manager.metadataField
	}
}

// needsCommand reports whether an edit of the nodes' files cannot change the default of a setting.
func (p *planner) needsCommand(s *setting) bool {
	return p.clusterWide[s.name] || len(p.brokersWith[s.name]) > 0 || s.copiedOnce(p.deployment)
}

// isPrecaution reports whether a command changes the default of a setting before any other step.
// The controller applies a dynamic default for unclean election from Kafka 2.0 (KAFKA-6526).
func (p *planner) isPrecaution(s *setting) bool {
	return s.name == Unclean && p.manager == nil && !p.deployment.Release.Before(2, 0)
}

// changeFiles changes the static settings, with one restart for all of them.
func (p *planner) changeFiles() {
	var groups []role
	settings := map[role][]string{}
	for _, s := range settingTable {
		value := p.defaults[s.name]
		changesByCommand := p.isPrecaution(&s) || p.manager == nil && p.needsCommand(&s)
		if value == "" || s.nodeName == "" || changesByCommand {
			continue
		}
		nodes := s.readers(p.deployment)
		if s.name == MinISR && p.deployment.KRaft { // Enabling ELR later would apply the controller's value.
			nodes = bothRoles
		}
		if p.manager != nil {
			nodes = bothRoles
		}
		groups, settings[nodes] = collect.AppendNew(groups, nodes), append(settings[nodes], s.nodeName+"="+value)
	}
	for _, nodes := range groups {
		where := fmt.Sprintf("the configuration of every %s", nodes)
		if p.manager != nil {
			where = p.manager.resource
		}
		p.change(procedure.InSync, procedure.Step{Text: fmt.Sprintf("Set %s in %s.", english.List(settings[nodes], "and"), where)})
	}
	if groups != nil && p.manager == nil {
		const restart = "Restart those nodes one at a time. After each restart, wait until every replica is in sync."
		p.change(procedure.InSync, procedure.Step{Text: restart + p.outageOfRestart()})
	}
}

func (p *planner) change(health procedure.Health, steps ...procedure.Step) {
	p.Health, p.Changes = max(p.Health, health), append(p.Changes, steps...)
}

// healthFor returns the state that a dynamic change needs. Raising min.insync.replicas
// with a small ISR blocks writes, and lets a stale replica join the ELR.
func healthFor(s *setting) procedure.Health {
	if s.name == MinISR {
		return procedure.InSync
	}
	return procedure.AnyHealth
}

// changeDynamically records the steps of a change that needs no restart.
func (p *planner) changeDynamically(s *setting, steps ...procedure.Step) {
	switch s.name {
	case Unclean:
		p.Precautions = append(p.Precautions, steps...)
	case Factor:
		p.Definitions = append(p.Definitions, steps...)
	default:
		p.change(healthFor(s), steps...)
	}
}

// changeTopics changes a setting of the topics that have their own value.
func (p *planner) changeTopics(s *setting) {
	var values []string
	byValue := map[string][]topicLayout{}
	for name, value := range p.own[s.name] {
		values, byValue[value] = collect.AppendNew(values, value), append(byValue[value], p.topics[name])
	}
	slices.Sort(values)
	for _, value := range values {
		p.changeDynamically(s, p.topicSteps(s, s.topicName+"="+value, byValue[value])...)
	}
}

func (p *planner) topicSteps(s *setting, assignment string, topics []topicLayout) (steps []procedure.Step) {
	slices.SortFunc(topics, func(a, b topicLayout) int { return cmp.Compare(a.name, b.name) })
	var defined, existing []string
	condition := ""
	for _, t := range topics {
		if t.definition != "" {
			defined = append(defined, t.name+" ("+t.definition+")")
		}
		// A script or a chart only creates its topics, so an edit does not change an existing one.
		if !t.isResource && s.name != Factor {
			existing = append(existing, t.name)
			if t.mayBeAbsent {
				condition = " Skip a topic that does not exist yet."
			}
		}
	}
	if defined != nil {
		steps = append(steps, procedure.Step{Text: fmt.Sprintf("Set %s in the definition of %s.", assignment, english.Few(defined, procedure.MaxNames))})
	}
	if existing == nil {
		return steps
	}
	subject, topic := "each of the topics "+english.Few(existing, procedure.MaxNames), ""
	if len(existing) == 1 {
		subject, topic = "the topic "+existing[0], existing[0]
	}
	condition += p.OrEditResource()
	return append(steps, procedure.Step{Text: fmt.Sprintf("Set %s for %s.%s", assignment, subject, condition), Command: p.SetForTopic(topic, assignment)})
}

// changeCluster changes a default that no file of a node decides.
func (p *planner) changeCluster(s *setting) {
	value := p.defaults[s.name]
	switch {
	case value == "":
	case s.sources == featureLevel:
		p.enableELR()
	case s.sources == producerConfig:
		p.change(procedure.AnyHealth, procedure.Step{Text: fmt.Sprintf("Set %s=%s in the configuration of every producer.", s.name, value)})
	case p.isPrecaution(s) && !p.needsCommand(s):
		p.changeDynamically(s, procedure.Step{Text: "Turn unclean election off with the cluster-wide value:", Command: procedure.SetForCluster(s.nodeName + "=" + value)})
		p.change(procedure.AnyHealth, procedure.Step{Text: fmt.Sprintf("Set %s=%s in the configuration of every %s. "+
			"The cluster-wide value already applies, so this edit needs no restart.", s.nodeName, value, s.readers(p.deployment))})
	case !p.needsCommand(s), p.manager != nil && p.manager.isDynamic:
	case p.manager != nil:
		p.change(healthFor(s), procedure.Step{Text: fmt.Sprintf("Check that the topics now have %s=%s. "+
			"A dynamic value, such as the cluster-wide one that ELR creates, overrides the edit. %s", s.nodeName, value, p.manager.askForIt())})
	default:
		why := "The dynamic configuration overrides the nodes' files."
		if s.copiedOnce(p.deployment) {
			why = "With ELR, an edit of a node's file does not change " + s.nodeName + "."
		}
		p.changeDynamically(s, procedure.Step{Text: why + " Set the cluster-wide value:", Command: procedure.SetForCluster(s.nodeName + "=" + value)})
		for _, id := range p.brokersWith[s.name] {
			p.changeDynamically(s, procedure.Step{Text: "Remove the value that overrides it on one broker:", Command: procedure.DeleteForBroker(id, s.nodeName)})
		}
	}
}

func (p *planner) enableELR() {
	mayLowerMinISR := p.defaults[MinISR] == "" && (p.brokerMinISR.Text == "" || p.brokerMinISR.number() > max(1, p.elrMinISR.number()))
	keepMinISR, enable := procedure.KeepMinISR(p.brokerMinISR.Text), procedure.EnableELR()
	if p.manager != nil {
		keepMinISR = procedure.Step{Text: "Give the controllers the brokers' min.insync.replicas in " + p.manager.resource +
			", because enabling ELR applies the controller's value."}
		enable = procedure.Step{Text: fmt.Sprintf("Enable the feature %s=1, which is not a setting in %s. %s", ELR, p.manager.resource, p.manager.askForIt())}
	}
	var steps []procedure.Step
	if mayLowerMinISR {
		steps = append(steps, keepMinISR)
	}
	if !p.RecoveryEnablesELR() {
		steps = append(steps, enable)
	}
	p.change(procedure.InSync, steps...)
}
