package kafka

import (
	"slices"

	"mc/model"
	"mc/model/kafka/internal/narrate"
	"mc/model/kafka/internal/protocol"
)

// draft is an action under construction.
type draft struct{ model.Rule[State] }

func action(name, ref, doc string, expand func(*State, *protocol.Steps), describe narrate.Description, params ...model.Param) draft {
	return draft{model.Rule[State]{Name: name, Ref: ref, Doc: doc, Expand: expand, Tell: describe, Params: params}}
}

// needs lets the search skip an action that the configuration never enables.
// The action's own guard must also reject every state in that case.
func (d draft) needs(enabled bool) draft {
	d.Absent = !enabled
	return d
}

// bounded is needs for the action's bound. Liveness checks still ask where the action would occur.
func (d draft) bounded(allowed bool) draft {
	d.Spent = !d.Absent && !allowed
	d.Absent = d.Absent || !allowed
	return d
}

func (d draft) fault() draft {
	d.Fault = true
	return d
}

// counterpart names the action that models the same event in other versions.
func (d draft) counterpart(other string) draft {
	d.Counterpart = other
	return d
}

// Elected is the name of an extra, last parameter of the actions in which the controller can choose
// a leader, such as Fence and Restart. It exists only with the constant next_leader=any. The
// argument is the [Node] that the step elects, or [Nobody] if the step holds no election. The
// actions Elect and Depose lack it, because their own argument is the new leader.
const Elected = "elected"

// elects marks an action that can elect a leader.
func (d draft) elects(p *protocol.Protocol) draft {
	if p.AnyLeader {
		d.Params = append(slices.Clone(d.Params), model.Param{Name: Elected, Values: model.Range(0, p.Brokers),
			Show: func(v uint8) string { return Node(v).String() }})
	}
	return d
}

func brokerParam(p *protocol.Protocol, name string) model.Param {
	return model.Param{Name: name, Show: func(v uint8) string { return NodeOf(int(v)).String() }, Values: model.Range(0, p.Brokers-1)}
}

// brokerSetParam is a nonempty set of brokers, as in "b2+b3".
func brokerSetParam(p *protocol.Protocol, name string) model.Param {
	return model.Param{Name: name, Values: model.Range(1, int(p.AllBrokers())),
		Show: func(v uint8) string { return protocol.Join(Set(v).List(), "+") }}
}

func numberParam(name string, first, last int) model.Param {
	return model.Param{Name: name, Values: model.Range(first, last)}
}

var acksParam = model.Param{Name: "acks", Values: model.Range(0, int(AcksNone)), Show: narrate.Acks}

// tailParam is the second argument of ReassignOrdered, as in "b3+b1".
func tailParam(p *protocol.Protocol) model.Param {
	param := model.Param{Name: "others", Show: func(v uint8) string { return protocol.Join(protocol.Tail(v), "+") }}
	for v := uint8(1); protocol.Tail(v).Len() > 0 && protocol.Tail(v).Set() <= p.AllBrokers(); v++ {
		param.Values = append(param.Values, v)
	}
	return param
}

// ReassignTarget decodes the arguments of a step that starts a partition reassignment, and returns
// the requested replicas in order. The argument rule is the action's name, "Reassign" or
// "ReassignOrdered".
func ReassignTarget(rule string, args model.Args) ReplicaList {
	if rule == "Reassign" {
		return Set(args[0]).List()
	}
	return ReplicaList{NodeOf(int(args[0]))}.Append(protocol.Tail(args[1]))
}

func targetOf(rule string) func(model.Args) ReplicaList {
	return func(args model.Args) ReplicaList { return ReassignTarget(rule, args) }
}

// ReassignAction returns the name and the arguments of the action that starts a reassignment to the
// given replicas. It is the inverse of [ReassignTarget].
func ReassignAction(to ReplicaList) (rule string, args []uint8) {
	if to.Ascending() {
		return "Reassign", []uint8{uint8(to.Set())}
	}
	return "ReassignOrdered", []uint8{uint8(to[0].Index()), protocol.TailIndex(to)}
}
