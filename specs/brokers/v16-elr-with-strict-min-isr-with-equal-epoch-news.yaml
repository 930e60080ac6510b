name: v16-elr-with-strict-min-isr-with-equal-epoch-news
title: Equal-epoch news. V16. With a strict min ISR every eligible replica is complete
about: The twin of v16-elr-with-strict-min-isr, as brokers do it.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 3, unfences: 3, lag_timeouts: 0,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 17}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-13790]
