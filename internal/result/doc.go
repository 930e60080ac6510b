// Package result groups the packages that turn searches and traces into a result: the exit code,
// the warnings, the cause, the explanation, and their layouts as text and JSON.
//
// Its packages may import traces, explorer and everything below those, but no package that prints
// a trace or a report. DEVELOPING.md has the order of all directories.
package result
