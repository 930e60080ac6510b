package kafkaconfig

// This file runs the printed steps as a script of the Kafka model, with a write between any two of them.

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/base/collect"
	"mc/internal/forensics/procedure"
	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
	kafkamodel "mc/model/kafka"
	"mc/model/kafka/script"
	"mc/model/schedule"
)

// A course is the script of one partition while an operator follows the steps.
type course struct {
	schedule.Script
	release string
	set     map[string]string
	writes  []int    // the numbers of the steps that expect an acknowledgment
	during  []string // the operator's last step before each write

	stopped, held []int
	fast          []int // the brokers that copy a new replica at once
}

func (s *course) add(format string, args ...any) {
	s.Steps = append(s.Steps, schedule.Step{Command: schedule.Line(fmt.Sprintf(format, args...))})
}

// try adds a step whose expectation may fail.
func (s *course) try(command, key string, values ...string) {
	s.Steps = append(s.Steps, schedule.Step{Command: schedule.Line(command), Optional: true, Expect: []schedule.Want{{Key: key, Values: values}}})
}

// write adds an acks=all write, which succeeds if no request is waiting after the brokers have settled.
func (s *course) write(after string) {
	s.add("settle")
	s.try(fmt.Sprint("produce acks=all values=w", len(s.writes)), "error", "none")
	s.writes, s.during = append(s.writes, len(s.Steps)), append(s.during, after)
	s.add("settle")
	s.try("look", "waiting")
}

// begin starts from an acknowledged record, and brings the partition into its drawn state.
func begin(c running, t runningTopic) *course {
	s := &course{release: c.release, set: map[string]string{"replicas": "4", "initial_replicas": strconv.Itoa(t.replicas),
		"min_insync_replicas": strconv.Itoa(c.minISROf(t)), "elr": "off"}}
	if c.elr {
		s.set["elr"], s.set["recovery"] = "on", "last-leader"
	}
	s.write("nothing")
	survivors := map[string]int{"online": t.replicas, "lagging": max(1, t.replicas-1), "waiting": 0}[t.state]
	for b := t.replicas; b > survivors; b-- {
		s.add("kill b%d", b)
		s.add("fence b%d", b)
		s.stopped = append(s.stopped, b)
		s.write("the outage")
	}
	return s
}

// follow adds what the partition sees of a step, which took its topic from one state to another.
// The brokers return in a random order, and slow new replicas copy nothing until the operator waits for them.
func (s *course) follow(t *rapid.T, step procedure.Step, old, now runningTopic, oldMinISR, minISR int) {
	switch {
	case strings.Contains(step.Command, "--unavailable-partitions") && old.state == "waiting",
		strings.Contains(step.Command, "--under-replicated-partitions"):
		for _, b := range rapid.Permutation(s.stopped).Draw(t, "returns") {
			s.add("restart b%d", b)
			s.add("settle")
		}
		s.stopped = nil
	case now.replicas > old.replicas:
		var all []string
		for b := 1; b <= now.replicas; b++ {
			if all = append(all, fmt.Sprint("b", b)); b > old.replicas && !slices.Contains(s.fast, b) {
				s.add("hold b%d", b)
				s.held = append(s.held, b)
			}
		}
		s.add("reassign to=%s", strings.Join(all, ","))
	case strings.HasSuffix(step.Command, "--verify"):
		for _, b := range s.held {
			s.add("release b%d", b)
		}
		s.held = nil
	case minISR != oldMinISR:
		s.add("min-isr %d", minISR)
	case strings.HasPrefix(step.Text, "Restart"):
		b := rapid.IntRange(1, now.replicas).Draw(t, "restarted") // The model has too few leader epochs for all brokers.
		s.add("shut-down b%d", b)
		s.add("settle")
		s.add("stop b%d", b)
		if now.replicas > minISR {
			s.write(step.Text)
		}
		s.add("restart b%d", b)
	}
	s.write(step.Text)
}

