# "lag_timeouts: 15" means unlimited.
name: kip-497-holds
title: "KIP-497: AlterPartition is safe when a broker restarts before its session expires"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, kills: 1, fences: 2, unfences: 2,
      lag_timeouts: 15, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, restart_before_fence: on, equal_epoch_news: off}
without: [Elect]
check: [committed-on-leader, hw-within-maximal-isr, hw-within-controller-isr]
expect:
  committed-on-leader: holds
  hw-within-maximal-isr: holds
  hw-within-controller-isr: holds
symmetry: off
limits: {states: 50000000}
refs: [KIP-497]
