name: kafka-7414-progress-fixed
title: "KAFKA-7414: a follower with a longer log truncates and catches up without a restart"
about: >-
  With the fix, the follower truncates instead of halting. The property follower-catches-up holds only because this
  spec writes one record. With two records, the logs can diverge permanently, with or without the fix. What operators see:
  the follower logs a truncation and does not restart.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 1,
      max_leader_epoch: 4, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      stop_includes_expiration: on, out_of_range: truncate}
fairness: all
check: [offline-heals, follower-catches-up, broker-recovers]
expect:
  offline-heals: holds
  follower-catches-up: holds
  broker-recovers: holds-within-bounds
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
