// Package evidence represents the logs of a real system for trace validation, in which mc validate
// searches for a trace of the model that explains those logs. To validate the logs of your own
// system, write a [Reader] that parses them into a [Recording], and pass it to run.OfRecorded.
//
// A recording consists of log lines, and each [Line] belongs to a stream, such as the log of one
// node. Within a stream, the lines are in the order of the events. Between streams, only timestamps
// give an order, and a line may have been written some time after its event.
//
// The function Recording.Ways says which lines each step of the model would write. If those lines
// are not next in their streams, the system did not take that step. The search itself inserts the
// steps that write no line.
package evidence
