name: kafka-15608-fixed
title: "KAFKA-15608: with the fix, the epoch cache stays complete when a replica moves to another log directory"
about: >-
  With the fix, the moved log keeps its whole epoch cache, including an epoch that has no records yet. What operators
  see: leader-epoch-checkpoint in the new directory ends with the current epoch.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, log_dir_moves: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, log_dir_move_keeps_epoch: on}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: holds
limits: {states: 50000000}
refs: [R28, KAFKA-15608, KAFKA-20961]
