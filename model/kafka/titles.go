package kafka

import (
	"fmt"
	"strings"
)

// electionTitle is the title suffix for a step that changes the leader as a side effect.
func electionTitle(rule string, before, after *State) string {
	switch leader := after.Controller.Leader; {
	case leader == before.Controller.Leader, rule == "Elect", rule == "DeposedWrites":
		return ""
	case leader == Nobody:
		return "; the partition goes offline"
	default:
		return "; the controller elects " + leader.String()
	}
}

// hwTruncationTitle replaces title if b deletes records by truncating to its high watermark.
func hwTruncationTitle(title string, before, after *State, b int) string {
	was, end := &before.Brokers[b], after.Brokers[b].Log.End
	if end >= was.Log.End || end != was.HW {
		return title
	}
	records := recordNames(was.Log.Records[end:was.Log.End])
	if records == "" {
		return title
	}
	hw := "HW"
	if end < before.Ghosts.Committed.End {
		hw = "stale HW"
	}
	return fmt.Sprintf("%s truncates to its %s %d, deleting %s", name(b), hw, end, records)
}

// recordNames lists records by name, skipping deleted ones.
func recordNames(records []Record) string {
	var names []string
	for _, r := range records {
		if r != 0 {
			names = append(names, r.Value().String())
		}
	}
	if n := len(names); n > 3 {
		return names[0] + ".." + names[n-1]
	}
	return strings.Join(names, ", ")
}

// answerVerb describes the controller's decision on an AlterPartition request.
func answerVerb(a Answer) string {
	if a == Ineligible || a == StaleRequest {
		return "rejects"
	}
	return "accepts"
}

// metadataMessage names the message that carries partition state to a broker.
func (p *Protocol) metadataMessage() string {
	if p.IsrUpdate == ZkCas {
		return "LeaderAndIsr"
	}
	return "metadata update"
}
