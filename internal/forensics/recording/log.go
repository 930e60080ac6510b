package recording

import (
	"bytes"
	"fmt"
	"math"
	"strings"

	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
	"mc/model/evidence"
)

// entry is a log entry of a broker.
type entry struct {
	kafkalog.Event
	n      int // the line number
	at     int64
	text   string
	level  logbundle.Level
	logger string // without its package
	thread string
	// request reports that a request handler wrote the entry, and fetcher that
	// a replica fetcher did.
	request, fetcher bool
}

// logged is the log of one broker while it is read.
type logged struct {
	streams
	survey
	err      error
	meta     *metadata
	b        int // its index
	file     string
	input    *inputFile
	clock    *clock
	entry          // the current entry, which take handles when the next one arrives
	lastT    int64 // when the latest line above was written
	quiet    int64 // when the last line was written before the process was silent for a while
	again    int64 // when it wrote again
	notes    []string
	silences [][2]int64 // of a process, all of them
	up       int64      // when the process started that writes now; 0 if before the recording
	acks     map[int][]int32
	lines    []evidence.Line
	life     int // index of the line that says how the process ended, plus one
	back     int // of the same, until the LEO is known that the process came back with
	leo      int // as far as it was seen, before the process ended
	lost     int // how often a process came back with less than that
	clean    int64
	seen     map[int]bool // kinds of streams with lines
}

// add reads the broker's next line.
func (l *logged) add(line *logbundle.Line, parser *kafkalog.Parser) {
	if l.err != nil {
		return
	}
	if len(l.lines) > maxEvents {
		l.err = tooMany(l.file, line.Number, maxEvents, "events")
		return
	}
	text := string(line.Text)
	if !line.Entry || line.Clock == logbundle.NoClock || line.Coarse {
		if mentions(text, l.meta.name()) {
			l.unmatched(line.Number, text)
		}
		return
	}
	at := l.clock.convert(line.Time, line.Clock)
	if l.entries > 0 {
		l.take(at)
	}
	l.entry = entry{Event: *parser.Parse(line.Message), n: line.Number, at: at, text: text, level: line.Level, thread: string(line.Thread),
		logger:  string(line.Logger[bytes.LastIndexByte(line.Logger, '.')+1:]),
		request: bytes.Contains(line.Thread, []byte("request-handler")), fetcher: bytes.Contains(line.Thread, []byte("ReplicaFetcherThread"))}
	l.entries++
}

// finish handles the last entry.
func (l *logged) finish() error {
	if l.entries > 0 {
		l.take(l.at)
	}
	l.calm()
	return l.err
}

// take reads the line at hand; next is the time of the one below it. A line whose time fits
// neither what is above it nor what is below it says nothing of when its process was silent.
func (l *logged) take(next int64) {
	at := l.at
	latest := max(l.lastT, at)
	switch late := at > next+metadataLag; {
	case l.lastT == 0:
		if late {
			latest = 0
		}
	case at > l.lastT+silence && late:
		l.note("later", "below", at-next)
		latest = l.lastT
	case at > l.lastT+silence:
		l.quiet, l.again = l.lastT, at
		if !strings.Contains(l.text, "STARTING") {
			l.silences = append(l.silences, [2]int64{l.quiet, l.again})
		}
	case at < l.lastT-metadataLag:
		l.note("earlier", "above", l.lastT-at)
		if next < l.lastT-metadataLag {
			latest = at // the clock was put back
			if next != at && l.rewound == 0 {
				l.rewound = l.n
			}
		}
	}
	l.noteLevel()
	if l.Topic == l.meta.topic && int(l.Partition) == l.meta.partition {
		l.screen()
		l.trackFetch()
		if !l.partitionEvent() {
			l.unmatched(l.n, l.text)
		}
	} else if !l.brokerEvent() && l.Template == nil && mentions(l.text, l.meta.name()) {
		l.unmatched(l.n, l.text)
	}
	l.trackLulls(at)
	l.lastT = latest
}

// mentions reports whether text contains a partition's name, other than as part of a longer name.
func mentions(text, name string) bool {
	inName := func(i int) bool {
		if i < 0 || i >= len(text) {
			return false
		}
		c := text[i]
		return c == '.' || c == '_' || c == '-' || '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
	}
	for from := 0; ; from++ {
		i := strings.Index(text[from:], name)
		if i < 0 {
			return false
		}
		from += i
		end := from + len(name)
		if !inName(from-1) && (!inName(end) || text[end] == '.' && !inName(end+1)) {
			return true
		}
	}
}

func (l *logged) note(when, where string, ms int64) {
	l.notes = append(l.notes, fmt.Sprintf("%s:%d was written %.1f s %s than the line %s it; mc ordered the line by its timestamp", l.file, l.n, float64(ms)/1000, when, where))
}

