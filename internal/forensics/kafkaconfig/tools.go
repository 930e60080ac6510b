package kafkaconfig

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
)

// unwrap is the remedy for a line that a terminal has divided or shortened.
const unwrap = "redirect the output to a file, so that it has no line wrapping"

var (
	// topicSummary matches the output of kafka-topics without its white space, however it is wrapped.
	topicSummary = lazyregexp.New(`Topic:[\w.-]+(TopicId:[\w-]+)?PartitionCount:\d+ReplicationFactor:`)
	// outputFragment matches a part of a tool's line.
	outputFragment = lazyregexp.New(`(?i:sensitive=|synonyms=|^(\w+ )?configs for (topic|broker))|(ReplicationFactor|Configs|Isr|(Adding|Removing) Replicas|FinalizedVersionLevel) ?:`)
	// outputEnd matches a prompt, a command, a separator or a log message.
	outputEnd = lazyregexp.New("[$#>%](\\s|$)|kafka-(topics|configs|features)\\S*\\s+-|^[-=*_~`]{3}|^\\[\\d{4}-")
	// sentence matches a heading, or a message of another program, such as kubectl, ssh or the JVM.
	// No part of a tool's line has three words in a row, and no value that mc reads is a capitalized word.
	sentence = lazyregexp.New(`(^| )([^\s:=,]+ +){2}[^\s:=,]+( |$)|^Picked up |^[A-Z][a-z]+:?( [\w.-]+:?)?$|^[\w-]+:$`)
	// heading matches text without a setting. After the summary of a topic, only the end of a Boolean value would matter.
	heading = lazyregexp.New(`^[a-zA-Z][^=,]*$`)
	// wholeLine matches a header, a setting, a feature or a partition of which a wrap cannot have cut off anything that mc reads.
	wholeLine = lazyregexp.New(`(?i)configs for .* are:$| synonyms=\{[^{]*\}$|\sIsr:([\d,\s]|\w+:)*$|\sRemoving Replicas:[\d,\s]*$|\sMarkedForDeletion:|\sLastKnownElr:|\sEpoch: *\S+$`)
	// cutSetting matches a list of settings that ends within a name, or in a listValue.
	cutSetting = lazyregexp.New(`(^|,)[a-z][\w.]*$|,$`)
	// listValue matches a last setting that lists words or classes. Its name is a plural, or cleanup.policy.
	listValue = lazyregexp.New(`s=[a-zA-Z][^=]*,(\w+|[\w.]+\.[A-Z]\w*)$|,(compact|delete)$`)

	toolLine = lazyregexp.New(`(?i)^(Topic\s*:.*\sPartition(Count)?\s*:|Feature\s*:.*Version|((All|Dynamic|Default) )?configs for .* are|\S+=.*\ssensitive=(true|false))`)

	// listedSetting matches the start of a setting under a header of kafka-configs.
	listedSetting = lazyregexp.New(`^  ([a-z][a-z\d.]+)=`)

	toolField    = lazyregexp.New(`(?i)(?:^|\s)((?:Adding |Removing )?[a-z]+) ?:`)
	configHeader = lazyregexp.New(`(?i)^(?:(All|Dynamic|Default) )?configs for ([\w-]+)[ :]*(.*?) are:?(.*)$`)
	configPair   = lazyregexp.New(`([\w.]+)=([^,\s]*)`)
	toolFailure  = lazyregexp.New(`^(Error while executing|Exception in thread)`)
)

// configSources describes the sources that kafka-configs lists as synonyms.
var configSources = map[string]struct {
	source source
	label  string
}{
	"DYNAMIC_TOPIC_CONFIG":          {topicConfig, ", topic override"},
	"DYNAMIC_BROKER_CONFIG":         {brokerConfig, ", dynamic broker setting"},
	"DYNAMIC_DEFAULT_BROKER_CONFIG": {clusterConfig, ", cluster-wide default"},
	"STATIC_BROKER_CONFIG":          {nodeConfig, ", static broker setting"},
	"DEFAULT_CONFIG":                {0, ", " + KafkaDefault},
}

