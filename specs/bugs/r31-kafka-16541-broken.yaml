name: r31-kafka-16541-broken
title: R31. The epoch file survives a power failure that the log does not
about: >-
  Records are gone after the power failure, but the epoch file, written at another time, still has entries for
  them. A cache that is loaded as it is has epochs that start beyond the log, and answers lookups with them.
  In a cluster: leader-epoch-checkpoint with a start offset above the end of the recovered log.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 2, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off,
      cache_repaired_on_load: off}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: {violated: 7}
limits: {states: 50000000}
refs: [R31, KAFKA-16541, KAFKA-15046]
