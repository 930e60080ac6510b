# The shortest length is that of V14.
name: r24-last-replica-standing-half
formerly: [r24-kip-966-half]
title: R24. A high watermark that needs min ISR does not help by itself
about: >-
  With strict min ISR alone, as in 3.7, nothing is committed by the last replica any more, but what was
  committed before is still lost with it: it is elected because it is the last in the ISR. In a cluster: as in
  r24-last-replica-standing-broken.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 2, records: 1, lossy_crashes: 1, fences: 3, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, strict_min_isr_hw: on}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
limits: {states: 50000000}
refs: [R24, KIP-966, KAFKA-15583]
