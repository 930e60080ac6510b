package recording

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"mc/internal/forensics/kafkalog"
	"mc/model/evidence"
)

// ErrNotRecording means that a folder or archive lacks the metadata dump of a recording.
var ErrNotRecording = errors.New("there is no metadata.dump.txt; a recording needs the output of kafka-dump-log with the cluster metadata decoder")

// Coverage describes whether a recording can be matched line by line.
type Coverage struct {
	Topic     string
	Partition int
	Brokers   []int // the ids of the model's brokers b1, b2, ...

	// Gaps describes missing or unreadable evidence.
	Gaps []string
	// Unmodelled describes valid Kafka operations that line-by-line matching does not support.
	Unmodelled []string
}

// Complete reports whether the result of matching is conclusive. For an incomplete
// recording, a mismatch does not contradict the model, and a match does not rule out data loss.
func (c *Coverage) Complete() bool { return len(c.Gaps)+len(c.Unmodelled) == 0 }

// Inspect returns the coverage of the recording that [Open] reads with the same
// arguments. It fails if Open fails.
func Inspect(dir string, o evidence.Options) (*Coverage, error) {
	d, err := read(dir, o)
	if err != nil {
		return nil, err
	}
	if _, err := d.recording(); err != nil {
		return nil, err
	}
	return &Coverage{Topic: d.meta.topic, Partition: d.meta.partition, Brokers: d.meta.brokers,
		Gaps: d.gaps, Unmodelled: d.meta.unmodelled}, nil
}

// unsupported records the first occurrence of an operation that cannot be matched.
func (m *metadata) unsupported(file string, line int, operation string) {
	if !slices.ContainsFunc(m.unmodelled, func(s string) bool { return strings.HasSuffix(s, operation) }) {
		m.unmodelled = append(m.unmodelled, fmt.Sprintf("%s:%d: %s", file, line, operation))
	}
}

// survey holds the facts about one broker's log that decide whether it is complete.
type survey struct {
	entries     int     // lines with a readable timestamp
	created     bool    // the log shows the broker's first role for the partition
	detailed    bool    // the log has DEBUG or TRACE lines near the partition's creation
	unreadable  int     // the first relevant line in an unknown format
	rewound     int     // the first line at which the time jumps back and stays there
	delays      []int64 // from metadata records to the lines that report them
	lulls       []lull
	openFetches map[string]int64 // the time of each thread's unfinished fetch
	appended    int              // the log end offset after the last append in the current role
}

// Thresholds in milliseconds.
const (
	// A broker reports at least one metadata record within maxDelay, unless its clock is ahead.
	maxDelay = 300
	// A single line that precedes its metadata record by more than maxDrift is not due to the clock.
	maxDrift = 2000
	// Detailed logging must start within detailStart of the partition's creation.
	detailStart = 10_000
)

// essential are parts of the messages that the search cannot do without.
var essential = []string{"starts at leader epoch", "Submitting ISR state change", "ISR updated to",
	"High watermark updated", "Recorded replica", "due to leader epoch", "Appended message set",
	"after appending", "Log loaded for partition", "Skipped the become-leader"}

// afterEnd reports whether the log has passed the requested end of the recording.
func (l *logged) afterEnd() bool { return l.meta.until > 0 && l.lastT > l.meta.until }

// screen looks for an unsupported operation in the current entry.
func (l *logged) screen() {
	switch {
	case l.afterEnd():
	case l.Future:
		l.meta.unsupported(l.file, l.n, "a replica moves to another log directory")
	case l.Kind == kafkalog.LogStartMoved:
		l.meta.unsupported(l.file, l.n, "the log start offset advances")
	case l.Kind == kafkalog.LogReset:
		l.meta.unsupported(l.file, l.n, "a follower deletes its log and starts at a new offset")
	}
}

// unmatched examines a line about the partition that has an unknown format.
func (l *logged) unmatched(n int, text string) {
	text = strings.Join(strings.Fields(text), " ")
	if l.unreadable == 0 && !l.afterEnd() && slices.ContainsFunc(essential, func(s string) bool { return strings.Contains(text, s) }) {
		l.unreadable = n
	}
}

// reports notes that the current line mentions a partition epoch.
func (l *logged) reports(epoch int, at int64) {
	if epoch >= 0 && epoch < len(l.meta.versions) {
		l.delays = append(l.delays, at-l.meta.versions[epoch].at)
	}
}

