// Package urgent selects the traces that a restricted search of the Kafka model tries.
//
// Messages arrive at once, and a fenced broker is cut off. Sessions expire only after a commit,
// and only a fenced broker fails. A later record goes only to a leader that has lost a committed one.
package urgent

import (
	"reflect"

	"mc/model"
	"mc/model/kafka/internal/protocol"
	"mc/model/profile"
	"mc/model/transition"
)

// Rules restrict the Kafka model.
var Rules = &profile.Restriction{
	State:  reflect.TypeFor[protocol.State](),
	Urgent: []string{"Respond", "Lookup", "Learn", "AlterPartition", "AlterPartitionAnswer", "Restart"},
	Allows: allows,
	Score:  score,
}

func allows(state transition.Ptr, action string, args [len(model.Args{})]uint8) bool {
	s, b := transition.As[protocol.State](state), int(args[0])
	c := &s.Controller
	switch action {
	case "Learn", "Fetch", "ProposeShrink", "Shrink":
		return !c.Fenced.Has(b)
	case "Produce":
		return !c.Fenced.Has(b) && (s.Used.Records == 0 || lacksCommitted(s, b))
	case "Kill", "LossyCrash":
		return c.Fenced.Has(b)
	case "Fence":
		return s.Ghosts.Committed.End > 0
	case "Unfence":
		return score(state) > healthy
	}
	return true
}

func lacksCommitted(s *protocol.State, b int) bool {
	return s.Brokers[b].Log.End < s.Ghosts.Committed.End
}

// The stages on the way to a lost record, and from there to diverging logs.
const (
	healthy = iota
	offline
	memberLacksRecord
	leaderLacksRecord
	overwritten
)

func score(state transition.Ptr) int {
	s := transition.As[protocol.State](state)
	c := &s.Controller
	switch {
	case s.Used.Records > 1:
		return overwritten
	case c.Leader == protocol.NoBroker:
		return offline
	case lacksCommitted(s, c.Leader.Index()):
		return leaderLacksRecord
	}
	for b := range s.Brokers {
		if c.Isr.Has(b) && lacksCommitted(s, b) {
			return memberLacksRecord
		}
	}
	return healthy
}
