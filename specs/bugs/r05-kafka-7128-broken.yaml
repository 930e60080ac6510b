# The shortest length is that of V18 with lookups; one lag timeout is enough for it.
name: r05-kafka-7128-broken
title: R05. A newcomer at a high watermark that lags joins the ISR and is elected
about: >-
  A new leader's high watermark lags behind what is committed until its followers have fetched. A follower
  that is as far as that stale high watermark is taken into the ISR, though it lacks committed records, and
  may be elected next. In a cluster: "Expanding ISR" (since 2.7 "ISR updated") right after a leader change,
  for a broker whose lag (MaxLag, or the end offsets of the replicas) is not zero.
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, cache_trunc_on_noop: on,
      idle_stuck_stays: on, truncate_every_epoch_bump: on, register_epoch_on_election: on,
      expand_needs_leso: off}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
limits: {states: 50000000}
refs: [R05, KAFKA-7128]
