package recording

import (
	"fmt"

	"mc/internal/forensics/logbundle"
)

// Times in a recording are milliseconds since midnight UTC of the day on which
// the partition was created.
const (
	hour = 60 * 60 * 1000
	day  = 24 * hour
)

// clock converts the timestamps of one file.
type clock struct {
	midnight int64 // Unix milliseconds of time zero
	earliest int64 // the next timestamp without a date is less than a day after this time
}

// newClock returns a clock for a file that starts before the partition is
// created, or at most an hour later.
func (m *metadata) newClock() *clock {
	return &clock{midnight: m.midnight, earliest: m.created + hour - day}
}

// convert returns the recording's time for the next timestamp of the file.
func (c *clock) convert(millis int64, kind logbundle.Clock) int64 {
	at := millis - c.midnight
	if kind == logbundle.TimeOfDay {
		at = c.earliest + timeOfDay(millis-c.earliest)
	}
	c.earliest = at - day/2
	return at
}

func timeOfDay(ms int64) int64 { return (ms%day + day) % day }

// clockTime formats a time as a time of day.
func clockTime(ms int64) string {
	ms = timeOfDay(ms)
	return fmt.Sprintf("%02d:%02d:%02d.%03d", ms/hour, ms/60_000%60, ms/1000%60, ms%1000)
}
