name: r28-kafka-15608-broken
title: R28. A replica moved between directories forgets the epoch that has no records yet
about: >-
  The moved log brings the epochs of its records, but not the entry that the election made. A follower that
  reports the current epoch is then out of range for its leader, and asks the same again until somebody
  writes. In a cluster: after an intra-broker move (alterReplicaLogDirs), a follower's OFFSET_OUT_OF_RANGE or
  unknown-epoch errors on an idle partition.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, log_swaps: 1, fences: 0, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, swap_keeps_epoch: off}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: {violated: 2}
limits: {states: 50000000}
refs: [R28, KAFKA-15608, KAFKA-20961]
