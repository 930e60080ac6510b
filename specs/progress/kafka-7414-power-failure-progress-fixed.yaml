name: kafka-7414-power-failure-progress-fixed
title: "KAFKA-7414: a follower truncates and stays up after its leader has lost records"
about: >-
  Since 2.1, a follower with a longer log truncates, so both brokers eventually stay up. The record is lost, which
  min.insync.replicas=1 allows. The property follower-catches-up holds only because this spec writes one record. With
  two records, the logs can diverge permanently, with or without the fix. What operators see: the broker that lost no data
  logs a truncation.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts:
      0, max_leader_epoch: 3, restart_before_fence: on, out_of_range: truncate}
fairness: all
check: [broker-recovers, follower-catches-up]
expect:
  broker-recovers: holds
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
