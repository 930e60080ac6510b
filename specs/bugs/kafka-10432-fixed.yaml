name: kafka-10432-fixed
title: "KAFKA-10432: committed records survive when log recovery restores every epoch"
about: >-
  With the fix, the rebuilt epoch cache has an entry for every epoch in the log, including epoch 0. What operators
  see: leader-epoch-checkpoint includes the epoch of the first batch of the first segment.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 1, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 1, restart_before_fence: on, fsync_each_write: on, fetch_response_hw: after,
      hw_waits_for_caught_up: off, recovery_keeps_epoch_zero: on}
check: [epoch-cache-matches-log, committed-on-leader]
expect:
  epoch-cache-matches-log: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R13, KAFKA-10432]
