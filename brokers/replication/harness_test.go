package replication

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"mc/brokers/internal/jvm"
	"mc/kafkatest/replicatest"
)

// harness is a process that runs one cluster of Kafka's classes at a time.
type harness struct {
	t         *testing.T
	commands  *json.Encoder
	responses *json.Decoder

	state   clusterState // after the last command
	brokers map[replicatest.ID]*broker
	values  []string // The harness numbers the appended records from 1.
}

type clusterState struct {
	Refused    string
	Controller struct {
		Leader         replicatest.ID
		Epoch          int
		PartitionEpoch int `json:"partition_epoch"`
		ISR            []replicatest.ID
	}
	Brokers      []brokerState
	Acknowledged []int // the numbers of records
}

type brokerState struct {
	Role              string // stopped, started, follower or leader
	Request           string // the state of its AlterPartition request
	Leader, Epoch, HW int
	Flushed           int
	Waits             bool     // for a fetch response
	Log               [][2]int // the epoch and the number of each record
}

func startHarness(t *testing.T, release string) *harness {
	cmd, err := jvm.Command(release)
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = t.Output()
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := errors.Join(in.Close(), cmd.Wait()); err != nil {
			t.Errorf("the harness failed: %v", err)
		}
	})
	return &harness{t: t, commands: json.NewEncoder(in), responses: json.NewDecoder(out)}
}

func (h *harness) send(command any) {
	h.state = clusterState{}
	err := h.commands.Encode(command)
	if err == nil {
		err = h.responses.Decode(&h.state)
	}
	if err != nil {
		h.t.Fatalf("the harness gave no response to %v: %v", command, err)
	}
}

// take runs an action of the Kafka model, and reports whether Kafka has accepted it.
func (h *harness) take(action string, args ...any) bool {
	texts := make([]string, len(args))
	for i, arg := range args {
		texts[i] = fmt.Sprint(arg)
	}
	h.send(map[string]any{"rule": action, "args": texts})
	return h.state.Refused == ""
}

// newNode starts a new cluster with the controller, which replicatest creates first.
func (h *harness) newNode(env *replicatest.Env) replicatest.Node {
	if env.ID != replicatest.Controller {
		h.brokers[env.ID] = &broker{harness: h, env: env}
		return h.brokers[env.ID]
	}
	h.brokers, h.values = map[replicatest.ID]*broker{}, nil
	h.send(map[string]any{"start": map[string]any{
		"replicas": env.Brokers, "initial_replicas": env.Brokers, "min_isr": env.MinISR, "broker_min_isr": env.MinISR,
		"elr": true, "unclean": false, "fetch_records": 1, "checkpoints": true, "flush_each_write": false,
	}})
	c := &controller{harness: h, env: env}
	c.publish()
	return c
}
