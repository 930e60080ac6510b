# The shortest length is that of V18 with AlterPartition.
name: r05-kafka-7128-proposed-broken
title: R05. A newcomer at a high watermark that lags joins the ISR and is elected, where the controller decides
about: >-
  A new leader's high watermark lags behind what is committed until its followers have fetched. A follower
  that is as far as that stale high watermark is taken into the ISR, though it lacks committed records, and
  may be elected next. In a cluster: "Expanding ISR" (since 2.7 "ISR updated") right after a leader change,
  for a broker whose lag (MaxLag, or the end offsets of the replicas) is not zero.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, expand_needs_leso: off, equal_epoch_news: off,
      drop_stale_fetches: on}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 15}
limits: {states: 50000000}
refs: [R05, KAFKA-7128, KIP-497]
