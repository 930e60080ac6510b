package refinement

import (
	"fmt"
	"strings"

	"mc/model/kafka/internal/protocol"
)

// variables are the module's variables, except for the counters in "remaining".
var variables = [...]string{"log", "hw", "epochCache", "metadata", "running", "followerLeo",
	"isr", "maximalIsr", "alterPartition", "controller", "committed"}

// tlaState holds a TLA+ expression for each of variables.
type tlaState [len(variables)]string

// abstract maps a Go state to the module's state. It ignores Fetch responses in flight.
func abstract(p *protocol.Protocol, s *protocol.State) tlaState {
	perBroker := func(value func(b int, x *protocol.Broker) any) string {
		var pairs []string
		for b := range p.Brokers {
			pairs = append(pairs, fmt.Sprintf("%s :> %v", protocol.IDOf(b), value(b, &s.Brokers[b])))
		}
		return "(" + strings.Join(pairs, " @@ ") + ")"
	}
	c := &s.Controller
	return tlaState{
		perBroker(func(_ int, x *protocol.Broker) any { return epochs(&x.Log) }),
		perBroker(func(_ int, x *protocol.Broker) any { return x.HW }),
		perBroker(func(_ int, x *protocol.Broker) any { return cacheEntries(&x.Cache) }),
		perBroker(func(_ int, x *protocol.Broker) any { return metadata(x) }),
		perBroker(func(_ int, x *protocol.Broker) any { return boolean(!x.Down()) }),
		perBroker(func(_ int, x *protocol.Broker) any {
			return perBroker(func(f int, _ *protocol.Broker) any { return x.Remotes[f].End.Int() })
		}),
		perBroker(func(_ int, x *protocol.Broker) any { return x.Isr }),
		perBroker(func(_ int, x *protocol.Broker) any { return x.Isr | x.Change.Brokers }),
		perBroker(func(b int, _ *protocol.Broker) any { return pendingRequest(s, b) }),
		fmt.Sprintf("[leader |-> %s, leaderEpoch |-> %d, partitionEpoch |-> %d, isr |-> %s, elr |-> %s, lastLeader |-> %s, fenced |-> %s]",
			broker(c.Leader), c.Epoch, c.Version.Int(), c.Isr, c.Elr, c.LastKnown, c.Fenced),
		epochs(&s.Ghosts.Committed),
	}
}

func boolean(b bool) string { return strings.ToUpper(fmt.Sprint(b)) }

func broker(id protocol.BrokerID) string {
	if id == protocol.NoBroker {
		return "None"
	}
	return id.String()
}

func epochs(log *protocol.Log) string {
	var list []string
	for _, r := range log.Records[:log.End] {
		list = append(list, fmt.Sprint(r.Epoch()))
	}
	return "<<" + strings.Join(list, ", ") + ">>"
}

func cacheEntries(c *protocol.EpochCache) string {
	var list []string
	for e, start := range c {
		if start.Known() {
			list = append(list, fmt.Sprintf("[epoch |-> %d, start |-> %d]", e, start.Value()))
		}
	}
	return "{" + strings.Join(list, ", ") + "}"
}

func metadata(x *protocol.Broker) string {
	if x.Down() || x.Role == protocol.Idle {
		return "NoMetadata"
	}
	return fmt.Sprintf("[leader |-> %s, leaderEpoch |-> %d, partitionEpoch |-> %d]", broker(x.Leader), x.Epoch, x.Version.Int())
}

// pendingRequest maps the ISR change that broker l waits for or, if l has stopped,
// its request that the controller can still accept.
func pendingRequest(s *protocol.State, l int) string {
	x, c := &s.Brokers[l], &s.Controller
	request, oldIsr, newIsr, version := &x.Request, x.Isr, x.Isr^x.Change.Brokers, x.Version
	if x.Down() {
		request, oldIsr, newIsr, version = &s.Alter, c.Isr, s.Alter.Isr, s.Alter.Version
	}
	joining, status := newIsr&^oldIsr, "rejected"
	if request.Progress == protocol.RequestInFlight {
		status = "sent"
		for f, epoch := range request.Incarnations {
			if joining.Has(f) && epoch.Known() && !epoch.Is(c.Incarnations[f]) {
				status = "rejected"
			}
		}
	} else if request.Answer == protocol.Accepted {
		status = "accepted"
	}
	orphaned := x.Down() && status == "sent" && request.From == protocol.IDOf(l) && version == c.Version && request.Sender == c.Incarnations[l]
	if x.Change.Kind == protocol.NoChange && !orphaned {
		return "None"
	}
	return fmt.Sprintf("[status |-> %q, isr |-> %s, joining |-> %s, partitionEpoch |-> %d]", status, newIsr, joining, version.Int())
}
