// Package progress reports the progress of a run on standard error. On a terminal,
// it updates one line every second. In a log, it adds a line at most every 30 seconds.
package progress