// skew estimates how far a broker's clock is ahead of the controller's. It
// returns 0 if the clocks agree.
func (d *folder) skew(l *logged) time.Duration {
	if len(l.delays) == 0 {
		return 0
	}
	// If the brokers and the dump number the records differently, only the first delay is meaningful.
	if first := l.delays[0]; first >= 0 && first <= maxDrift && slices.ContainsFunc(d.lines, d.disagrees) {
		return 0
	}
	delays := slices.Sorted(slices.Values(l.delays))
	outlier := len(delays) > 1 && delays[0] < -maxDrift && delays[1] >= 0
	if outlier || delays[0] >= 0 && delays[0] <= maxDelay {
		return 0
	}
	return time.Duration(delays[0]) * time.Millisecond
}

// logGap returns the main reason why a broker's log is incomplete, or "".
func (d *folder) logGap(l *logged) string {
	switch {
	case l.entries == 0:
		return l.file + " has no line that starts with a timestamp in milliseconds"
	case l.unreadable > 0:
		return fmt.Sprintf("%s:%d has an unknown format or no thread name", l.file, l.unreadable)
	case !l.created:
		return fmt.Sprintf("%s lacks the state change line for the creation of %s", l.file, d.meta.name())
	case l.rewound > 0:
		return fmt.Sprintf("%s:%d goes back in time", l.file, l.rewound)
	case d.skew(l) != 0:
		return fmt.Sprintf("the times in %s differ from the controller's by about %v", l.file, d.skew(l).Abs())
	case !l.detailed:
		return fmt.Sprintf("%s has no DEBUG or TRACE lines from the time when %s was created", l.file, d.meta.name())
	case d.endsEarly(l):
		return fmt.Sprintf("%s ends at %s, before the other files", l.file, clockTime(l.lastT))
	case d.Until == 0 && l.endsWithinStep():
		return l.file + " ends in the middle of a restart or a fetch"
	}
	return d.hole(l)
}

// trackFetch notes the fetches that a leader is handling. A thread logs the
// effects of a fetch before the fetch itself.
func (l *logged) trackFetch() {
	switch {
	case l.Kind == kafkalog.FetchRecorded:
		delete(l.openFetches, l.thread)
	case l.request && (l.Kind == kafkalog.HighWatermarkRaised || l.Kind == kafkalog.ExpandProposed):
		if l.openFetches == nil {
			l.openFetches = map[string]int64{}
		}
		l.openFetches[l.thread] = l.at
	}
}

// endsWithinStep reports whether the log has the first line of a step but not the others.
func (l *logged) endsWithinStep() bool {
	const stepTime = 50 // milliseconds
	for _, at := range l.openFetches {
		if at >= l.lastT-stepTime {
			return true
		}
	}
	return l.life > 0
}

// endsEarly reports whether a broker was in service after its log ends.
func (d *folder) endsEarly(l *logged) bool {
	later := 0
	for i := range d.lines {
		line := &d.lines[i]
		if line.At <= l.lastT+metadataLag || line.Look {
			continue
		}
		later++
		if f := &line.Fact; line.Stream == controller && int(f[1]) == l.b && f[0] != fenced {
			return true
		}
	}
	return later > 1 && !d.meta.isFenced[d.meta.brokers[l.b]]
}

// disagrees reports whether a broker's line has epochs that the dump lacks.
func (d *folder) disagrees(l evidence.Line) bool {
	kind := d.kind(l.Stream)
	return kind == learns && l.Fact[4] == contradicted || kind == proposes && l.Fact[1] == contradicted
}

// dumpEndsEarly reports whether the brokers agree with the dump up to its end,
// and then report metadata that the dump lacks.
func (d *folder) dumpEndsEarly() bool {
	for _, l := range d.lines {
		if d.disagrees(l) {
			return l.At > d.meta.end
		}
		if d.kind(l.Stream) == hears && l.After > d.meta.end {
			return true
		}
	}
	return false
}

// findGaps checks the files against each other.
func (d *folder) findGaps(logs []*logged) {
	for _, l := range logs {
		if gap := d.logGap(l); gap != "" {
			d.gaps = append(d.gaps, gap)
		}
	}
	if d.dumpEndsEarly() {
		d.gaps = append(d.gaps, fmt.Sprintf("%s ends at %s, before the broker logs", d.meta.file, clockTime(d.meta.end)))
	}
}

// inSession reports whether the session that broker b had at one time is still open at a later time.
func (m *metadata) inSession(b int, from, to int64) bool {
	open := true
	for i := range m.lines {
		l := &m.lines[i]
		if l.At > to || int(l.Fact[1]) != b {
			continue
		}
		switch l.Fact[0] {
		case fenced, registered:
			open = false
		case unfenced:
			open = l.At < from
		}
	}
	return open
}
