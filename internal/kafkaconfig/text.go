package kafkaconfig

import (
	"path/filepath"
	"strings"

	"mc/internal/lazyregexp"
)

var (
	// mention matches the settings that must never be overlooked, but not longer names that end in them.
	mention = lazyregexp.New(`(?i)(?:^|[^\w.-]|\bkafka[_.](?:cfg_)?)(min[._-]?in[._-]?sync[._-]?replicas|default[._-]?replication[._-]?factor|unclean[._-]?leader[._-]?election[._-]?enable)\b`)

	assignment   = lazyregexp.New(`^([a-z][\w.-]*)\s*[=:]\s*(.*)$`)
	overrideFlag = lazyregexp.New(`--override[=\s]+["']?([\w.]+)=["']?([^\s"';]*)`)
	topicFlag    = lazyregexp.New(`--(topic|replication-factor|config)[=\s]+["']?([^\s"';]+)`)
)

// readProperties reads the properties of a broker, a topic or a producer.
func (r *reader) readProperties(file, text string) error {
	settings, err := Properties(file, text)
	if err != nil {
		return err
	}
	broker := anyName(settings, brokerOnly)
	topic := r.sawBroker || strings.Contains(strings.ToLower(filepath.Base(file)), "topic")
	for i, p := range settings {
		switch p.Name {
		case Factor, topicFlush:
			if topic = true; broker {
				r.warn("Brokers ignore the topic setting %s (%s). mc assumes that your topics have it.", p.Name, p.Place)
			}
		case "retention.ms", "retention.bytes", "cleanup.policy", "segment.bytes":
			topic = true
		case "bootstrap.servers":
			if strings.Contains(filepath.Base(file), "producer") && len(r.Files) > 1 {
				r.recognized++ // A producer may leave every setting at its default.
			}
		case "kafka_version": // Terraform
			r.addRelease(unquote(p.Value), p.Place)
		case "kafka_versions": // An MSK configuration lists the versions that may use it.
			if !anyName(settings, func(name string) bool { return name == "kafka_version" }) {
				for version := range strings.SplitSeq(p.Value, ",") {
					r.addRelease(strings.Trim(version, `[]" `), p.Place)
				}
			}
		case "spring.kafka.producer.acks", "spring.kafka.producer.properties.acks":
			settings[i].Name = Acks
		}
		if !relevant(p.Name) {
			r.checkUnread(p.Name+" "+p.Value, p.Place)
		}
	}
	switch {
	case !broker && !anyName(settings, func(name string) bool { return relevant(name) && canonical(name) != Acks }):
		r.addAll(r.shared, settings)
	case broker || !topic || anyName(settings, func(name string) bool { return name == metadataVersion }):
		r.addBroker(file, settings)
	default:
		s := r.topics.get(file)
		s.existing = true
		r.addAll(s, settings)
	}
	return nil
}

// checkUnread records an error for each important setting in text that no reader understood.
func (r *reader) checkUnread(text, place string) {
	for _, m := range mention.FindAllStringSubmatch(text, -1) {
		name := spellings[squash(m[1])]
		r.shared.put(name, unreadable(name, place, "mc does not know this spelling or syntax; give the broker's properties file"))
		r.recognized++
	}
}

// embedded returns the broker settings in a YAML string, which may hold
// properties, environment variables or shell commands.
func (r *reader) embedded(n *node) (settings []Property) {
	for number, line := range logicalLines(n.text) {
		at := place(n.file, n.line)
		if n.block {
			at = place(n.file, n.line+number)
		}
		if m := assignment.FindStringSubmatch(line); m != nil && (relevant(m[1]) || dottedName.MatchString(m[1])) {
			settings = append(settings, Property{m[1], m[2], at})
			if !relevant(m[1]) {
				r.checkUnread(line, at)
			}
			continue
		}
		variables, rest := parseEnvLine(line, at)
		settings = append(settings, r.fromEnvironment(variables, "")...)
		for _, m := range overrideFlag.FindAllStringSubmatch(rest, -1) {
			settings = append(settings, Property{m[1], m[2], at})
		}
		for command := range strings.SplitSeq(overrideFlag.ReplaceAllString(rest, ""), "kafka-topics") {
			r.checkUnread(r.createTopic(command, at), at)
		}
	}
	return lastWins(settings)
}

// createTopic reads the arguments of a kafka-topics command and returns the text that it did not use.
func (r *reader) createTopic(command, at string) string {
	if !strings.Contains(command, "--create") {
		return command
	}
	topic := ""
	var settings []Property
	for _, m := range topicFlag.FindAllStringSubmatch(command, -1) {
		switch name, value, _ := strings.Cut(m[2], "="); {
		case m[1] == "config":
			settings = append(settings, Property{name, value, at})
		case m[1] == "replication-factor":
			settings = append(settings, Property{Factor, m[2], at})
		case topic == "":
			topic = m[2]
		}
	}
	if topic == "" {
		return command
	}
	r.addAll(r.topics.get(topic), settings)
	return topicFlag.ReplaceAllString(command, "")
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
