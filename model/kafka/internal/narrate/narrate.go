// Package narrate describes the steps and states of the Kafka model in English.
// It only reads states, and a search never calls it.
package narrate

import (
	"fmt"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// Narrator describes the steps of one protocol configuration. Its methods that are
// named after an event have the type Description.
type Narrator struct{ *protocol.Protocol }

// Description explains one step, given the action's arguments and the two states.
type Description = func(args model.Args, before, after *protocol.State) model.Story

const (
	controllerLane = "controller"
	clientsLane    = "clients"
)

// send returns a message between two lanes.
func send(from, to, text string) model.Arrow { return model.Arrow{From: from, To: to, Text: text} }

// Complete extends an action's description with what applies to every step: its outcomes, the reason
// for an election, the key events, and the effects that a reader might expect but did not occur.
func (p *Narrator) Complete(rule string, describe Description) Description {
	return func(args model.Args, before, after *protocol.State) model.Story {
		s := describe(args, before, after)
		s.Words += p.electionReason(rule, before, after)
		s.Title += p.outcomes(rule, before, after)
		s.Turns = append(p.keyEvents(rule, before, after), p.defects(rule, before, after)...)
		s.Held = p.withheldEffects(before, after)
		s.Lost = p.lostMessages(rule, before, after)
		return s
	}
}

// consumesResponse lists the actions in which a follower processes its pending response.
var consumesResponse = map[string]bool{"Respond": true, "AskLatest": true, "AskEarliest": true, "AskEarliestLocal": true}

// lostMessages returns the requests and responses that a step discards.
func (p *Narrator) lostMessages(rule string, before, after *protocol.State) (lost []model.Arrow) {
	for b := range p.Brokers {
		was, is := &before.Brokers[b], &after.Brokers[b]
		from := was.Leader
		if was.Response.From != protocol.NoBroker {
			from = was.Response.From
		}
		waited := was.Response.Kind != protocol.NoResponse && was.Response.Kind != protocol.HWTruncationPending && was.Response.Kind != protocol.TruncationPending
		if waited && is.Response.Kind == protocol.NoResponse && !consumesResponse[rule] && from != protocol.NoBroker {
			lost = append(lost, send(from.String(), name(b), "Fetch response"))
		}
		switch stage := p.RequestStageOf(before, b); {
		case rule == "LoseAnswer" && p.RequestStageOf(after, b) == protocol.AwaitingRetry && stage == protocol.RequestInFlight:
			lost = append(lost, send(name(b), controllerLane, "AlterPartition"))
		case stage == protocol.ResponseInFlight && rule == "LoseAnswer" && p.RequestStageOf(after, b) == protocol.AwaitingRetry, stage == protocol.ResponseInFlight && is.Down() && !was.Down():
			lost = append(lost, send(controllerLane, name(b), "AlterPartition response"))
		}
	}
	return lost
}

// withheldEffects explains why a step did not advance a high watermark, expand an ISR or truncate a log.
func (p *Narrator) withheldEffects(before, after *protocol.State) (out []model.Held) {
	for b := range p.Brokers {
		if before.Brokers[b] == after.Brokers[b] {
			continue
		}
		for _, f := range []func(before, after *protocol.State, b int) (about, words string){p.withheldHW, p.withheldExpansion, p.withheldTruncation} {
			if about, words := f(before, after, b); words != "" {
				out = append(out, model.Held{About: about, Words: words})
			}
		}
	}
	return out
}

// ControllerEvent describes a decision about the broker in the action's first argument.
func ControllerEvent(title, words string) Description {
	return func(args model.Args, before, after *protocol.State) model.Story {
		b := name(int(args[0]))
		return model.Story{Title: fmt.Sprintf(title, b), Words: fmt.Sprintf(words, b) + partitionSentences(before, after)}
	}
}

// BrokerEvent describes an event on the broker in the action's first argument.
func BrokerEvent(title, words string) Description {
	return func(args model.Args, before, after *protocol.State) model.Story {
		b := int(args[0])
		return model.Story{Title: fmt.Sprintf(title, name(b)), Words: fmt.Sprintf(words, name(b)) + truncationSentence(before, after, b) + hwSentence(before, after, b)}
	}
}
