// Package recording reads what brokers and a controller have written, and says which lines of
// it a step of the model shows:
//
//	r, err := recording.Open("e01", evidence.Options{})
//	outcome, err := tracecheck.FindSystem(ctx, m, start, r, tracecheck.Options{})
//
// A recording is a directory or a tar or zip archive with these files:
//
//   - metadata.dump.txt is the dump of the metadata log. Only this file is required.
//   - nN.log is the log of broker N. A file with another name counts if it is the
//     only one whose lines name that broker. Several brokers can share a file if
//     a container prefix separates their lines.
//   - nN.log.req is the request log of broker N.
//   - steps.jsonl holds snapshots of the brokers' checkpoint files.
//   - config.json holds the brokers' version.
//
// [Inspect] reports whether a recording is complete enough for a conclusive result.
//
// The package uses the same readers as the analysis of stock logs. input.go finds
// the files. metadata.go, log.go and files.go convert their events to the facts
// of facts.go. scale.go and rescale.go renumber offsets. ways.go lists the lines
// that each step of the model logs, and stale.go the lines that need no step.
//
// # Assumptions
//
//   - All brokers share one clock. A broker logs events of the same type in the order
//     in which they happened. Events of different types may be logged up to 250 ms out
//     of order.
//   - A broker may apply a metadata change up to one second after receiving it. A
//     broker may take two seconds to learn that it is unfenced.
//   - A broker that resumes after a pause may process requests that were sent during
//     the pause.
//   - A crash happens between the broker's last log line and its restart. If the broker
//     restarts with fewer records, the crash was a power failure.
//   - At most 16 model steps occur between two log lines. mc infers the unlogged steps
//     and reports how many there are. The real cluster may have taken different steps.
//   - After every metadata record, the cluster and the model must agree on the leader,
//     leader epoch, ISR, ELR and last known leader.
//   - The timestamps of the file snapshots in steps.jsonl may be off by 100 ms, or by
//     more for stopped or paused brokers. mc checks at most 15 updates of high
//     watermark checkpoints per recording.
//
// # Long logs
//
// If a log has more records than the model can hold, each group of consecutive records
// is represented by its last record. A new group begins wherever a leader epoch starts
// or a follower truncates. The output maps model offsets to real offsets.
package recording