// section is the entity whose settings kafka-configs is listing.
type section struct {
	*scope
	source source // of a setting without synonyms
}

// level returns the precedence of a setting in the section. A default ranks as static, so that
// a file cannot hide the value of the running broker. A topic's value is already the effective one.
func (s section) level() level {
	return map[source]level{brokerConfig: dynamicBroker, clusterConfig: dynamicCluster}[s.source]
}

// readToolOutput reads any sequence of outputs of kafka-topics, kafka-configs and kafka-features.
// Other text may precede an output, or follow it after a whole line, a blank line, a prompt, a separator or a sentence.
func (r *reader) readToolOutput(file, text string) error {
	current, number := section{r.shared, anyConfig}, 0
	inOutput := false // the next line may be the rest of a wrapped line
	afterSummary, afterWholeLine := false, false
	inValue := false   // the line belongs to an unused setting whose value has several lines
	inCommand := false // the previous line is a command that continues
	for line := range strings.Lines(text) {
		number++
		if m := listedSetting.FindStringSubmatch(line); m != nil {
			inValue = !isUsed(m[1])
		}
		// A wrapped line either continues the previous one, or starts as the tools indent their own lines.
		canBeWrapped := inOutput && (!afterWholeLine || line[0] == ' ' || line[0] == '\t')
		line = strings.TrimSpace(line)
		at := place(file, number)
		label, _, _ := strings.Cut(line, ":")
		label = strings.TrimSpace(label)
		var err error
		isOutput, isSummary := true, false
		switch {
		case line == "":
			isOutput, isSummary = afterSummary || inValue, afterSummary
		case line[0] == '#' || line[0] == '$' || inCommand:
			isOutput = false
			r.use(unrelated, "", at)
		case isConfigLine(line):
			r.configLine(current, line, at)
		case strings.EqualFold(label, "Topic"):
			fields := toolFields(line)
			_, isSummary = fields["configs"]
			err = r.topicLine(fields, at)
		case strings.EqualFold(label, "Feature"):
			err = r.featureLine(toolFields(line), at)
		case configHeader.MatchString(line):
			current, err = r.configSection(configHeader.FindStringSubmatch(line), at)
		case inValue && !hasCriticalClue(line) && !toolFailure.MatchString(line):
		case strings.HasSuffix(line, `\`) && strings.Contains(line, "kafka"):
			isOutput = false
		default:
			word := strings.Fields(line)[0]
			endsBoolean := strings.HasSuffix("true", word) || strings.HasSuffix("false", word)
			isHeading := afterSummary && heading.MatchString(line) && !endsBoolean
			isOutput, err = false, checkOtherLine(line, at, canBeWrapped && !isHeading)
		}
		if err != nil {
			return err
		}
		inCommand = !isOutput && strings.HasSuffix(line, `\`)
		inOutput, afterSummary, afterWholeLine = isOutput, isSummary, wholeLine.MatchString(line)
		inValue = inValue && isOutput && !isSummary && !strings.HasSuffix(line, "}")
	}
	return nil
}

func hasCriticalClue(line string) bool {
	return slices.ContainsFunc(findClues(line, ""), func(c clue) bool { return c.critical })
}

// checkOtherLine checks a line that is not in the format of a tool.
func checkOtherLine(line, at string, canBeWrapped bool) error {
	continuesOutput := outputFragment.MatchString(line) || canBeWrapped && !sentence.MatchString(line)
	switch {
	case toolFailure.MatchString(line):
		return fmt.Errorf("%s: the tool failed, so its output is incomplete; run it again", at)
	case hasCriticalClue(line), continuesOutput && !outputEnd.MatchString(line):
		return fmt.Errorf("%s: this line is not in the tool's format; %s, and give other settings in a separate file", at, unwrap)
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
	topic := r.topicNamed(fields["topic"])
	topic.existing = true
	configs, summary := fields["configs"]
	count := func(field string) int { return len(brokerIDs(fields[field])) }
	moving := max(count("adding replicas"), count("removing replicas"))
	switch {
	case summary:
		r.add(topic, Property{Factor, fields["replicationfactor"], at})
		return r.configList(section{topic, topicConfig | described}, configs, at)
	case len(topic.values[Factor]) == 0:
		return fmt.Errorf("%s: the topic's line with ReplicationFactor and Configs is missing or cut off; give the unfiltered describe output of kafka-topics, and %s", at, unwrap)
	case count("observers") > 0 && count("replicas") > count("observers"):
		// Confluent's observers never acknowledge a write. The summary counts them, so this value outranks it.
		r.record(topic, Property{Factor, strconv.Itoa(count("replicas") - count("observers")), at + ", without observers"}, topicConfig, dynamicCluster)
	case count("replicas") > moving:
		// The summary shows the replication factor of the first partition only. A reassignment can also lower it.
		r.add(topic, Property{Factor, strconv.Itoa(count("replicas") - moving), at})
	}
	r.partitionState(fields, at)
	return nil
}

// brokerIDs returns the numbers in a list.
func brokerIDs(list string) []string {
	return strings.FieldsFunc(list, func(c rune) bool { return c < '0' || c > '9' })
}

// partitionState reads the leader and the candidates of a partition.
func (r *reader) partitionState(fields map[string]string, at string) {
	ids := func(field string) []string { return brokerIDs(fields[field]) }
	if len(ids("elr")) > 0 { // The output of kafka-features outranks this, because a disabled feature leaves the ELR for a while.
		r.record(r.shared, Property{ELR, "1", at}, featureLevel, inferred)
	}
	if leader := strings.ToLower(fields["leader"]); leader == "none" || leader == "-1" {
		elr, showsELR := fields["elr"]
		r.layout.offline = append(r.layout.offline,
			offlinePartition{fields["topic"], fields["partition"], ids("isr"), ids("elr"), ids("lastknownelr"), showsELR && elr != "N/A"})
	}
}

func (r *reader) featureLine(fields map[string]string, at string) error {
	name, finalized := strings.ToLower(fields["feature"]), fields["finalizedversionlevel"]
	if finalized == "" {
		return fmt.Errorf("%s: the line has no FinalizedVersionLevel; give the unchanged describe output of kafka-features, and %s", at, unwrap)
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
	r.addFrom(r.shared, Property{name, finalized, at}, featureLevel, static)
	return nil
}

// configSection starts the section that a match of configHeader introduces.
func (r *reader) configSection(header []string, at string) (s section, err error) {
	kind, name := strings.TrimSuffix(strings.ToLower(header[2]), "s"), unquote(header[3])
	switch {
	case kind == "topic":
		s = section{r.topicNamed(name), topicConfig}
		s.existing = true
	case kind != "broker":
		return section{newScope(""), anyConfig}, nil // users, clients and loggers
	case strings.EqualFold(header[1], "Default") || name == "<default>" || name == "":
		s = section{r.shared, clusterConfig}
	case strings.EqualFold(header[1], "All"):
		s = section{r.nodes.get("broker " + name), nodeConfig}
		r.sawBroker, r.supplied = true, true
	default:
		s = section{r.nodes.get("broker " + name), brokerConfig}
	}
	r.recognized++
	return s, r.configList(s, strings.TrimSpace(header[4]), at)
}

// configList reads the settings that a tool lists on one line.
func (r *reader) configList(s section, text, at string) error {
	if cutSetting.MatchString(text) && !listValue.MatchString(text) {
		return fmt.Errorf("%s: the list of settings is cut off; %s", at, unwrap)
	}
	r.configPairs(s, text, at)
	return nil
}

func (r *reader) configPairs(s section, text, at string) {
	for _, m := range configPair.FindAllStringSubmatch(text, -1) {
		r.addFrom(s.scope, Property{strings.ToLower(m[1]), m[2], at}, s.source, s.level())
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
	synonym, known := configSources[first]
	p := Property{strings.ToLower(strings.TrimSpace(name)), value, at + synonym.label}
	// Lines without a header may be of several entities, so none of them takes precedence.
	if known && !s.topic && s.scope != r.shared {
		s.source = synonym.source
	}
	if s.source == clusterConfig {
		s.scope = r.shared
	}
	if !known {
		synonym.source = s.source
	}
	r.record(s.scope, p, synonym.source, s.level())
}
