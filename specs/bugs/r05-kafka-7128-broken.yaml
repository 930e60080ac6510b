# The counterexample is as long as that of v18-expand-below-epoch-start-lookup, and needs only one lag timeout.
name: r05-kafka-7128-broken
title: "KAFKA-7128: data loss when a follower joins the ISR by reaching a new leader's outdated high watermark"
about: >-
  A new leader's high watermark can be below the previous leader's high watermark until the followers fetch. A
  follower that reaches this stale high watermark joins the ISR although it lacks committed records. If that follower
  is then elected leader, the records are lost. What operators see: right after a leader change, the leader logs
  "Expanding ISR" (since 2.7, "ISR updated") for a broker that still lags. The lag shows in that broker's MaxLag
  metric or log end offset.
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
