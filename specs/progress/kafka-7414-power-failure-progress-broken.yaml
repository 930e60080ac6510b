name: kafka-7414-power-failure-progress-broken
title: "KAFKA-7414: a follower halts after every restart once its leader has lost records"
about: >-
  The leader loses a record in a power failure. The follower keeps the record, fetches beyond the leader's log end
  offset, and halts after every restart. This violates the property broker-recovers, which requires every broker to
  stay up eventually. The property follower-catches-up holds only because this spec writes one record. With two
  records, the logs can diverge permanently, with or without the fix. What operators see: a broker in a restart loop logs
  "log truncation is not allowed" before each exit.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts:
      0, max_leader_epoch: 3, restart_before_fence: on, out_of_range: halt}
fairness: all
check: [broker-recovers, follower-catches-up]
expect:
  broker-recovers: {violated: 13}
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
