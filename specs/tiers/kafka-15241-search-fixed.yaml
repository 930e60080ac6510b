name: kafka-15241-search-fixed
title: "KAFKA-15241: with the fix, unclean leader election leaves no gap in tiered storage"
about: This spec runs the same scenario as kafka-15241-search-broken with the fix from Kafka 3.7.
model: kafka
generation: "3.7"
set: {controller: zookeeper,
      replicas: 2, min_insync_replicas: 1, records: 4, session_expirations: 2, session_recoveries: 1, unclean_elections: 1, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, fetch_records: 2, remote_segment_copies: 1, retentions: 1}
check: [history-has-no-hole]
expect:
  history-has-no-hole: holds
limits: {states: 50000000}
refs: [KAFKA-15241]
