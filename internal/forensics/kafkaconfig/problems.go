package kafkaconfig

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// A Problem is a harmful setting that needs no search to be recognized.
type Problem struct {
	Blocks string // the writes that cannot succeed, as a clause; empty if the setting risks data loss
	Text   string
	Change string
	Topic  string // the topic whose own setting must change; empty if the change concerns the nodes
}

// internalTopic is a topic that the brokers create for themselves.
type internalTopic struct {
	name, content, blocked string
	factor                 string // the name of the setting; its default is 3
	minISR                 string // the name of the setting; its default is 2. If empty, the topic has the broker defaults.
	major, minor           int    // the first release that has the topic
}

var internalTopics = []internalTopic{
	{"__consumer_offsets", "committed consumer offsets", "no consumer can commit offsets", offsetsFactor, "", 0, 8},
	{"__transaction_state", "the state of transactions", "no transaction can start", transactionFactor, transactionMinISR, 0, 11},
	{"__share_group_state", "the state of share groups", "no share group can save its state", shareFactor, shareMinISR, 4, 1},
}

// Internal reports whether a setting configures an internal topic.
func Internal(name string) bool { return slices.Contains(internalSettings, name) }

// capsMinISR reports whether the leader lowers min.insync.replicas to the replication factor (KAFKA-15583).
func (r Release) capsMinISR() bool { return !r.Before(3, 7) }

// RejectsWrites reports whether a partition rejects every acks=all write.
func (r Release) RejectsWrites(factor, minISR int) bool { return minISR > factor && !r.capsMinISR() }

func (v Value) number() int {
	n, _ := strconv.Atoi(v.Text) // An absent value counts as 0.
	return n
}

// InternalProblems checks the internal topics under the given broker settings.
func InternalProblems(release Release, settings map[string]Value) (problems []Problem) {
	for _, t := range internalTopics {
		problems = append(problems, t.problems(release, settings, nil, false)...)
	}
	return problems
}

// problems checks one internal topic, whose own settings replace those of the brokers.
// inherited selects the risks of the broker defaults too.
func (t internalTopic) problems(release Release, settings, own map[string]Value, inherited bool) (problems []Problem) {
	if release.Before(t.major, t.minor) {
		return nil
	}
	factor := cmp.Or(settings[t.factor], Value{"3", KafkaDefault, true})
	minISRName, minISR := MinISR, settings[MinISR]
	if t.minISR != "" {
		minISRName, minISR = t.minISR, cmp.Or(settings[t.minISR], Value{"2", KafkaDefault, true})
	}
	if override, exists := own[MinISR]; exists {
		minISRName, minISR = MinISR, override
	}
	if release.RejectsWrites(factor.number(), minISR.number()) {
		problems = append(problems, Problem{Blocks: t.blocked,
			Text:   fmt.Sprintf("%s=%s (%s) exceeds the replication factor of %s, so %s.", minISRName, minISR.Text, minISR.From, t.name, t.blocked),
			Change: fmt.Sprintf("%s=%d", t.factor, max(3, minISR.number()))})
	}
	loss := func(cause, from, setting, value string) {
		p := Problem{Text: fmt.Sprintf("%s %s (%s), so it can lose %s.", t.name, cause, from, t.content), Change: setting + "=" + value}
		if _, isOwn := own[setting]; isOwn {
			p.Topic = t.name
		}
		problems = append(problems, p)
	}
	if factor.number() == 1 {
		loss("has one replica", factor.From, t.factor, "3")
	}
	if minISR.number() == 1 && (inherited || t.minISR != "") {
		loss("accepts writes that only one broker has", minISR.From, minISRName, "2")
	}
	hasBrokerDefaults := inherited && t.minISR == ""
	if unclean := cmp.Or(own[Unclean], settings[Unclean]); hasBrokerDefaults && unclean.Text == "true" {
		loss("allows unclean leader election", unclean.From, Unclean, "false")
	}
	return problems
}

