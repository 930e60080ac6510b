package kafkaconfig

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
)

var (
	// otherComponent matches the squashed keys of sections that do not configure brokers.
	otherComponent = lazyregexp.New(`^(cp)?(kafka)?(zookeeper|connect|schemaregistry|mirrormaker2?|ksql(db|server)?|rest(proxy)?|controlcenter|` +
		`exporter|metrics|ui|cruisecontrol(config)?|entityoperator|streams|metadata|ingress(nginx)?|nginx(ingress)?)(customproperties)?$`)
	chartSection = lazyregexp.New(`^values(object)?$|kafka$`)
	mskSection   = lazyregexp.New(`^(aws|amazon)?msk(cluster)?$`)
	unresolved   = lazyregexp.New(`^\$\{[^{}]*\}$`)
	otherKind    = lazyregexp.New(`^(Secret|CustomResourceDefinition|PrometheusRule|(Kafka)?(Connect|Connector|MirrorMaker2?|Bridge|User|RestProxy)|SchemaRegistry|ControlCenter|KsqlDB)$`)
)

// readYAML reads Compose files, Kubernetes resources and Helm values.
func (r *reader) readYAML(file, text string, isValid bool) error {
	documents, err := parseYAML(file, text, isValid)
	for _, d := range documents {
		before := r.recognized
		switch {
		case slices.ContainsFunc(d.get("services").children, isService):
			r.compose(d.get("services"))
			r.readNamedVolumes(d.get("volumes"))
			for _, section := range d.children {
				if strings.HasPrefix(section.key, "x-") { // An anchor matters only where a service uses it.
					r.exempt(section, unrelated)
				}
			}
		case slices.ContainsFunc(d.children, func(n *node) bool { return n.has("environment") && n.has("image", "build") }):
			r.compose(d) // The first Compose format has no services key.
		default:
			r.walk(d, r.shared)
			r.chart = r.chart || r.recognized > before && !d.has("kind")
		}
	}
	return err
}

// walk searches a tree for settings. Charts and operators nest them under many
// different keys, so walk recognizes a setting by its own name.
func (r *reader) walk(n *node, s *scope) {
	key := squash(n.key)
	like := r.settingOf(n)
	if like.setting == "" && isProse(n.key) {
		r.exempt(n, unrelated)
		return
	}
	r.readNode(n, key, like, r.poolOf(n, like, s))
}

// readNode is the part of walk that follows the choice of a scope.
func (r *reader) readNode(n *node, key string, like likeness, s *scope) {
	r.readMSKFact(key, n)
	r.identifyNode(n)
	r.readStorage(n, s)
	if like.setting != "" && n.text != "" && slices.Contains(words(n.key), "msk") {
		r.identifyMSK(n)
	}
	switch before := r.recognized; {
	case n.get("kind").text != "" && n.has("apiVersion", "spec", "data"):
		r.resource(n)
	case n.get("name").text != "" && n.has("value", "valueFrom"):
		v := envEntry(n)
		r.walk(&node{key: v.Name, text: v.Value, file: n.file, line: n.line}, s)
	case n.text == "" && len(n.children) == 0:
		r.use(understood, "", n.place())
	case key == "kafkaversions" || key == "kafkaversionslist":
		r.compatible = append(r.compatible, n.items()...)
		r.recognized++
	case like.setting == software:
		r.addRelease(n.text, n.place())
	case strings.HasPrefix(n.key, "KAFKA_"):
		r.addValues(s, r.fromEnvironment([]Property{n.as(n.key)}, "")...)
	case like.setting != "":
		if !like.plain() {
			r.guessed = append(r.guessed, clue{word: n.key, file: n.file, line: n.line})
		}
		p := n.as(like.setting)
		if row := settingNamed(p.Name); s.topic && row != nil && row.topicName != "" {
			p.Name = row.topicName
		}
		p.Value = strings.TrimPrefix(p.Value, "_") // Bitnami's chart protects large numbers in this way.
		r.addUnowned(s, p)
	case key == "kraft" || key == "zookeeper" || key == "cpzookeeper":
		r.modeSwitch(n, s)
	case key == "zkaddresses": // Koperator
		r.ensemble = n.place()
	case key == "clusterimage":
		r.addImage(n.text, n.place())
	case otherComponent.MatchString(key), (key == "kafka" || mskSection.MatchString(key)) && n.get("enabled").text == "false":
		r.exempt(n, unrelated)
	case key == "containers" || key == "initcontainers":
		for _, item := range n.children {
			r.readContainer(r.podContainer(item), item)
		}
	case key == "configurationarn", key == "configurationinfo" && n.has("arn"), key == "serverproperties" && unresolved.MatchString(n.text):
		r.nodes.get(n.place()).external = n.place()
	case n.text != "":
		r.scalar(n, s)
	case isIdlePool(n):
	default:
		r.walkChildren(n, s)
		if r.recognized > before {
			r.brokerSection(key, n)
		}
	}
}

