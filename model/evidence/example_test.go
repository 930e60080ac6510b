package evidence_test

import (
	"fmt"

	"mc/model/evidence"
)

// A reader encodes each log line as a Fact, which the search matches against the
// lines that a step of the model would write.
func Example() {
	const elected = 1 // This kind of fact has two numbers: the leader and its epoch.

	// The line names the leader, but not the epoch.
	line := evidence.Line{Text: "node 2 is now the leader", Fact: evidence.Fact{elected, 2, evidence.Any}}

	for leader := int32(1); leader <= 2; leader++ {
		step := evidence.Observation{{Stream: line.Stream, Fact: evidence.Fact{elected, leader, 5}}}
		fmt.Printf("electing node %d in epoch 5 explains the line: %t\n", leader, line.Fact.Says(&step[0].Fact))
	}
	// Output:
	// electing node 1 in epoch 5 explains the line: false
	// electing node 2 in epoch 5 explains the line: true
}
