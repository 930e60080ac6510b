package kafkaconfig

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
)

// resolve applies precedence and defaults, and groups the topics.
func (r *reader) resolve() (*Cluster, error) {
	mode, err := r.controllerMode()
	if err != nil {
		return nil, err
	}
	c := &Cluster{Release: r.chooseRelease(strings.ToLower(cmp.Or(r.overridden[Controller], mode.Text))), Rest: r.rest}
	r.release = parsed(c.Release.Text)
	r.checkProtocol()
	if r.overridden[Controller] == "" {
		mode = cmp.Or(mode, r.platformMode(c.Release))
	}
	r.chooseDeployment(strings.ToLower(cmp.Or(r.overridden[Controller], mode.Text)))
	inherited := map[string]entry{Controller: {Value: mode}}
	for _, name := range topicSettings {
		if _, overridden := r.overridden[name]; !overridden {
			inherited[name] = r.inherit(settingNamed(name), r.deployment, true)
		}
	}
	if minISR := inherited[MinISR]; r.deployment.ELR == "" && minISR.Text != "" {
		inherited[MinISR] = r.minISRUnderDefaultELR(minISR)
	}
	r.completeLayout(inherited)
	// A manifest declares only some topics, so the broker defaults matter too.
	topics := r.topics.list
	if len(topics) == 0 || r.sawBroker && !slices.ContainsFunc(topics, func(t *scope) bool { return t.existing }) {
		topics, c.hasDefaults = append(topics, newScope("")), true
	}
	for _, topic := range topics {
		settings, unknown, err := r.topicValues(topic, inherited)
		if err != nil {
			return nil, err
		}
		if factor := settings[Factor]; !topic.existing && !factor.Assumed && len(r.problems) < maxWarnings {
			name := cmp.Or(topic.name, "a topic with the broker defaults")
			r.checkBrokerCount(name, "no write to "+name+" can succeed", Factor, factor)
		}
		g := r.group(c, topic.name, settings)
		isDeclared := topic.definition != "" && !topic.existing
		isGuess := isDeclared && settings[MinISR].From == KafkaDefault && !r.sawBroker && r.platform == nil
		g.MinISRMayBeHigher = isGuess && (g.MinISRMayBeHigher || len(g.Topics) == 1)
		g.Unknown = collect.AppendNew(g.Unknown, unknown...)
		r.addToTarget(&g.Target, topic, settings)
	}
	if err := cmp.Or(r.checkMisplaced(c), r.audit(c, inherited), r.checkInternalTopics(c, inherited)); err != nil {
		return nil, err
	}
	for _, g := range c.Groups {
		slices.Sort(g.Topics)
		r.checkAssumptions(g.Settings)
		r.checkPlatform(g.Settings)
	}
	r.checkUnseenNodes()
	r.checkLogDirs()
	c.Warnings, c.Problems = r.warnings, r.problems
	return c, nil
}

// chooseDeployment determines the facts on which the table of settings depends.
func (r *reader) chooseDeployment(mode string) {
	if mode == "" { // The assessment assumes the same mode.
		ofBrokers := r.inherit(settingNamed(Unclean), Deployment{Release: r.release}, false)
		mode, _ = r.release.LikelyController(cmp.Or(r.overridden[Unclean], ofBrokers.Text) == "true")
	}
	d := Deployment{Release: r.release, KRaft: cmp.Or(r.release.OnlyController(), mode) != ZooKeeper}
	if d.ELR = cmp.Or(r.overridden[ELR], r.sharedValue(ELR).Text); r.release.Before(4, 0) || !d.KRaft {
		d.ELR = "0"
	} else if d.ELR != "0" && d.ELR != "1" {
		d.ELR = ""
	}
	r.deployment, r.declaredFactor = d, r.inherit(settingNamed(Factor), d, false)
	if !r.sawBroker || r.overridden[MinISR] != "" {
		return
	}
	d.ELR = "0"
	r.layout.brokerMinISR = r.inherit(settingNamed(MinISR), d, true).Value
	d.ELR = "1"
	if e := r.inherit(settingNamed(MinISR), d, true); e.unseen == 0 {
		r.layout.elrMinISR = e.Value
	}
}

