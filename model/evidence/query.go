package evidence

import (
	"errors"
	"fmt"
	"time"
)

// Query is a user's request to validate logs: it selects the files of a cluster and the partitions
// to check in them. mc's commands build it from their flags, so only mc's own packages need it.
type Query struct {
	Paths     []string // the files, directories and archives to read
	Topic     string   // the topic to check; "" selects all topics
	Partition *int32   // the partition to check; nil selects all partitions

	// Since and Until limit the period to check. Each is a date, a time of day, or both. An empty
	// string sets no limit.
	Since, Until string

	Release   string            // overrides the release in the logs
	Set       map[string]string // overrides model constants
	MaxStates int               // limits the search for traces; 0 selects the default

	Progress func(status string) // receives status messages during the work; may be nil
}

// Options converts q to the options of a Reader. It returns an *InputError if
// the options cannot express q.
func (q Query) Options() (Options, error) {
	o := Options{Release: q.Release, Topic: q.Topic, Set: q.Set}
	if q.Partition != nil {
		o.Partition = int(*q.Partition)
	}
	switch {
	case len(q.Paths) != 1:
		return o, &InputError{errors.New("a recording must be one directory or archive")}
	case q.Since != "":
		return o, &InputError{errors.New("a recording can only be read from its start")}
	case q.Until == "":
		return o, nil
	}
	for _, layout := range []string{time.TimeOnly, "15:04"} {
		if at, err := time.Parse(layout, q.Until); err == nil {
			o.Until = max(1, at.Sub(at.Truncate(24*time.Hour)).Milliseconds())
			return o, nil
		}
	}
	return o, &InputError{fmt.Errorf("the end of a recording must be a time of day, such as 22:12:30.5; got %q", q.Until)}
}

// InputError is an error in a [Query] or in the files that it names, as opposed to an error in the
// model. Err is the cause.
type InputError struct{ Err error }

// Error returns the message of e.Err.
func (e *InputError) Error() string { return e.Err.Error() }

// Unwrap returns e.Err.
func (e *InputError) Unwrap() error { return e.Err }
