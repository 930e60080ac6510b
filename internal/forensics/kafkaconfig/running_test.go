package kafkaconfig

// This file follows the steps on a reference for several topics. model_test.go follows them on the Kafka model.

import (
	"cmp"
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
	elr, unclean          bool
	defaultFactor, minISR int
	topics                [3]runningTopic // the input omits the last one
}

// runningTopic is a topic with one partition.
type runningTopic struct {
	name             string
	replicas, minISR int    // minISR is 0 if the topic inherits it
	state            string // online, lagging, waiting or stranded
	unclean          bool   // the topic itself enables unclean election
	isProtected      bool   // the topic itself disables it
	isLowered        bool   // by the step for the topics that mc cannot name
}

func drawRunning(t *rapid.T) running {
	number := func(values ...int) int { return rapid.SampledFrom(values).Draw(t, "number") }
	c := running{release: rapid.SampledFrom([]string{"3.6", "3.7", "3.9", "4.0", "4.4"}).Draw(t, "release"), defaultFactor: 3, minISR: number(1, 2)}
	if c.minISR == 1 {
		c.defaultFactor = number(1, 3)
	}
	if c.metadata = c.release + "-IV1"; c.release >= "4" {
		c.metadata = rapid.SampledFrom([]string{"3.9-IV0", "4.0-IV0", c.metadata, c.metadata}).Draw(t, "metadata")
		c.elr = c.metadata >= "4.0-IV1" && rapid.Bool().Draw(t, "elr")
	}
	hasUnclean := c.release >= "3.9"
	c.unclean = hasUnclean && number(0, 0, 1) == 1
	for i, name := range []string{"a", "b", "omitted"} {
		states := []string{"online", "lagging", "waiting"}
		if c.elr && name != "omitted" {
			states = append(states, "stranded")
		}
		c.topics[i] = runningTopic{name: name, replicas: number(1, 2, 3), minISR: number(0, 1, 2, 3),
			state: rapid.SampledFrom(states).Draw(t, "state"), unclean: hasUnclean && name != "omitted" && number(0, 0, 1) == 1}
	}
	return c
}

func (c running) minISROf(t runningTopic) int { return cmp.Or(t.minISR, c.minISR) }

func (c running) rejectsWrites(t runningTopic) bool {
	return c.release < "3.7" && c.minISROf(t) > t.replicas
}

func (c running) files() []string {
	text := "Feature: metadata.version\tSupportedMaxVersion: " + c.release + "-IV1\tFinalizedVersionLevel: " + c.metadata + "\n"
	for _, t := range c.topics[:2] {
		var configs []string
		if t.minISR > 0 {
			configs = append(configs, fmt.Sprint(MinISR, "=", t.minISR))
		}
		if t.unclean {
			configs = append(configs, Unclean+"=true")
		}
		text += fmt.Sprintf("Topic: %s\tPartitionCount: 1\tReplicationFactor: %d\tConfigs: %s\n", t.name, t.replicas, strings.Join(configs, ","))
		state := cmp.Or(map[string]string{"waiting": "none\tIsr: 1\tElr: ", "stranded": "none\tIsr: \tElr: "}[t.state], "1\tIsr: 1\tElr: ")
		if c.elr && t.state == "waiting" {
			state = "none\tIsr: \tElr: 1"
		}
		text += fmt.Sprintf("\tTopic: %s\tPartition: 0\tLeader: %s\tLastKnownElr: \n", t.name, state)
	}
	node := fmt.Sprintf("node.id=1\nprocess.roles=broker,controller\n%s=%d\n%s=%d\n%s=%t\n", defaultFactor, c.defaultFactor, MinISR, c.minISR, Unclean, c.unclean)
	return []string{"tools.txt", text, "server.properties", node}
}

// steps returns the procedure that gives the cluster the recommended settings. The advice can omit unclean election.
func (c running) steps(t *rapid.T) []procedure.Step {
	d := Deployment{parsed(c.release), true, map[bool]string{true: "1", false: "0"}[c.elr]}
	mentionsUnclean := rapid.Bool().Draw(t, "unclean")
	var advice []Advice
	for _, g := range readPairs(t, c.release, c.files()...).Groups {
		line := ""
		switch factor, minISR := g.Settings[Factor].number(), g.Settings[MinISR].number(); {
		case d.Release.RejectsWrites(factor, minISR):
			line = fmt.Sprint(Factor, "=", minISR+1)
		case factor == 1:
			line = Factor + "=3 with " + MinISR + "=2"
		case minISR == 1:
			line = MinISR + "=2"
		case factor == 2:
			line = Factor + "=3"
		}
		if c.release >= "4" && !c.elr {
			line += " " + ELR + "=1"
		}
		if mentionsUnclean && g.Settings[Unclean].Text == "true" {
			line += " " + Unclean + "=false"
		}
		advice = append(advice, Advice{Target: g.Target, Topics: line})
	}
	return Steps(d, advice...)
}

var (
	reassignStep = regexp.MustCompile(`^Reassign the partitions of (.*) so that each has at least (\d)`)
	topicStep    = regexp.MustCompile(`^Set (\S+)=(\w+) for (?:the topic|each of the topics) ([^.]*)\.`)
	restoreStep  = regexp.MustCompile(`^Set min.insync.replicas=(\d) for each topic that you have noted`)
)

