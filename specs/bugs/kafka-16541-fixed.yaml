name: kafka-16541-fixed
title: "KAFKA-16541: the epoch cache matches the log when recovery truncates the cache"
about: >-
  With the fix, a starting broker drops epoch cache entries at or beyond the recovered log end offset. Leftover
  entries in the leader epoch checkpoint file are therefore harmless. What operators see: recovery rewrites
  leader-epoch-checkpoint.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      cache_repaired_on_load: on}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: holds
limits: {states: 50000000}
refs: [R31, KAFKA-16541, KAFKA-15046]
