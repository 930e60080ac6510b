package validate

import (
	"fmt"

	"mc/internal/base/english"
)

// diskWords maps Partition.DataFromDisks to display text.
var diskWords = map[DataResult]string{DataLost: "damaged", DataAtRisk: "damaged", DataUnknown: "unknown", NoLossSeen: "no damage seen", "": "not examined"}

func (l *Logs) hasDisks() bool { return len(l.Partitions) > 0 && l.Partitions[0].DataFromLogs != "" }

// sources writes the separate results of the logs and of the data directories.
func (t *validated) sources() {
	l := t.Logs
	if !l.hasDisks() {
		return
	}
	logs, disks, tails := map[DataResult]int{}, map[string]int{}, 0
	for _, p := range l.Partitions {
		logs[p.DataFromLogs]++
		disks[diskWords[p.DataFromDisks]]++
		tails += min(1, len(p.UncomparedTails))
	}
	t.line("Logs: %s.", tally(dataResults, func(r DataResult) int { return logs[r] }))
	text := tally([]string{diskWords[DataLost], diskWords[DataUnknown], diskWords[""], diskWords[NoLossSeen]}, func(word string) int { return disks[word] })
	if tails > 0 {
		text += ". In " + english.Quantity(tails, "partition") + ", the tail was not compared, because a copy ends before the latest committed records"
	}
	t.line("Disks: %s.", text)
}

// sourceColumns returns the table cells of the two results, if the input has data directories.
func (l *Logs) sourceColumns(logs, disks string) string {
	if !l.hasDisks() {
		return ""
	}
	return fmt.Sprintf("%-12s  %-14s  ", logs, disks)
}
