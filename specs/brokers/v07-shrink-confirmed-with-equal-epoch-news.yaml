name: v07-shrink-confirmed-with-equal-epoch-news
title: Equal-epoch news. V7. A leader that waits for the confirmation is safe
about: The twin of v07-shrink-confirmed, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 15,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      diverge_skips_hw: on}
without: [Elect]
check: [committed-on-leader, hw-within-maximal-isr, hw-within-controller-isr]
expect:
  committed-on-leader: {violated: 10}
  hw-within-maximal-isr: {violated: 9}
  hw-within-controller-isr: {violated: 8}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-13790]
