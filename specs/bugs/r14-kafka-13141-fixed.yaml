name: r14-kafka-13141-fixed
title: R14. A diverging fetch changes nothing at the leader
about: >-
  The remedy: a fetch that diverges is answered and otherwise forgotten; the follower counts again once it has
  cut its log and asks from there. That is so with two replicas. With three a committed record is lost in 14
  states all the same, by what chapter 2.7 tells (r14-kafka-13141-three-broken). In a cluster: no sign; the
  follower's lag is the old one until its next fetch.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, diverge_skips_state_update: on}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: holds
  committed-stable: holds
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
