package narrate

// This file adds the outcomes of a step to its title, whichever action the step takes.

import (
	"fmt"
	"strings"

	"mc/model/kafka/internal/protocol"
)

// titleNamesIsr lists the actions whose own titles state their change of the controller's ISR.
var titleNamesIsr = map[string]bool{"Shrink": true, "ShrinkUnheard": true, "AlterPartition": true}

// outcomes returns the clauses that follow the title of a step: errors, ISR changes, elections and commits.
func (p *Narrator) outcomes(rule string, before, after *protocol.State) string {
	var clauses []string
	for b := range p.Brokers {
		clauses = append(clauses, p.fetchError(before, after, b), expansionRequest(before, after, b))
	}
	if !titleNamesIsr[rule] {
		clauses = append(clauses, isrChanges(&before.Controller, &after.Controller)...)
	}
	clauses = append(clauses, electionClause(rule, before, after))
	for b := range p.Brokers {
		clauses = append(clauses, commitClause(before, after, b))
		if consumesResponse[rule] {
			clauses = append(clauses, fetcherFailure(&before.Brokers[b], &after.Brokers[b], b))
		}
	}
	if acked := after.Ghosts.AckedAll &^ before.Ghosts.AckedAll; acked != 0 && rule != "AckCheck" {
		clauses = append(clauses, "the producer gets the acknowledgment for "+acked.String())
	}
	var text strings.Builder
	for _, clause := range clauses {
		if clause != "" {
			text.WriteString("; " + clause)
		}
	}
	return text.String()
}

// fetchError describes a new response to follower f that carries an error or a divergence instead of records.
func (p *Narrator) fetchError(before, after *protocol.State, f int) string {
	follower := &after.Brokers[f]
	if follower.Response == before.Brokers[f].Response {
		return ""
	}
	switch follower.Response.Kind {
	case protocol.Diverging:
		return fmt.Sprintf("%s reports a divergence: %s", follower.Leader, epochEnd(&follower.Response))
	case protocol.OutOfRange:
		return fmt.Sprintf("%s responds OFFSET_OUT_OF_RANGE", follower.Leader)
	case protocol.MovedToTieredStorage:
		return fmt.Sprintf("%s responds OFFSET_MOVED_TO_TIERED_STORAGE", follower.Leader)
	}
	return ""
}

func expansionRequest(before, after *protocol.State, l int) string {
	switch change := after.Brokers[l].Change; {
	case before.Brokers[l].Change.Kind != protocol.NoChange:
	case change.Kind == protocol.Expand:
		return fmt.Sprintf("%s asks to add %s to the ISR", name(l), and(change.Brokers))
	case change.Kind == protocol.ExpandUnsent:
		return fmt.Sprintf("%s decides to add %s to the ISR", name(l), and(change.Brokers))
	}
	return ""
}

func isrChanges(before, after *protocol.Controller) (clauses []string) {
	add := func(brokers protocol.BrokerSet, verb, object string) {
		if brokers.Len() == 1 {
			verb += "s"
		}
		if brokers != 0 {
			clauses = append(clauses, and(brokers)+" "+verb+" "+object)
		}
	}
	left := before.Isr &^ after.Isr
	add(left&^after.Elr, "leave", "the ISR")
	add(left&after.Elr, "move", "from the ISR to the ELR")
	add(before.Elr&^after.Elr&^after.Isr, "leave", "the ELR")
	joined := after.Isr &^ before.Isr
	if after.Leader != before.Leader && after.Leader != protocol.NoBroker {
		joined &^= protocol.SetOf(after.Leader.Index()) // electionClause has the new leader.
	}
	add(joined, "join", "the ISR")
	return clauses
}

// electionClause describes a change of the leader that is a side effect of a step.
func electionClause(rule string, before, after *protocol.State) string {
	switch leader := after.Controller.Leader; {
	case leader == before.Controller.Leader, rule == "Elect":
		return ""
	case leader == protocol.NoBroker:
		return "the partition goes offline"
	case rule == "DeposedWrites":
		return leader.String() + " is now the leader"
	case !before.Controller.Isr.Has(leader.Index()):
		return "the controller elects " + leader.String() + " and adds it to the ISR"
	default:
		return "the controller elects " + leader.String()
	}
}

// commitClause describes an advance of leader l's high watermark.
func commitClause(before, after *protocol.State, l int) string {
	leader, known := &after.Brokers[l], &before.Ghosts.Committed
	if leader.Role != protocol.Leader || leader.HW <= before.Brokers[l].HW {
		return ""
	}
	var fresh []protocol.Record
	for o := range min(leader.HW, after.Ghosts.Committed.End) {
		replaces := o >= before.Brokers[l].HW && leader.Log.Records[o] != known.Records[o]
		if o >= known.End || replaces {
			fresh = append(fresh, leader.Log.Records[o])
		}
	}
	switch records := recordNames(fresh); {
	case records == "":
		return fmt.Sprintf("%s advances its HW to %d", name(l), leader.HW)
	case after.Controller.Leader != protocol.IDOf(l):
		return name(l) + " commits " + records + ", unaware that it no longer leads"
	default:
		return name(l) + " commits " + records
	}
}

// fetcherFailure describes how follower f stops replicating when it handles a response.
func fetcherFailure(before, after *protocol.Broker, f int) string {
	switch failed := after.Failed &^ before.Failed; {
	case after.Down() && !before.Down():
		return name(f) + " halts"
	case failed.Has(f):
		return name(f) + " marks the partition as failed"
	case failed != 0:
		return name(f) + "'s fetcher thread dies"
	}
	return ""
}
