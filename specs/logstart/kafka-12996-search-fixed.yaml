name: kafka-12996-search-fixed
title: "KAFKA-12996: with the fix, a fetch below the log start offset never stops replication"
about: This spec runs the same scenario as kafka-12996-search-broken with the fix from Kafka 2.7.2, 2.8.1 and 3.0.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 4, acks: "1", session_expirations: 1, session_recoveries: 1, planned_elections: 1, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, drop_stale_fetches: on,
      fetcher_truncates_removed_partition: off, deletes: 1, divergence_before_range: off}
check: [fetcher-alive]
expect:
  fetcher-alive: holds
limits: {states: 50000000}
refs: [KAFKA-12996]
