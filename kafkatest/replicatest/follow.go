package replicatest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

const (
	// maxExtraTrips is the most further round trips that the code may need for one fetch of a model.
	maxExtraTrips = 3
	maxRenamings  = 6
)

// ruleOps has the step for each action of the two Kafka models. Other actions are left out.
var ruleOps = map[string]op{
	"Produce": opProduce, "Fetch": opFetch, "FetchEarly": opFetch, "FetchAndTruncate": opReplicate, "Lookup": opReplicate,
	"Respond": opRespond, "Learn": opLearn, "ApplyMetadata": opLearn, "ProposeShrink": opShrink, "Shrink": opShrink,
	"AlterPartition": opAlterPartition, "AcceptAlterPartition": opAlterPartition, "RejectAlterPartition": opAlterPartition,
	"AlterPartitionAnswer": opAnswer, "ReceiveAcceptance": opAnswer, "ReceiveRejection": opAnswer, "LoseAnswer": opLoseAnswer,
	"Fence": opExpire, "ShutDown": opExpire, "Unfence": opReconnect, "Elect": opElect, "ElectPreferred": opElect,
	"Kill": opKill, "Crash": opKill, "Stop": opKill, "LossyCrash": opPowerFailure, "PartialCrash": opPowerFailure,
	"PowerFailure": opPowerFailure, "Restart": opRestart, "Register": opRestart, "Checkpoint": opTick, "Flush": opTick,
	"ChangeMinIsr": opSetMinISR,
}

// traceResult says how far the code has followed a trace.
type traceResult struct {
	name    string
	matched int    // the number of states, from the first, in which the code had the model's shape
	reason  string // why it did not reach the decisive step; empty if it did
}

// renaming maps a model's brokers to the code's.
type renaming [maxBrokers + 1]ID

func (names renaming) set(model brokerSet) (code brokerSet) {
	for _, b := range model.members() {
		code |= only(names[b])
	}
	return code
}

func (names renaming) step(s step) step {
	s.broker = names[s.broker]
	switch {
	case s.op.canElect():
		s.arg = uint8(names[s.arg])
	case s.op == opShrink:
		s.arg = uint8(names.set(brokerSet(s.arg)))
	}
	return s
}

// renamings returns ways to name the brokers so that the model's leader is the code's.
// A controller with a fixed order elects the model's leaders under one of them.
func (c *cluster) renamings(modelLeader, codeLeader ID) (all []renaming) {
	var extend func(names renaming, b ID, free brokerSet)
	extend = func(names renaming, b ID, free brokerSet) {
		if free == 0 {
			all = append(all, names)
		}
		for _, name := range free.members() {
			isFree := !c.all.has(modelLeader) || codeLeader == NoLeader
			if isFree || (b == modelLeader) == (name == codeLeader) {
				names[b] = name
				extend(names, b+1, free&^only(name))
			}
		}
	}
	extend(renaming{}, 1, c.all)
	return all[:min(len(all), maxRenamings)]
}

// follow runs a trace in several ways, and gives each run to judge. It returns the result of the closest run.
func (c *cluster) follow(s *scenario, judge func(*run)) traceResult {
	best := traceResult{name: s.name, matched: -1}
	for _, names := range c.renamings(s.start.leader, c.newRun().view(Controller).leader) {
		for _, p := range c.paces() {
			f := c.newFollower(names, p)
			if result := f.follow(s); result.matched > best.matched {
				best = result
			}
			c.settle(&f.world, p.recovery(), nil)
			judge(f.run)
		}
		if best.reason == "" {
			break
		}
	}
	return best
}

// follower takes the steps of one trace.
type follower struct {
	*run
	pace
	names   renaming
	isNew   brokerSet // the brokers that have not fetched since they got new metadata
	leaving brokerSet // the brokers that Kafka's controller would have removed from the ISR
	refusal string    // why the last step of the trace could not be taken
}

func (c *cluster) newFollower(names renaming, p pace) *follower {
	f := &follower{run: c.newRun(), pace: p, names: names, isNew: c.all}
	f.tick(c.all, p.wait) // The first metadata may have started timers.
	return f
}

func (f *follower) follow(s *scenario) traceResult {
	f.leaveOut(f.all &^ f.names.set(s.start.isr))
	result := traceResult{name: s.name}
	if s.start.brokers > len(f.brokers) {
		result.reason = fmt.Sprintf("it needs %d brokers, and ran without the steps of the others", s.start.brokers)
	} else if !f.hasShape(s.start) {
		result.reason = "the code starts in another state"
	}
	for i, next := range s.steps {
		isOpen := result.reason == "" && i+1 < s.decisive
		f.refusal = ""
		f.imitate(next)
		switch {
		case !isOpen:
		case f.hasShape(next.shape) && f.refusal == "":
			result.matched++
		case f.refusal != "":
			result.reason = fmt.Sprintf("step %d %s", i+1, f.refusal)
		case !hasOp(next.rule):
			result.reason = fmt.Sprintf("step %d is %s, for which there is no event", i+1, next.rule)
		default:
			result.reason = fmt.Sprintf("the code differs from step %d on, before step %d", i+1, s.decisive)
		}
	}
	if result.reason == "" {
		result.matched = len(s.steps) + 1
	}
	return result
}

