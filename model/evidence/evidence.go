package evidence

import (
	"mc/model"
)

// Any is a wildcard in a [Fact]. It stands for an unknown number, and matches every number.
const Any = -1 << 31

// Fact is the content of one log line, encoded as numbers. The first number is the kind of event.
// That kind and the line's stream determine the meaning of the other numbers. The [Reader] chooses
// the encoding.
type Fact [10]int32

// Says reports whether the fact f of a log line matches the fact shown, which a step would write.
// The two must be equal in every position in which neither has [Any].
func (f *Fact) Says(shown *Fact) bool {
	for i := range f {
		if f[i] != shown[i] && f[i] != Any && shown[i] != Any {
			return false
		}
	}
	return true
}

// Line is one parsed log line of a [Recording].
type Line struct {
	File   string // the path of its file, relative to the recording's directory
	Number int    // its line number in that file, from 1
	At     int64  // when it was written, in milliseconds on a clock that all files share
	After  int64  // the earliest possible time of its event, or 0 if that is unknown
	Stream int    // the index of its stream in Recording.Streams
	Fact   Fact   // its content as numbers
	Text   string // its original text, for reports

	// Calm speeds up the search. It declares that if the line is redundant (see Recording.Stale)
	// when it is the earliest unmatched line, it is also redundant shortly afterwards. The search
	// then skips the line at once, and does not try to match it later.
	Calm bool

	// Look marks a line that reports a state rather than an event, such as a periodic status. The
	// search consumes the line as soon as Recording.Stale accepts it.
	Look bool
}

// ExpectedLine is a log line that a step of the model would write. It must match the next unmatched
// [Line] of its stream.
type ExpectedLine struct {
	Stream int  // the index of the stream in Recording.Streams
	Fact   Fact // the content that the line must have

	// Peek requires the line to match, but leaves it for a later step to consume.
	Peek bool

	// Soon marks a step whose effect appears only in a later line of the stream. This ExpectedLine
	// then matches no line, and the search tries the step before other steps.
	Soon bool
}

// Observation is one way in which a step can appear in the logs: the list of all lines that the
// step writes. An empty Observation means that the step leaves no line.
type Observation []ExpectedLine

// Recording has the parsed logs of one execution of a real system, and the functions that relate
// them to a model with the state type S. A [Reader] returns it.
type Recording[S comparable] struct {
	Set     map[string]string // the model's constants for this recording
	Because []string          // sentences that explain the choice of those constants
	Partial []string          // what the logs omit, and mc therefore does not check
	Notes   []string          // irregularities in the files that the reader tolerated
	Streams []string          // the names of the streams
	Lines   []Line            // all lines by time, with each stream in its own order

	// Partition names the part of the system that the lines describe.
	Partition string

	// Legend translates the model's names to those in the logs.
	Legend []LegendEntry

	// Scale maps the model's numbers to those in the logs, if the logs have more numbers than the
	// model can hold. It is nil if the model uses the logs' own numbers.
	Scale *Scale

	// Names translates the names of the records in a trace to what they stand for in the logs. For
	// each step, shown has the indexes in Lines of the lines that the step matched. Names must be
	// set if Scale is.
	Names func(shown [][]int) []LegendEntry

	// Beyond is nil unless the system kept running after the last lines. It returns the earliest
	// time of an event that the given stream no longer records. From that time on, a step can be
	// taken without its lines in that stream.
	Beyond func(stream int) int64

	// Start returns the state of m in which the recording begins.
	Start func(m *model.Model[S]) (S, error)

	// Ways returns the alternative ways in which a step of the model can appear in the logs. An
	// empty result means that the system cannot have taken the step. If the step may leave no line,
	// put an empty Observation last. The function next returns the next unmatched line of a stream,
	// or nil at its end.
	Ways func(before *S, rule string, args model.Args, after *S, next func(stream int) *Line) []Observation

	// Told describes a fact of the given stream in words, for reports.
	Told func(stream int, f Fact) string

	// Stale reports whether the line l is redundant in the state s, because it only repeats what is
	// already true. The search can consume such a line without a step.
	Stale func(s *S, l *Line) bool
}

// Scale maps the small numbers of a model to the large numbers of a recording, such as log offsets.
// A number in the logs that lies between two entries of Numbers is rounded down.
type Scale struct {
	// Of names the numbers in the plural, such as "offsets".
	Of string

	// Numbers[i] is the number in the logs that the model's number i stands for.
	Numbers []int

	// Between counts the lines in which a number was rounded down. Idle counts the lines that were
	// dropped because they report no change after rounding.
	Between, Idle int
}

// LegendEntry translates one name for reports. Name is the name in the model, such as "b1". Is says
// what that name stands for in the logs, such as "broker 101".
type LegendEntry struct{ Name, Is string }

// Options tells a [Reader] which part of a recording to read, and overrides what the files say.
type Options struct {
	Release   string            // the release that wrote the logs; "" to take it from the files
	Topic     string            // the topic to read; "" for the first one
	Partition int               // the partition of that topic
	Until     int64             // when to stop, in milliseconds since midnight; 0 for the end
	Set       map[string]string // model constants that override those derived from the logs
}

// Reader parses the logs in the directory dir into a [Recording]. Register a Reader for your model
// with run.OfRecorded.
type Reader[S comparable] func(dir string, o Options) (*Recording[S], error)
