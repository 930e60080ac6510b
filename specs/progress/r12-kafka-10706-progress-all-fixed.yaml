name: r12-kafka-10706-progress-all-fixed
title: R12. Each diverging answer takes an epoch from the cache, so that the search ends
about: >-
  The remedy: the cache is cut also where no record is. The follower's latest epoch falls with every answer
  until both know it; then it fetches. In a cluster: at most as many truncations as there were leader changes.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off, diverge_skips_hw: on,
      track_acks: with-hw, cache_trunc_on_noop: on}
fairness: all
check: [follower-catches-up, produce-answered, hw-advances, follower-hw-converges]
expect:
  follower-catches-up: holds
  produce-answered: holds
  hw-advances: holds
  follower-hw-converges: holds
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