// brokerSection reads who runs the brokers that a section configures.
func (r *reader) brokerSection(key string, n *node) {
	switch count := n.get("replicaCount"); {
	case mskSection.MatchString(key):
		r.identifyMSK(n)
	case key == "kafka" && (Value{Text: count.text}).number() > 0:
		r.selfManaged = true
		if count.text == "1" && !n.has("broker", "controller") {
			r.shared.put(Factor, entry{Value: Value{"1", "the chart runs one broker, " + count.place(), true}, level: inferred})
		}
	}
}

// settingOf returns the setting that a key defines. The name of a variable may have a prefix.
func (r *reader) settingOf(n *node) likeness {
	like := resemble(n.key)
	inTerraform := r.module.definitions != nil
	switch {
	case !like.ofBrokers(), len(n.children) > 0 && !like.plain():
	case strings.Contains(n.key, "."): // Kafka accepts only the exact name.
		if like.exact && len(like.prefix) == 0 || like.plain() {
			return like
		}
	case like.setting == Factor: // Charts use replicationFactor for the topics of many components.
		if like.setting = defaultFactor; inTerraform && like.plain() {
			return like
		}
	case like.exact || inTerraform && slices.Contains(criticalSettings, like.setting):
		return like
	}
	return likeness{}
}

func (r *reader) walkChildren(n *node, s *scope) {
	r.supplied = r.supplied || strings.HasSuffix(squash(n.key), "serverproperties")
	r.readPodVolumes(n)
	before := r.recognized
	isBrokerMap := slices.ContainsFunc(n.children, func(child *node) bool { return isServerSetting(child.key) })
	for _, child := range n.children {
		r.inBrokerMap = isBrokerMap
		if !listsTopics(child) {
			r.walk(child, s)
			continue
		}
		for _, topic := range child.children {
			if name := cmp.Or(topic.get("name").text, topic.key); name == "" || len(topic.children) == 0 {
				r.walk(topic, s)
			} else if n.get("enabled").text != "false" {
				r.topic(name, topic, n.get("replicationFactor"))
			}
		}
	}
	if slices.Contains([]string{"", "kafka", "broker", "controller"}, n.key) && !n.has("kafka") {
		r.checkStorage(n)
		for _, key := range []string{"existingConfigmap", "extraEnvVarsCM", "existingSecretConfig"} {
			if reference := n.get(key); reference.text != "" {
				r.nodes.get(reference.place()).external = reference.place()
			}
		}
	}
	if r.recognized > before {
		for _, child := range n.children {
			r.checkPersistenceFlag(child)
		}
		if chartSection.MatchString(squash(n.key)) && !n.has("kafka") {
			r.checkStorage(n)
		}
		for _, values := range n.get("values").items() {
			r.checkEmbeddedValues(values)
		}
	}
	r.chartRelease(n, r.recognized > before && !n.has("kafka"))
}

func listsTopics(n *node) bool { return strings.HasSuffix(squash(n.key), "topics") && n.text == "" }

