package kafkaconfig

// This file reads the kafka-topics commands of scripts.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
)

var (
	commandEnd   = lazyregexp.New(`&&|\|| ;|; `)
	option       = lazyregexp.New(`(?:^|[\s"'])--?([a-z][a-z-]+)(?:[=\s]+["']?((?:-\d|[^\s"';-])[^\s"';]*))?`)
	separator    = lazyregexp.New(`(\d) *([:,]) *`) // Kafka allows spaces in an assignment.
	quotedValue  = lazyregexp.New(`=["'](\w+)["']`)
	redirection  = lazyregexp.New(` \d?>>? *\S+`)
	substitution = lazyregexp.New(`\$\([^)]*\)+`)

	// neutralOptions do not affect the replicas or the settings of a new topic.
	neutralOptions = append([]string{"bootstrap-server", "zookeeper", "command-config", "partitions"}, switches...)
	// switches take no value.
	switches = []string{"create", "if-not-exists", "disable-rack-aware", "force"}
)

// createTopics reads the kafka-topics commands in a line of a script. A variable may hold the name of the tool.
func (r *reader) createTopics(line, at string) {
	for i, command := range strings.Split(line, "kafka-topics") {
		if strings.Contains(command, "--create") {
			r.createTopic(command, at, i > 0)
		}
	}
}

// createTopic reads the options of one command. namesTool says that the command is certain to run kafka-topics.
func (r *reader) createTopic(command, at string, namesTool bool) {
	parts := commandEnd.Split(command, -1)
	command = parts[slices.IndexFunc(parts, func(part string) bool { return strings.Contains(part, "--create") })]
	command = substitution.ReplaceAllString(redirection.ReplaceAllString(command, ""), "$$(...)")
	command = quotedValue.ReplaceAllString(separator.ReplaceAllString(command, "$1$2"), "=$1")
	name, unread, hidden := "", false, hasOptionsInVariable(command)
	var settings []Property
	for _, m := range option.FindAllStringSubmatch(command, -1) {
		switch flag, value := m[1], m[2]; flag {
		case "topic":
			name = cmp.Or(name, value)
		case "config":
			setting, text, _ := strings.Cut(value, "=")
			settings, hidden = append(settings, Property{setting, r.expand(text), at}), hidden || strings.Contains(setting, "$")
		case "replication-factor":
			settings = append(settings, Property{Factor, r.expand(value), at})
		case "replica-assignment":
			settings = append(settings, Property{Factor, fewestReplicas(r.expand(value)), at})
		default:
			unread = unread || !slices.Contains(neutralOptions, flag)
		}
	}
	if name == "" && !namesTool {
		return
	}
	topic := r.topicNamed(cmp.Or(name, at))
	topic.definition, topic.hasUnreadOption = at, topic.hasUnreadOption || unread || hidden
	topic.hasHiddenOptions = topic.hasHiddenOptions || hidden
	r.recognized++
	r.addAll(topic, settings)
}

// hasOptionsInVariable reports whether a command has a variable that is not the value of an option.
func hasOptionsInVariable(command string) bool {
	_, arguments, _ := strings.Cut(command, " ") // The first word is the rest of the tool's name.
	rest := option.ReplaceAllStringFunc(arguments, func(text string) string {
		if flag := option.FindStringSubmatch(text)[1]; slices.Contains(switches, flag) {
			return text
		}
		return ""
	})
	return strings.Contains(rest, "$")
}

// fewestReplicas returns the replication factor of an assignment such as 1:2,2:3, in which commas separate
// the partitions. It returns any other text unchanged, so that the value is unreadable.
func fewestReplicas(assignment string) string {
	if strings.Trim(assignment, "0123456789:,") != "" || assignment == "" {
		return assignment
	}
	var counts []int
	for partition := range strings.SplitSeq(assignment, ",") {
		counts = append(counts, len(brokerIDs(partition)))
	}
	return strconv.Itoa(slices.Min(counts))
}
