name: r36-kafka-7414-progress-all-broken
title: R36. A broker that stops itself once and is started again cuts its log, and the partition goes on
about: >-
  Here a start cuts the log at the broker's own high watermark (before KIP-101), so that the broker that
  stopped itself does not do it again: no claim about progress tells it from one that cuts at once. What
  differs is how much the bounds excuse: a broker that stopped needs a fence of the budget before it can come
  back. nobody-halts sees the stop (r36-kafka-7414-broken), and r36-kafka-7414-power-progress-all-broken has
  the broker that stops for ever. follower-catches-up holds of one record alone: with a second (records=2) a
  follower takes its leader's high watermark for its own record at the same offset and never cuts it (R02),
  with and without the stop. In a cluster: one restart by hand.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 2, lag_timeouts: 1,
      max_leader_epoch: 4, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, out_of_range: halt}
fairness: all
check: [offline-heals, follower-catches-up, broker-recovers]
expect:
  offline-heals: holds-within-bounds
  follower-catches-up: holds
  broker-recovers: holds-within-bounds
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
