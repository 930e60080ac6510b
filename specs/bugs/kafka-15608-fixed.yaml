name: kafka-15608-fixed
title: "KAFKA-15608: with the fix, the epoch cache stays complete when a replica moves to another log directory"
about: >-
  With the fix, the moved log keeps its whole epoch cache, including an epoch that has no records yet. What operators
  see: leader-epoch-checkpoint in the new directory ends with the current epoch.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, log_swaps: 1, fences: 0, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, swap_keeps_epoch: on}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: holds
limits: {states: 50000000}
refs: [R28, KAFKA-15608, KAFKA-20961]
