package kafkalog

import (
	"bytes"
	"strings"
)

// ParseSetting reads a line such as "min.insync.replicas = 2", which follows a
// ConfigDump message. The value "null" becomes empty.
func ParseSetting(line []byte) (name, value string, ok bool) {
	key, rest := cutName(trim(line))
	rest = skipSpace(rest)
	if len(key) == 0 || !hasPrefix(rest, "=") {
		return "", "", false
	}
	if value = string(skipSpace(rest[1:])); value == "null" {
		value = ""
	}
	return string(key), value, true
}

// Settings returns the settings of a ConfigReplaced or LogCreated event.
func (e *Event) Settings() map[string]string {
	text, separator := e.Value, " ->"
	if e.Kind == LogCreated {
		text, separator = strings.Trim(text, "{}"), "="
	} else if class, rest, ok := strings.Cut(text, "("); ok && strings.HasSuffix(class, "Map") {
		text = strings.TrimSuffix(rest, ")")
	}
	// Commas separate the settings, but a value may also contain commas.
	settings := map[string]string{}
	name, text, more := strings.Cut(text, separator)
	for more {
		var value, next string
		value, text, more = strings.Cut(text, separator)
		if comma := strings.LastIndexByte(value, ','); more && comma >= 0 {
			value, next = value[:comma], value[comma+1:]
		}
		settings[strings.TrimSpace(name)] = strings.TrimSpace(value)
		name = next
	}
	return settings
}

// ParseNodeID finds the node id in meta.properties or server.properties.
func ParseNodeID(data []byte) (int32, bool) {
	if id, ok := wholeNumber[int32](property(data, "node.id")); ok {
		return id, true
	}
	return wholeNumber[int32](property(data, "broker.id"))
}

// ParseClusterID finds the cluster id in meta.properties.
func ParseClusterID(data []byte) (string, bool) {
	id, _ := cutWord(property(data, "cluster.id"))
	return string(id), len(id) > 0
}

// ParseTopicID finds the topic id in a partition.metadata file.
func ParseTopicID(data []byte) (string, bool) {
	if id := property(data, "topic_id"); isTopicID(id) {
		return string(id), true
	}
	return "", false
}

// property returns the last value of a key in lines of "key=value" or "key: value".
func property(data []byte, key string) (value []byte) {
	for _, line := range splitLines(data) {
		if name, rest := cutName(trim(line)); bytes.EqualFold(name, []byte(key)) {
			value = bytes.TrimLeft(rest, " \t=:")
		}
	}
	return value
}

// splitLines accepts LF, CRLF and CR, as Java's readers do.
func splitLines(data []byte) [][]byte {
	if contains(data, "\n") {
		return bytes.Split(data, []byte("\n"))
	}
	return bytes.Split(data, []byte("\r"))
}
