package replicatest

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

type eventKind uint8

const (
	noEvent eventKind = iota // Config.New is running.
	produceEvent
	fetchEvent
	lagEvent
	tickEvent
	metadataEvent
	requestEvent
	responseEvent
	timeoutEvent
	crashEvent
	powerFailureEvent
	restartEvent
	expireEvent
	reconnectEvent
	electEvent
	minISREvent
)

// input is a comparable form of Event.
type input struct {
	kind             eventKind
	peer, preferred  ID
	n                uint8 // the index of a value, a brokerSet, the entries to keep, or a min ISR
	message, request ref
}

func (s *store) event(in input) Event {
	switch in.kind {
	case produceEvent:
		return Produce{valueNames[in.n]}
	case fetchEvent:
		return Fetch{}
	case lagEvent:
		return Lag{brokerSet(in.n).members()}
	case tickEvent:
		return Tick{}
	case metadataEvent:
		return Metadata{s.message(in.message)}
	case requestEvent:
		return Request{in.peer, s.message(in.message)}
	case responseEvent:
		return Response{in.peer, s.message(in.message), s.message(in.request)}
	case timeoutEvent:
		return Timeout{s.message(in.request)}
	case crashEvent:
		return Crash{}
	case powerFailureEvent:
		return Crash{PowerFailure: true, Keep: int(in.n)}
	case restartEvent:
		return Restart{}
	case expireEvent:
		return Expire{in.peer}
	case reconnectEvent:
		return Reconnect{in.peer}
	case minISREvent:
		return SetMinISR{int(in.n)}
	default:
		return Elect{in.peer}
	}
}

// call is a request, or a request with its response.
type call struct {
	from, to          ID
	isOrphan          bool // The sender no longer waits for the response.
	request, response ref
}

// outcome is everything that one event makes a node do.
type outcome struct {
	state            ref // the node's next state, in store.views
	calls            []call
	reply, published ref
	acked            valueSet
	panicked         string
}

func (o *outcome) equal(p *outcome) bool {
	sameMessages := slices.Equal(o.calls, p.calls) && o.reply == p.reply && o.published == p.published
	return sameMessages && o.state == p.state && o.acked == p.acked && o.panicked == p.panicked
}

// instance is one of the user's nodes.
type instance struct {
	node Node
	env  *Env
}

// run gives the node an input, and reads its state. The input noEvent creates the node.
// The caller sets the state of the outcome.
func (x *instance) run(newNode func(*Env) Node, in input) (o *outcome, v view) {
	o = &outcome{}
	x.env.input, x.env.outcome = in, o
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case cannotCheck:
			panic(cause)
		default:
			*o = outcome{panicked: fmt.Sprintf("%v panics%s: %v", x.env.ID, panicSite(), cause)}
		}
	}()
	if in.kind != noEvent {
		x.node.Handle(x.env.store.event(in))
	} else if x.node = newNode(x.env); x.node == nil {
		stop("Config.New returns nil for %v", x.env.ID)
	}
	if in.kind == crashEvent || in.kind == powerFailureEvent {
		return o, view{}
	}
	return o, x.view()
}

func (x *instance) view() view {
	state := x.node.State()
	isBroker := func(b ID) bool { return b >= 1 && int(b) <= x.env.Brokers }
	if state.Leader != NoLeader && !isBroker(state.Leader) {
		stop("%v reports the leader %d, but the brokers are 1 to %d, and NoLeader is 0", x.env.ID, state.Leader, x.env.Brokers)
	}
	for _, b := range state.ISR {
		if !isBroker(b) {
			stop("%v reports the ISR member %d, but the brokers are 1 to %d", x.env.ID, b, x.env.Brokers)
		}
	}
	return x.env.store.viewOf(state)
}

// close releases the node and its files. It ignores errors, because a run can end in any state.
func (x *instance) close() {
	if x.env == nil {
		return
	}
	if closer, ok := x.node.(io.Closer); ok {
		_ = closer.Close()
	}
	if x.env.dir != "" {
		_ = os.RemoveAll(x.env.dir)
	}
	*x = instance{}
}

// panicSite returns the innermost place of a panic outside the runtime. Only a deferred function may call it.
func panicSite() string {
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers)])
	for frame, more := frames.Next(); more; frame, more = frames.Next() {
		if !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, "internal/") {
			return fmt.Sprintf(" at %s:%d", filepath.Base(frame.File), frame.Line)
		}
	}
	return ""
}

// nodes runs the user's code.
type nodes interface {
	// handle gives an input to a node in the given state. The input noEvent starts a new node.
	handle(id ID, state ref, in input) *outcome
	close()
}

// liveNodes gives every input to the code. It follows one run at a time, and cannot return to an earlier state.
type liveNodes struct {
	newNode   func(*Env) Node
	env       Env // the template for each node
	instances [maxBrokers + 1]instance
}

func (l *liveNodes) run(id ID, in input) (*outcome, view) {
	x := &l.instances[id]
	if in.kind == noEvent {
		x.close()
		env := l.env
		env.ID, x.env = id, &env
	}
	return x.run(l.newNode, in)
}

func (l *liveNodes) handle(id ID, _ ref, in input) *outcome {
	o, v := l.run(id, in)
	o.state = l.env.store.sharedView(v)
	return o
}

func (l *liveNodes) close() {
	for id := range l.instances {
		l.instances[id].close()
	}
}
