name: r05-kafka-7128-fixed
title: R05. A newcomer must have reached the start of the leader's epoch
about: >-
  The remedy: a follower joins only if it has also reached the offset at which the leader's epoch starts.
  Everything that was committed before lies below that. In a cluster: after a leader change the ISR grows back
  only once the followers have caught up with the log that the leader started with.
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, cache_trunc_on_noop: on,
      idle_stuck_stays: on, truncate_every_epoch_bump: on, register_epoch_on_election: on,
      expand_needs_leso: on}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R05, KAFKA-7128]
