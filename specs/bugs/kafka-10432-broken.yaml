# With fsync_each_write, the power failure affects only the epoch cache. The record is then lost in the same
# steps as in KAFKA-1211.
name: kafka-10432-broken
title: "KAFKA-10432: data loss because log recovery omits epoch 0 from the leader epoch cache"
about: >-
  After an unclean shutdown, the broker rebuilds its epoch cache from the log but skips epoch 0. If all records in the
  log are from epoch 0, the rebuilt cache is empty. If the broker becomes leader, it cannot tell its followers where
  epoch 0 ends. If the broker becomes a follower, it falls back to truncating to its high watermark. This truncation
  can delete committed records, even flushed ones (see KAFKA-1211). What operators see: the leader-epoch-checkpoint
  file of a recovered partition lacks the line for epoch 0.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 1, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 1, restart_before_fence: on, fsync_each_write: on, fetch_response_hw: after,
      hw_waits_for_caught_up: off, recovery_keeps_epoch_zero: off}
check: [epoch-cache-matches-log, committed-on-leader]
expect:
  epoch-cache-matches-log: {violated: 3}
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [R13, KAFKA-10432]
