package dataloss

// This file answers which values a topic's storage settings had at a time.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"mc/internal/kafka/kafkalog"
)

const (
	policySetting    = "cleanup.policy"
	tombstoneSetting = "delete.retention.ms"
	// unlogged stands for an override that a topic may have had.
	unlogged = "?"
)

var brokerDefaults = map[string]string{policySetting: "log.cleanup.policy", tombstoneSetting: "log.cleaner.delete.retention.ms", "preallocate": "log.preallocate"}

// topicValue returns a topic's final setting, or else the brokers' default for it, in lower case.
func (r *Report) topicValue(topic, name string) string {
	value, _ := r.Setting(topic, name)
	standard, _ := r.Setting(topic, brokerDefaults[name])
	return strings.ToLower(cmp.Or(value, standard))
}

// settingMessage is a message that gives dynamic settings.
type settingMessage struct {
	at       int64
	values   map[string]string
	complete bool // the scope overrides no other setting
	change   bool // otherwise, a new log or a starting node repeats the current values
}

// readSettingHistory lists the messages of each scope in order of time.
func (r *Report) readSettingHistory() {
	r.history = map[scope][]settingMessage{}
	creations := slices.AppendSeq(slices.Collect(maps.Values(r.in.firstCreations)), maps.Values(r.in.creations))
	for _, e := range r.in.firstCreations {
		e.locate()
	}
	starting := map[int32]bool{}
	for _, e := range slices.SortedStableFunc(slices.Values(slices.Concat(r.in.nodeEvents, creations)), byTime) {
		s, m := scope{topic: e.Topic, broker: e.Broker}, settingMessage{at: e.at, change: e.Kind != kafkalog.LogCreated && !starting[e.Node]}
		switch e.Kind {
		case kafkalog.Starting, kafkalog.Started:
			starting[e.Node] = e.Kind == kafkalog.Starting
		case kafkalog.ConfigChanged:
			m.values = map[string]string{e.Name: e.Value}
			r.history[s] = append(r.history[s], m)
		case kafkalog.ConfigReplaced, kafkalog.LogCreated:
			m.values, m.complete = e.Settings(), true
			r.history[s] = append(r.history[s], m)
		}
	}
}

// overridesDuring returns the values that the messages give a setting between the last change
// before an interval and the first change after it. The empty value is the default.
func (r *Report) overridesDuring(s scope, name string, from, to int64) (values []string) {
	for _, m := range r.history[s] {
		value, given := m.values[name]
		switch {
		case !given && !m.complete:
			continue
		case m.change && m.at <= from:
			values = nil
		case m.change && values == nil: // The change may have kept this value.
			values = []string{unlogged}
		case m.change && m.at > to:
			return values
		}
		values = append(values, value)
	}
	if values == nil {
		return []string{unlogged}
	}
	return values
}

// valuesDuring returns the values that a setting in brokerDefaults may have had in an interval,
// on any broker. The empty value is Kafka's default.
func (r *Report) valuesDuring(topic, name string, from, to int64) []string {
	override := func(s scope, name string, defaults []string) []string {
		values := r.overridesDuring(s, name, from, to)
		if own := slices.DeleteFunc(values, func(v string) bool { return v == "" || v == unlogged }); len(own) < len(values) {
			return append(own, defaults...)
		}
		return values
	}
	var static, dynamic []string
	standard := brokerDefaults[name]
	for id, n := range r.in.nodes {
		if n.Broker {
			static, dynamic = append(static, n.Config[standard]), append(dynamic, override(scope{broker: id}, standard, nil)...)
		}
		if n.Broker && n.configAt-n.ClockOffset.Milliseconds() > from { // The broker may have had another value before that start.
			static = append(static, "")
		}
	}
	return override(scope{topic: topic, broker: unknown}, name, append(dynamic, override(scope{broker: unknown}, standard, static)...))
}
