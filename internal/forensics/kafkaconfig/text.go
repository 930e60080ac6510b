package kafkaconfig

import (
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
)

var (
	assignment   = lazyregexp.New(`^([a-z][\w.-]*)\s*[=:]\s*(.*)$`)
	overrideFlag = lazyregexp.New(`--override[=\s]+["']?([\w.]+)=["']?([^\s"';]*)`)

	springAcks = []string{"spring.kafka.producer.acks", "spring.kafka.producer.properties.acks"}
)

// readProperties reads the properties of a broker, a topic or a producer.
func (r *reader) readProperties(file string, data []byte) error {
	settings, err := javaProperties(file, data)
	if err != nil {
		return err
	}
	isServer, broker := identifiesServer(file, settings), anyName(settings, brokerOnly)
	isTopic := describesTopic(file, settings)
	if !isServer {
		settings = r.addFeatures(settings, isTopic && !broker)
	}
	awaited := !r.supplied && slices.ContainsFunc(r.nodes.list, func(n *scope) bool { return n.external != "" })
	hasVersion := anyName(settings, func(name string) bool { return name == metadataVersion })
	followsBrokers := r.sawBroker && !awaited && !hasVersion
	topic := followsBrokers || isTopic && !hasVersion
	isProducer := strings.Contains(filepath.Base(file), "producer")
	for i, p := range settings {
		if p.Name == "bootstrap.servers" && isProducer && len(r.Files) > 1 {
			r.recognized++ // A producer may leave every setting at its default.
		}
		if slices.Contains(springAcks, p.Name) {
			settings[i].Name = Acks
		}
	}
	switch {
	case !broker && !anyName(settings, isRelevantToTopics):
		r.sawProducer = r.sawProducer || isProducer
		r.addAll(r.shared, settings)
	case broker || !topic:
		if !isServer {
			settings = r.addToClients(settings)
		}
		if s := r.addBroker(file, settings); s.complete && anyName(settings, func(name string) bool { return strings.HasSuffix(name, "listeners") }) {
			s.file = file // A file without listeners is probably an excerpt.
		}
	default:
		s := r.topicNamed(file)
		s.existing, s.file = true, file
		r.addAll(s, settings)
	}
	return nil
}

// addFeatures applies the ELR feature to the cluster, and also the metadata version of a topic's file. It returns the other settings.
func (r *reader) addFeatures(settings []Property, isTopic bool) (others []Property) {
	for _, p := range settings {
		if p.Name == ELR || p.Name == metadataVersion && isTopic {
			r.addFrom(r.shared, p, featureLevel, static)
		} else {
			others = append(others, p)
		}
	}
	return others
}

// addToClients applies the settings that only topics or producers have to all of them, and returns the other settings.
func (r *reader) addToClients(settings []Property) (others []Property) {
	for _, p := range settings {
		switch {
		case isOnlyOfTopics(p.Name):
			r.warn("Brokers ignore the topic setting %s (%s). mc assumes that your topics have it.", p.Name, location(p.Place))
			r.addFrom(r.shared, p, topicConfig, static)
		case canonical(p.Name) == Acks:
			r.add(r.shared, p)
		default:
			others = append(others, p)
		}
	}
	return others
}

// identifiesServer reports whether a file is certain to be a server's, so that Kafka ignores its other settings.
func identifiesServer(file string, settings []Property) bool {
	name := words(filepath.Base(file))
	namesClient := anyOf(name, []string{"topic", "topics", "producer"})
	namesServer := anyOf(name, []string{"server", "broker", "controller"})
	hasListeners := anyName(settings, func(name string) bool { return name == "listeners" })
	suggestsServer := hasListeners || namesServer
	return anyName(settings, isServerSetting) || suggestsServer && !namesClient
}

// describesTopic reports whether the name or the settings of a properties file are those of a topic.
func describesTopic(file string, settings []Property) bool {
	usualInTopics := []string{Factor, topicFlush, "retention.ms", "retention.bytes", "cleanup.policy", "segment.bytes"}
	return namesTopic(file) || anyName(settings, func(name string) bool { return slices.Contains(usualInTopics, name) })
}

// isRelevantToTopics reports whether a setting is relevant, and is not a producer's.
func isRelevantToTopics(name string) bool { return relevant(name) && canonical(name) != Acks }

func namesTopic(file string) bool {
	return strings.Contains(strings.ToLower(filepath.Base(file)), "topic")
}

// isOnlyOfTopics reports whether a name is that of a relevant setting, for which brokers have another name.
func isOnlyOfTopics(name string) bool { return name == Factor || name == topicFlush }

// embedded returns the broker settings in a YAML string, which may hold
// properties, environment variables or shell commands.
func (r *reader) embedded(n *node) (settings []Property) {
	syntax := func(line string) continuation {
		if assignment.MatchString(line) {
			return javaContinuation
		}
		return shellContinuation
	}
	for number, line := range logicalLines(n.text, syntax) {
		at := place(n.file, n.line)
		if n.block {
			at = place(n.file, n.line+number)
		}
		if m := assignment.FindStringSubmatch(line); m != nil && (relevant(m[1]) || dottedName.MatchString(m[1])) {
			settings = append(settings, Property{m[1], m[2], at})
			continue
		}
		variables, rest := parseEnvLine(line, at)
		settings = append(settings, r.fromEnvironment(variables, "")...)
		for _, m := range overrideFlag.FindAllStringSubmatch(rest, -1) {
			settings = append(settings, Property{m[1], m[2], at})
		}
		r.createTopics(rest, at)
	}
	return lastWins(settings)
}

// lastWins keeps only the last definition of each name.
func lastWins(settings []Property) (kept []Property) {
	last := map[string]int{}
	for i, p := range settings {
		last[p.Name] = i
	}
	for i, p := range settings {
		if last[p.Name] == i {
			kept = append(kept, p)
		}
	}
	return kept
}
