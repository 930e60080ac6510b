package narrate

// This file adds the outcomes of a step to its title, whichever action the step takes.

import (
	"fmt"
	"slices"
	"strings"

	"mc/model/kafka/internal/protocol"
	"mc/model/view/effects"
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
		clauses = append(clauses, p.isrChanges(&before.Controller, &after.Controller)...)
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

func (p *Narrator) isrChanges(before, after *protocol.Controller) []string {
	var brokers []string
	for b := range p.Brokers {
		brokers = append(brokers, name(b))
	}
	has := func(c *protocol.Controller) func(set, broker string) bool {
		sets := map[string]protocol.BrokerSet{"ISR": c.Isr, "ELR": c.Elr}
		return func(set, broker string) bool { return sets[set].Has(slices.Index(brokers, broker)) }
	}
	elected := ""
	if after.Leader != before.Leader { // electionClause has the new leader.
		elected = leaderOf(after)
	}
	return effects.Clauses(effects.Moves(brokers, []string{"ISR", "ELR"}, elected, has(before), has(after)))
}

func leaderOf(c *protocol.Controller) string {
	if c.Leader == protocol.NoBroker {
		return ""
	}
	return c.Leader.String()
}

// electionClause describes a change of the leader that is a side effect of a step.
func electionClause(rule string, before, after *protocol.State) string {
	clause := effects.Election(leaderOf(&before.Controller), leaderOf(&after.Controller), "the controller")
	switch leader := after.Controller.Leader; {
	case clause == "", rule == "Elect":
		return ""
	case leader == protocol.NoBroker:
	case rule == "DeposedWrites":
		return leader.String() + " is now the leader"
	case !before.Controller.Isr.Has(leader.Index()):
		return clause + " and adds it to the ISR"
	}
	return clause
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
		return effects.Commit(name(l), records) + ", unaware that it no longer leads"
	default:
		return effects.Commit(name(l), records)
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