// harm plays the script, and returns the first write that fails after the previous one has succeeded, or a lost record.
// The first writes belong to the outage.
func (s *course) harm(t *rapid.T, first int) error {
	language := script.Language()
	variants := kafkamodel.Template.Variants
	release, err := variants.Resolve(s.release)
	if err != nil {
		t.Fatal(err)
	}
	set := collect.Merged(language.Defaults(s.Script), release.Set, s.set, map[string]string{variants.Key(): release.Name})
	m, values, err := kafkamodel.Template.Build(set)
	if err != nil {
		t.Fatal(err)
	}
	play := func() *schedule.Run[kafkamodel.State] {
		run, err := language.Play(m, values, s.Script)
		if err != nil {
			t.Fatal(err)
		}
		return run
	}
	run := play()
	if run.Failure != nil {
		t.Fatalf("%v in %v with %v", run.Failure, s.Steps, s.set)
	}
	var acknowledged []string
	for i, step := range s.writes {
		isBlocked := slices.ContainsFunc(run.Skipped, func(f schedule.Failure) bool { return f.Step >= step && f.Step <= step+2 })
		if !isBlocked {
			acknowledged = append(acknowledged, fmt.Sprint("w", i))
		} else if i >= first && slices.Contains(acknowledged, fmt.Sprint("w", i-1)) {
			return fmt.Errorf("%q blocks writes", s.during[i])
		}
	}
	s.Steps = append(s.Steps, schedule.Step{Command: schedule.Line("look"), Expect: []schedule.Want{{Key: "sees", Values: acknowledged}}})
	if lost := play().Failure; lost != nil && len(s.stopped) == 0 {
		return lost
	}
	return nil
}

// harmOnModel follows the steps for one topic of a cluster.
func harmOnModel(t *rapid.T, c running, topic int, fast []int, steps []procedure.Step) error {
	s := begin(c, c.topics[topic])
	s.fast = fast
	first := len(s.writes)
	for _, step := range steps {
		old := c
		_ = c.follow(step) // Only the model judges the step.
		s.follow(t, step, old.topics[topic], c.topics[topic], old.minISROf(old.topics[topic]), c.minISROf(c.topics[topic]))
	}
	return s.harm(t, first)
}

func TestStepsHarmNoPartitionOfTheModel(t *testing.T) {
	testtier.Long(t)
	proptest.Check(t, func(t *rapid.T) {
		c, topic := drawRunning(t), rapid.IntRange(0, 2).Draw(t, "topic")
		for i := range c.topics { // TestStepsHarmNoPartition covers the recovery by hand.
			c.topics[i].state = strings.Replace(c.topics[i].state, "stranded", "waiting", 1)
		}
		steps := c.steps(t)
		fast := rapid.SliceOfN(rapid.IntRange(2, 4), 0, 2).Draw(t, "fast")
		if err := harmOnModel(t, c, topic, fast, steps); err != nil {
			t.Fatalf("%v: %v in %v", c.topics[topic], err, steps)
		}
	})
}

// Without the step that lowers min ISR, the reassignment blocks the writes.
func TestModelCatchesABlockingReassignment(t *testing.T) {
	testtier.Long(t)
	proptest.Check(t, func(t *rapid.T) {
		c := running{release: rapid.SampledFrom([]string{"3.7", "3.9"}).Draw(t, "release"), metadata: "3.7-IV1", defaultFactor: 3, minISR: 2}
		c.topics = [3]runningTopic{{name: "a", replicas: 1, minISR: 2, state: "online"}, {name: "b", replicas: 3, state: "online"}, {state: "online"}}
		steps := slices.DeleteFunc(c.steps(t), func(step procedure.Step) bool { return strings.Contains(step.Text, procedure.WhyLower) })
		if err := harmOnModel(t, c, 0, nil, steps); err == nil || !strings.HasPrefix(err.Error(), `"Reassign`) {
			t.Fatalf("got %v", err)
		}
	})
}
