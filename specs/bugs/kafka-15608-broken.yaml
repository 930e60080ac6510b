name: kafka-15608-broken
title: "KAFKA-15608: followers cannot fetch after the leader moves its log to another disk and loses an epoch entry"
about: >-
  A leader's log moves to another directory before any record is written in the current epoch. The epoch cache in the
  new directory has no entry for the current epoch. Without that entry, the leader cannot tell followers where the
  previous epoch ends. A follower's fetch can therefore fail with an out-of-range error. The follower repeats the same
  fetch until a new record restores the cache entry. What operators see: after an intra-broker move
  (alterReplicaLogDirs), a follower gets OFFSET_OUT_OF_RANGE or unknown-epoch errors on an idle partition.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, log_dir_moves: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, log_dir_move_keeps_epoch: off}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: {violated: 2}
limits: {states: 50000000}
refs: [R28, KAFKA-15608, KAFKA-20961]
