package replicatest

import (
	"fmt"
	"os"
)

// ID identifies a node. The brokers are 1 to [Env.Brokers], and the [Controller] is 0.
type ID uint8

const (
	// Controller is the ID of the controller.
	Controller ID = 0
	// NoLeader is the [State.Leader] of a node that knows of no leader.
	NoLeader ID = 0
)

// String returns a name such as "b1".
func (id ID) String() string {
	if id == Controller {
		return "the controller"
	}
	return fmt.Sprintf("b%d", uint8(id))
}

// Node is the interface that your code implements for one broker, or for the controller of a
// partition. [Check] sends each node events, and reads its state to check the guarantees.
//
// Nodes must share no memory, and the same events must always have the same effects. If a node is
// an [io.Closer], Check closes it when its run ends, even if it has crashed.
type Node interface {
	// Handle processes an event completely. To refuse an event, do nothing.
	Handle(Event)
	// State reports the node's state without changing it. It is not called between Crash and Restart.
	State() State
}

// Fingerprinter is an optional interface of a [Node]. It tells the exhaustive search which states
// of the node are equal.
//
// By default, the search compares everything that a node's fields reach, except functions,
// channels, the [Env] and fields with the tag `mc:"-"`. A node with state elsewhere, such as in
// files, needs this method or [Config.NoExhaustiveSearch].
type Fingerprinter interface {
	// Fingerprint returns a value with all data that affects the node's behavior. The search
	// compares that value as it would the node. The search also calls Fingerprint on a broker that
	// has crashed.
	Fingerprint() any
}

// State is the part of a node's state on which [Check] checks the guarantees. [Node.State] returns
// it.
type State struct {
	Leader ID  // the leader as this node knows it, or NoLeader
	Epoch  int // the leader epoch as this node knows it

	ISR []ID // the in-sync replicas; only the controller sets this field

	// The other fields are only for a broker.
	Log      []Record // from offset 0, including unflushed records
	HW       int      // the high watermark: the number of committed entries of Log
	Readable []string // the values that a consumer can read from this broker, from offset 0
}

// Record is an entry of a broker's log. An entry whose Value came from no [Produce] event is a
// control record.
type Record struct {
	Epoch int    // the epoch of the leader that first wrote the record
	Value string // the Value of the Produce event
}

// Event is an input that [Check] passes to [Node.Handle]. It has one of the following types.
//
//   - A broker gets [Produce], [Fetch], [Lag], [Tick], [Metadata], [Request], [Response],
//     [Timeout], [Crash] and [Restart].
//   - The controller gets [Request], [Expire], [Reconnect], [Elect] and [SetMinISR].
type Event interface{ isEvent() }

// Produce is the event of a producer that writes Value with acks=all. Any broker can get it, even
// one that is not the leader. The broker may call [Env.Ack] now, later or never.
type Produce struct{ Value string }

// Fetch is the event that tells a follower to fetch from its leader, with [Env.Call]. If an earlier
// call still has no response, that call has timed out. Any running broker can get the event, even
// the leader.
type Fetch struct{}

// Lag is the event that tells a leader that Followers have not caught up for too long, so that it
// may remove them from the ISR. They may be outside the ISR already.
type Lag struct{ Followers []ID }

// Tick tells a broker to do its periodic work, such as a flush or a checkpoint.
type Tick struct{}

// Metadata is the event that gives a broker the last Message that the controller passed to
// [Env.Publish]. The broker may have received the same message before.
type Metadata struct{ Message any }

// Request is the event that delivers a broker's [Env.Call] to the called node. To respond, call
// [Env.Reply] before Handle returns.
type Request struct {
	From    ID  // the broker that made the call
	Message any // the message of the call
}

// Response is the event that delivers an [Env.Reply] to the broker that made the call. The broker's
// leader or epoch may have changed since that call.
type Response struct {
	From    ID  // the node that replied
	Message any // the message of the reply
	Request any // the message of the call
}

// Timeout is the event that tells a broker that its call to the controller will get no response.
// Request is the message of that call. The controller may have applied the call.
type Timeout struct{ Request any }