func hasOp(rule string) bool {
	_, known := ruleOps[rule]
	return known
}

// leaveOut removes brokers from the ISR before the first step.
func (f *follower) leaveOut(brokers brokerSet) {
	for _, b := range brokers.members() {
		f.take(step{op: opExpire, broker: b})
	}
	for _, b := range f.brokers {
		f.take(step{op: opLearn, broker: b})
	}
}

func (f *follower) hasShape(s shape) bool {
	for _, b := range f.brokers {
		if !f.world.down.has(f.names[b]) && f.records(f.names[b]) != s.records[b] {
			return false
		}
	}
	controller := f.view(Controller)
	return controller.leader == f.names[s.leader] && (s.leader == NoLeader || controller.isr&^f.leaving == f.names.set(s.isr))
}

// records returns the length of a log without its control records.
func (f *follower) records(b ID) int { return len(f.values.items[f.view(b).values]) }

// imitate takes the steps that stand for one step of the model.
func (f *follower) imitate(m modelStep) {
	o, known := ruleOps[m.rule]
	if !known || len(m.args) == 0 {
		return
	}
	if o == opSetMinISR {
		value, _ := strconv.ParseUint(m.args[0], 10, 8) // Zero matches no Config.MinISR.
		if !f.take(step{op: o, arg: uint8(value)}) {
			f.refusal = "exceeds Config.MinISRChanges, or has a value outside Config.MinISR"
		}
		return
	}
	model := brokerIn(m.args[0])
	b := f.names[model]
	if b == NoLeader {
		return
	}
	s := step{op: o, broker: b}
	switch {
	case o == opFetch || o == opReplicate || o == opRespond:
		f.imitateFetch(s, m.args, m.records[model])
	case o.canElect():
		if leader := f.names[m.leader]; leader != b {
			s.arg = uint8(leader)
		}
		expiresFirst := o == opRestart && f.take(step{op: opExpire, broker: b, arg: s.arg})
		if f.take(s); expiresFirst && !f.hasShape(m.shape) {
			f.refusal = "restarts a broker within its session, for which there is no event"
		}
	case o == opShrink:
		s.arg = uint8(f.names.set(brokersIn(strings.Join(m.args[1:], " "))) &^ only(b))
		if s.arg != 0 && f.take(s) && m.rule == "Shrink" { // This write to ZooKeeper is synchronous.
			f.take(step{op: opAlterPartition, broker: b})
			f.take(step{op: opAnswer, broker: b})
		}
	case o == opKill || o == opPowerFailure:
		f.imitateCrash(s, m.records[model])
	case o == opLoseAnswer:
		if !f.take(s) {
			f.take(step{op: opLoseRequest, broker: b})
		}
	default:
		if f.take(s) && o == opLearn {
			f.isNew |= only(b)
		}
	}
}

// imitateFetch gives a follower the round trips that it needs to have as many records as in the model.
func (f *follower) imitateFetch(s step, args []string, records int) {
	b := s.broker
	trip := step{op: opReplicate, broker: b}
	if s.op != opRespond {
		f.shakeHands(b)
	}
	switch { // The last argument of the module's Fetch says whether the response arrives.
	case slices.Contains(args, "TRUE"):
		s = trip
	case slices.Contains(args, "FALSE"):
		s.op = opLoseFetchResponse
	case s.op == opFetch && !f.isEnabled(&f.world, s):
		s.op = opLoseFetchResponse
	}
	direction := records - f.records(b)
	f.take(s)
	for range maxExtraTrips {
		if missing := records - f.records(b); missing*direction > 0 {
			f.take(trip)
		}
	}
}

// shakeHands adds the round trips before a broker's first fetch after new metadata.
func (f *follower) shakeHands(b ID) {
	if f.isNew.has(b) {
		f.isNew &^= only(b)
		for range f.handshake {
			f.take(step{op: opReplicate, broker: b})
		}
	}
}

func (f *follower) imitateCrash(s step, records int) {
	if s.op == opPowerFailure {
		for _, record := range f.logs.items[f.view(s.broker).log] {
			if valueSetOf(record.Value) != 0 {
				records--
			}
			if records >= 0 {
				s.arg++
			}
		}
	}
	if !f.take(s) && !f.world.down.has(s.broker) {
		f.refusal = "exceeds Config.Crashes or PowerFailures"
	}
}
