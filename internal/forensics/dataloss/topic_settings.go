package dataloss

// This file answers which values a topic's storage settings had at a time.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"mc/internal/forensics/kafkalog"
)

const (
	policySetting    = "cleanup.policy"
	tombstoneSetting = "delete.retention.ms"
)

var brokerDefaults = map[string]string{policySetting: "log.cleanup.policy", tombstoneSetting: "log.cleaner.delete.retention.ms", "preallocate": "log.preallocate"}

// topicValue returns a topic's final setting, or else the brokers' default for it, in lower case.
func (r *Report) topicValue(topic, name string) string {
	value, _ := r.Setting(topic, name)
	standard, _ := r.Setting(topic, brokerDefaults[name])
	return strings.ToLower(cmp.Or(value, standard))
}

// settingMessage is a message that gives settings.
type settingMessage struct {
	at         int64
	values     map[string]string
	complete   bool // the scope overrides no other setting
	change     bool // otherwise, a new log or a starting node repeats the current values
	replayable bool // a controller logs old records again when it restarts, so the message excludes no value
}

// noteStatic keeps a setting of the stream's latest configuration dump, if it is one of brokerDefaults.
func (s *stream) noteStatic(name, value string) {
	for _, standard := range brokerDefaults {
		if name == standard {
			s.dumps = append(s.dumps, settingMessage{at: s.configAt, values: map[string]string{name: value}, change: true})
		}
	}
}

// readSettingHistory lists the messages of each scope in order of time.
func (r *Report) readSettingHistory() {
	r.history = map[scope][]settingMessage{}
	for _, s := range r.in.store.streams {
		if n := r.in.nodes[s.node]; n != nil {
			for _, m := range s.dumps {
				m.at -= s.offset
				n.dumps = append(n.dumps, m)
			}
			slices.SortStableFunc(n.dumps, func(a, b settingMessage) int { return cmp.Compare(a.at, b.at) })
		}
	}
	creations := slices.Collect(maps.Values(r.in.createdWith))
	for _, e := range creations {
		e.locate()
	}
	starting := map[int32]bool{}
	for _, e := range slices.SortedStableFunc(slices.Values(slices.Concat(r.in.nodeEvents, creations)), byTime) {
		s, m := scope{topic: e.Topic, broker: e.Broker}, settingMessage{at: e.at, change: e.Kind != kafkalog.LogCreated && !starting[e.Node]}
		switch e.Kind {
		case kafkalog.Starting, kafkalog.Started:
			starting[e.Node] = e.Kind == kafkalog.Starting
		case kafkalog.ConfigChanged:
			m.values, m.replayable = map[string]string{e.Name: e.Value}, !e.Metadata
			r.history[s] = append(r.history[s], m)
		case kafkalog.ConfigReplaced, kafkalog.LogCreated:
			m.values, m.complete = e.Settings(), true
			r.history[s] = append(r.history[s], m)
		}
	}
}

// overridesDuring returns the values that the messages give a setting between the last change
// before an interval and the first change after it. It adds the empty value, which is the default,
// unless a message precedes the interval or the interval has only repetitions.
func overridesDuring(messages []settingMessage, name string, from, to int64) []string {
	values := map[string]bool{}
	var before, repeated, changed bool
	for _, m := range messages {
		value, given := m.values[name]
		if !given && !m.complete || m.replayable && m.at > to {
			continue
		} else if m.at > to && m.change && repeated { // A first change may have kept its value.
			break
		} else if m.at <= from && m.change && !m.replayable {
			clear(values)
		}
		if values[value] = true; m.at <= to && !m.replayable {
			before, repeated, changed = before || m.at <= from, true, changed || m.change
		}
	}
	if !before && (!repeated || changed) {
		values[""] = true
	}
	return slices.Collect(maps.Keys(values))
}

// valuesDuring returns the values that a setting in brokerDefaults may have had in an interval,
// on any broker. The empty value is Kafka's default.
func (r *Report) valuesDuring(topic, name string, from, to int64) []string {
	override := func(messages []settingMessage, name string, defaults []string) []string {
		values := overridesDuring(messages, name, from, to)
		if own := slices.DeleteFunc(values, func(v string) bool { return v == "" }); len(own) < len(values) {
			return append(own, defaults...)
		}
		return values
	}
	var defaults []string
	for id, n := range r.in.nodes {
		if n.Broker {
			values := []string{""}
			for _, layer := range [][]settingMessage{n.dumps, r.history[scope{broker: unknown}], r.history[scope{broker: id}]} {
				values = override(layer, brokerDefaults[name], values)
			}
			defaults = append(defaults, values...)
		}
	}
	return override(r.history[scope{topic: topic, broker: unknown}], name, defaults)
}
