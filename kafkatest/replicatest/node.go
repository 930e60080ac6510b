package replicatest

import (
	"fmt"
	"os"
)

// ID names a node. The brokers are 1 to [Env.Brokers].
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

// Node is one broker or the controller of a partition.
//
// Nodes must share no memory, and the same events must always have the same effects.
// If a node is an [io.Closer], it is closed when its run ends, even if it has crashed.
type Node interface {
	// Handle processes an event completely. To refuse an event, do nothing.
	Handle(Event)
	// State reports the node's state without changing it. It is not called between Crash and Restart.
	State() State
}

// Fingerprinter is a node that tells the exhaustive search which of its states are equal.
//
// By default, the search compares everything that a node's fields reach, except functions, channels,
// the [Env] and fields with the tag `mc:"-"`. A node with state elsewhere, such as in files, needs this
// method or [Config.NoExhaustiveSearch].
type Fingerprinter interface {
	// Fingerprint returns a value with all data that affects the node's behavior.
	// The search compares that value as it would the node. It also asks a broker that has crashed.
	Fingerprint() any
}

// State is the part of a node's state on which the guarantees are checked.
type State struct {
	Leader ID  // the leader as this node knows it, or NoLeader
	Epoch  int // the leader epoch as this node knows it

	ISR []ID // only for the controller

	// The other fields are only for a broker.
	Log      []Record // from offset 0, including unflushed records
	HW       int      // the high watermark: the number of committed entries of Log
	Readable []string // the values that a consumer can read from this broker, from offset 0
}

// Record is an entry of a log. An entry whose Value came from no [Produce] event is a control record.
type Record struct {
	Epoch int // of the leader that first wrote the record
	Value string
}

// Event is one of the following types.
//
//   - A broker gets [Produce], [Fetch], [Lag], [Tick], [Metadata], [Request], [Response], [Timeout], [Crash] and [Restart].
//   - The controller gets [Request], [Expire], [Reconnect], [Elect] and [SetMinISR].
type Event interface{ isEvent() }

// Produce is a write with acks=all. Any broker can get it. Call [Env.Ack] now, later or never.
type Produce struct{ Value string }

// Fetch tells a follower to call its leader. An earlier call that is still unanswered has timed out.
type Fetch struct{}

// Lag tells a leader that followers have not caught up for too long. They may be outside the ISR already.
type Lag struct{ Followers []ID }

// Tick tells a broker to do its periodic work, such as a flush or a checkpoint.
type Tick struct{}

// Metadata has the last message that the controller has published. It may repeat what the broker knows.
type Metadata struct{ Message any }

// Request is a broker's call. Respond with [Env.Reply], before Handle returns.
type Request struct {
	From    ID
	Message any
}

// Response is the reply to a call. The broker's leader or epoch may have changed since that call.
type Response struct {
	From    ID
	Message any
	Request any // the message of the call
}

// Timeout says that a call to the controller gets no response. The controller may have applied it.
type Timeout struct{ Request any }

// Crash stops a broker, which must forget everything that is not on its disk.
type Crash struct {
	// PowerFailure says that unflushed data is lost too. The log then keeps
	// its first Keep entries, or its flushed entries if those are more.
	PowerFailure bool
	Keep         int
}

// Restart starts a broker after a crash. A call to the controller, such as a registration,
// gets its response in the same step. Metadata follows later.
type Restart struct{}

// Expire tells the controller that a broker's session has expired. The broker may still be running.
type Expire struct{ Broker ID }

// Reconnect tells the controller that a broker with an expired session sends heartbeats again.
// The broker has not crashed.
type Reconnect struct{ Broker ID }

// Elect tells the controller that an operator wants a broker to lead. The broker may be ineligible.
type Elect struct{ Broker ID }

// SetMinISR tells the controller that an operator has changed min.insync.replicas. It needs [Config.MinISRChanges].
// The controller must publish the value, because the brokers get no such event, and [Env.MinISR] does not change.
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
// A message can be any value without functions or channels. The receiver gets a deep copy.
type Env struct {
	ID      ID  // of this node
	Brokers int // the number of brokers
	MinISR  int // min.insync.replicas at the start of the run

	store   *store
	input   input    // the event that the node is handling
	outcome *outcome // its effects
	dir     string
}

// Call sends a request from a broker to another broker or to the [Controller].
func (e *Env) Call(to ID, message any) {
	if e.ID == Controller || to == e.ID || int(to) > e.Brokers {
		stop("%v calls %v, but only a broker can call, and only the controller or another of the %d brokers", e.ID, to, e.Brokers)
	}
	e.outcome.calls = append(e.outcome.calls, call{from: e.ID, to: to, request: e.store.addMessage(message)})
}

// Reply responds to the current [Request].
func (e *Env) Reply(message any) {
	if e.input.kind != requestEvent {
		stop("%v calls Env.Reply outside a Request event; respond at once, or not at all", e.ID)
	}
	e.outcome.reply = e.store.addMessage(message)
}

// Publish sets the controller's metadata, which each broker later gets in a [Metadata] event.
// Publishing an unchanged message has no effect.
func (e *Env) Publish(message any) {
	if e.ID != Controller {
		stop("%v calls Env.Publish, which is only for the controller", e.ID)
	}
	e.outcome.published = e.store.addMessage(message)
}

// Ack acknowledges the write of a value to its producer. A repeated call has no effect.
func (e *Env) Ack(value string) { e.outcome.acked |= valueSetOf(value) }

// PreferredLeader returns the broker that the controller should choose if the current event causes an
// election that this broker may win. It is often NoLeader. A controller with a fixed order can ignore it.
func (e *Env) PreferredLeader() ID { return e.input.preferred }

// Dir returns a directory for this node's files. It starts empty, survives crashes, and is removed when the run ends.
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