// chartRelease reads the image or version of a section. isKafka reports that the section configures brokers.
func (r *reader) chartRelease(n *node, isKafka bool) {
	image := n.get("image")
	repository := cmp.Or(image.text, image.get("repository").text, image.get("application").text)
	tag := image.get("tag")
	if n.has("imageTag") {
		tag = n.get("imageTag")
	}
	switch {
	case repository != "" && tag.text != "":
		r.addImage(repository+":"+tag.text, tag.place())
	case repository != "":
		r.addImage(repository, image.place())
	case tag.text != "" && (isKafka || n.key == "kafka"):
		r.addRelease(tag.text, tag.place())
	case isKafka && n.key == "kafka" && n.has("version") && !n.has("chart", "source"): // The version of a chart or module is not Kafka's.
		r.addRelease(n.get("version").text, n.get("version").place())
	}
}

// addValues records settings that a manifest gives to brokers.
func (r *reader) addValues(s *scope, settings ...Property) {
	r.addAll(s, settings)
	isBrokerSetting := func(name string) bool { return brokerOnly(name) || name == MinISR || name == Unclean }
	if !s.topic && anyName(settings, isBrokerSetting) {
		r.sawBroker = true
	}
}

// addUnowned records settings that may be those of brokers or of a topic. Unless the
// input shows that they are a broker's, a name that only topics have is a topic's.
func (r *reader) addUnowned(s *scope, settings ...Property) {
	ofBrokers := s != r.shared || r.inBrokerMap || anyName(settings, isServerSetting)
	var others []Property
	for _, p := range settings {
		if isOnlyOfTopics(p.Name) && !ofBrokers {
			r.addFrom(s, p, topicConfig, static)
		} else {
			others = append(others, p)
		}
	}
	r.addValues(s, others...)
}

// scalar reads a string that is not itself a relevant setting.
func (r *reader) scalar(n *node, s *scope) {
	if brokerOnly(n.key) && strings.Count(n.key, ".") > 1 {
		r.addValues(s, n.as(n.key))
	}
	key := n.key
	if decoded, err := base64.StdEncoding.DecodeString(n.text); err == nil && n.key == "ServerProperties" { // Amazon MSK
		n = &node{text: string(decoded), file: n.file, line: n.line}
	}
	r.supplied = r.supplied || strings.HasSuffix(squash(key), "serverproperties")
	settings := r.embedded(n)
	isFile := strings.HasSuffix(n.key, ".properties")
	isOfBrokers := anyName(settings, brokerOnly) || identifiesServer(n.key, settings)
	isTopic := namesTopic(n.key) && anyName(settings, isRelevantToTopics) && !isOfBrokers
	switch {
	case isFile && anyName(settings, isServerSetting):
		r.addBroker(n.place(), settings)
	case isFile && isTopic:
		r.topicNamed(n.key).definition = n.place()
		r.addAll(r.topicNamed(n.key), r.addFeatures(settings, true))
	case strings.HasSuffix(squash(key), "serverproperties"):
		r.addValues(s, settings...)
	default:
		r.addUnowned(s, settings...)
	}
}

// modeSwitch reads kraft.enabled or zookeeper.enabled. The second is weaker evidence,
// because another component may use the ensemble and Kafka may use an external one.
func (r *reader) modeSwitch(n *node, s *scope) {
	enabled := n.get("enabled")
	value := strings.ToLower(enabled.text)
	r.exempt(n, unrelated)
	if value != "false" {
		r.checkStorage(n) // The topics do not survive the loss of the metadata.
	}
	if mode := map[string]string{"true": KRaft, "false": ZooKeeper}[value]; n.key == KRaft && mode != "" {
		r.add(s, Property{Controller, mode, enabled.place()})
		r.recognized++
		r.sawBroker = true
	} else if value == "true" {
		r.ensemble = enabled.place()
	} else if n.key == ZooKeeper && n.has("hosts") { // a group of an Ansible inventory
		r.ensemble = n.place()
	}
}

