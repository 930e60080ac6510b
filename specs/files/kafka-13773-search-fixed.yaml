name: kafka-13773-search-fixed
title: "KAFKA-13773: with the fix, a broker detects corrupt records even after an error during log loading"
about: This spec runs the same scenario as kafka-13773-search-broken with the fix from Kafka 3.3.
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, torn_writes: on, power_failures: 1, dir_failures: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, restart_before_fence: on, load_error_stops_cleanly: off}
without: [DirFails]
check: [recovered-is-durable]
expect:
  recovered-is-durable: holds
limits: {states: 50000000}
refs: [KAFKA-13773]
