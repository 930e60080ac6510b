package recording

import (
	"fmt"
	"math"
	"slices"
	"sort"
	"strings"

	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
	"mc/model/evidence"
)

// minWitnesses is the number of lines that must show a hole. One line is not
// enough, because it may be wrong, or a paused broker may have written it late.
const minWitnesses = 2

// lull is a period in which a broker logged no TRACE line.
type lull struct {
	from, to int64
	line     int // the last TRACE line before the period
	leo      int // the broker's log end offset at that line
}

// trackLulls ends the current lull at a TRACE line and starts the next one.
func (l *logged) trackLulls(at int64) {
	if at < l.meta.created || l.level != logbundle.Trace {
		return
	}
	if l.Kind == kafkalog.Appended {
		l.appended = int(l.Offset)
	}
	if last := len(l.lulls) - 1; last >= 0 {
		if l.lulls[last].to = at; at-l.lulls[last].from <= silence {
			l.lulls = l.lulls[:last]
		}
	}
	l.lulls = append(l.lulls, lull{at, math.MaxInt64, l.n, max(l.leo, l.appended)})
}

// hole describes a period in which the broker must have logged more, or returns "".
func (d *folder) hole(l *logged) string {
	if at := d.missedStart(l); at > 0 {
		return fmt.Sprintf("%s lacks the lines of the broker's restart at %s", l.file, clockTime(at))
	}
	for _, s := range l.silences {
		if d.missedRole(l, s[0], s[1]) {
			return fmt.Sprintf("%s has no lines from %s to %s, although the broker changed its role", l.file, clockTime(s[0]), clockTime(s[1]))
		}
	}
	var end int64
	for _, q := range l.lulls {
		if q.from < end {
			continue // The timestamps are out of order.
		}
		if end = q.to; d.witnesses(l, q) >= minWitnesses {
			return fmt.Sprintf("%s lacks lines after line %d (%s), although the broker was active; part of the file is missing, or the log level changed",
				l.file, q.line, clockTime(q.from))
		}
	}
	return ""
}

// after returns the lines that are later than a time.
func (d *folder) after(at int64) []evidence.Line {
	return d.lines[sort.Search(len(d.lines), func(i int) bool { return d.lines[i].At > at }):]
}

// witnesses counts the lines that show appends or fetches which the broker did not log in a lull.
func (d *folder) witnesses(l *logged, q lull) int {
	fromBroker := fmt.Sprintf("leaderId=%d,", d.meta.brokers[l.b])
	responses := make([]int, len(d.meta.brokers))
	grown, logsFetches := 0, false
	for _, line := range d.after(q.from) {
		if line.At >= q.to {
			break
		}
		if line.Stream == controller || line.Look {
			continue
		}
		var reached int32
		switch b, kind := d.broker(line.Stream), d.kind(line.Stream); {
		case b == l.b && kind == learns:
			reached = line.Fact[2]
		case b == l.b && kind == raises, kind == records0+l.b:
			reached = line.Fact[0]
		case b == l.b && kind >= records0:
			logsFetches = true
		case kind == follows && strings.Contains(line.Text, fromBroker):
			if reached = line.Fact[1]; line.At > q.from+silence {
				responses[b]++
			}
		}
		if int(reached) > q.leo {
			grown++
		}
	}
	if logsFetches {
		return grown
	}
	return max(grown, slices.Max(responses))
}

// missedStart returns the time of a registration whose restart the broker's log lacks, or 0.
func (d *folder) missedStart(l *logged) (registration int64) {
	starting, loaded := false, false
	for _, line := range d.lines {
		switch f := line.Fact; {
		case line.Stream == controller && f[0] == registered && int(f[1]) == l.b:
			if registration = line.At; !starting {
				return registration
			}
			starting = false
		case line.Stream == d.of(l.b, lives):
			loaded = f[0] == started
			starting = starting || !loaded
		case line.Stream == controller && f[0] == unfenced && int(f[1]) == l.b && registration > 0 && !loaded:
			return registration
		}
	}
	return 0
}

// missedRole reports whether a leader epoch began while a broker logged nothing,
// and the broker then replicates without logging a role. A paused broker logs it on resuming.
func (d *folder) missedRole(l *logged, from, to int64) bool {
	epoch := int32(-1)
	for _, line := range d.after(from) {
		if line.Stream == controller {
			continue
		}
		switch own, kind := d.broker(line.Stream) == l.b, d.kind(line.Stream); {
		case !own && kind == learns && line.Fact[0] != news && line.At < to-silence:
			epoch = max(epoch, line.Fact[1])
		case line.At >= to && epoch < 0, own && (kind == learns && line.Fact[0] != news || kind == lives):
			return false
		case own && line.Calm:
			return !slices.ContainsFunc(l.lines, func(x evidence.Line) bool {
				return d.kind(x.Stream) == learns && x.Fact[0] != news && (x.Fact[1] == epoch || x.Fact[1] > epoch && x.At <= from)
			})
		}
	}
	return false
}
