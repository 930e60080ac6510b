package narrate

import (
	"fmt"
	"strings"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// keyEvents returns the events of a step that a summary of the trace may mention.
func (p *Narrator) keyEvents(rule string, before, after *protocol.State) (turns []model.Turn) {
	add := func(turn model.Turn) {
		if turn.Words != "" {
			turns = append(turns, turn)
		}
	}
	for b := range p.Brokers {
		add(p.lossEvent(rule, before, after, b))
	}
	add(p.controllerEvent(before, after))
	for b := range p.Brokers {
		add(staleViewEvent(before, after, b))
		if after.Ghosts.Committed.End > before.Ghosts.Committed.End {
			add(model.Turn{Kind: model.Commit, Words: commitClause(before, after, b), Cause: p.smallIsrClause(&after.Brokers[b])})
		}
	}
	return turns
}

// lossEvent reports that broker b lost records or stopped.
func (p *Narrator) lossEvent(rule string, before, after *protocol.State, b int) model.Turn {
	was, is, known := &before.Brokers[b], &after.Brokers[b], &before.Ghosts.Committed
	var gone []protocol.Record
	committed := 0
	for o := max(was.LocalStart(), is.LocalStart()); o < was.Log.End; o++ {
		if o >= is.Log.End || is.Log.Records[o] != was.Log.Records[o] {
			gone = append(gone, was.Log.Records[o])
			if o < known.End && was.Log.Records[o] == known.Records[o] {
				committed++
			}
		}
	}
	records := recordNames(gone)
	switch {
	case gone == nil && is.Down() && !was.Down():
		return model.Turn{Kind: model.Failure, Words: name(b) + " stops"}
	case gone == nil:
		return model.Turn{}
	case is.Down() || rule == "DirFails":
		return model.Turn{Kind: model.Loss, Words: name(b) + " loses " + records}
	case committed == len(gone):
		records = "committed " + records
	case committed > 0:
		records += fmt.Sprintf(" (%d of them committed)", committed)
	}
	// A truncation after OFFSET_OUT_OF_RANGE can end at the high watermark by coincidence.
	startsFollowing := strings.HasPrefix(rule, "Learn") && is.Role == protocol.Follower
	toHW := is.Log.End == was.HW && (startsFollowing || was.Response.Kind == protocol.HWTruncationPending)
	return model.Turn{Kind: model.Truncation, Words: name(b) + " deletes " + records, ToWatermark: toHW}
}

// controllerEvent reports a new leader epoch, or a fencing that caused none.
func (p *Narrator) controllerEvent(before, after *protocol.State) model.Turn {
	was, c := &before.Controller, &after.Controller
	sameTerm := c.Leader == was.Leader && c.Epoch == was.Epoch
	switch {
	case c.Leader == protocol.NoBroker && was.Leader != protocol.NoBroker:
		return model.Turn{Kind: model.Election, Words: fmt.Sprintf("the partition has no leader in epoch %d", c.Epoch)}
	case sameTerm && c.Fenced&^was.Fenced != 0:
		return model.Turn{Kind: model.Failure, Words: and(c.Fenced&^was.Fenced) + " is fenced"}
	case sameTerm || c.Leader == protocol.NoBroker:
		return model.Turn{}
	case staysLeader(before, after):
		return model.Turn{Kind: model.Election, Words: fmt.Sprintf("%s remains leader in epoch %d", c.Leader, c.Epoch)}
	}
	recovered := " as the last known leader"
	if p.Recovery >= protocol.RecoverBalanced {
		recovered = " from the last known ELR"
	}
	how := [...]string{fromElr: " from the ELR", lastKnown: recovered, aggressive: " by aggressive recovery",
		unclean: " by unclean election"}[p.electionKindOf(before, after)]
	return model.Turn{Kind: model.Election, Words: fmt.Sprintf("%s is elected leader in epoch %d%s", c.Leader, c.Epoch, how),
		Cause: p.electionClause(before, after)}
}

// electionClause continues a sentence on the new leader with the rule that elected it.
func (p *Narrator) electionClause(before, after *protocol.State) string {
	was, c := &before.Controller, &after.Controller
	l := c.Leader.Index()
	switch p.electionKindOf(before, after) {
	case fromIsr:
		wouldHaveLeft := was.Fenced.Has(l) || p.ReregRemovesIsr
		if !p.Elr && was.Isr == protocol.SetOf(l) && wouldHaveLeft {
			return ", because it is the last member of the ISR, and the last member is never removed"
		}
		return fmt.Sprintf(", because it is in the ISR %s", c.Isr)
	case fromElr:
		return fmt.Sprintf(", because no ISR member is left and %s is in the ELR", c.Leader)
	case aggressive:
		return ", because aggressive recovery takes the best log among the unfenced replicas, and does not wait for a fenced one"
	case lastKnown:
		if p.Recovery == protocol.RecoverLastLeader {
			return fmt.Sprintf(", as a last resort: the ISR and the ELR are empty, and %s is the last known leader", c.Leader)
		}
		return fmt.Sprintf(", as a last resort: the ISR and the ELR are empty, and %s has the most complete log in the last known ELR", c.Leader)
	}
	switch {
	case (was.Isr | was.Elr).Has(l):
		return ", in an unclean election: after its restart, it is " + p.outsideIsr()
	case was.Elr != 0:
		return fmt.Sprintf(", in an unclean election: it is in neither the ISR %s nor the ELR %s", was.Isr, was.Elr)
	}
	return fmt.Sprintf(", in an unclean election: it is not in the ISR %s", was.Isr)
}

// smallIsrClause continues a sentence on a commit if the leader's ISR is smaller than min ISR.
func (p *Narrator) smallIsrClause(leader *protocol.Broker) string {
	if minIsr := p.LeaderMinIsr(leader); leader.Isr.Len() < minIsr {
		return fmt.Sprintf(", although its min ISR is %d", minIsr)
	}
	return ""
}

// staleViewEvent reports that leader b acts on metadata that is out of date.
func staleViewEvent(before, after *protocol.State, b int) model.Turn {
	was, is := &before.Brokers[b], &after.Brokers[b]
	appends := is.Log.End > was.Log.End && after.Used.Values() > before.Used.Values()
	switch {
	case is.Role != protocol.Leader:
	case dropsExpansion(was, is):
		return model.Turn{Kind: model.StaleBelief, Words: fmt.Sprintf("%s stops tracking its request to add %s to the ISR", name(b), and(was.Change.Brokers))}
	case was.Role == protocol.Leader && is.Epoch > was.Epoch+1:
		return model.Turn{Kind: model.MissedUpdate, Words: fmt.Sprintf("%s becomes leader in epoch %d after missing epoch %d", name(b), is.Epoch, was.Epoch+1)}
	case appends && !protocol.IsCurrentLeader(after, b):
		return model.Turn{Kind: model.MissedUpdate, Words: fmt.Sprintf("%s appends record %s as the leader of epoch %d", name(b), after.Used.Values(), is.Epoch)}
	}
	return model.Turn{}
}

// dropsExpansion reports whether a leader forgets a pending ISR expansion because it
// applies a metadata update for the partition epoch that it already has.
func dropsExpansion(before, after *protocol.Broker) bool {
	same := before.Role == protocol.Leader && after.Role == protocol.Leader && before.Epoch == after.Epoch && before.Version == after.Version
	return same && before.NewsDue && !after.NewsDue && before.Change.Kind == protocol.Expand && after.Change.Kind == protocol.NoChange
}
