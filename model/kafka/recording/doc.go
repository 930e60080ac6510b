// Package recording reads what brokers and a controller have written, and says which lines of
// it a step of the model shows:
//
//	r, err := recording.Open("e01", evidence.Options{})
//	outcome, err := retrace.Find(ctx, m, r, retrace.Options{})
//
// A recording is a folder: metadata.dump.txt, the dump of the controller's metadata log, which
// is needed; nN.log, the log of broker N, and nN.log.req, its request log, as far as they are
// there; steps.jsonl, with what their files held; config.json, with the version of the
// brokers. One clock is taken to run for all. [Inspect] reports whether a recording is
// complete enough for a conclusive result.
//
// metadata.go reads the dump, log.go the lines of brokers; facts.go has the streams and what
// is told in them, scale.go which offsets are told apart where there are more than the model
// has, rescale.go the lines in these, files.go what files held, ways.go what each step shows,
// stale.go which lines tell nothing new.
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