// Crash is the event that stops a broker. The broker must forget everything that is not on its
// disk.
type Crash struct {
	// PowerFailure reports that the broker loses unflushed data too.
	PowerFailure bool

	// Keep is the number of log entries that survive a power failure. If the broker has flushed
	// more entries, it keeps all the flushed ones.
	Keep int
}

// Restart is the event that starts a broker after a [Crash]. If the broker calls the controller,
// for example to register, it gets the response in the same step. [Metadata] follows later.
type Restart struct{}

// Expire tells the controller that a broker's session has expired. The broker may still be running.
type Expire struct{ Broker ID }

// Reconnect tells the controller that a broker with an expired session sends heartbeats again.
// The broker has not crashed.
type Reconnect struct{ Broker ID }

// Elect tells the controller that an operator wants Broker to become the leader. That broker may be
// ineligible.
type Elect struct{ Broker ID }

// SetMinISR tells the controller that an operator has changed min.insync.replicas. It needs
// [Config.MinISRChanges]. The controller must publish the value, because the brokers get no such
// event, and [Env.MinISR] does not change.
type SetMinISR struct{ Value int }

func (Produce) isEvent()   {}
func (Fetch) isEvent()     {}
func (Lag) isEvent()       {}
func (Tick) isEvent()      {}
func (Metadata) isEvent()  {}
func (Request) isEvent()   {}
func (Response) isEvent()  {}
func (Timeout) isEvent()   {}
func (Crash) isEvent()     {}
func (Restart) isEvent()   {}
func (Expire) isEvent()    {}
func (Reconnect) isEvent() {}
func (Elect) isEvent()     {}
func (SetMinISR) isEvent() {}

// Env is a node's only connection to the rest of the cluster. Call its methods
// only while [Config.New] or [Node.Handle] runs, and from one goroutine at a time.
//
// A message can be any value of up to 1 MiB without functions or channels. The receiver gets a deep
// copy. A pointer that implements error is not copied, so that errors.Is works.
type Env struct {
	ID      ID  // the ID of this node
	Brokers int // the number of brokers
	MinISR  int // min.insync.replicas at the start of the run

	store   *store
	input   input    // the event that the node is handling
	outcome *outcome // its effects
	dir     string
}

// Call sends a message from a broker to another broker or to the [Controller]. The receiver gets a
// [Request] event, and its reply arrives as a [Response] event. The network may delay or lose
// either.
func (e *Env) Call(to ID, message any) {
	if e.ID == Controller || to == e.ID || int(to) > e.Brokers {
		stop("%v calls %v, but only a broker can call, and only the controller or another of the %d brokers", e.ID, to, e.Brokers)
	}
	e.outcome.calls = append(e.outcome.calls, call{from: e.ID, to: to, request: e.store.addMessage(message)})
}

// Reply responds to the [Request] that the node is handling. The caller gets the message in a
// [Response] event.
func (e *Env) Reply(message any) {
	if e.input.kind != requestEvent {
		stop("%v calls Env.Reply outside a Request event; respond at once, or not at all", e.ID)
	}
	e.outcome.reply = e.store.addMessage(message)
}

// Publish sets the controller's metadata, which the brokers later get in a [Metadata] event. A
// broker gets only the latest message, so it can miss one. Publishing an unchanged message has no
// effect.
func (e *Env) Publish(message any) {
	if e.ID != Controller {
		stop("%v calls Env.Publish, which is only for the controller", e.ID)
	}
	e.outcome.published = e.store.addMessage(message)
}

// Ack tells the producer that the write of a [Produce] event with this value has succeeded. A
// repeated call has no effect.
func (e *Env) Ack(value string) { e.outcome.acked |= valueSetOf(value) }

// PreferredLeader lets [Check] vary the outcome of elections. It returns the broker that the
// controller should choose, if the current event causes an election that this broker may win. The
// result is often [NoLeader]. A controller that elects in a fixed order can ignore it.
func (e *Env) PreferredLeader() ID { return e.input.preferred }

// Dir returns a directory for this node's files. It starts empty, survives crashes, and is removed
// when the run ends.
func (e *Env) Dir() string {
	if e.dir == "" {
		dir, err := os.MkdirTemp("", "replicatest")
		if err != nil {
			stop("%v", err)
		}
		e.dir = dir
	}
	return e.dir
}
