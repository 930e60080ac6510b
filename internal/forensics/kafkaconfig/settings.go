package kafkaconfig

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
)

// Names of the settings in a Group.
const (
	Factor     = "replication.factor"
	MinISR     = "min.insync.replicas"
	Unclean    = "unclean.leader.election.enable"
	Acks       = "acks"
	ELR        = "eligible.leader.replicas.version"
	Flush      = "log.flush.interval.messages"
	Selector   = "replica.selector.class"
	Controller = "controller"
)

// Controller modes.
const (
	ZooKeeper = "zookeeper"
	KRaft     = "kraft"
)

const (
	defaultFactor    = "default.replication.factor"
	topicFlush       = "flush.messages"
	metadataVersion  = "metadata.version"
	protocolVersion  = "inter.broker.protocol.version"
	messageFormat    = "log.message.format.version"
	processRoles     = "process.roles"
	zookeeperConnect = "zookeeper.connect"
	autoCreate       = "auto.create.topics.enable"

	offsetsFactor     = "offsets.topic.replication.factor"
	transactionFactor = "transaction.state.log.replication.factor"
	transactionMinISR = "transaction.state.log.min.isr"
	shareFactor       = "share.coordinator.state.topic.replication.factor"
	shareMinISR       = "share.coordinator.state.topic.min.isr"

	software = "the release"
	hosting  = "the platform"
)

var (
	// topicSettings may differ between groups. They are in order of their effect on safety.
	topicSettings = []string{Unclean, Acks, MinISR, Factor, Flush, ELR, Selector}
	// criticalSettings are the broker settings without which mc gives no verdict.
	criticalSettings = []string{defaultFactor, MinISR, Unclean}
	internalSettings = []string{offsetsFactor, transactionFactor, transactionMinISR, shareFactor, shareMinISR}
	// clusterSettings determine the release, the controller mode and the internal topics.
	clusterSettings = append([]string{metadataVersion, protocolVersion, messageFormat, processRoles, zookeeperConnect}, internalSettings...)
	// serverSettings occur only in the configuration of a server.
	serverSettings = []string{"broker.id", "node.id", "log.dirs", "advertised.listeners", "advertised.host.name", "controller.quorum.voters", processRoles}

	synonyms = map[string]string{defaultFactor: Factor, topicFlush: Flush, "message.format.version": messageFormat, "request.required.acks": Acks}

	brokerName = lazyregexp.New(`^(log\.(retention|segment|flush|cleaner|cleanup|message|roll)\.|num\.(partitions|io|network|replica|recovery)|replica\.|` +
		`offsets\.topic\.|transaction\.state\.|inter\.broker\.|auto\.(create|leader)\.|delete\.topic\.|zookeeper\.connect$|default\.replication\.factor$)`)
	dottedName = lazyregexp.New(`^[a-z][a-z0-9]*(\.[a-z0-9_-]+)+$|^(listeners|retries)$`)
	plainValue = lazyregexp.New(`^[\w.$-]{1,200}$`)
	separators = strings.NewReplacer(".", "", "_", "", "-", "")
)

func canonical(name string) string { return cmp.Or(synonyms[name], name) }

// relevant reports whether a setting affects the assessment.
func relevant(name string) bool {
	return slices.Contains(topicSettings, canonical(name)) || slices.Contains(clusterSettings, canonical(name))
}

// brokerOnly reports whether a setting identifies a broker's configuration.
func brokerOnly(name string) bool {
	return slices.Contains(serverSettings, name) || brokerName.MatchString(name)
}

// squash removes the differences between minInsyncReplicas, min_insync_replicas and the like.
func squash(name string) string { return separators.Replace(strings.ToLower(name)) }

// spellings maps the squashed name of each relevant setting to its name in Kafka.
var spellings = func() map[string]string {
	m := map[string]string{}
	for _, name := range slices.Concat(topicSettings, clusterSettings, []string{defaultFactor, topicFlush}) {
		m[squash(name)] = name
	}
	for _, name := range []string{"kafkaversion", "mskversion", "confluentversion", "confluentpackageversion"} {
		m[name] = software
	}
	return m
}()

// level orders the sources of a value by precedence.
type level int

const (
	inferred level = iota - 1
	static
	dynamicCluster
	dynamicBroker
	argument
)

// entry is one definition of a setting.
type entry struct {
	Value
	level  level
	origin source // 0 for a default
	// problem says why the value is unreadable. It is reported only if the value is needed.
	problem error

	// These fields are set for a value that topics inherit.
	roles   role    // of the node that has the value
	unseen  role    // nodes that read the setting, but that the input does not show
	ignored bool    // the node does not read the setting
	rivals  []entry // the different values of other nodes
}

// unreadable returns the entry for a setting whose value is unknown.
func unreadable(name, place, why string) entry {
	return entry{Value: Value{From: place}, problem: fmt.Errorf("%s: cannot read %s: %s, or add %[2]s=VALUE to the command", place, name, why)}
}

// parseEntry validates a relevant setting. Errors omit the value, which may contain a secret.
func parseEntry(p Property) entry {
	text, want := strings.ToLower(p.Value), ""
	oneOf := func(choices ...string) {
		if !slices.Contains(choices, text) {
			want = strings.Join(choices, " or ")
		}
	}
	switch canonical(p.Name) {
	case Factor, MinISR, Flush, offsetsFactor, transactionFactor, transactionMinISR, shareFactor, shareMinISR:
		n, err := strconv.ParseInt(text, 10, 64)
		if text = strconv.FormatInt(n, 10); err != nil || n < 1 {
			want = "a positive integer"
		}
	case Unclean:
		oneOf("true", "false")
	case ELR:
		oneOf("0", "1")
	case Acks:
		if text == "-1" {
			text = "all"
		}
		oneOf("all", "1", "0")
	case Selector:
		if text = p.Value; !plainValue.MatchString(text) {
			want = "a class name"
		}
	case metadataVersion, protocolVersion, messageFormat:
		if text = parsed(text).Name; text == "" {
			want = "a version"
		}
	}
	switch {
	case want == "":
		return entry{Value: Value{Text: text, From: p.Place}}
	case strings.ContainsAny(p.Value, "${%<"):
		return unreadable(p.Name, p.Place, "the value is a variable or a template; give the .env or .tfvars file or the rendered configuration")
	case unquote(p.Value) != p.Value:
		return unreadable(p.Name, p.Place, "Kafka reads the quotes as part of the value; remove them")
	case strings.Contains(p.Value, "#"):
		return unreadable(p.Name, p.Place, "Kafka reads the comment as part of the value; move the comment to its own line")
	}
	return unreadable(p.Name, p.Place, "the value must be "+want+"; correct it")
}

// compareSafety orders two values of a setting, the less safe one first.
func compareSafety(name, a, b string) int {
	numeric := cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
	switch name {
	case Unclean, Selector:
		return cmp.Compare(b, a)
	case Flush:
		if a != "" && b != "" {
			return -numeric
		}
	case software, metadataVersion, protocolVersion, messageFormat:
		return slices.Compare(parsed(a).numbers, parsed(b).numbers)
	}
	return numeric
}
