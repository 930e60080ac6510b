package kafkaconfig

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/forensics/procedure"
	"mc/internal/test/proptest"
)

// running is a reference for the effect of an operator's actions on the partitions of a cluster.
type running struct {
	release, metadata     string
	elr                   bool
	defaultFactor, minISR int
	topics                []*runningTopic // the input omits the last one
}

// runningTopic is a topic with one partition.
type runningTopic struct {
	name             string
	replicas, minISR int    // minISR is 0 if the topic inherits it
	state            string // online, waiting or stranded
}

func drawRunning(t *rapid.T) *running {
	number := func(values ...int) int { return rapid.SampledFrom(values).Draw(t, "number") }
	c := &running{release: rapid.SampledFrom([]string{"3.6", "3.9", "4.1"}).Draw(t, "release"), defaultFactor: number(1, 3), minISR: 1}
	if c.metadata = c.release + "-IV1"; c.release == "4.1" {
		c.metadata = rapid.SampledFrom([]string{"3.9-IV0", "4.0-IV0", "4.1-IV1", "4.1-IV1"}).Draw(t, "metadata")
		c.elr = c.metadata == "4.1-IV1" && rapid.Bool().Draw(t, "elr")
	}
	for _, name := range []string{"a", "b", "omitted"} {
		states := []string{"online", "waiting"}
		if c.elr && name != "omitted" {
			states = append(states, "stranded")
		}
		c.topics = append(c.topics, &runningTopic{name, number(1, 2, 3), number(0, 1), rapid.SampledFrom(states).Draw(t, "state")})
	}
	return c
}

func (c *running) files() []string {
	text := "Feature: metadata.version\tSupportedMaxVersion: " + c.release + "-IV1\tFinalizedVersionLevel: " + c.metadata + "\n"
	for _, t := range c.topics[:2] {
		text += fmt.Sprintf("Topic: %s\tPartitionCount: 1\tReplicationFactor: %d\tConfigs: %s\n", t.name, t.replicas, strings.Repeat(MinISR+"=1", t.minISR))
		state := map[string]string{"online": "1\tIsr: 1\tElr: ", "waiting": "none\tIsr: 1\tElr: ", "stranded": "none\tIsr: \tElr: "}[t.state]
		if c.elr && t.state == "waiting" {
			state = "none\tIsr: \tElr: 1"
		}
		text += fmt.Sprintf("\tTopic: %s\tPartition: 0\tLeader: %s\tLastKnownElr: \n", t.name, state)
	}
	return []string{"tools.txt", text, "server.properties", fmt.Sprintf("node.id=1\nprocess.roles=broker,controller\ndefault.replication.factor=%d\n", c.defaultFactor)}
}

var (
	reassignStep = regexp.MustCompile(`^Reassign the partitions of (.*) so that each has at least (\d)`)
	topicStep    = regexp.MustCompile(`^Set min.insync.replicas=(\d) for (?:the topic|each of the topics) (.*)\.$`)
)

// follow carries out a step, and returns the harm that it does.
func (c *running) follow(step procedure.Step) error {
	for _, t := range c.topics {
		names := func(list string) bool { return slices.Contains(words(list), t.name) }
		reassign, set := reassignStep.FindStringSubmatch(step.Text), topicStep.FindStringSubmatch(step.Text)
		setsOwn := set != nil && names(set[2])
		switch {
		case strings.Contains(step.Command, "--election-type unclean") && t.state == "stranded":
			t.state = "online"
		case strings.Contains(step.Command, "--unavailable-partitions"):
			if t.state == "stranded" {
				return errors.New("the wait never ends")
			}
			t.state = "online"
		case reassign != nil && (names(reassign[1]) || strings.Contains(reassign[1], "existing topics")):
			if t.state != "online" {
				return errors.New("the tool refuses a broker that is down")
			}
			t.replicas, _ = strconv.Atoi(reassign[2])
		case (setsOwn || alterStep.MatchString(step.Command)) && c.elr && t.state != "online":
			return errors.New("the step strands a partition")
		case setsOwn:
			t.minISR, _ = strconv.Atoi(set[1])
		}
	}
	if editStep.MatchString(step.Text) || alterStep.MatchString(step.Command) {
		values := assignments(step.Text + step.Command)
		c.defaultFactor = max(c.defaultFactor, Value{Text: values[Factor]}.number())
		c.minISR = max(c.minISR, Value{Text: values[MinISR]}.number())
	}
	switch {
	case strings.HasSuffix(step.Command, "metadata.version=25") && c.metadata > "4.0-IV3":
		return errors.New("the command is a downgrade")
	case strings.HasSuffix(step.Command, "metadata.version=25"):
		c.metadata = "4.0-IV3"
	case strings.HasSuffix(step.Command, ELR+"=1") && c.metadata < "4.0-IV1":
		return errors.New("the metadata version lacks ELR")
	case strings.HasSuffix(step.Command, ELR+"=1"):
		c.elr = true
	}
	for _, t := range append(c.topics, &runningTopic{replicas: c.defaultFactor}) {
		if minISR := map[bool]int{true: c.minISR, false: t.minISR}[t.minISR == 0]; c.release < "3.7" && minISR > t.replicas {
			return fmt.Errorf("the topic %q rejects acks=all writes", t.name)
		}
	}
	return nil
}

