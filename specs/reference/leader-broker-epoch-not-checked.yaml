# "lag_timeouts: 15" means unlimited.
name: leader-broker-epoch-not-checked
title: "KIP-497: data loss if the controller accepts an AlterPartition request that a leader sent before it restarted"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, kills: 1, fences: 2, unfences: 2,
      lag_timeouts: 15, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, restart_before_fence: on,
      ap_carries_sender_broker_epoch: off, equal_epoch_news: off}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
symmetry: off
limits: {states: 50000000}
refs: [KIP-497]
