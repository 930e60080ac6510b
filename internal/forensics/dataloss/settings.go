package dataloss

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/forensics/kafkalog"
)

const minISRSetting = "min.insync.replicas"

// scope is what a dynamic setting applies to: a topic, a broker or the cluster.
type scope struct {
	topic    string
	broker   int32
	features bool
}

// creation stands for the logs of a topic that were created with the same settings in one minute.
type creation struct {
	topic, settings string
	minute          int64
}

// noteCreation keeps the settings of a new log. In ZooKeeper mode, no other
// message gives the settings that a topic was created with.
func (in *input) noteCreation(e *Event) {
	key := creation{e.Topic, e.Value, e.at / (60 * second)}
	if last := in.createdWith[key]; last == nil && len(in.createdWith) == maxListEvents {
		in.overflow = true
		return
	} else if last == nil || last.at < e.at {
		in.createdWith[key] = new(*e)
	}
	if last := in.creations[e.Topic]; last == nil || last.at < e.at {
		in.creations[e.Topic] = new(*e)
	}
}

// readSettings replays the configuration changes up to the end of the period.
func (r *Report) readSettings() {
	r.settings = map[scope]map[string]string{}
	r.minISR, r.minISRChanges = map[string]int{}, map[string][]minISRChange{}
	for topic, e := range r.in.creations {
		if e.locate(); r.overlaps(e.at, 0) {
			r.settings[scope{topic: topic, broker: unknown}] = e.Settings()
		}
	}
	logged := map[scope]string{} // min.insync.replicas after the latest change
	for _, e := range r.in.nodeEvents {
		if !r.overlaps(e.at, 0) {
			break
		}
		s := scope{e.Topic, e.Broker, e.Kind == kafkalog.FeatureChanged}
		before := r.settings[s][minISRSetting]
		switch e.Kind {
		case kafkalog.ConfigReplaced:
			r.settings[s] = e.Settings()
		case kafkalog.ConfigChanged, kafkalog.FeatureChanged:
			if r.settings[s] == nil {
				r.settings[s] = map[string]string{}
			}
			r.settings[s][e.Name] = e.Value
		default:
			continue
		}
		old := logged[s]
		if r.settings[s][minISRSetting] == "" {
			old = before // The change may remove a setting from the topic's creation.
		}
		if logged[s] = r.settings[s][minISRSetting]; logged[s] != old {
			r.minISRChanges[e.Topic] = append(r.minISRChanges[e.Topic], minISRChange{e.at, parseMinISR(old)})
		}
	}
	connect, _ := r.Setting("", "zookeeper.connect")
	roles, _ := r.Setting("", "process.roles")
	r.ZooKeeper = connect != "" && strings.Trim(roles, "[]") == ""
}

// Setting returns the value of a setting for a topic, or the level of a feature,
// at the end of the period. It follows Kafka's order of precedence. If brokers
// disagree, the lowest id decides.
func (r *Report) Setting(topic, name string) (string, bool) {
	layers := []map[string]string{r.settings[scope{broker: unknown, features: true}], r.settings[scope{topic: topic, broker: unknown}]}
	var brokers, others []map[string]string
	for _, n := range r.Nodes {
		layers = append(layers, r.settings[scope{broker: n.ID}])
		if n.Broker {
			brokers = append(brokers, n.Config)
		} else {
			others = append(others, n.Config)
		}
	}
	layers = append(layers, r.settings[scope{broker: unknown}])
	for _, layer := range append(append(layers, brokers...), others...) {
		if value := layer[name]; value != "" && value != "null" {
			return value, true
		}
	}
	return "", false
}

// milliseconds returns a broker setting, or the given default.
func (r *Report) milliseconds(name string, standard int64) int64 {
	value, _ := r.Setting("", name)
	if n, err := strconv.ParseInt(value, 10, 32); err == nil && n > 0 {
		return n
	}
	return standard
}

// sessionTimeout returns how long the controller can take to notice a crash.
func (r *Report) sessionTimeout() int64 {
	if r.ZooKeeper {
		return r.milliseconds("zookeeper.session.timeout.ms", 18*second) * 9 / 8
	}
	return r.milliseconds("broker.session.timeout.ms", 9*second) * 9 / 8
}

// minISRChange is a change of min.insync.replicas from an old value.
type minISRChange struct {
	at  int64
	old int
}

// parseMinISR returns Kafka's default for an unknown value.
func parseMinISR(value string) int {
	n, _ := strconv.Atoi(value)
	return max(n, 1)
}

// lowerMinISR returns the lower of lowest and the setting in config. Zero is unknown.
func lowerMinISR(lowest int, config map[string]string) int {
	if value, ok := config[minISRSetting]; ok && (lowest == 0 || parseMinISR(value) < lowest) {
		return parseMinISR(value)
	}
	return lowest
}

// lowestMinISR returns the lowest min.insync.replicas that a topic may have had
// since the given time. Operators often raise the setting after an incident, so
// the final value is not enough. A value that the logs do not show for that time
// and that leader counts as 1.
func (r *Report) lowestMinISR(topic string, leader int32, since int64) int {
	lowest, cached := r.minISR[topic]
	if !cached {
		value, _ := r.Setting(topic, minISRSetting)
		lowest = parseMinISR(value)
		r.minISR[topic] = lowest
	}
	if lowest == 1 {
		return 1
	}
	changes := r.minISRChanges[topic]
	overridden := r.settings[scope{topic: topic, broker: unknown}][minISRSetting] != ""
	// A start logs the broker's defaults and, in KRaft mode, every topic's overrides.
	n, created := r.in.nodes[leader], r.in.creations[topic]
	started := n != nil && n.firstConfigAt != 0 && n.firstConfigAt <= since+minSkew
	if !r.Metadata && len(changes) == 0 && (created == nil || created.at > since+minSkew) && (!started || r.ZooKeeper) {
		return 1
	}
	// A topic that was created again does not inherit the old topic's settings.
	if overridden && created != nil && len(changes) > 0 && created.at > changes[len(changes)-1].at+minSkew {
		lowest = min(lowest, parseMinISR(created.Settings()[minISRSetting]))
	}
	if !overridden {
		changes = slices.Concat(changes, r.minISRChanges[""])
		if r.settings[scope{broker: unknown}][minISRSetting] == "" {
			if !started {
				return 1
			}
			for _, n := range r.in.nodes {
				if n.Broker && n.lowestMinISR > 0 {
					lowest = min(lowest, n.lowestMinISR)
				}
			}
		}
	}
	for _, c := range changes {
		if c.at > since {
			lowest = min(lowest, c.old)
		}
	}
	return lowest
}