// checkInternalTopics checks the internal topics that the input does not list itself.
func (r *reader) checkInternalTopics(c *Cluster, inherited map[string]entry) error {
	settings := map[string]Value{}
	for _, name := range internalSettings {
		s := settingNamed(name)
		e := r.inherit(s, r.deployment, true)
		r.explainInherited(s, e)
		switch {
		case e.problem != nil && e.From == CommandLine:
			return e.problem
		case e.problem != nil && !r.shapesInternalTopic(name):
		case e.problem != nil:
			r.warn("mc cannot read %s (%s), so it did not check that internal topic. Add %[1]s=VALUE to the command.", name, location(e.From))
			for i := range c.Groups {
				c.Groups[i].Unknown = append(c.Groups[i].Unknown, name)
			}
		case e.Text != "":
			settings[name] = e.Value
		}
	}
	for _, name := range []string{MinISR, Unclean} {
		if value := r.overridden[name]; value != "" {
			settings[name] = parseEntry(Property{name, value, CommandLine}).Value
		} else if r.sawBroker {
			settings[name] = inherited[name].Value
		}
	}
	if r.overridden[Controller] == KRaft || inherited[Controller].Text == KRaft {
		if r.release.Before(3, 9) { // KAFKA-12670
			delete(settings, Unclean)
		}
	}
	for _, t := range internalTopics {
		if r.showsFactor(t.name) {
			continue
		}
		r.problems = append(r.problems, t.problems(r.release, settings, r.overridesOf(t), r.sawBroker && !c.hasDefaults)...)
		if factor, stated := settings[t.factor]; stated || t.minISR == "" && r.platform == nil {
			r.checkBrokerCount(t.name, t.blocked, t.factor, cmp.Or(factor, Value{"3", KafkaDefault, true}))
		}
	}
	return nil
}

// overridesOf returns the settings that the input shows for an internal topic itself.
func (r *reader) overridesOf(t internalTopic) map[string]Value {
	topic := r.topics.byName[t.name]
	if topic == nil {
		return nil
	}
	own := map[string]Value{}
	for _, name := range []string{MinISR, Unclean} {
		if e := r.choose(name, r.ownValues(topic, settingNamed(name))); e.Text != "" {
			own[name] = e.Value
		}
	}
	return own
}

// showsFactor reports whether the input has the replication factor of a topic. The output of kafka-configs does not.
func (r *reader) showsFactor(topic string) bool {
	t := r.topics.byName[topic]
	return t != nil && len(t.values[Factor]) > 0
}

// shapesInternalTopic reports whether a setting belongs to an internal topic that the release has and the input does not list.
func (r *reader) shapesInternalTopic(name string) bool {
	return slices.ContainsFunc(internalTopics, func(t internalTopic) bool {
		isUnlisted := !r.showsFactor(t.name) && !r.release.Before(t.major, t.minor)
		return isUnlisted && (t.factor == name || t.minISR == name)
	})
}

// countBrokers records the size of a cluster. Of several clusters, the largest counts.
func (r *reader) countBrokers(n int, at string) {
	if n > r.brokers.number() {
		r.brokers = Value{Text: strconv.Itoa(n), From: at}
	}
}

// checkBrokerCount checks that the cluster has enough brokers to create a topic.
func (r *reader) checkBrokerCount(topic, blocked, setting string, factor Value) {
	if r.brokers.Text == "" || factor.number() <= r.brokers.number() {
		return
	}
	text := fmt.Sprintf("Kafka cannot create %s: %s=%s (%s) exceeds the number of brokers, %s (%s).",
		topic, setting, factor.Text, factor.From, r.brokers.Text, r.brokers.From)
	if r.brokers.Assumed {
		r.warn("%s Ignore this warning if more brokers run elsewhere.", text)
		return
	}
	r.problems = append(r.problems, Problem{Blocks: blocked, Text: text, Change: "the number of brokers to at least " + factor.Text})
}
