package kafkaconfig

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
)

var (
	toolLine = lazyregexp.New(`(?i)^(Topic\s*:.*\sPartition(Count)?\s*:|Feature\s*:.*Version|((All|Dynamic|Default) )?configs for .* are|\S+=.*\ssensitive=(true|false))`)

	toolField    = lazyregexp.New(`(?i)(?:^|\s)((?:Adding |Removing )?[a-z]+) ?:`)
	configHeader = lazyregexp.New(`(?i)^(?:(All|Dynamic|Default) )?configs for ([\w-]+)[ :]*(.*?) are:?(.*)$`)
	configPair   = lazyregexp.New(`([\w.]+)=([^,\s]*)`)
	toolFailure  = lazyregexp.New(`^(Error while executing|Exception in thread)`)
)

// configSources describes the sources that kafka-configs lists as synonyms. A default
// ranks as static, so that a file cannot hide the value of the running broker.
var configSources = map[string]struct {
	level level
	label string
}{
	"DYNAMIC_TOPIC_CONFIG":          {static, ", topic override"},
	"DYNAMIC_BROKER_CONFIG":         {dynamicBroker, ", dynamic broker setting"},
	"DYNAMIC_DEFAULT_BROKER_CONFIG": {dynamicCluster, ", cluster-wide default"},
	"STATIC_BROKER_CONFIG":          {static, ", static broker setting"},
	"DEFAULT_CONFIG":                {static, ", " + KafkaDefault},
}

// section is the entity whose settings kafka-configs is listing.
type section struct {
	*scope
	level level
}

// readToolOutput reads any sequence of outputs of kafka-topics, kafka-configs and kafka-features.
func (r *reader) readToolOutput(file, text string) error {
	current, number := section{scope: r.shared}, 0
	for line := range strings.Lines(text) {
		number++
		line = strings.TrimSpace(line)
		at := place(file, number)
		label, _, _ := strings.Cut(line, ":")
		var err error
		switch label = strings.TrimSpace(label); {
		case line == "":
		case line[0] == '#' || line[0] == '$':
			r.use(unrelated, "", at)
		case strings.Contains(line, "sensitive="):
			r.configLine(current, line, at)
		case strings.EqualFold(label, "Topic"):
			err = r.topicLine(toolFields(line), at)
		case strings.EqualFold(label, "Feature"):
			err = r.featureLine(toolFields(line), at)
		case configHeader.MatchString(line):
			current = r.configSection(configHeader.FindStringSubmatch(line), at)
		case toolFailure.MatchString(line):
			err = fmt.Errorf("%s: the tool failed, so its output is incomplete; run it again", at)
		case slices.ContainsFunc(findClues(line, ""), func(c clue) bool { return c.critical }):
			err = fmt.Errorf("%s: this line is not in the tool's format; save the output without line wrapping, and give other settings in a separate file", at)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// toolFields splits a line of the form "Name: value Name: value". The keys are in lower case.
func toolFields(line string) map[string]string {
	const maxFields = 32
	fields := map[string]string{}
	values := toolField.Split(line, maxFields+1)
	for i, m := range toolField.FindAllStringSubmatch(line, maxFields) {
		fields[strings.ToLower(m[1])] = strings.TrimSpace(values[i+1])
	}
	return fields
}

// topicLine reads the summary of a topic or one of its partitions.
func (r *reader) topicLine(fields map[string]string, at string) error {
	topic := r.topics.get(fields["topic"])
	topic.existing = true
	configs, summary := fields["configs"]
	count := func(field string) int { return len(strings.Fields(strings.ReplaceAll(fields[field], ",", " "))) }
	switch {
	case summary:
		r.add(topic, Property{Factor, fields["replicationfactor"], at})
		r.configPairs(section{scope: topic}, configs, at)
	case len(topic.values[Factor]) == 0:
		return fmt.Errorf("%s: the topic's line with ReplicationFactor and Configs is missing or cut off; give the unfiltered describe output of kafka-topics", at)
	case count("replicas") > count("adding replicas"):
		// The summary shows the replication factor of the first partition only.
		r.add(topic, Property{Factor, strconv.Itoa(count("replicas") - count("adding replicas")), at})
	}
	return nil
}

func (r *reader) featureLine(fields map[string]string, at string) error {
	name, finalized := strings.ToLower(fields["feature"]), fields["finalizedversionlevel"]
	if finalized == "" {
		return fmt.Errorf("%s: the line has no FinalizedVersionLevel; give the unchanged describe output of kafka-features", at)
	}
	r.use(understood, "", at)
	if finalized == "-" {
		finalized = "0"
	}
	if name == metadataVersion {
		supported := parseEntry(Property{metadataVersion, fields["supportedmaxversion"], at})
		supported.level = inferred
		r.shared.put(software, supported)
		if finalized != "0" {
			r.add(r.shared, Property{Controller, KRaft, at})
		}
	}
	r.add(r.shared, Property{name, finalized, at})
	return nil
}

// configSection starts the section that a match of configHeader introduces.
func (r *reader) configSection(header []string, at string) (s section) {
	kind, name := strings.TrimSuffix(strings.ToLower(header[2]), "s"), unquote(header[3])
	switch {
	case kind == "topic":
		s.scope = r.topics.get(name)
		s.existing = true
	case kind != "broker":
		return section{scope: newScope("")} // users, clients and loggers
	case strings.EqualFold(header[1], "Default") || name == "<default>" || name == "":
		s = section{r.shared, dynamicCluster}
	case strings.EqualFold(header[1], "All"):
		s.scope = r.nodes.get("broker " + name)
		r.sawBroker, r.supplied = true, true
	default:
		s = section{r.nodes.get("broker " + name), dynamicBroker}
	}
	r.recognized++
	r.configPairs(s, header[4], at)
	return s
}

func (r *reader) configPairs(s section, text, at string) {
	for _, m := range configPair.FindAllStringSubmatch(text, -1) {
		r.addAt(s.scope, Property{strings.ToLower(m[1]), m[2], at}, s.level)
	}
}

// isConfigLine reports whether a line is a setting as kafka-configs prints it.
func isConfigLine(line string) bool {
	name, _, _ := strings.Cut(strings.TrimSpace(line), "=")
	return strings.Contains(line, "sensitive=") && !strings.ContainsAny(strings.TrimSpace(name), " :")
}

// configLine reads "name=value sensitive=false synonyms={SOURCE:name=value, ...}".
func (r *reader) configLine(s section, line, at string) {
	setting, rest, _ := strings.Cut(line, "sensitive=")
	name, value, _ := strings.Cut(setting, "=")
	_, rest, _ = strings.Cut(rest, "{")
	first, _, _ := strings.Cut(rest, ":")
	source, known := configSources[first]
	// A topic's value is already the effective one, and lines without a header may be of several entities.
	if known && !s.existing && s.scope != r.shared {
		s.level = source.level
	}
	p := Property{strings.ToLower(strings.TrimSpace(name)), value, at + source.label}
	if s.level == dynamicCluster {
		s.scope = r.shared
	}
	r.addAt(s.scope, p, s.level)
}
