package small_test

import (
	"fmt"

	"mc/model/small"
)

type server uint8

func (s server) String() string { return fmt.Sprintf("s%d", uint8(s)) }

func Example() {
	var state struct {
		Voters  small.Set8[server]
		Waiting small.Queue[server, [3]server]
		Leader  small.Option[server]
	}
	fmt.Println(state.Voters, state.Waiting, state.Leader)

	state.Voters = state.Voters.With(0).With(2) // A set operation returns a new set.
	state.Waiting.Push(2)                       // A queue operation modifies the queue.
	state.Waiting.Push(1)
	state.Leader = small.Some(state.Waiting.Pop())
	fmt.Println(state.Voters, state.Waiting, state.Leader)
	// Output:
	// {} [] none
	// {s0, s2} [s1] s2
}