// resource reads a Kubernetes resource.
func (r *reader) resource(n *node) {
	kind, spec := n.get("kind"), n.get("spec")
	r.identify(resourceType, n.get("apiVersion").text+" "+kind.text, n.get("apiVersion").place())
	r.noteOperator(n.get("apiVersion").text, kind)
	switch before := r.recognized; {
	case otherKind.MatchString(kind.text):
		r.exempt(n, unrelated)
	case kind.text == "Zookeeper":
		r.ensemble = kind.place()
	case kind.text == "KafkaTopic":
		r.topic(cmp.Or(spec.get("topicName").text, spec.get("name").text, n.get("metadata", "name").text, kind.place()), spec, &node{}).isResource = true
	case kind.text == "KafkaNodePool": // A pool has no replication settings of its own.
		r.recognized++
		r.checkStorage(spec)
		r.pools, r.brokers = true, Value{}
		if slices.ContainsFunc(spec.get("roles").children, func(role *node) bool { return role.text == "controller" }) {
			r.kraftPool = kind.place()
		}
		r.nodes.get(kind.place()).external = kind.place()
	case kind.text == "KRaftController": // Confluent for Kubernetes
		controller := r.nodes.get(kind.place())
		controller.roles = controllerRole
		r.walkChildren(n, controller)
	case kind.text == "Kafka":
		r.kafkaResource(n)
	default:
		dropClaimedVolumes(spec)
		r.walkChildren(n, r.shared)
		r.supplied = r.supplied || kind.text == "ConfigMap" && r.recognized > before
	}
}

// kafkaResource reads the Kafka resource of Strimzi or Confluent for Kubernetes.
func (r *reader) kafkaResource(n *node) {
	spec, at := n.get("spec"), n.get("kind").place()
	s := r.addNode(at+n.get("metadata", "name").text, nil)
	r.recognized++
	r.supplied, r.chart = true, r.chart || !spec.has("kafka")
	r.selfManaged = r.selfManaged || !strings.Contains(n.get("apiVersion").text, "aiven")
	if replicas := spec.get("kafka", "replicas"); !r.pools && n.get("metadata", "annotations", "strimzi.io/node-pools").text != "enabled" {
		r.countBrokers(Value{Text: replicas.text}.number(), replicas.place())
	}
	if replicas := spec.get("replicas"); replicas.text != "" {
		operatorDefaults(s, replicas)
	}
	switch annotation := n.get("metadata", "annotations", "strimzi.io/kraft"); {
	case annotation.text == "enabled":
		r.add(s, Property{Controller, KRaft, annotation.place()})
	case spec.has("zookeeper"):
		r.add(s, Property{Controller, ZooKeeper, spec.get("zookeeper").place()})
	case spec.get("dependencies").has("zookeeper"):
		r.add(s, Property{Controller, ZooKeeper, spec.get("dependencies").place()})
	case spec.get("dependencies").has("kRaftController"):
		s.roles = brokerRole
		r.add(s, Property{Controller, KRaft, spec.get("dependencies").place()})
	}
	for _, version := range []*node{spec.get("kafka", "version"), n.get("status", "kafkaVersion")} {
		if version.text != "" {
			r.addRelease(version.text, version.place())
		}
	}
	if n.get("metadata", "annotations", "strimzi.io/node-pools").text == "enabled" { // The pools define the storage.
		kafka := spec.get("kafka")
		kafka.children = slices.DeleteFunc(slices.Clone(kafka.children), func(c *node) bool { return c.key == "storage" })
	}
	r.walkChildren(spec, s)
}

// topic reads the declaration of a topic. factor applies if the topic has no replication factor.
func (r *reader) topic(name string, spec, factor *node) *scope {
	s := r.topicNamed(name)
	s.definition = spec.place()
	r.recognized++
	var visit func(*node)
	visit = func(n *node) {
		switch setting := spellings[squash(n.key)]; {
		case setting == Factor || n.key == "replicas" || n.key == "replication":
			factor = n
		case n.text == "" && len(n.children) == 0:
			r.use(understood, "", n.place())
		case relevant(setting):
			r.add(s, n.as(setting))
		case relevant(n.key):
			r.add(s, n.as(n.key))
		case relevant(n.get("name").text):
			r.add(s, envEntry(n))
		default:
			r.configPairs(section{s, topicConfig}, n.text, n.place())
			for _, child := range n.children {
				visit(child)
			}
		}
	}
	for _, child := range spec.children {
		visit(child)
	}
	if r.use(Factor, factor.text, factor.place()); factor.text != "" && factor.text != "-1" { // -1 selects the broker default.
		r.add(s, factor.as(Factor))
	}
	return s
}
