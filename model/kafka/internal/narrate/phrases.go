package narrate

import (
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/model/kafka/internal/protocol"
)

// name returns the name of the broker with index b.
func name(b int) string { return protocol.IDOf(b).String() }

// hwSentence describes a change of broker l's high watermark, if there is one.
func hwSentence(before, after *protocol.State, l int) string {
	was, is := before.Brokers[l].HW, after.Brokers[l].HW
	switch {
	case is > was && is > before.Ghosts.Committed.End:
		return fmt.Sprintf(" %s's high watermark advances to %d, which commits all records below that offset.", name(l), is)
	case is > was:
		return fmt.Sprintf(" %s's high watermark advances to %d.", name(l), is)
	case is < was:
		return fmt.Sprintf(" %s's high watermark drops to %d.", name(l), is)
	}
	return ""
}

// truncationSentence describes the records that broker b deleted from the end of its log, if any.
func truncationSentence(before, after *protocol.State, b int) string {
	was, is := before.Brokers[b].Log.End, after.Brokers[b].Log.End
	if is >= was {
		return ""
	}
	return fmt.Sprintf(" %s truncates its log to offset %d, deleting %s.", name(b), is, RecordsWithEpochs(before.Brokers[b].Log.Records[is:was]))
}

// withTruncation extends a title if broker b truncated its log.
func withTruncation(title string, before, after *protocol.State, b int) string {
	if is := after.Brokers[b].Log.End; is < before.Brokers[b].Log.End {
		title += fmt.Sprintf("; %s truncates to offset %d", name(b), is)
		if log := &before.Brokers[b].Log; recordNames(log.Records[is:log.End]) != "" {
			title += ", deleting " + recordNames(log.Records[is:log.End])
		}
	}
	return title
}

// isrSentence describes what a step did to leader l's ISR.
func isrSentence(before, after *protocol.State, l int) string {
	b, a := &before.Brokers[l], &after.Brokers[l]
	switch {
	case a.Isr != b.Isr:
		return fmt.Sprintf(" The leader's ISR becomes %s.", a.Isr)
	case a.Change.Kind == protocol.Expand && b.Change.Kind != protocol.Expand:
		return fmt.Sprintf(" The leader sends AlterPartition to add %s to the ISR.", and(a.Change.Brokers))
	case a.Change.Kind == protocol.ExpandUnsent && b.Change.Kind == protocol.NoChange:
		return fmt.Sprintf(" The leader decides to add %s to the ISR.", and(a.Change.Brokers))
	}
	return ""
}

// partitionSentences describes changes of the controller's leader, ISR and ELR.
func partitionSentences(before, after *protocol.State) string {
	b, a := &before.Controller, &after.Controller
	words := ""
	switch {
	case a.Leader == b.Leader && a.Epoch == b.Epoch:
	case a.Leader == protocol.NoBroker:
		words += fmt.Sprintf(" The partition now has no leader, and the leader epoch is %d.", a.Epoch)
	default:
		words += fmt.Sprintf(" Now %s leads the partition in leader epoch %d.", a.Leader, a.Epoch)
	}
	if a.Isr != b.Isr {
		words += fmt.Sprintf(" The ISR is now %s.", setProse(a.Isr))
	}
	if a.Elr != b.Elr {
		words += fmt.Sprintf(" The set of eligible leader replicas (ELR) is now %s.", setProse(a.Elr))
	}
	return words
}

// setProse describes a set of brokers inside a sentence.
func setProse(x protocol.BrokerSet) string {
	if x == 0 {
		return "empty"
	}
	return x.String()
}

// hwTruncationTitle replaces title if b deletes records by truncating to its high watermark.
func hwTruncationTitle(title string, before, after *protocol.State, b int) string {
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
func recordNames(records []protocol.Record) string {
	var names []string
	for _, r := range records {
		if r != 0 {
			names = append(names, r.Value().String())
		}
	}
	return recordList(names)
}

// RecordsWithEpochs lists records with their epochs, or says "no records".
func RecordsWithEpochs(records []protocol.Record) string {
	records = slices.DeleteFunc(slices.Clone(records), func(r protocol.Record) bool { return r == 0 })
	if len(records) == 0 {
		return "no records"
	}
	epoch := records[0].Epoch()
	mixed := slices.ContainsFunc(records, func(r protocol.Record) bool { return r.Epoch() != epoch })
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
	switch len(names) {
	case 0:
		return ""
	case 1:
		return "record " + names[0]
	default:
		return "records " + english.List(names, "and") // A script can rename records, so a range could become false.
	}
}

// and lists brokers as in "b1 and b2".
func and(x protocol.BrokerSet) string { return protocol.Join(x.List(), " and ") }

// Acks returns the acks setting as a producer's configuration spells it.
func Acks(acks uint8) string { return [...]string{"all", "1", "0"}[min(acks, protocol.AcksNone)] }
