name: kafka-16234-search-fixed
title: "KAFKA-16234: with the fix, a log directory failure causes no data loss"
about: This spec runs the same scenario as kafka-16234-search-broken with the fix from Kafka 3.7.1.
model: kafka
generation: "3.7"
set: {replicas: 2, min_insync_replicas: 1, records: 1, dir_failures: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, drop_stale_fetches: on, replica_recreated_in_other_dir: off}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [KAFKA-16234]