// calm finds the lines of fetches and answers that the broker's role does not change soon after.
func (l *logged) calm() {
	next := int64(1) << 62 // when the broker learns, ends or starts
	for i := len(l.lines) - 1; i >= 0; i-- {
		one := &l.lines[i]
		switch kind := l.kind(one.Stream); {
		case kind == learns || kind == lives:
			next = one.At
			if one.After > 0 {
				next = one.After
			}
		case kind == follows || kind >= records0:
			one.Calm = one.At+metadataLag < next
		}
	}
}

// noteLevel records which loggers have a detailed level. Such a logger's silence
// shows that nothing happened.
func (l *logged) noteLevel() {
	if l.level != logbundle.Trace && l.level != logbundle.Debug {
		return
	}
	l.detailed = l.detailed || l.at <= l.meta.created+detailStart
	switch trace := l.level == logbundle.Trace; {
	case trace && l.logger == "UnifiedLog":
		l.seen[appends] = true
	case trace && l.logger == "ReplicaFetcherThread":
		l.seen[follows] = true
	case l.logger == "Partition":
		l.seen[records0] = true
	}
}

// partitionEvent converts the current entry, which is about the recorded
// partition. It reports whether the entry has a known format.
func (l *logged) partitionEvent() bool {
	at, offset, highWatermark := l.at, int(l.Offset), int(l.HighWatermark)
	leaderEpoch, partitionEpoch := int(l.LeaderEpoch), int(l.PartitionEpoch)
	switch l.Kind {
	case kafkalog.Appended:
		if !l.request {
			return l.fetcher // A follower reports the same records as FetchAppended.
		}
		l.appends()
	case kafkalog.FetchRecorded:
		if f := l.meta.index(int(l.Broker)); f >= 0 {
			l.tell(l.records(l.b, f), at, offset)
		}
	case kafkalog.HighWatermarkRaised:
		l.tell(l.of(l.b, raises), at, offset, highWatermark)
	case kafkalog.FetchAppended, kafkalog.FetchEmpty:
		hasRecords := 0
		if l.Kind == kafkalog.FetchAppended {
			hasRecords = 1
		}
		l.tell(l.of(l.b, follows), at, took, offset, hasRecords, evidence.Any, evidence.Any)
		l.leo = offset
	case kafkalog.HighWatermarkFetched:
		if l.Offset == kafkalog.Unknown {
			offset = unchanged
		}
		l.tookHW(highWatermark, offset)
	case kafkalog.TruncationPlanned:
		if l.EndOffset != kafkalog.Unknown { // The leader's epochs decided the offset.
			l.tell(l.of(l.b, follows), at, cut, offset)
			l.leo = min(l.leo, offset)
		}
	case kafkalog.BecomeLeader, kafkalog.BecomeFollower:
		if partitionEpoch < 0 {
			return false
		}
		l.learns()
	case kafkalog.StayLeader, kafkalog.StayFollower:
		l.reports(partitionEpoch, at)
		l.tell(l.of(l.b, learns), at, news, leaderEpoch, evidence.Any, evidence.Any, int(l.meta.versionOf(partitionEpoch, leaderEpoch)))
	case kafkalog.ExpandProposed:
		l.tell(l.of(l.b, proposes), at, expands, int(l.meta.members([]int32{l.Broker})))
	case kafkalog.ShrinkProposed:
		l.tell(l.of(l.b, proposes), at, shrinks, int(l.meta.members(l.Removing)))
	case kafkalog.ISRResponseIgnored:
		l.tell(l.of(l.b, proposes), at, answered, evidence.Any)
	case kafkalog.ISRUpdated:
		l.reports(partitionEpoch, at)
		l.tell(l.of(l.b, proposes), at, answered, int(l.meta.version(partitionEpoch)))
	case kafkalog.HighWatermarkLoaded:
		l.loaded(highWatermark, at)
	}
	return l.Template != nil
}

// brokerEvent converts the current entry if it is about the broker's life
// cycle, and reports whether it is.
func (l *logged) brokerEvent() bool {
	switch l.Kind {
	case kafkalog.BrokerStarting:
		l.starting(l.at)
	case kafkalog.UnfenceSeen:
		l.tell(l.of(l.b, hears), l.at, unfenced)
		if l.at >= l.meta.created {
			l.lines[len(l.lines)-1].After = l.at - heartbeat
		}
	case kafkalog.ShutdownGranted:
		l.clean = l.at
	default:
		return false
	}
	return true
}

// tell notes a line. What is not said of a fact is Any.
func (l *logged) tell(stream int, at int64, values ...int) {
	if at < l.meta.created {
		return
	}
	f := evidence.Fact{}
	for i, v := range values {
		if v > math.MaxInt32 && l.err == nil && (l.meta.until == 0 || at <= l.meta.until) {
			l.err = fmt.Errorf("%s:%d: %d exceeds %d, the largest offset in a recording; record a new topic", l.file, l.n, v, math.MaxInt32)
		}
		f[i] = short(v)
	}
	if !(l.kind(stream) == proposes && f[0] == answered || l.kind(stream) == follows && f[0] == cut) { // these come with INFO
		l.seen[l.kind(stream)] = true
	}
	l.lines = append(l.lines, evidence.Line{File: l.file, Number: l.n, At: at, After: l.arrived(stream, at), Stream: stream, Fact: f, Text: l.text})
}

