package replicatest

import (
	"fmt"
	"math"
	"strings"
)

// op is a kind of step.
type op uint8

const (
	opProduce op = iota
	opReplicate
	opLoseFetchResponse
	opRespond
	opDeliverFetch
	opDeliverCall
	opLearn
	opAlterPartition
	opAnswer
	opTick
	opReconnect
	opRestart

	// These steps are faults.
	opExpire
	opShrink
	opElect
	opFetch // Its response waits for opRespond.
	opDelayFetch
	opLoseResponse
	opLoseRequest
	opLoseAnswer
	opKill
	opPowerFailure
	opSetMinISR // Its broker is the controller.

	// These steps end a run with a recovery check.
	opSettle
	opQuiesce

	opStart // has the callFault of cluster.start, so it can only be the first step
)

// opNames are the commands of Kafka's scripts, where those have the step.
var opNames = [...]string{
	opProduce: "produce", opReplicate: "replicate", opLoseFetchResponse: "lose-fetch-response", opRespond: "respond",
	opDeliverFetch: "deliver-fetch", opLearn: "learn", opAlterPartition: "alter-partition", opAnswer: "answer",
	opTick: "tick", opReconnect: "reconnect", opRestart: "restart", opExpire: "expire", opShrink: "shrink",
	opElect: "elect", opFetch: "fetch", opDelayFetch: "delay-fetch", opLoseRequest: "lose-request",
	opLoseAnswer: "lose-answer", opKill: "kill", opPowerFailure: "power-failure", opSettle: "settle",
	opDeliverCall: "deliver-call", opLoseResponse: "lose-response", opSetMinISR: "min-isr", opQuiesce: "quiesce",
	opStart: "start",
}

func (o op) isFault() bool { return o >= opExpire }

func (o op) isRecovery() bool { return o == opSettle || o == opQuiesce }

func (o op) canElect() bool { return o == opExpire || o == opReconnect || o == opRestart }

// step is one choice of the scheduler.
type step struct {
	op     op
	broker ID
	// arg is the preferred leader if op.canElect, the lagging followers of opShrink,
	// the receiver of opDeliverCall, the entries that opPowerFailure keeps, the value of opSetMinISR,
	// or the followers that a recovery check holds back.
	arg   uint8
	fault callFault
}

// callFault delays or loses calls between brokers in one step. It does not apply to the calls of
// a Fetch event, whose step decides their fate. The zero callFault lets all calls arrive.
type callFault struct {
	to     brokerSet // the receivers
	isLoss bool
}

// within returns the part of a fault that applies to some receivers.
func (f callFault) within(receivers brokerSet) callFault {
	if f.to &= receivers; f.to == 0 {
		return callFault{}
	}
	return f
}

// callFaults returns every fault of the calls to some receivers.
func callFaults(receivers brokerSet) (faults []callFault) {
	for _, to := range receivers.subsets()[1:] {
		faults = append(faults, callFault{to, true}, callFault{to, false})
	}
	return faults
}

func (f callFault) String() string {
	receivers := strings.Join(f.to.names(), ",")
	if f.isLoss {
		return "loses=" + receivers
	}
	return "delays=" + receivers
}

func (s step) withFault(f callFault) step {
	s.fault = f
	return s
}

func (s step) String() string {
	if s.fault.to != 0 {
		return s.withFault(callFault{}).String() + " " + s.fault.String()
	}
	name, brokers := opNames[s.op], strings.Join(brokerSet(s.arg).names(), ",")
	switch {
	case s.op.isRecovery() && s.arg == 0, s.op == opStart:
		return name
	case s.op.isRecovery():
		return name + " hold=" + brokers
	case s.op == opShrink:
		return fmt.Sprintf("%s %s leader=%v", name, brokers, s.broker)
	case s.op == opPowerFailure:
		return fmt.Sprintf("%s %v keeps=%d", name, s.broker, s.arg)
	case s.op == opSetMinISR:
		return fmt.Sprintf("%s to=%d", name, s.arg)
	case s.op == opDeliverCall:
		return fmt.Sprintf("%s %v to=%v", name, s.broker, ID(s.arg))
	case s.arg != 0:
		return fmt.Sprintf("%s %v elects=%v", name, s.broker, ID(s.arg))
	}
	return name + " " + s.broker.String()
}

// args returns the values of step.arg for a broker. A power failure keeps at most maxKept entries.
func (o op) args(b ID, brokers brokerSet, maxKept int) (args []uint8) {
	others := brokers &^ only(b)
	switch {
	case o.canElect():
		args = append(args, uint8(NoLeader))
		for _, preferred := range others.members() {
			args = append(args, uint8(preferred))
		}
	case o == opDeliverCall:
		for _, receiver := range others.members() {
			args = append(args, uint8(receiver))
		}
	case o == opShrink:
		for _, lagging := range others.subsets()[1:] {
			args = append(args, uint8(lagging))
		}
	case o == opPowerFailure:
		for kept := range min(maxKept, math.MaxUint8) + 1 {
			args = append(args, uint8(kept))
		}
	default:
		args = []uint8{0}
	}
	return args
}

// allSteps returns every step of a cluster before opSettle, without a callFault.
func allSteps(brokers brokerSet, maxKept int) (steps []step) {
	for o := range opSetMinISR {
		for _, b := range brokers.members() {
			for _, arg := range o.args(b, brokers, maxKept) {
				steps = append(steps, step{op: o, broker: b, arg: arg})
			}
		}
	}
	for value := range uint8(brokers.size()) {
		steps = append(steps, step{op: opSetMinISR, arg: value + 1})
	}
	return steps
}
