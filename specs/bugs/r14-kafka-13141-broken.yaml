# The shortest lengths are those of V8; one fence is enough for them.
name: r14-kafka-13141-broken
title: R14. A diverging fetch counts as progress, and a leader commits what its follower does not have
about: >-
  The leader tells a follower to cut its log and, in the same step, notes the offset that the follower asked
  for as reached. Its high watermark may pass records that the follower has others for, and two leaders commit
  different records at one offset. In a cluster (2.7.0 and 2.8.0 only): the leader's high watermark moves in
  the moment in which a follower logs a truncation.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, diverge_skips_state_update: off}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: {violated: 9}
  committed-stable: {violated: 9}
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
