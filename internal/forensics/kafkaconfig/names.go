package kafkaconfig

import (
	"slices"
	"strings"
	"unicode"

	"github.com/agnivade/levenshtein"
)

// A likeness relates a name in a file, such as kafka_site_min_insync_replicas, to a setting.
type likeness struct {
	setting string   // empty if the name resembles no setting
	prefix  []string // the words before the name of the setting
	exact   bool     // the remaining words spell the name of the setting
}

// nicknames are the squashed informal names of settings.
var nicknames = map[string]string{
	"minisr": MinISR, "insyncreplicas": MinISR, "minimuminsyncreplicas": MinISR,
	"uncleanleaderelection": Unclean, "uncleanleaderelections": Unclean, "uncleanelection": Unclean, "uncleanelections": Unclean,
	"uncleanleaderelectionenabled": Unclean, "flushintervalmessages": Flush,
}

var (
	// otherProducts are words that assign a name to software other than the brokers.
	otherProducts = strings.Fields(`connect connector ksql ksqldb schema registry rest control streams mirror mirrormaker mm2 storage
		checkpoints heartbeats syncs cruise reporter metrics exporter license balancer link tier telemetry audit security monitoring
		controlcenter kafkastore scala cli agent repo errors ui operator chart provider client clients spring under at hdfs dfs cassandra`)
	// otherScopes are words that assign a name to particular topics.
	otherScopes = strings.Fields("topic topics offset offsets transaction transactions share internal metadata")
	// plainWords do not change the meaning of a name.
	plainWords = strings.Fields("kafka msk cfg config broker brokers server cluster default producer")
)

// words splits a name in snake case, camel case or dotted form into lower-case words.
func words(name string) []string {
	var spaced strings.Builder
	previous := ' '
	for _, c := range name {
		if unicode.IsUpper(c) && unicode.IsLower(previous) {
			spaced.WriteByte(' ')
		}
		if previous = c; !unicode.IsLetter(c) && !unicode.IsDigit(c) {
			c = ' '
		}
		spaced.WriteRune(unicode.ToLower(c))
	}
	return strings.Fields(spaced.String())
}

func anyOf(words, set []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return slices.Contains(set, word) })
}

// resemble finds the setting that the longest suffix of a name spells, or nearly spells.
func resemble(name string) likeness {
	const maxWords, maxTypos = 7, 2
	all := words(name)
	first := max(0, len(all)-maxWords)
	for i := first; i < len(all); i++ {
		suffix := strings.Join(all[i:], "")
		if setting := spellings[suffix]; setting != "" {
			return likeness{setting, all[:i], true}
		}
		if setting := nicknames[suffix]; setting != "" {
			return likeness{setting, all[:i], false}
		}
	}
	for i := first; i < len(all); i++ {
		suffix := strings.Join(all[i:], "")
		for _, setting := range criticalSettings {
			want := squash(setting)
			if max(len(want)-len(suffix), len(suffix)-len(want)) <= maxTypos && levenshtein.ComputeDistance(suffix, want) <= maxTypos {
				return likeness{setting, all[:i], false}
			}
		}
	}
	return likeness{}
}

// ofBrokers reports whether the name can configure the brokers as a whole.
func (l likeness) ofBrokers() bool {
	return l.setting != "" && !anyOf(l.prefix, otherProducts) && !anyOf(l.prefix, otherScopes)
}

// plain reports whether the name can only mean the setting.
func (l likeness) plain() bool {
	return l.exact && !slices.ContainsFunc(l.prefix, func(word string) bool { return !slices.Contains(plainWords, word) })
}
