package kafka

import (
	"fmt"
	"slices"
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
	hw := "high watermark"
	if end < before.Ghosts.Committed.End {
		hw = "stale high watermark"
	}
	return fmt.Sprintf("%s truncates to its %s (%d), deleting %s", name(b), hw, end, records)
}

// recordNames lists records by name, as in "records r1 and r2". It skips deleted ones.
func recordNames(records []Record) string {
	var names []string
	for _, r := range records {
		if r != 0 {
			names = append(names, r.Value().String())
		}
	}
	if n := len(names); n > 3 {
		return "records " + names[0] + " to " + names[n-1]
	}
	return recordList(names)
}

// recordsWithEpochs lists every record with its epoch, or says "no records".
func recordsWithEpochs(records []Record) string {
	records = slices.DeleteFunc(slices.Clone(records), func(r Record) bool { return r == 0 })
	if len(records) == 0 {
		return "no records"
	}
	epoch := records[0].Epoch()
	mixed := slices.ContainsFunc(records, func(r Record) bool { return r.Epoch() != epoch })
	var names []string
	for _, r := range records {
		name := r.Value().String()
		if mixed {
			name += fmt.Sprintf(" (epoch %d)", r.Epoch())
		}
		names = append(names, name)
	}
	if mixed {
		return recordList(names)
	}
	return fmt.Sprintf("%s (written in epoch %d)", recordList(names), epoch)
}

func recordList(names []string) string {
	switch last := len(names) - 1; last {
	case -1:
		return ""
	case 0:
		return "record " + names[0]
	default:
		return "records " + strings.Join(names[:last], ", ") + " and " + names[last]
	}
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
