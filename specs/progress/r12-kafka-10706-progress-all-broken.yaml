name: r12-kafka-10706-progress-all-broken
title: R12. A follower gets the same diverging answer for ever
about: >-
  Each answer names an epoch without records as the one that diverges. There is nothing to cut, so nothing
  changes, and the next fetch is the same. The follower fetches as often as anyone could ask, never has its
  leader's log, and as it is in the ISR the high watermark and the producers wait for it. In a cluster:
  "Truncating to ... has no effect" many times a second; MaxLag of that fetcher grows.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off, diverge_skips_hw: on,
      track_acks: with-hw, cache_trunc_on_noop: off}
fairness: all
check: [follower-catches-up, produce-answered, hw-advances, follower-hw-converges]
expect:
  follower-catches-up: {violated: 8}
  produce-answered: {violated: 8}
  hw-advances: {violated: 10}
  follower-hw-converges: {violated: 12}
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
