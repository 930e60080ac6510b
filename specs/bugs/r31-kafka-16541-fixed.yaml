name: r31-kafka-16541-fixed
title: R31. The cache is cut to the log that was recovered
about: >-
  The repair: on start, entries at or beyond the recovered end are dropped. It makes the order in which the
  two files reach the disk harmless in this direction. In a cluster: the file is rewritten during recovery.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 2, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off,
      cache_repaired_on_load: on}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: holds
limits: {states: 50000000}
refs: [R31, KAFKA-16541, KAFKA-15046]
