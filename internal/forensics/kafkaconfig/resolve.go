package kafkaconfig

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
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
	inherited := map[string]entry{Controller: {Value: mode}}
	for _, name := range topicSettings {
		if _, overridden := r.overridden[name]; !overridden {
			inherited[name] = r.brokerValue(name)
		}
	}
	// A manifest declares only some topics, so the broker defaults matter too.
	topics := r.topics.list
	if len(topics) == 0 || r.sawBroker && !slices.ContainsFunc(topics, func(t *scope) bool { return t.existing }) {
		topics, c.hasDefaults = append(topics, newScope("")), true
	}
	for _, topic := range topics {
		settings, err := r.topicValues(topic, inherited)
		if err != nil {
			return nil, err
		}
		if factor := settings[Factor]; !topic.existing && !factor.Assumed && len(r.problems) < maxWarnings {
			name := cmp.Or(topic.name, "a topic with the broker defaults")
			r.checkBrokerCount(name, "no write to "+name+" can succeed", Factor, factor)
		}
		c.add(topic.name, settings)
	}
	if err := cmp.Or(r.audit(c, inherited), r.checkInternalTopics(c, inherited)); err != nil {
		return nil, err
	}
	for _, g := range c.Groups {
		slices.Sort(g.Topics)
		r.checkAssumptions(g.Settings)
		r.checkPlatform(g.Settings)
	}
	r.checkControllers(inherited)
	r.checkLogDirs()
	c.Warnings, c.Problems = r.warnings, r.problems
	return c, nil
}

// add puts a topic into the group with its settings.
func (c *Cluster) add(topic string, settings map[string]Value) {
	i, found := slices.BinarySearchFunc(c.Groups, settings, func(g Group, settings map[string]Value) (order int) {
		for _, name := range topicSettings {
			order = cmp.Or(order, compareSafety(name, g.Settings[name].Text, settings[name].Text))
		}
		return order
	})
	if !found {
		c.Groups = slices.Insert(c.Groups, i, Group{Settings: settings})
	}
	if topic == "" {
		return
	}
	g := &c.Groups[i]
	g.Topics = append(g.Topics, topic)
	for name, v := range settings {
		if v.Assumed { // Another topic's source must not hide an assumption.
			g.Settings[name] = v
		}
	}
}

// topicValues returns the effective settings of a topic.
func (r *reader) topicValues(topic *scope, inherited map[string]entry) (map[string]Value, error) {
	settings := map[string]Value{}
	for _, name := range append([]string{Controller}, topicSettings...) {
		e, wanted := inherited[name]
		switch {
		case !wanted:
			continue
		case len(topic.values[name]) > 0:
			e = r.choose(name, topic.values[name])
		case name == Factor && e.From == KafkaDefault && (!r.sawBroker || r.platform != nil):
			e.Value = Value{"3", "assumed; the input does not show it", true}
		case name == Factor && topic.existing && !e.Assumed:
			e.From, e.Assumed = "assumed from the broker default, "+e.From, true
		}
		if e.problem != nil {
			return nil, e.problem
		}
		if e.Text != "" && (name != Flush || e.Text == "1") { // Only 1 flushes every write.
			settings[name] = e.Value
		}
	}
	return settings, nil
}

// brokerValue returns the value that a topic inherits from the brokers.
func (r *reader) brokerValue(name string) entry {
	var candidates []entry
	for _, node := range r.nodes.list {
		entries := slices.Concat(node.values[name], r.shared.values[name])
		fallback := r.defaultValue(name)
		switch {
		case node.controllerOnly && len(node.values[name]) == 0:
			continue
		case len(entries) > 0:
			fallback = r.choose(name, entries)
		case node.sample != "" && node.complete && Internal(name) && !strings.HasPrefix(name, "share."):
			fallback.Value = Value{"1", "default of the image, " + node.sample, true}
		case node.external != "" && r.supplied && !node.required:
			continue
		case node.external != "" && (name == Factor || name == MinISR || name == Unclean):
			fallback = unreadable(name, node.external, "this line refers to a configuration in another file; give that file too")
		case !node.complete || fallback.Text == "" && name != Flush:
			continue
		}
		fallback.level = static // Precedence applies within a node, not between nodes.
		candidates = append(candidates, fallback)
	}
	if len(candidates) == 0 {
		candidates = r.shared.values[name]
	}
	if len(candidates) == 0 {
		return r.defaultValue(name)
	}
	return r.choose(name, candidates)
}

// defaultValue returns the value of a setting that the files omit. Without files, the caller decides.
func (r *reader) defaultValue(name string) entry {
	v := Value{r.release.Default(name), KafkaDefault, true}
	switch {
	case len(r.Files) == 0 || !slices.Contains(topicSettings, name):
		return entry{}
	case name == Acks && v.Text != "all" && !r.sawProducer: // The producers may be newer than the brokers.
		v.Text, v.From = "all", "assumed; the input does not show it"
	case name == Acks:
		v.From = "Java producer default"
	case r.platformDefault(name).Text != "":
		v = r.platformDefault(name)
	}
	return entry{Value: v}
}

// choose returns the entry with the highest precedence. If several have it and
// disagree, choose returns the least safe one and adds a warning.
func (r *reader) choose(name string, entries []entry) entry {
	if len(entries) == 0 {
		return entry{}
	}
	best := slices.MinFunc(entries, func(a, b entry) int {
		return cmp.Or(cmp.Compare(b.level, a.level), compareSafety(name, a.Text, b.Text))
	})
	if i := slices.IndexFunc(entries, func(e entry) bool { return e.level == best.level && e.problem != nil }); i >= 0 {
		return entries[i]
	}
	for _, e := range entries {
		if e.level == best.level && e.Text != best.Text && (name != Flush || e.Text == "1") {
			r.warn("The inputs disagree on %s: %s (%s) and %s (%s). mc uses the first value, which is less safe.",
				name, cmp.Or(best.Text, "unset"), location(best.From), e.Text, location(e.From))
			break
		}
	}
	return best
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

// checkControllers warns if the brokers' static min.insync.replicas may have no effect.
func (r *reader) checkControllers(inherited map[string]entry) {
	if r.release.Before(4, 0) || cmp.Or(r.overridden[ELR], inherited[ELR].Text) == "0" ||
		cmp.Or(inherited[MinISR].Text, "1") == "1" || len(r.shared.values[MinISR]) > 0 {
		return
	}
	if slices.ContainsFunc(r.nodes.list, func(n *scope) bool { return n.controllerOnly && len(n.values[MinISR]) == 0 }) {
		r.warn("A controller does not set min.insync.replicas. Enabling ELR makes the controller's value, 1, the cluster-wide default, " +
			"which overrides the brokers' files. Check the effective value with kafka-configs.")
	}
}
