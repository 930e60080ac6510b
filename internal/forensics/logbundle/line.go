package logbundle

// Level is the severity of a log entry.
type Level uint8

// The log4j levels, in increasing severity.
const (
	NoLevel Level = iota
	Trace
	Debug
	Info
	Warn
	Error
	Fatal
)

var levelNames = [...]string{"", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"}

func (l Level) String() string { return levelNames[l] }

// Clock tells how to interpret the time of a line.
type Clock uint8

// The kinds of timestamp, from the least to the most informative.
const (
	// NoClock means that the line has no timestamp.
	NoClock Clock = iota
	// TimeOfDay means that the line has no complete date. The time counts
	// from the midnight before the source's first line in the file, so it
	// exceeds 24 hours after the next midnight.
	TimeOfDay
	// Local means that the zone is unknown. The time is read as if it were UTC.
	Local
	// UTC means that the line or its prefix determines the zone.
	UTC
)

// Line is one line of a text file. The reader reuses the Line and its byte
// slices, so a handler must copy what it keeps.
type Line struct {
	File   *File
	Number int // starts at 1

	// Source is the container, pod or host that the line's prefix names. It
	// separates the nodes that share a file, and is empty without a prefix.
	Source string

	// Text is the line without collector prefixes, colors and trailing space.
	// For an entry in a JSON layout, Text is the message.
	Text []byte
	// Message is Text without timestamp, level, thread and logger. It keeps a
	// context such as "[Broker id=1] ". It equals Text if Entry is false.
	Message []byte
	// Logger and Thread are empty if the layout omits them.
	Logger, Thread []byte
	// Record is the JSON object that the line begins, or nil. Layouts put an
	// exception under many different keys. Record is only for searching, because
	// the parser decodes the message in place.
	Record []byte

	// Entry is true if the line starts a log entry. Any other line continues
	// the previous entry of its source, whose time and level it has, or belongs
	// to a file that is not a log.
	Entry bool
	Level Level

	Time   int64 // milliseconds since the Unix epoch; see Clock
	Clock  Clock
	Coarse bool // the timestamp has no fraction of a second

	// Cut is true if the line exceeded MaxLine and its end was dropped.
	Cut bool
}
