name: kafka-7414-progress-broken
title: "KAFKA-7414: before KIP-101, a follower whose high watermark is beyond the leader's log halts after every restart"
about: >-
  A new leader has truncated a committed record. The former leader keeps that record, because it is below its high
  watermark. Its fetch is therefore out of range, and the broker halts after every restart. From KIP-101 on, the loop
  needs a power failure; see kafka-7414-power-failure-progress-broken. The spec kafka-7414-broken detects the halt
  itself. The property follower-catches-up holds only because this spec writes one record. With two records, the logs
  can diverge permanently, with or without the fix. What operators see: the broker exits again after each restart.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 1,
      max_leader_epoch: 4, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      stop_includes_expiration: on, out_of_range: halt}
fairness: all
check: [offline-heals, follower-catches-up, broker-recovers]
expect:
  offline-heals: holds-within-bounds
  follower-catches-up: holds
  broker-recovers: {violated: 16}
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
