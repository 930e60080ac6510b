// Package replicatest checks that your own Kafka-style replication code loses no committed record.
//
// Wrap a broker and the controller in a [Node], and call [Check] in a test:
//
//	func TestReplication(t *testing.T) {
//		replicatest.Check(t, replicatest.Config{New: newNode, Crashes: 2, PowerFailures: 1})
//	}
//
// Check simulates the network, the clock and the faults. It checks only the [State] that the nodes
// report, so their messages and their design can differ from Kafka's. The guide is docs/your-code.md.
//
// # Phases
//
//  1. Saved failures, [Config.Traces] and mc's built-in traces run as fault schedules.
//  2. Seeded random walks follow.
//  3. A breadth-first search tries every order of steps within small bounds.
//
// The first two phases run each schedule on new nodes, and need only the interface. The search must
// recognize equal states; see [Fingerprinter]. It calls the code once for each state and event of a
// node. It returns to a state by giving a new node the same events, so it never copies a node.
//
// # Network
//
// A call to a broker arrives at once, late or never, whichever event has caused it, and so does its
// response. The caller gets no [Timeout]. The next call to the same broker cancels the response to
// an earlier one.
//
// A broker's calls to the controller arrive in order at any later time, and so do their responses.
// If either is lost, the broker gets a [Timeout]. A broker receives only the latest metadata, at
// any time.
//
// A crash drops a broker's calls to other brokers, and all responses to it. Its calls to the
// controller still arrive. The broker restarts only after its session has expired.
package replicatest
