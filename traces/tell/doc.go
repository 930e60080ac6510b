// Package tell describes a trace in English, for a terminal or a report.
//
//	err := tell.Brief(os.Stdout, f, tell.Options{Unicode: true})
//
// [Brief] prints the summary that mc check shows, and [Text] prints the steps in detail.
// [Comparison] prints the result of traces.Compare. [Summary] returns the main facts as
// sentences, for callers with their own layout.
//
// Descriptions of steps, states and properties come from the model. This package mentions
// records, high watermarks and epochs only if the model's views contain logs.
package tell
