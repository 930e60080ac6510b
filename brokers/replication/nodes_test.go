package replication

import (
	"slices"
	"strings"

	"mc/kafkatest/replicatest"
)

// These messages stand for Kafka's, which stay inside the harness.
type (
	metadata       struct{ partitionEpoch, minISRChanges int }
	fetch          struct{ number int }
	alterPartition struct{ process int }
	registration   struct{}
)

type controller struct {
	*harness
	env           *replicatest.Env
	minISRChanges int
}

func (c *controller) Handle(event replicatest.Event) {
	switch e := event.(type) {
	case replicatest.Expire:
		c.take("Fence", e.Broker)
	case replicatest.Reconnect:
		c.take("Unfence", e.Broker)
	case replicatest.Elect:
		if slices.Contains(c.state.Controller.ISR, e.Broker) { // The harness would otherwise leave the partition without a leader.
			c.take("Elect", e.Broker)
		}
	case replicatest.SetMinISR:
		c.take("ChangeMinIsr", e.Value)
		c.minISRChanges++
	case replicatest.Request:
		c.serve(e)
	}
	c.publish()
}

func (c *controller) serve(request replicatest.Request) {
	switch request.Message {
	case registration{}:
		c.take("Register", request.From)
		c.take("Unfence", request.From)
	case alterPartition{c.brokers[request.From].process}:
		c.take("AlterPartition", request.From)
	default: // The sender has crashed since.
		c.take("LateAlterPartition")
	}
	c.env.Reply(request.Message)
}

func (c *controller) publish() {
	c.env.Publish(metadata{c.state.Controller.PartitionEpoch, c.minISRChanges})
}

func (c *controller) State() replicatest.State {
	s := c.state.Controller
	return replicatest.State{Leader: s.Leader, Epoch: s.Epoch, ISR: s.ISR}
}

type broker struct {
	*harness
	env       *replicatest.Env
	process   int // counts the crashes
	lastFetch fetch
	isCalling bool // The broker's AlterPartition request is on replicatest's network.
	waiting   []write
}

// write is a Produce request that waits for the high watermark to reach end.
type write struct{ number, end int }

func (b *broker) own() brokerState { return b.state.Brokers[b.env.ID-1] }

func (b *broker) leads() bool { return b.own().Role == "leader" }

// leader returns the broker from which b fetches, or NoLeader.
func (b *broker) leader() replicatest.ID {
	if b.own().Role != "follower" {
		return replicatest.NoLeader
	}
	return replicatest.ID(b.own().Leader)
}

func (b *broker) Handle(event replicatest.Event) {
	id := b.env.ID
	switch e := event.(type) {
	case replicatest.Produce:
		if b.leads() && b.take("Produce", id) {
			b.values = append(b.values, e.Value)
			b.waiting = append(b.waiting, write{len(b.values), len(b.own().Log)})
		}
	case replicatest.Fetch:
		if b.leader() != replicatest.NoLeader {
			b.lastFetch.number++
			b.env.Call(b.leader(), b.lastFetch)
		}
	case replicatest.Request:
		b.serve(b.brokers[e.From], e.Message.(fetch))
	case replicatest.Response:
		b.receive(e.Request)
	case replicatest.Timeout:
		b.take("LoseAnswer", id)
		b.take("Resend", id)
		b.isCalling = false
	case replicatest.Lag:
		b.shrink(e.Followers)
	case replicatest.Metadata:
		b.take("Learn", id)
	case replicatest.Tick:
		if b.own().Role != "started" {
			b.take("Checkpoint", id)
		}
	case replicatest.Crash:
		b.crash(e)
	case replicatest.Restart:
		b.take("Start", id)
		b.env.Call(replicatest.Controller, registration{})
	}
	b.completeWrites()
	if b.own().Request == "requested" && !b.isCalling {
		b.isCalling = true
		b.env.Call(replicatest.Controller, alterPartition{b.process})
	}
}

// serve drops an outdated fetch, because the harness builds a fetch only when it delivers it.
func (b *broker) serve(follower *broker, request fetch) {
	if request != follower.lastFetch || follower.leader() != b.env.ID {
		return
	}
	if follower.own().Waits {
		b.take("LoseFetch", follower.env.ID)
	}
	if b.take("Fetch", follower.env.ID) {
		b.env.Reply(request)
	}
}

func (b *broker) receive(request any) {
	switch request {
	case alterPartition{b.process}:
		b.take("AlterPartitionAnswer", b.env.ID)
		b.isCalling = false
	case b.lastFetch:
		if b.own().Waits {
			b.take("Respond", b.env.ID)
		}
	}
}

func (b *broker) shrink(lagging []replicatest.ID) {
	if !b.leads() {
		return
	}
	var names []string
	for _, follower := range lagging {
		b.take("LagTimeout", b.env.ID, follower)
		names = append(names, follower.String())
	}
	b.take("ProposeShrink", b.env.ID, strings.Join(names, "+"))
}

func (b *broker) crash(e replicatest.Crash) {
	if e.PowerFailure {
		b.take("PartialCrash", b.env.ID, max(e.Keep, b.own().Flushed))
	} else {
		b.take("Kill", b.env.ID)
	}
	b.process++
	b.isCalling = false
}

// completeWrites does the work of Kafka's produce purgatory. Kafka can respond to a committed write with an error.
func (b *broker) completeWrites() {
	if !b.leads() {
		b.waiting = nil
	}
	for len(b.waiting) > 0 && b.waiting[0].end <= b.own().HW {
		number := b.waiting[0].number
		b.waiting = b.waiting[1:]
		if b.take("AckCheck", b.env.ID, number); slices.Contains(b.state.Acknowledged, number) {
			b.env.Ack(b.values[number-1])
		}
	}
}

func (b *broker) State() replicatest.State {
	own := b.own()
	s := replicatest.State{Leader: replicatest.ID(own.Leader), Epoch: own.Epoch, HW: own.HW}
	for offset, entry := range own.Log {
		value := b.values[entry[1]-1]
		s.Log = append(s.Log, replicatest.Record{Epoch: entry[0], Value: value})
		if offset < own.HW {
			s.Readable = append(s.Readable, value)
		}
	}
	return s
}
