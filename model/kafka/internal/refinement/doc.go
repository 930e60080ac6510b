// Package refinement tests that the Go model implements the TLA+ module
// specs/tla/KafkaReplication.tla. The tests map Go states to TLA+ states, and check that
// each Go transition is a step of the module or leaves the module's state unchanged.
// Other tests compare the verdicts of the two, and check that the module's specs fail if
// one of its safety rules is deleted.
//
// # Settings that the module covers
//
// The module describes the protocol version kip-966 with these changes:
//
//   - The proposed fixes for two bugs that mc found are on (reapply_same_partition_epoch=off,
//     reelection_resets_follower_state=on), as they are in the module by default.
//   - Without EpochTruncation, followers truncate as in Kafka 0.10. Fetches stay fenced
//     by leader epoch, so that the two modes differ in nothing else.
//
// RestartLeavesIsr = FALSE is unclean_restart_leaves_isr=off, and ElectLastLeader = FALSE is
// recovery=none. The faults are lag timeouts, expired sessions, process crashes, power failures
// and preferred elections.
//
// # Where the mapping is not a plain function
//
// The module has no Fetch response in flight: a response takes effect at once, or never.
// A Go state therefore maps to one TLA+ state for each guess of which responses will
// arrive. Each transition is checked under every guess that agrees with it.
//
// The Go model discards a stopped broker's AlterPartition request when the request can no
// longer succeed. The module keeps it until the restart. An extra request disables no step
// of the module, so the comparison allows one. The counters of bounded events are not compared.
package refinement
