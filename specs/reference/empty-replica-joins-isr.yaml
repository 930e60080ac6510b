# "lag_timeouts: 15" means unlimited.
name: empty-replica-joins-isr
title: "KIP-903: without the fix, data loss when a follower loses its disk during ISR expansion"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 3, unfences: 3,
      lag_timeouts: 15, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, equal_epoch_news: off}
without: [Elect, "LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
symmetry: off
limits: {states: 50000000}
refs: [KIP-903, KAFKA-14139]
