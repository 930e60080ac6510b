package replicatest_test

import (
	"slices"
	"strings"
	"testing"

	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

func TestOnlyQuiesceWaitsBeforeItsWrite(t *testing.T) {
	config := on(func(w *wrapper, e replicatest.Produce) {
		if s := w.State(); s.HW < len(s.Log) { // A write that overlaps another one blocks all later writes.
			w.counter = 1
		}
		if w.counter == 0 {
			w.node.Handle(e)
		}
	}).config()
	if steps := replicatest.Search(config); !slices.Equal(steps, []string{"produce b1", "settle"}) {
		t.Errorf("the search finds %q", steps)
	}
	t.Setenv("MC_STEPS", "min-isr 2; produce b1; settle")
	fails(t, config, "never acknowledges a new write")
	t.Setenv("MC_STEPS", "min-isr 2; produce b1; quiesce")
	passes(t, config)
}

type heartbeat struct{ count int }

// beater is a node of a cluster in which each tick changes the metadata.
type beater struct {
	replicatest.Node
	env   *replicatest.Env
	beats int
}

func (b *beater) Handle(event replicatest.Event) {
	switch e := event.(type) {
	case replicatest.Tick:
		b.env.Call(replicatest.Controller, heartbeat{})
	case replicatest.Request:
		if e.Message == (heartbeat{}) {
			b.beats++
			b.env.Publish(heartbeat{b.beats})
			return
		}
	case replicatest.Metadata:
		if _, ok := e.Message.(heartbeat); ok {
			return
		}
	case replicatest.Timeout:
		return
	}
	b.Node.Handle(event)
}

func TestStallNeedsAWrite(t *testing.T) {
	config := small(rlog.Design{})
	config.New = func(env *replicatest.Env) replicatest.Node { return &beater{Node: rlog.Design{}.New(env), env: env} }
	for _, recovery := range []string{"settle", "quiesce"} {
		t.Setenv("MC_STEPS", "tick b2; produce b1; "+recovery)
		passes(t, config)
	}
	t.Setenv("MC_STEPS", strings.Repeat("produce b1; ", 32)+"settle")
	fails(t, config, "cannot add one")
}
