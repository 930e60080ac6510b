name: kafka-10471-search-fixed
title: "KAFKA-10471: with the fix, a crash during log loading leaves no undetected corruption"
about: This spec runs the same scenario as kafka-10471-search-broken with the fix from Kafka 2.8.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, power_failures_during_load: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, clean_shutdown_file_removed_late: off}
check: [recovered-is-durable]
expect:
  recovered-is-durable: holds
limits: {states: 50000000}
refs: [KAFKA-10471]