// arrived is since when a request may have lain at the broker that it tells of now. One that
// was stopped for a while, or is slow, tells late of what was sent to it meanwhile, by senders
// that may be elsewhere by now.
func (l *logged) arrived(stream int, at int64) int64 {
	if l.quiet > 0 && l.quiet < at && at < l.again+metadataLag && lies(l.kind(stream)) {
		return l.quiet
	}
	return 0
}

// lies reports whether what is told in a kind of stream comes of requests.
func lies(kind int) bool {
	return kind == appends || kind == raises || kind == proposes || kind >= records0
}

// silence is for how many milliseconds a broker writes nothing before it may have been stopped.
const silence = 300

// appends is one line until all offsets are known: of its first record, and of where it ends.
func (l *logged) appends() {
	first, acks := int(l.StartOffset), int32(evidence.Any)
	if given := l.acks[first]; len(given) > 0 {
		acks, l.acks[first] = given[0], given[1:]
	}
	l.leo = int(l.EndOffset)
	l.tell(l.of(l.b, appends), l.at, first, int(acks), l.leo)
}

// tookHW is the second half of what a fetcher says of an answer; the first was the line before.
func (l *logged) tookHW(told, is int) {
	for i := len(l.lines) - 1; i >= 0; i-- {
		if f := &l.lines[i].Fact; l.lines[i].Stream == l.of(l.b, follows) {
			if f[0] == took && f[3] == evidence.Any {
				f[3], f[4] = short(told), short(is)
			}
			return
		}
	}
}

// learns is metadata that the broker acts on; it has them since a while, when it starts
// since longer. The first of a process says with which LEO it came back.
func (l *logged) learns() {
	as, at, end := asFollower, l.at, int(l.Offset)
	if l.Kind == kafkalog.BecomeLeader {
		as = asLeader
	}
	leaderEpoch, partitionEpoch := int(l.LeaderEpoch), int(l.PartitionEpoch)
	l.reports(partitionEpoch, at)
	l.created = l.created || partitionEpoch == 0
	l.tell(l.of(l.b, learns), at, as, leaderEpoch, end, int(l.HighWatermark), int(l.meta.versionOf(partitionEpoch, leaderEpoch)))
	if at < l.meta.created {
		return
	}
	l.lines[len(l.lines)-1].After = at - metadataLag
	if l.back > 0 {
		if (end < l.leo || as == asLeader) && (l.meta.until == 0 || at <= l.meta.until) && l.meta.inSession(l.b, l.up, at) {
			l.meta.unsupported(l.file, l.n, "a broker restarts as leader or with a shorter log before its session expires")
		}
		if end < l.leo && l.lines[l.back-1].Fact[0] == stopped {
			l.meta.unsupported(l.file, l.n, "a broker loses records after a clean shutdown")
		}
		if end < l.leo && l.lines[l.back-1].Fact[0] == ended {
			l.lines[l.back-1].Fact[2] = short(end)
			l.lost++
			l.notes = append(l.notes, fmt.Sprintf("%s:%d: the log end offset is %d, but was %d before the restart; mc assumes a power failure", l.file, l.n, end, l.leo))
		}
		l.back = 0
	}
	l.leo, l.appended = end, 0
}

// metadataLag is how many milliseconds a broker may have metadata before it says that it
// acts on them.
const metadataLag = 1000

// heartbeat is how many milliseconds it takes at most until a broker hears that it is unfenced.
const heartbeat = 2000

// starting is the first line of a process: the one before has ended since its last line,
// cleanly if it was let go.
func (l *logged) starting(at int64) {
	if at < l.meta.created {
		return
	}
	kind, from := ended, l.lastT
	if l.clean > 0 {
		kind, from = stopped, l.clean
	}
	l.tell(l.of(l.b, lives), at, kind, evidence.Any, evidence.Any)
	l.life, l.back = len(l.lines), len(l.lines)
	l.lines[l.life-1].After = from
	l.up, l.clean = at, 0
}

// loaded is the end of a start; its high watermark was on disk when the process ended.
func (l *logged) loaded(highWatermark int, at int64) {
	if l.life == 0 {
		return
	}
	l.lines[l.life-1].Fact[1] = short(highWatermark)
	l.tell(l.of(l.b, lives), at, started, highWatermark)
	l.lines[len(l.lines)-1].After = l.up
	l.life = 0
}

// short is a number as facts have it.
func short(v int) int32 { return int32(max(evidence.Any, min(v, 1<<31-1))) }
