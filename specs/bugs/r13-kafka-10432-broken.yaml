# fsync_each_write: nothing but the cache is lost here. The loss is as long as that of R01, and is the
# same.
name: r13-kafka-10432-broken
title: R13. Recovery after a power failure forgets epoch 0
about: >-
  After an unclean stop the epoch cache is rebuilt from the records, and epoch 0 was left out. A log that has
  nothing newer then has no epochs at all: a leader answers lookups of epoch 0 as unknown, and a follower does
  not ask but cuts at its own high watermark, which is R01 again, with everything on disk. In a cluster:
  leader-epoch-checkpoint of a recovered partition lacks the line for epoch 0.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 1, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 1, restart_before_fence: on, fsync_each_write: on, reply_hw: after,
      hw_waits_for_caught_up: off, recovery_keeps_epoch_zero: off}
check: [epoch-cache-matches-log, committed-on-leader]
expect:
  epoch-cache-matches-log: {violated: 3}
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [R13, KAFKA-10432]
