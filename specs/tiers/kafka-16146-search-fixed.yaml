name: kafka-16146-search-fixed
title: "KAFKA-16146: with the fix, a clean restart never moves the log start offset backward"
about: This spec runs the same scenario as kafka-16146-search-broken with the fix from Kafka 3.8.
model: kafka
generation: "3.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0, max_leader_epoch: 2,
      fetch_response_hw: after, hw_waits_for_caught_up: off, remote_segment_copies: 1, retentions: 2, checkpoints: 1, controlled_shutdowns: 1}
check: [log-start-monotone]
expect:
  log-start-monotone: holds
limits: {states: 50000000}
refs: [KAFKA-16146]
