# "lag_timeouts: 15" means unlimited.
name: empty-replica-joins-isr
title: "KIP-903: without the fix, data loss when a follower loses its disk during ISR expansion"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 3,
      lag_timeouts: 15, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, reapply_same_partition_epoch: off}
without: [Elect, "LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
symmetry: off
limits: {states: 50000000}
refs: [KIP-903, KAFKA-14139]