// follow carries out a step, and returns the harm that it does.
func (c *running) follow(step procedure.Step) error {
	before := *c
	if err := c.changeCluster(step); err != nil {
		return err
	}
	for i := range c.topics {
		t, old := &c.topics[i], before.topics[i]
		if err := c.changeTopic(t, step); err != nil {
			return err
		}
		setsMinISR := t.minISR != old.minISR || alterStep.MatchString(step.Command) && strings.Contains(step.Command, MinISR)
		isLower := c.minISROf(*t) < before.minISROf(old)
		switch {
		case setsMinISR && t.state != "online":
			return errors.New("the step changes min ISR before every replica is in sync")
		case isLower && (c.release < "3.7" || t.minISR != t.replicas):
			return fmt.Errorf("the step lowers the effective min ISR of %s", t.name)
		case c.rejectsWrites(*t) && !before.rejectsWrites(old):
			return fmt.Errorf("the topic %s rejects acks=all writes", t.name)
		}
	}
	if c.rejectsWrites(runningTopic{replicas: c.defaultFactor}) {
		return errors.New("a new topic rejects acks=all writes")
	}
	return nil
}

func (c *running) changeTopic(t *runningTopic, step procedure.Step) error {
	names := func(list string) bool { return slices.Contains(words(list), t.name) }
	reassign, set, restore := reassignStep.FindStringSubmatch(step.Text), topicStep.FindStringSubmatch(step.Text), restoreStep.FindStringSubmatch(step.Text)
	isOffline := t.state == "waiting" || t.state == "stranded"
	startsBrokers := strings.Contains(step.Command, "--unavailable-partitions") || strings.Contains(step.Text, "Start all replicas")
	switch {
	case startsBrokers && isOffline && (t.unclean || c.unclean && !t.isProtected):
		return errors.New("a stale replica can win an unclean election")
	case set != nil && set[1] == Unclean && names(set[3]):
		t.unclean, t.isProtected = false, true
	case strings.Contains(step.Command, "--election-type unclean") && t.state == "stranded":
		t.state = "lagging"
	case strings.Contains(step.Command, "--unavailable-partitions") && t.state == "stranded":
		return errors.New("the wait never ends")
	case strings.Contains(step.Command, "--unavailable-partitions") && isOffline:
		t.state = "lagging"
	case strings.Contains(step.Command, "--under-replicated-partitions") && !isOffline:
		t.state = "online"
	case reassign != nil && (names(reassign[1]) || strings.Contains(reassign[1], "existing topics")):
		if t.state != "online" {
			return errors.New("the tool refuses a broker that is down")
		}
		n, _ := strconv.Atoi(reassign[2])
		t.replicas = max(t.replicas, n)
	case set != nil && set[1] == MinISR && names(set[3]):
		t.minISR, _ = strconv.Atoi(set[2])
	case strings.HasSuffix(step.Command, MinISR+"=N") && strings.Contains(step.Command, "TOPIC") && c.minISROf(*t) > t.replicas:
		t.minISR, t.isLowered = t.replicas, true
	case restore != nil && t.isLowered:
		t.minISR, _ = strconv.Atoi(restore[1])
	}
	return nil
}

func (c *running) changeCluster(step procedure.Step) error {
	if isDynamic := alterStep.MatchString(step.Command); isDynamic || editStep.MatchString(step.Text) {
		values := assignments(step.Text + " " + step.Command)
		c.defaultFactor = max(c.defaultFactor, Value{Text: values[Factor]}.number())
		c.minISR = max(c.minISR, Value{Text: values[MinISR]}.number())
		c.unclean = c.unclean && !(isDynamic && values[Unclean] == "false")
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
	return nil
}

// TestStepsHarmNoPartition follows the steps on random clusters. Following them backwards must do harm at times.
func TestStepsHarmNoPartition(t *testing.T) {
	harmed := 0
	proptest.Check(t, func(t *rapid.T) {
		start := drawRunning(t)
		steps, c, backwards := start.steps(t), start, start
		for i, step := range steps {
			if err := c.follow(step); err != nil {
				t.Fatalf("step %d: %v in %v", i+1, err, steps)
			}
			if backwards.follow(steps[len(steps)-1-i]) != nil {
				harmed++
			}
		}
		for i, topic := range c.topics {
			isAdvised, old := topic.name != "omitted", start.topics[i]
			if isAdvised && (c.minISROf(topic) < 2 || topic.replicas < 3 || c.elr != (c.release >= "4")) {
				t.Fatalf("the topic is %v after %v", topic, steps)
			}
			isChanged := !start.rejectsWrites(old) && (topic.replicas != old.replicas || c.minISROf(topic) != start.minISROf(old))
			if isChanged && (c.minISROf(topic) >= topic.replicas || c.minISROf(topic) < min(2, start.minISROf(old))) {
				t.Fatalf("the topic %v has become %v after %v", old, topic, steps)
			}
		}
	})
	if harmed == 0 {
		t.Error("the reference accepts the steps in reverse order")
	}
}