// TestStepsHarmNoPartition follows the steps on random clusters. Following them backwards must do harm at times.
func TestStepsHarmNoPartition(t *testing.T) {
	harmed := 0
	proptest.Check(t, func(t *rapid.T) {
		c, line := drawRunning(t), MinISR+"=2"
		d := Deployment{parsed(c.release), true, map[bool]string{true: "1", false: "0"}[c.elr]}
		if c.release == "4.1" && !c.elr {
			line += " with " + ELR + "=1"
		}
		var advice []Advice
		for _, g := range readPairs(t, c.release, c.files()...).Groups {
			advice = append(advice, Advice{Target: g.Target, Topics: line})
		}
		steps, backwards := Steps(d, advice...), *c
		backwards.topics = []*runningTopic{new(*c.topics[0]), new(*c.topics[1]), new(*c.topics[2])}
		for i, step := range steps {
			if err := c.follow(step); err != nil {
				t.Fatalf("step %d: %v in %v", i+1, err, steps)
			}
			if backwards.follow(steps[len(steps)-1-i]) != nil {
				harmed++
			}
		}
		for _, topic := range c.topics[:2] {
			hasMinISR := topic.minISR == 2 || topic.minISR == 0 && c.minISR == 2
			if !hasMinISR || topic.replicas < 3 || topic.state != "online" || c.elr != (c.release == "4.1") {
				t.Fatalf("the topic is %v after %v", topic, steps)
			}
		}
	})
	if harmed == 0 {
		t.Error("the reference accepts the steps in reverse order")
	}
}

// TestStepsThatApply looks for phrases in order. A leading "!" forbids the phrase anywhere.
func TestStepsThatApply(t *testing.T) {
	const (
		strimzi = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec: {kafka: {metadataVersion: 3.9-IV0, config: {min.insync.replicas: 1}}}\n"
		topic   = "Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=1\n"
		offline = topic + "\tTopic: a\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: \t"
		raise   = MinISR + "=2"
	)
	for _, test := range []struct{ name, text, elr, advice, phrases string }{
		{"k.yaml", strimzi, "1", raise, "no partition is offline; Reassign; spec.kafka.config of the Kafka resource (k.yaml:2); !.sh; !Restart; !metadata"},
		{"k.yaml", strimzi, "0", ELR + "=1", "spec.kafka.metadataVersion; irreversible; Enable the feature; !.sh"},
		{"k.yaml", "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec: {replicas: 1}", "1", raise, "spec.configOverrides.server; overrides the edit; !.sh"},
		{"k.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {topicName: a, replicas: 3, config: {min.insync.replicas: 1}}", "1", raise,
			"definition of a (k.yaml:3); !.sh; !Reassign"},
		{"m.tf", "resource \"aws_msk_configuration\" \"a\" {\n server_properties = \"min.insync.replicas=1\"\n}", "0", raise, "Amazon MSK (m.tf:1); !.sh; !controller"},
		{"t.sh", "kafka-topics.sh --create --topic a --replication-factor 3 --config min.insync.replicas=1", "0", raise, "Reassign; definition of a; --entity-name a"},
		{"t", topic, "1", raise, "--unavailable-partitions; --entity-name a; !Reassign; !metadata"},
		{"t", topic, "1", "acks=all", "every producer; !Wait"},
		{"t", topic, "0", ELR + "=1", "If the cluster's metadata version; irreversible; " + ELR},
		{"t", offline + "Elr: 2\tLastKnownElr: 1", "1", raise, "start broker 2; --add-config; !unclean"},
		{"t", offline + "Elr: \tLastKnownElr: 1", "1", raise, "start broker 1; !unclean"},
		{"t", offline + "Elr: N/A\tLastKnownElr: N/A", "", raise, "start all replicas; !unclean"},
		{"t", offline + "Elr: \tLastKnownElr: ", "1", raise, "Start all replicas; --execute; unclean --topic a --partition 0; Wait; --add-config"},
		{"t", offline + "Elr: \tLastKnownElr: 1", "0", raise, ELR + "=1; Start all replicas; preferred; Wait; --add-config"},
		{"s.properties", "node.id=1\n", "0", transactionMinISR + "=2", "Reassign the partitions of __transaction_state; Restart; --entity-name __transaction_state"},
	} {
		target := readPairs(t, "4.1", test.name, test.text).Groups[0].Target
		all := fmt.Sprint(Steps(Deployment{parsed("4.1"), true, test.elr}, Advice{Target: target, Topics: test.advice}))
		rest := all
		for phrase := range strings.SplitSeq(test.phrases, "; ") {
			found := false
			if forbidden, isForbidden := strings.CutPrefix(phrase, "!"); isForbidden {
				found = !strings.Contains(all, forbidden)
			} else {
				_, rest, found = strings.Cut(rest, phrase)
			}
			if !found {
				t.Errorf("%q: expected %q in %s", test.text, phrase, all)
			}
		}
	}
}

func TestStepsLowerNoDefault(t *testing.T) {
	const broker = "node.id=1\nprocess.roles=broker\ndefault.replication.factor=5\n"
	for _, test := range []struct {
		release      string
		files        []string
		advice, want string
	}{
		{"3.6", []string{"b", broker}, MinISR + "=2", "Set default.replication.factor=5 and min.insync.replicas=2 in"},
		{"3.9", []string{"b", broker + MinISR + "=3", "t.sh", "kafka-topics.sh --create --topic a --replication-factor 1"},
			Factor + "=3 " + MinISR + "=2", "Set min.insync.replicas=2 for the topic a"},
	} {
		target := readPairs(t, test.release, test.files...).Groups[0].Target
		steps := fmt.Sprint(Steps(Deployment{parsed(test.release), true, "0"}, Advice{Target: target, Topics: test.advice}))
		if !strings.Contains(steps, test.want) || strings.Contains(steps, "Set min.insync.replicas=2 in the configuration") {
			t.Errorf("%q: got %s, want %s", test.files, steps, test.want)
		}
	}
}
