name: kafka-6880-fixed
title: "KAFKA-6880: logs match when the leader rejects fetches with an old leader epoch (KIP-320)"
about: >-
  With KIP-320, Fetch and OffsetsForLeaderEpoch requests carry the follower's current leader epoch. The leader rejects
  a request whose epoch differs from the leader's epoch. A stale follower must first receive the new metadata and
  truncate. What operators see: the fetcher logs FENCED_LEADER_EPOCH or UNKNOWN_LEADER_EPOCH after a leader change.
  These errors are expected.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, always_truncate_epoch_cache: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: holds
limits: {states: 50000000}
refs: [R04, KAFKA-6880, KIP-320]