// minISRUnderDefaultELR returns the inherited min.insync.replicas if ELR has the default level of a new
// cluster. The assessment starts with that level, and gets the other value from [Target.MinISRUnder].
func (r *reader) minISRUnderDefaultELR(leastSafe entry) entry {
	d := r.deployment
	if d.ELR = "1"; r.release.Before(4, 1) {
		d.ELR = "0"
	}
	e := r.inherit(settingNamed(MinISR), d, true)
	hasBrokerValue := slices.ContainsFunc(r.nodes.list, func(node *scope) bool { // ELR allows no such value.
		return slices.ContainsFunc(node.values[MinISR], func(e entry) bool { return e.origin == brokerConfig })
	})
	if hasBrokerValue || e.Text == leastSafe.Text {
		return leastSafe
	}
	e.unseen = leastSafe.unseen
	return e
}

// group puts a topic into the group with its settings, and returns that group.
func (r *reader) group(c *Cluster, topic string, settings map[string]Value) *Group {
	i, found := slices.BinarySearchFunc(c.Groups, settings, func(g Group, settings map[string]Value) (order int) {
		for _, name := range topicSettings {
			order = cmp.Or(order, compareSafety(name, g.Settings[name].Text, settings[name].Text))
		}
		return order
	})
	if !found {
		c.Groups = slices.Insert(c.Groups, i, Group{Settings: settings, Target: Target{cluster: r.layout}})
	}
	g := &c.Groups[i]
	if topic == "" {
		return g
	}
	g.Topics = append(g.Topics, topic)
	for name, v := range settings {
		if v.Assumed { // Another topic's source must not hide an assumption.
			g.Settings[name] = v
		}
	}
	return g
}

// ownValues returns the values that a topic does not inherit. A broker describes a topic with
// its own defaults, which do not apply if the input shows the controller that reads the setting.
func (r *reader) ownValues(topic *scope, s *setting) []entry {
	controllerDecides := s.readers(r.deployment) == controllerRole &&
		slices.ContainsFunc(r.nodes.list, func(node *scope) bool { return node.roles == controllerRole })
	return slices.DeleteFunc(slices.Clone(topic.values[s.name]), func(e entry) bool {
		// kafka-configs shows the origin that the description omits.
		isExplained := e.origin&described != 0 && slices.ContainsFunc(topic.values[s.name], func(other entry) bool {
			return other.origin&described == 0 && other.Text == e.Text && topic.definition == ""
		})
		return isExplained || controllerDecides && e.origin&(topicConfig|clusterConfig) == 0
	})
}

// mayBeBrokersValue reports whether a described value may be a broker's static one, which
// has no effect because the controller reads the setting and has another value.
func (r *reader) mayBeBrokersValue(s *setting, own, inherited entry) bool {
	controllerDiffers := inherited.roles&controllerRole != 0 && inherited.origin != clusterConfig && inherited.Text != own.Text
	if s.name != Unclean || own.origin&described == 0 || !r.deployment.KRaft || !controllerDiffers || inherited.problem != nil {
		return false
	}
	showsBroker := false
	for _, node := range r.nodes.list {
		if e, ok := r.nodeValue(node, s.name, anyConfig); ok && node.roles&brokerRole != 0 {
			if showsBroker = true; e.origin != 0 && e.Text == own.Text {
				return true
			}
		}
	}
	return !showsBroker
}

// topicValues returns the effective settings of a topic. See [Group] for unknown.
func (r *reader) topicValues(topic *scope, inherited map[string]entry) (settings map[string]Value, unknown []string, err error) {
	settings = map[string]Value{}
	if mode := inherited[Controller]; mode.Text != "" {
		settings[Controller] = mode.Value
	}
	for _, name := range topicSettings {
		e, wanted := inherited[name]
		if !wanted {
			continue
		}
		s := settingNamed(name)
		own := r.ownValues(topic, s)
		if name == Factor && topic.name != "" && !topic.existing {
			e = r.declaredFactor
		}
		if len(own) == 0 {
			r.explainInherited(s, e)
		}
		isUnknown := len(own) == 0 && r.isUnconfirmed(s, e)
		switch chosen := r.choose(name, own); {
		case len(own) > 0 && r.mayBeBrokersValue(s, chosen, e):
			r.warn("kafka-topics does not show whether %s=%s is a topic's own value or a broker's. The controller has %s (%s), which applies "+
				"unless the topic overrides it. Add the describe output of kafka-configs --all for the topics.", name, chosen.Text, e.Text, location(e.From))
			e.Value, isUnknown = Value{"false", "assumed; the inputs disagree", true}, true
		case len(own) > 0:
			e = chosen
		case name == Factor && topic.hasUnreadOption:
			r.warn("mc cannot read an option or a variable of the kafka-topics command at %s, which may set the topic's replicas.", location(topic.definition))
			e.Value, isUnknown = Value{"3", "assumed; the input does not show it", true}, true
		case name == MinISR && topic.hasHiddenOptions && e.Text != "1":
			r.warn("A variable of the kafka-topics command at %s may set the topic's %s.", location(topic.definition), name)
			isUnknown = true
		case name == Factor && e.From == KafkaDefault && (!r.sawBroker || r.platform != nil):
			e.Value, isUnknown = Value{"3", "assumed; the input does not show it", true}, true
		case name == Factor && topic.existing && !e.Assumed:
			e.From, e.Assumed = "assumed from the broker default, "+e.From, true
			isUnknown = isUnknown || topic.listed()
		}
		if isUnknown {
			unknown = append(unknown, name)
		}
		if e.problem != nil {
			return nil, nil, e.problem
		}
		if e.Text != "" && (name != Flush || e.Text == "1") { // Only 1 flushes every write.
			settings[name] = e.Value
		}
	}
	return settings, unknown, nil
}

