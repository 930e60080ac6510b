name: r05-kafka-7128-proposed-fixed
title: R05. The start of the epoch guards proposed newcomers as well
about: >-
  The controller cannot tell how far a newcomer is, so the leader's own test is the only guard: the newcomer
  has reached the start of the leader's epoch. In a cluster: "ISR updated" after a leader change only for
  brokers without lag.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, expand_needs_leso: on, equal_epoch_news: off,
      drop_stale_fetches: on}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R05, KAFKA-7128, KIP-497]
