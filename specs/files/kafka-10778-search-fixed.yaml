name: kafka-10778-search-fixed
title: "KAFKA-10778: with the fix, a failed append causes no data loss"
about: This spec runs the same scenario as kafka-10778-search-broken with the fix from Kafka 2.8.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, failed_appends: 1, process_crashes: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, restart_before_fence: on, track_acks: with-hw, append_after_failed_append: off}
check: [acked-all-never-lost]
expect:
  acked-all-never-lost: holds
limits: {states: 50000000}
refs: [KAFKA-10778]