// controllerMode returns the mode that the files name, unless an argument overrides it.
func (r *reader) controllerMode() (Value, error) {
	entries := slices.Clone(r.shared.values[Controller])
	for _, node := range r.nodes.list {
		entries = append(entries, node.values[Controller]...)
	}
	if len(entries) == 0 && r.kraftPool != "" {
		entries = append(entries, entry{Value: Value{Text: KRaft, From: r.kraftPool}})
	}
	if len(entries) == 0 && r.ensemble != "" {
		entries = append(entries, entry{Value: Value{Text: ZooKeeper, From: r.ensemble}})
	}
	if len(entries) == 0 && r.controllerPool != "" { // Beside an ensemble, such a pool may only prepare a migration.
		entries = append(entries, entry{Value: Value{Text: KRaft, From: r.controllerPool}})
	}
	if len(entries) == 0 || r.overridden[Controller] != "" {
		return Value{}, nil
	}
	first := entries[0] // Arguments are read first.
	for _, e := range entries {
		if e.Text != first.Text && first.level != argument {
			return Value{}, fmt.Errorf("%s selects %s mode, but %s selects %s mode; mc does not model a migration, so add controller=zookeeper or controller=kraft to the command",
				first.From, first.Text, e.From, e.Text)
		}
	}
	return first.Value, nil
}

// checkAssumptions warns of defaults that often differ from the real values.
func (r *reader) checkAssumptions(settings map[string]Value) {
	if acks := settings[Acks]; acks.Assumed && acks.Text != r.release.Default(Acks) {
		r.warn("mc assumes acks=all. Java producers before Kafka 3.0 default to acks=1, which loses records. Add acks=1 if you run such producers.")
	}
	if settings[Factor].Assumed && r.platformDefault(Factor).Text == "" {
		r.warn("Each topic has its own replication factor. Add replication.factor=N or the describe output of kafka-topics.")
	}
	if settings[MinISR].From == KafkaDefault && !r.sawBroker && r.platform == nil {
		r.warn("A topic without its own min.insync.replicas has the brokers' value, which the input does not show. Give the brokers' configuration too.")
	}
	if r.chart && r.platform == nil && (settings[Factor].Assumed || settings[MinISR].Assumed) {
		r.warn("A chart or an operator can change Kafka's defaults. To be sure, give the rendered manifests or the describe output of kafka-configs.")
	}
}

// checkUnseenNodes warns if a setting depends on nodes that the input omits.
func (r *reader) checkUnseenNodes() {
	for _, missing := range []role{controllerRole, brokerRole} {
		if names := r.unseen[missing]; len(names) > 0 {
			r.warn("The input does not show the %s's %s, which Kafka uses. mc assumes the %s's values. Give the %[1]s's configuration too, or give those settings as arguments.",
				missing, english.List(names, "and"), bothRoles&^missing)
		}
	}
}

// checkMisplaced reports the settings that Kafka ignores where they are. If such a line is
// less safe than a value that mc would have to assume, the input is refused.
func (r *reader) checkMisplaced(c *Cluster) error {
	for _, p := range r.misplaced {
		s, e := settingNamed(p.Name), parseEntry(p)
		contradicts := func(g Group) bool {
			v := g.Settings[s.name]
			return v.Assumed && e.problem == nil && compareSafety(s.name, e.Text, v.Text) < 0
		}
		if slices.ContainsFunc(c.Groups, contradicts) {
			return fmt.Errorf("%s: Kafka ignores %s here. %s Remove the line, or add %s=VALUE to the command", p.Place, p.Name, s.elsewhere, s.name)
		}
		r.warn("Kafka ignores %s at %s, and so does mc. %s", p.Name, location(p.Place), s.elsewhere)
	}
	return nil
}
