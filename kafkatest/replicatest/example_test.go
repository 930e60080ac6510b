package replicatest_test

import (
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"testing"

	"mc/kafkatest/replicatest"
)

// hastyNode has a bug: broker 1 always leads, and commits each write without replicating it.
type hastyNode struct {
	env    *replicatest.Env
	log    []replicatest.Record
	values []string
}

func newHastyNode(env *replicatest.Env) replicatest.Node {
	if env.ID == replicatest.Controller {
		env.Publish("b1 leads")
	}
	return &hastyNode{env: env}
}

func (n *hastyNode) Handle(event replicatest.Event) {
	if write, ok := event.(replicatest.Produce); ok && n.env.ID == 1 {
		n.log = append(n.log, replicatest.Record{Value: write.Value})
		n.values = append(n.values, write.Value)
		n.env.Ack(write.Value)
	}
}

func (n *hastyNode) State() replicatest.State {
	if n.env.ID == replicatest.Controller {
		return replicatest.State{Leader: 1, ISR: []replicatest.ID{1, 2, 3}}
	}
	return replicatest.State{Leader: 1, Log: slices.Clone(n.log), HW: len(n.log), Readable: slices.Clone(n.values)}
}

// headlinePrinter stands in for the *testing.T of a test. It prints the first line of the result.
type headlinePrinter struct{ testing.TB }

func (headlinePrinter) Helper()             {}
func (headlinePrinter) Name() string        { return "TestReplication" }
func (p headlinePrinter) Error(args ...any) { p.Log(args...) }

func (headlinePrinter) Log(args ...any) {
	headline, _, _ := strings.Cut(fmt.Sprint(args...), "\n")
	fmt.Println(headline)
}

func Example() {
	defer enterTempDir()() // Check saves the counterexample under the working directory.

	replicatest.Check(headlinePrinter{}, replicatest.Config{New: newHastyNode})
	// Output: FAILS (1 step)  The high watermark never exceeds a running ISR member's log end offset
}

// enterTempDir changes to a new directory, and returns a function that leaves and removes it.
func enterTempDir() (leave func()) {
	must := func(err error) {
		if err != nil {
			log.Fatal(err)
		}
	}
	previous, err := os.Getwd()
	must(err)
	dir, err := os.MkdirTemp("", "example")
	must(err)
	must(os.Chdir(dir))
	return func() {
		must(os.Chdir(previous))
		must(os.RemoveAll(dir))
	}
}
