package kafkaconfig

import (
	"slices"
	"strings"
)

// scope holds the settings of one node or topic.
type scope struct {
	name      string
	values    map[string][]entry
	dirs      map[string]Property // the settings that name log directories
	container *container          // nil unless the node is defined by a container

	complete   bool   // a setting that this node omits has its default
	roles      role   // both roles unless the input shows otherwise
	autoCreate string // the value of auto.create.topics.enable
	topic      bool   // the scope is a topic
	isPool     bool   // the scope holds the sections of a manifest for nodes with these roles
	isOfHosts  bool   // those sections stand under single hosts of an inventory
	kraft      bool   // the node has process.roles
	external   string // the place that refers to a configuration in another file
	required   bool   // that other file is known to be missing from the input
	sample     string // the place of an image that starts from Kafka's sample server.properties
	file       string // the properties file that configures the whole node or topic
	existing   bool   // a tool listed this topic, so the default replication factor may not apply

	definition       string // the place that declares the topic
	isResource       bool   // an operator or Terraform applies that declaration
	hasHiddenOptions bool   // a variable in the command that creates the topic may hold options
	hasUnreadOption  bool   // the command that creates the topic has an option that mc does not know
}

func newScope(name string) *scope {
	return &scope{name: name, roles: bothRoles, values: map[string][]entry{}, dirs: map[string]Property{}}
}

// id returns the ID of a node, if it has one.
func (s *scope) id() string { return strings.TrimPrefix(s.name, "broker ") }

// listed reports whether one of Kafka's tools listed a topic.
func (s *scope) listed() bool { return s.existing && s.file == "" }

func (s *scope) put(name string, e entry) {
	repeats := func(old entry) bool { return old.Text == e.Text && old.level == e.level && old.origin == e.origin }
	const maxValues = 100
	if name = canonical(name); len(s.values[name]) > maxValues {
		s.values[name][0] = unreadable(name, e.From, "the input defines it too often; remove the repetitions")
		s.values[name][0].level = argument
	} else if !slices.ContainsFunc(s.values[name], repeats) {
		s.values[name] = append(s.values[name], e)
	}
}

// scopes is a set of scopes in order of first use.
type scopes struct {
	list   []*scope
	byName map[string]*scope
}

func (s *scopes) get(name string) *scope {
	if s.byName == nil {
		s.byName = map[string]*scope{}
	}
	if s.byName[name] == nil {
		s.byName[name] = newScope(name)
		s.list = append(s.list, s.byName[name])
	}
	return s.byName[name]
}

// topicNamed returns the scope of a topic.
func (r *reader) topicNamed(name string) *scope {
	s := r.topics.get(name)
	s.topic = true
	return s
}

// add records a setting of a file.
func (r *reader) add(s *scope, p Property) { r.addAll(s, []Property{p}) }

// addAll records settings that a file defines together.
func (r *reader) addAll(s *scope, settings []Property) {
	from := nodeConfig
	if s.topic {
		from = topicConfig
	}
	if ofNode := !s.topic && (s != r.shared || anyName(settings, isServerSetting)); !ofNode {
		from |= producerConfig
	}
	for _, p := range settings {
		r.addFrom(s, p, from, static)
	}
}

// addFrom records a setting, unless Kafka ignores it in all of its possible sources.
func (r *reader) addFrom(s *scope, p Property, from source, at level) {
	if row := settingNamed(p.Name); row != nil && !row.accepts(p.Name, from) {
		r.recognized++
		r.use(p.Name, p.Value, p.Place)
		r.misplaced = append(r.misplaced, Property{p.Name, strings.TrimSpace(p.Value), p.Place})
		return
	}
	r.record(s, p, from&^producerConfig, at)
}

// record stores a setting with its source and its precedence.
func (r *reader) record(s *scope, p Property, from source, at level) {
	r.identifyByKey(p.Name, p.Value, p.Place)
	s.noteDirs(p)
	if brokerOnly(p.Name) || relevant(p.Name) || slices.Contains(r.Known, p.Name) {
		r.recognized++
	}
	if p.Value = strings.TrimSpace(p.Value); relevant(p.Name) {
		r.use(p.Name, p.Value, p.Place)
	}
	switch unset := p.Value == "" || p.Value == "null" || p.Value == "[]"; {
	case p.Name == autoCreate:
		s.autoCreate = strings.ToLower(p.Value)
		return
	case p.Name != Controller && !relevant(p.Name):
		if !r.listed[p.Name] && s.dirs[p.Name].Value == "" && dottedName.MatchString(p.Name) {
			r.listed[p.Name] = true
			r.rest = append(r.rest, p)
		}
		return
	case unset && !Internal(p.Name) && (p.Name == Selector || slices.Contains(clusterSettings, canonical(p.Name))):
		return
	case p.Name == processRoles:
		// A KRaft node ignores zookeeper.connect, except to migrate the metadata.
		s.values[Controller] = slices.DeleteFunc(s.values[Controller], func(e entry) bool { return e.Text == ZooKeeper })
		s.kraft, s.roles = true, parseRoles(p.Value)
		p.Name, p.Value = Controller, KRaft
	case p.Name == zookeeperConnect && s.kraft && at != argument:
		return
	case p.Name == zookeeperConnect:
		p.Name, p.Value = Controller, ZooKeeper
	case p.Name == Acks:
		s = r.shared
	}
	e := parseEntry(p)
	e.level, e.origin = at, from
	s.put(p.Name, e)
}

// addNode records the static configuration of a node. The node's ID links it to
// its dynamic configuration. A node without an ID has the given name.
func (r *reader) addNode(name string, settings []Property) *scope {
	for _, p := range settings {
		id := "broker " + strings.TrimSpace(p.Value)
		if known := r.nodes.byName[id]; (p.Name == "node.id" || p.Name == "broker.id") && (known == nil || !known.complete) {
			name = id
		}
	}
	s := r.nodes.get(name)
	s.complete, r.sawBroker = true, true
	r.addAll(s, settings)
	return s
}

// addBroker records a properties or environment file, which configures one
// node or is a fragment that applies to all nodes.
func (r *reader) addBroker(name string, settings []Property) *scope {
	r.sawBroker, r.supplied = true, true
	if anyName(settings, isServerSetting) {
		r.selfManaged = true
		return r.addNode(name, settings)
	}
	r.addAll(r.shared, settings)
	return r.shared
}

func isServerSetting(name string) bool { return slices.Contains(serverSettings, name) }

func anyName(settings []Property, match func(string) bool) bool {
	return slices.ContainsFunc(settings, func(p Property) bool { return match(p.Name) })
}
