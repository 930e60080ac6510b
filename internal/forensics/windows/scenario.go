package windows

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"mc/internal/forensics/kafkaconfig"
	"mc/model/kafka"
)

// scenario is one choice for everything that the logs leave open at the start of an interval.
type scenario struct {
	constants map[string]string
	assumed   []string // the choices that the user must know about
	brokers   ids      // b1, b2, ...
	minISRs   []change // the changes of min.insync.replicas during the interval
}

func (s scenario) with(set map[string]string, assumed ...string) scenario {
	merged := map[string]string{}
	maps.Copy(merged, s.constants)
	if generation, given := set["generation"]; given && generation != merged["generation"] {
		// A patch release belongs to one generation.
		delete(merged, kafka.Variants.VersionKey())
	}
	maps.Copy(merged, set)
	s.constants, s.assumed = merged, slices.Concat(s.assumed, assumed)
	return s
}

// releaseConstants selects a release in the model.
func releaseConstants(release string) (map[string]string, error) {
	if _, _, preset := kafka.Variants.Find(release); !preset {
		if parsed, err := kafkaconfig.ParseRelease(release); err == nil {
			release = parsed.Name
		}
	}
	meant, err := kafka.Variants.Resolve(release)
	if err != nil {
		return nil, err
	}
	set := map[string]string{"generation": meant.Name}
	maps.Copy(set, meant.Set)
	return set, nil
}

// settingsDelay allows for the settings of a new topic, which a node logs
// slightly after the topic's partitions.
const settingsDelay = 250 * time.Millisecond

func (v *interval) start() time.Time { return v.versions[v.first].source.Time.Add(settingsDelay) }
func (v *interval) end() time.Time   { return v.versions[v.last].source.Time }

// dueAt reports whether a change precedes a version.
func (x change) dueAt(m *metadata) bool { return !x.time.After(m.source.Time.Add(settingsDelay)) }

// minISR returns the value at the start of an interval, or 0 if it is unknown, and its changes.
func (c *Checker) minISR(topic string, v *interval) (int, []change) {
	value, changes := c.cluster.setting(topic, minISRSetting, v.start())
	changes = slices.DeleteFunc(changes, func(x change) bool { return x.time.After(v.end()) || positive(x.value) == 0 })
	value = cmp.Or(c.options.Set["min_insync_replicas"], value)
	return positive(value), c.cluster.withRepeats(topic, value, changes, v.start(), v.end().Add(settingsDelay))
}

// scenarios lists the scenarios of an interval, the most likely first.
func (c *Checker) scenarios(topic string, v *interval) (list []scenario) {
	stated, changes := c.minISR(topic, v)
	minISRs := []int{min(stated, len(v.brokers))}
	if stated == 0 {
		minISRs = []int{1, 2, 3}[:min(3, len(v.brokers))]
	}
	shared := searchBounds(v)
	shared["unclean_elections"] = strconv.Itoa(c.automaticUncleanElections(topic, v))
	for _, protocol := range c.protocols(v) {
		for _, minISR := range minISRs {
			shared["min_insync_replicas"] = strconv.Itoa(minISR)
			s := protocol.with(shared).with(c.options.Set)
			if stated == 0 && len(minISRs) > 1 {
				s.assumed = append(s.assumed, fmt.Sprintf("%s=%d", minISRSetting, minISR))
			}
			for _, leader := range v.initialLeaders() {
				s.brokers, s.minISRs = ids{leader}.with(v.brokers...), changes
				list = append(list, s)
			}
		}
	}
	return list
}

// initialLeaders lists the candidates for b1. Logs that start mid-life do not
// show who led before their first version.
func (v *interval) initialLeaders() ids {
	m, replicas := &v.versions[v.first], v.initialReplicas()
	switch {
	case !replicas.has(m.leader):
		return replicas
	case v.first > 0 || m.epoch == 0:
		return ids{m.leader}
	}
	return ids{m.leader}.with(replicas...)
}

// protocols lists the releases and features that may have written the logs.
func (c *Checker) protocols(v *interval) (list []scenario) {
	releases := []scenario{{constants: c.release}}
	if c.release == nil {
		releases = nil
		for _, name := range []string{"4.1", "3.9"} {
			if set, err := releaseConstants(name); err == nil && (!c.cluster.zooKeeper || name == "3.9") {
				releases = append(releases, scenario{}.with(set, "Kafka "+name))
			}
		}
	}
	for _, s := range releases {
		preset := s.constants["generation"]
		switch modes := kafka.Controllers(preset); {
		case len(modes) > 1 && c.cluster.zooKeeper:
			list = append(list, s.with(map[string]string{"controller": kafka.ZooKeeper}))
		case len(modes) > 1:
			if modes[0] != kafka.KRaft {
				s = s.with(map[string]string{"controller": kafka.KRaft})
			}
			list = append(list, s, s.with(map[string]string{"shrink_bumps_leader_epoch": "on"}, "a metadata.version before 3.6"))
		case strings.HasPrefix(preset, "4."):
			list = append(list, c.withELR(s, v)...)
		default:
			list = append(list, s)
		}
	}
	return list
}

// withELR applies the ELR feature to a Kafka 4 release.
func (c *Checker) withELR(s scenario, v *interval) []scenario {
	on, off := s, s.with(map[string]string{"elr": "off"})
	offByDefault := s.constants["generation"] == "4.0"
	if offByDefault {
		on, off = s.with(map[string]string{"generation": "4.0-elr"}), s
	}
	level, _ := c.cluster.setting("", elrFeature, v.end())
	switch {
	case positive(level) > 0 || slices.ContainsFunc(v.versions[v.first:v.last+1], func(m metadata) bool { return len(m.elr) > 0 }):
		return []scenario{on}
	case level != "":
		return []scenario{off}
	case offByDefault:
		return []scenario{off, on.with(nil, "ELR enabled")}
	}
	if version, _ := c.cluster.setting("", "metadata.version", v.end()); version != "" { // The logs list the features.
		return []scenario{off, on.with(nil, "ELR enabled")}
	}
	return []scenario{on, off.with(nil, "ELR disabled")}
}

// automaticUncleanElections counts the elections from outside the ISR and ELR
// that the controller may have started by itself.
func (c *Checker) automaticUncleanElections(topic string, v *interval) (n int) {
	for i := v.first + 1; i <= v.last; i++ {
		was, is := &v.versions[i-1], &v.versions[i]
		if is.leader < 0 || is.epoch == was.epoch || len(is.isr) > 1 || was.isr.has(is.leader) || was.elr.has(is.leader) {
			continue
		}
		// An operator can request an unclean election only for an offline partition.
		neverOffline := was.leader >= 0 && was.isr != nil && is.epoch == was.epoch+1
		if enabled, _ := c.cluster.setting(topic, uncleanSetting, is.source.Time); neverOffline || strings.EqualFold(enabled, "true") {
			n++
		}
	}
	return min(n, kafka.MaxLeaderEpoch-1)
}
