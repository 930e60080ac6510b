package replicatest_test

import (
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

// bubble runs functions for one node. The node's clock advances only while such a function sleeps.
type bubble struct {
	work chan func()
	done chan struct{}
}

func newBubble(t *testing.T) *bubble {
	b := &bubble{make(chan func()), make(chan struct{})} // These channels are outside the bubble.
	go func() {
		defer close(b.done)
		synctest.Test(t, func(*testing.T) {
			for f := range b.work {
				f()
				synctest.Wait() // Every other goroutine of the node is now blocked.
				b.done <- struct{}{}
			}
		})
	}()
	return b
}

func (b *bubble) do(f func()) {
	b.work <- f
	<-b.done
}

func (b *bubble) close() {
	close(b.work)
	<-b.done
}

// The guide ends its quotation here.

const tickInterval = time.Second

// serve is code with a goroutine and a timer: a node whose logic is inside a select loop.
func serve(node replicatest.Node, inbox <-chan replicatest.Event) {
	ticker := time.NewTicker(tickInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
			node.Handle(replicatest.Tick{})
		case event, isOpen := <-inbox:
			if !isOpen {
				return
			}
			node.Handle(event)
		}
	}
}

// bubbleNode is the adapter of that code.
type bubbleNode struct {
	*bubble
	node  replicatest.Node
	inbox chan replicatest.Event
}

func (n *bubbleNode) Handle(event replicatest.Event) {
	n.do(func() {
		if event == (replicatest.Tick{}) {
			time.Sleep(tickInterval)
		} else {
			n.inbox <- event
		}
	})
}

func (n *bubbleNode) State() replicatest.State { return n.node.State() }

func (n *bubbleNode) Close() error {
	n.do(func() { close(n.inbox) })
	n.close()
	return nil
}

func inBubbles(t *testing.T, design rlog.Design) replicatest.Config {
	config := defaults(design)
	config.Walks, config.NoExhaustiveSearch = 20, true
	config.New = func(env *replicatest.Env) replicatest.Node {
		n := &bubbleNode{bubble: newBubble(t), node: design.New(env)}
		n.do(func() {
			n.inbox = make(chan replicatest.Event)
			go serve(n.node, n.inbox)
		})
		return n
	}
	return config
}

// The leader of this design changes its ISR only when its ticker fires.
func TestCodeWithGoroutinesAndTimers(t *testing.T) {
	testtier.Long(t)
	passes(t, inBubbles(t, rlog.Design{TimedISR: true}), "No violation")
	fails(t, inBubbles(t, rlog.Design{TimedISR: true, Bug: rlog.JoinsBelowHW}), "(every-hw-within-running-isr)", "tick b")
}

func TestGuideQuotesTheBubble(t *testing.T) {
	read := func(file string) string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return strings.ReplaceAll(string(text), "\r\n", "\n")
	}
	source := read("goroutines_test.go")
	quoted := source[strings.Index(source, "// bubble runs"):strings.Index(source, "\n// The guide ends")]
	if !strings.Contains(read("../../docs/your-code.md"), quoted) {
		t.Errorf("docs/your-code.md lacks this code:\n%s", quoted)
	}
}
